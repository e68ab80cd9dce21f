package parley.timelineservice.state.groups;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.roaringbitmap.RoaringBitmap;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.collections.NameTable;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.invitations.InvitationRules;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;

/**
 * The groups, their settings, and each user's role in them. The replica's loop changes them, and
 * any thread may read them meanwhile. Each read is atomic.
 *
 * <p>While its deletion is pending, a group is <em>hidden</em>: it is not found, and nobody has a
 * role in it, except in the methods that say so.
 */
public final class Groups implements InvitationRules.Targets {
  public static final int MEMBERS_MAX = 50_000;
  public static final int REQUESTS_MAX = 1_000;
  public static final int GROUPS_EACH_MAX = 1_000;

  // Approximate sizes in a JVM with compressed pointers.
  private static final int GROUP_BYTES = 700;
  private static final int MEMBERSHIP_BYTES = 40;
  private static final int USER_BYTES = 80;

  /**
   * A group that is not deleted.
   *
   * @param settingsIndex the index of the command that made the settings
   * @param members including the managers
   */
  public record Group(
      Change.GroupCreated origin,
      Command.SetGroup settings,
      long settingsIndex,
      int members,
      int managers,
      int requests) {
    public GroupRef ref() {
      return origin.group();
    }
  }

  /**
   * A user's role in a group.
   *
   * @param since the index at which the user joined or asked. That entry tells who added the user
   */
  public record Membership(GroupRef group, GroupRole role, long since) {
    static final Membership NONE = new Membership(GroupRef.NONE, GroupRole.NONE, 0);
  }

  private static final class Roster {
    final Change.GroupCreated origin;
    final RoaringBitmap requests = new RoaringBitmap();
    final RoaringBitmap members = new RoaringBitmap();
    final RoaringBitmap managers = new RoaringBitmap();

    /** Null until the command that creates the group is in force. */
    Command.SetGroup settings;

    long settingsIndex;

    Roster(Change.GroupCreated origin) {
      this.origin = origin;
    }

    RoaringBitmap with(GroupRole role) {
      return switch (role) {
        case NONE -> new RoaringBitmap();
        case REQUESTED -> requests;
        case MEMBER -> members;
        case MANAGER -> managers;
      };
    }
  }

  private final NavigableMap<Integer, Roster> byId = new TreeMap<>();

  /** By the name in lower case. */
  private final Map<String, Roster> byName = new TreeMap<>();

  /** Each list is immutable, and ordered by the group's id. */
  private final Int2ObjectHashMap<List<Membership>> byUser = new Int2ObjectHashMap<>();

  private final StateChecksum checksum;
  private final Users users;
  private final Standings standings;
  private final RoaringBitmap present = new RoaringBitmap();
  private final RoaringBitmap hidden = new RoaringBitmap();
  private long memberships;

  public Groups(InForce inForce, StateChecksum checksum, Users users, Standings standings) {
    this.checksum = checksum;
    this.users = users;
    this.standings = standings;
    inForce
        .on(
            Command.CreateGroup.class,
            (create, at) -> set(create.group(), at.index(), create.settings()))
        .on(Command.SetGroup.class, (set, at) -> set(at.entry().group().name(), at.index(), set));
  }

  /** Returns how many groups were ever created. */
  public synchronized int created() {
    return byId.size();
  }

  /** Finds the group with an id. */
  public synchronized Optional<Group> find(int id) {
    return isHidden(id) ? Optional.empty() : findEvenHidden(id);
  }

  /** Finds the group with a name in any case. */
  public synchronized Optional<Group> find(String name) {
    return findEver(name).flatMap(group -> find(group.id()));
  }

  public synchronized Optional<Group> findEvenHidden(int id) {
    return snapshot(byId.get(id));
  }

  public synchronized boolean isHidden(int id) {
    return hidden.contains(id);
  }

  /** Finds the group that has or had a name in any case. */
  public synchronized Optional<GroupRef> findEver(String name) {
    return Optional.ofNullable(byName.get(NameTable.lowerCase(name)))
        .map(roster -> roster.origin.group());
  }

  private static Optional<Group> snapshot(Roster roster) {
    return roster == null || roster.settings == null || roster.settings.deleted()
        ? Optional.empty()
        : Optional.of(
            new Group(
                roster.origin,
                roster.settings,
                roster.settingsIndex,
                roster.members.getCardinality(),
                roster.managers.getCardinality(),
                roster.requests.getCardinality()));
  }

  /** Returns whether a group has or had this name in any case. */
  public synchronized boolean hasName(String name) {
    return byName.containsKey(NameTable.lowerCase(name));
  }

  /** Returns a view of the groups that are not deleted. */
  public IdSet ids() {
    return IdSet.of(present, this);
  }

  /** Returns a view of the users with a role. Managers also count as members. */
  public synchronized IdSet users(int group, GroupRole role) {
    return IdSet.of(byId.get(group).with(role), this);
  }

