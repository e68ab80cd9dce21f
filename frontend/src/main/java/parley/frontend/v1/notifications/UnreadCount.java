package parley.frontend.v1.notifications;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.personal.PersonalRules;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.GroupRole;

/**
 * Counts the notifications that a user has not read. Removed and cleared ones do not count, nor
 * those from users whom the user has muted. Owned by the loop.
 */
public final class UnreadCount {
  /** Higher numbers make no difference to people. */
  static final int MAX = 100;

  private final FrontendServices services;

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
  private record Join(GroupRef group, boolean isRequest) {
    /** Returns empty for other notifications, including those about a user whom somebody added. */
    static Optional<Join> of(Posting posting) {
      if (posting.command() instanceof Command.CreateUser) {
        return Optional.of(new Join(posting.group(), true));
      }
      return posting.command() instanceof Command.SetMembership set
              && set.name().equals(set.member())
              && posting.deed().isNone()
          ? Optional.of(new Join(posting.group(), set.role() == GroupRole.REQUESTED))
          : Optional.empty();
    }
  }

  public UnreadCount(FrontendServices services) {
    this.services = services;
  }

  /**
   * Counts as of the newest index that this frontend has applied. Never answers if there is no such
   * user, or if the user is out: all streams in this name end then.
   *
   * @param withGroups only for a caller who has proved to be this user, and has asked for groups
   * @param withAnnouncements whether the announcements of others count until they are dismissed
   */
  public void read(
      String user,
      PersonalRules own,
      boolean withPostAlerts,
      boolean withTimedEvents,
      boolean withReportResults,
      boolean withGroups,
      boolean withAnnouncements,
      BooleanSupplier isWanted,
      Consumer<Unread> then) {
    Reader plain = Reader.of(user, () -> {});
    Reader reader = withGroups ? plain.withGroups() : plain;
    NotificationRules rules =
        new NotificationRules(user, own, withPostAlerts, withTimedEvents, withReportResults);
    AnnouncementReader announcements = new AnnouncementReader(services, isWanted, reader, MAX);
    Consumer<PrivateAccount> count =
        account ->
            read(
                reader,
                account,
                rules,
                isWanted,
                withAnnouncements
                    ? unread -> addAnnouncements(announcements, account, unread, then)
                    : then);
    services.access().read(user, isWanted, count, () -> {});
  }

  private void addAnnouncements(
      AnnouncementReader announcements,
      PrivateAccount account,
      Unread unread,
      Consumer<Unread> then) {
    String user = announcements.reader().caller();
    announcements.readCurrent(
        account.seenIndex(),
        services.timeline().appliedIndex(),
        current ->
            announcements.readDismissed(
                account.id(),
                current,
                dismissed ->
                    then.accept(
                        unread.with(
                            current.stream()
                                .filter(
                                    one ->
                                        !one.user().equals(user)
                                            && !dismissed.contains(one.index()))))));
  }

  /** Does the same for an account that is already known. */
  void read(
      Reader user,
      PrivateAccount privateAccount,
      NotificationRules rules,
      BooleanSupplier isWanted,
      Consumer<Unread> then) {
    long readIndex = privateAccount.reply().getNotificationsIndex();
    NotificationFilter all = new NotificationFilter(rules.user(), List.of());
    new PostingPage(
            services,
            isWanted,
            rules.select(privateAccount.id(), user, all, MAX, Integer.MAX_VALUE))
        .read(
            privateAccount.seenIndex(),
            services.timeline().appliedIndex(),
            (postings, next) ->
                then.accept(new Unread(postings, readIndex, next != 0 && postings.size() < MAX)));
  }
}
