package parley.frontend.delivery;

import com.google.common.collect.SetMultimap;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Int2ObjectHashMap;
import parley.log.GroupRole;

/**
 * The groups of one subscription's user as of the newest applied index, even while the subscription
 * is behind. Example ({@code LiveGroupsTest}):
 *
 * <ol>
 *   <li>Ann posts to a group at index 500, removes Bob at 510, and posts again at 520.
 *   <li>A frontend that lags may deliver 500 to Bob. It applies 510 before 520, so he never gets
 *       520.
 *   <li>Once it has applied 510, he does not get 500 either, whether his client is slow or resumes
 *       from 499.
 * </ol>
 *
 * <p>Owned by the loop.
 */
final class Memberships {
  private static final long MEMBERSHIP_BYTES = 128;

  private final Subscription subscription;
  private final SetMultimap<Integer, Subscription> routes;
  private final Int2ObjectHashMap<Followees.Membership> byGroup = new Int2ObjectHashMap<>();

  /**
   * @param routes the subscriptions of each group's members, where this object registers its own
   */
  Memberships(Subscription subscription, SetMultimap<Integer, Subscription> routes) {
    this.subscription = subscription;
    this.routes = routes;
  }

  void add(Followees.Membership own) {
    set(own.group(), own.role(), own.since());
    setHidden(own.group(), own.hidden());
  }

  private void setHidden(int group, boolean hidden) {
    Followees.Membership own = byGroup.get(group);
    if (own != null) {
      byGroup.put(group, new Followees.Membership(group, own.role(), own.since(), hidden));
    }
  }

  /** Sets the role from an index on. A subscription that has not asked for groups gets none. */
  private void set(int group, GroupRole role, long index) {
    if (!role.isMember() || !subscription.selection.withGroups()) {
      end(group);
      return;
    }
    Followees.Membership before = byGroup.get(group);
    byGroup.put(
        group,
        new Followees.Membership(group, role, before == null ? index : before.since(), false));
    if (before == null) {
      routes.put(group, subscription);
      subscription.follows.add(group);
      subscription.hold(MEMBERSHIP_BYTES);
    }
  }

  /** Applies the event at an index, if it changes the user's roles. */
  void apply(long index, TimelineEvent event) {
    if (event instanceof TimelineEvent.RoleChanged changed && changed.user() == subscription.user) {
      set(changed.group(), changed.role(), index);
    } else if (event instanceof TimelineEvent.GroupChanged changed && changed.deleted()) {
      end(changed.group());
    } else if (event instanceof TimelineEvent.GroupHidden changed) {
      setHidden(changed.group(), changed.hidden());
    }
  }

  private void end(int group) {
    if (byGroup.remove(group) != null) {
      routes.remove(group, subscription);
      subscription.follows.remove(group);
      subscription.hold(-MEMBERSHIP_BYTES);
    }
  }

  void close() {
    List.copyOf(byGroup.keySet()).forEach(this::end);
  }

  GroupRole role(int group) {
    Followees.Membership membership = byGroup.get(group);
    return membership == null || membership.hidden() ? GroupRole.NONE : membership.role();
  }

  boolean joinedBefore(int group, long index) {
    Followees.Membership membership = byGroup.get(group);
    return membership != null && membership.since() < index;
  }

  boolean hasEvenHidden(int group) {
    return byGroup.containsKey(group);
  }

  Set<Integer> groups() {
    return byGroup.keySet();
  }

  boolean isEmpty() {
    return byGroup.isEmpty();
  }
}