  /** Returns the same users from one id on, ascending. */
  public IntStream users(int group, GroupRole role, int from) {
    return users(group, role).from(from);
  }

  /** Returns a user's memberships and requests, ordered by the group's id. */
  public synchronized List<Membership> of(int user) {
    List<Membership> own = withHidden(user);
    return hidden.isEmpty()
        ? own
        : own.stream().filter(one -> !isHidden(one.group().id())).toList();
  }

  /** Returns a user's membership, which has no role if the user is not in the group. */
  public synchronized Membership of(int user, int group) {
    return hidden.contains(group) ? Membership.NONE : withHidden(user, group);
  }

  /** Returns a user's memberships and requests, also in hidden groups. */
  public synchronized List<Membership> withHidden(int user) {
    return byUser.getOrDefault(user, List.of());
  }

  /** Returns a user's membership, also in a hidden group. */
  public Membership withHidden(int user, int group) {
    List<Membership> own = withHidden(user);
    int position = position(own, group);
    return position < 0 ? Membership.NONE : own.get(position);
  }

  private static int position(List<Membership> own, int group) {
    return Collections.binarySearch(
        own,
        new Membership(new GroupRef(group, ""), GroupRole.NONE, 0),
        (one, other) -> Integer.compare(one.group().id(), other.group().id()));
  }

  /** Returns whether a group has a manager who is not suspended. */
  public boolean hasManager(int group) {
    return activeManagers(group).findAny().isPresent();
  }

  /** Returns whether a user is the only manager of a group who is not suspended. */
  public boolean isOnlyManager(int user, int group) {
    return activeManagers(group).limit(2).boxed().toList().equals(List.of(user));
  }

  private IntStream activeManagers(int group) {
    return users(group, GroupRole.MANAGER, 0)
        .filter(user -> standings.of(users.name(user)).isMember());
  }

  @Override
  public boolean exists(String group) {
    return find(group).filter(found -> found.ref().name().equals(group)).isPresent();
  }

  @Override
  public boolean isManagedBy(String group, String user) {
    return find(group)
        .filter(found -> of(users.id(user), found.ref().id()).role() == GroupRole.MANAGER)
        .isPresent();
  }

  /** Returns whether the limits allow a user who is not a member to take a role. */
  boolean hasRoom(Group group, int user, GroupRole role) {
    return (role.isMember() ? group.members() < MEMBERS_MAX : group.requests() < REQUESTS_MAX)
        && (withHidden(user).size() < GROUPS_EACH_MAX
            || of(user, group.ref().id()).role() != GroupRole.NONE);
  }

  /** Returns the changes that end all memberships and requests of a user. */
  public List<Change> leaveAll(int user) {
    return withHidden(user).stream()
        .map(own -> Change.MembershipSet.ended(user, own.group().id()))
        .toList();
  }

  public synchronized long bytes() {
    return (long) GROUP_BYTES * byId.size()
        + MEMBERSHIP_BYTES * memberships
        + (long) USER_BYTES * byUser.size();
  }

  public synchronized void make(Change.GroupCreated created) {
    Roster roster = new Roster(created);
    byId.put(created.group().id(), roster);
    byName.put(NameTable.lowerCase(created.group().name()), roster);
    checksum.add(created);
  }

  public synchronized void setHidden(int group, boolean isHidden) {
    if (isHidden) {
      hidden.add(group);
    } else {
      hidden.remove(group);
    }
  }

  private synchronized Effect set(String group, long index, Command.SetGroup settings) {
    Roster roster = byName.get(NameTable.lowerCase(group));
    roster.settings = settings;
    roster.settingsIndex = index;
    int id = roster.origin.group().id();
    users.setDisplayName(id, group, settings.displayName());
    if (settings.deleted()) {
      present.remove(id);
    } else {
      present.add(id);
    }
    return Effect.lasting(
        Character.BYTES * (settings.displayName().length() + settings.about().length()));
  }

  public synchronized void make(Change.MembershipSet set) {
    Roster roster = byId.get(set.group());
    List<Membership> own = new ArrayList<>(withHidden(set.user()));
    int position = position(own, set.group());
    if (position >= 0) {
      Membership before = own.remove(position);
      roster.with(before.role()).remove(set.user());
      roster.members.remove(set.user());
      checksum.remove(
          new Change.MembershipSet(set.user(), set.group(), before.role(), before.since()));
      memberships--;
    }
    if (set.role() != GroupRole.NONE) {
      own.add(
          position < 0 ? ~position : position,
          new Membership(roster.origin.group(), set.role(), set.since()));
      roster.with(set.role()).add(set.user());
      if (set.role().isMember()) {
        roster.members.add(set.user());
      }
      checksum.add(set);
      memberships++;
    }
    if (own.isEmpty()) {
      byUser.remove(set.user());
    } else {
      byUser.put(set.user(), List.copyOf(own));
    }
  }
}
