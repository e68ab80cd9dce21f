package parley.frontend.v1.notifications;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.personal.PersonalRules;
import parley.log.GroupRef;
import parley.proto.v1.Notification.Kind;

/**
 * Counts the notifications that a user has not read. Removed and cleared ones do not count, nor
 * those from users whom the user has muted. Owned by the loop.
 */
public final class UnreadCount {
  /** Higher numbers make no difference to people. */
  static final int MAX = 100;

  /**
   * The unread notifications of a user.
   *
   * @param postings newest first; at most {@link #MAX}
   * @param readIndex the user has read all notifications up to here
   * @param isPartial whether counting stopped early, among many hidden notifications
   */
  public record Unread(List<Posting> postings, long readIndex, boolean isPartial) {
    public int count() {
      return postings.size();
    }

    /** Returns how many joins and requests to join repeat the kind and group of a newer one. */
    public int repeatedJoins() {
      List<Join> joins = postings.stream().map(Join::of).flatMap(Optional::stream).toList();
      return joins.size() - Set.copyOf(joins).size();
    }

    /** Returns the index of the newest one; 0 if there is none. */
    public long newestIndex() {
      return postings.isEmpty() ? 0 : postings.get(0).index();
    }

    /** Adds notifications. An announcement that also mentions the user counts once. */
    private Unread with(Stream<Posting> more) {
      Map<Long, Posting> all = new TreeMap<>(Comparator.reverseOrder());
      Stream.concat(postings.stream(), more).forEach(one -> all.put(one.index(), one));
      return new Unread(all.values().stream().limit(MAX).toList(), readIndex, isPartial);
    }
  }

  /** Identifies a line such as "29 people joined Class 4a". */
  private record Join(GroupRef group, Kind kind) {
    /** Returns empty for other notifications, including those about a user whom somebody added. */
    static Optional<Join> of(Posting posting) {
      // These kinds do not depend on who is notified.
      NotificationKind row = NotificationKind.of(posting, "");
      if (row.kind() == Kind.WAITS) {
        return Optional.of(new Join(posting.group(), Kind.GROUP_REQUEST));
      }
      return row.subject() == NotificationKind.Subject.MEMBER
              && posting.deed().isNone()
              && NotificationMapping.describe(row, posting).getAbout().isEmpty()
          ? Optional.of(new Join(posting.group(), row.kind()))
          : Optional.empty();
    }
  }

  /**
   * Selects what an inbox counts.
   *
   * @param withMessages only for a caller who has proved to be this user
   * @param withGroups likewise, and only if the caller has asked for groups
   * @param withAnnouncements whether the announcements of others count until they are dismissed
   */
  public record Owner(
      String user,
      boolean withMessages,
      KnownKinds kinds,
      boolean withGroups,
      boolean withAnnouncements) {
    /** Returns whether the posts of users and groups with an alert count. */
    public boolean withPostAlerts() {
      return kinds.has(Kind.POSTED);
    }
  }

  private UnreadCount() {}

  /**
   * Counts as of the newest index that this frontend has applied. Never answers if there is no such
   * user: all streams in this name end then.
   *
   * @param known the user's account, if its position in the notifications is current
   */
  public static Query<Unread> read(
      FrontendServices services, Owner owner, PersonalRules own, Optional<PrivateAccount> known) {
    NotificationRules rules = new NotificationRules(owner.user, own);
    Query<PrivateAccount> current =
        known.isPresent()
            ? Query.answered(known.get())
            : Query.step(
                (requester, then) -> services.access().read(owner.user, requester, then, () -> {}));
    return current
        .flatMap(account ->
            owner.withAnnouncements
                ? read(account, rules, owner.kinds)
                    .and(announcements(owner.user, account, services.time().nowMs()), Unread::with)
                : read(account, rules, owner.kinds))
        .as(reader -> owner.withGroups ? reader.withGroups() : reader);
  }

  /** Does the same for an account that is already known. */
  static Query<Unread> read(PrivateAccount account, NotificationRules rules, KnownKinds kinds) {
    long readIndex = account.reply().getNotificationsIndex();
    return rules
        .select(account.id(), new NotificationFilter(rules.user(), List.of(), kinds), MAX)
        .toCount()
        .read(account.seenIndex(), Long.MAX_VALUE)
        .as(reader -> reader.withoutMutedBy(rules.user()))
        .map(page ->
            new Unread(page.entries(), readIndex, page.next() != 0 && page.entries().size() < MAX));
  }

  private static Query<Stream<Posting>> announcements(
      String user, PrivateAccount account, long nowMs) {
    return AnnouncementReader.current(account.seenIndex(), Long.MAX_VALUE, MAX, nowMs)
        .flatMap(all ->
            AnnouncementReader.dismissed(user, account.id(), all)
                .map(dismissed ->
                    all.stream()
                        .filter(
                            one -> !one.user().equals(user) && !dismissed.contains(one.index()))));
  }
}
