package parley.frontend.v1.timelines;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.v1.notifications.UnreadCount;
import parley.frontend.v1.personal.AlertIndex;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.talks.TalkNews;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.v1.Post;

/**
 * Tells open home timelines how many notifications their users have not read. It does so when they
 * open, and after changes, at most once a second. Owned by the loop.
 *
 * <p>Home timelines with messages also learn how many talks are unread. They have an inbox of their
 * own, so the others cannot even tell from a delay that a message has come.
 *
 * <p>Example: 100,000 people like one post within a minute. Each page of its author gets one small
 * message a second. Nobody else gets any.
 *
 * <pre>
 * IDLE → COUNTING → PAUSING
 *
 * IDLE      becomes COUNTING  when the first home timeline opens, or something changes
 * COUNTING  becomes PAUSING   when a replica has answered
 * PAUSING   becomes IDLE      after a second, and COUNTING at once if something has changed
 * </pre>
 */
public final class Inboxes implements NoticeListener, AccessListener {
  private static final int PAUSE_MS = 1_000;

  private final FrontendLoop loop;
  private final PersonalRulesCache personal;
  private final UnreadCount counts;
  private final TalkNews talks;
  private final Table<String, Owner, UserInbox> byOwner = HashBasedTable.create();
  private final AlertIndex<UserInbox> alerts = new AlertIndex<>();

  /**
   * @param withMessages only for home timelines that have proved this user
   * @param withGroups likewise
   */
  record Owner(
      String user,
      boolean withMessages,
      boolean withPostAlerts,
      boolean withTimedEvents,
      boolean withReportResults,
      boolean withGroups,
      boolean withAnnouncements) {}

  private enum State {
    IDLE,
    COUNTING,
    PAUSING
  }

  public Inboxes(
      FrontendLoop loop, PersonalRulesCache personal, UnreadCount counts, TalkNews talks) {
    this.loop = loop;
    this.personal = personal;
    this.counts = counts;
    this.talks = talks;
  }

  void open(Owner owner, HomeTimelineWatch watch) {
    UserInbox inbox = byOwner.row(owner.user()).computeIfAbsent(owner, UserInbox::new);
    inbox.watches.add(watch);
    if (inbox.message.length > 0) {
      watch.deliverInbox(inbox.message);
    } else {
      inbox.onChange();
    }
  }

  /** Does nothing for a home timeline that was never opened here. */
  void close(Owner owner, HomeTimelineWatch watch) {
    UserInbox inbox = byOwner.get(owner.user(), owner);
    if (inbox != null && inbox.watches.remove(watch) && inbox.watches.isEmpty()) {
      byOwner.remove(owner.user(), owner);
      alerts.remove(inbox);
    }
  }

  @Override
  public void onNoticed(String user) {
    forEach(user, false, UserInbox::onChange);
    forEach(user, true, UserInbox::onChange);
  }

  @Override
  public void onPosted(int source) {
    alerts.of(source).forEach(UserInbox::onChange);
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    onNoticed(owner);
  }

  @Override
  public void onTalkChanged(String user) {
    forEach(user, true, UserInbox::onChange);
  }

  @Override
  public void onTalkRead(String user) {
    forEach(user, true, inbox -> inbox.hasReadTalk = true);
  }

  @Override
  public void onRoleChanged(String user) {
    for (UserInbox inbox : byOwner.values()) {
      if (inbox.owner.withGroups()
          && (inbox.owner.user().equals(user) || inbox.mayCount(key(user)))) {
        inbox.onChange();
      }
    }
  }

  @Override
  public void onAnnounced(long index, GroupRef group) {
    byOwner.values().stream()
        .flatMap(inbox -> inbox.watches.stream())
        .toList()
        .forEach(watch -> watch.deliverAnnouncement(index, group));
    for (UserInbox inbox : byOwner.values()) {
      if (inbox.owner.withAnnouncements()
          && inbox.watches.stream().anyMatch(watch -> watch.isIn(group))) {
        inbox.onChange();
      }
    }
  }

  private void forEach(String user, boolean withMessages, Consumer<UserInbox> action) {
    for (UserInbox inbox : byOwner.row(user).values()) {
      if (inbox.owner.withMessages() == withMessages) {
        action.accept(inbox);
      }
    }
  }

  @Override
  public void onRemoved(String author, long post) {
    for (UserInbox inbox : byOwner.values()) {
      // Any unread talk may be the removed author's.
      if (post == 0 ? inbox.unreadTalks > 0 || inbox.mayCount(key(author)) : inbox.mayCount(post)) {
        inbox.onChange();
      }
    }
  }

  /** A user who is approved no longer waits, and only administrators have reports. */
  @Override
  public void onStandingChanged(String user, Standing standing) {
    onRemoved(user, 0);
    onNoticed(user);
  }

  @Override
  public void onAccountChanged(String user, boolean hasNewPassword) {}

  @Override
  public void onUserRemoved(String user) {}

  @Override
  public void onSettingsChanged() {}

  /** Returns a number for a user that no index has. Two users may have the same one. */
  private static long key(String user) {
    return Integer.MIN_VALUE + (long) user.hashCode();
  }

  private final class UserInbox {
    private final Owner owner;
    private final List<HomeTimelineWatch> watches = new ArrayList<>(1);
    private State state = State.IDLE;

    /** Whether something has changed since the last question. */
    private boolean changed;

    /**
     * The indexes of the counted notifications and their posts, and keys of the users in them;
     * ascending.
     */
    private long[] counted = {};

    /** The encoded count for clients; empty before the first answer. */
    private byte[] message = {};

    private int unreadTalks;

    /**
     * Whether to send the next count even if it is the same. A message may come and be read between
     * two counts. Another window then shows it as unread, and nothing else tells it to look again.
     */
    private boolean hasReadTalk;

    UserInbox(Owner owner) {
      this.owner = owner;
    }

    /** Tests an index or a user's key. An answer that is on its way may count anything. */
    boolean mayCount(long key) {
      return state == State.COUNTING || Arrays.binarySearch(counted, key) >= 0;
    }

    void onChange() {
      changed = true;
      if (state == State.IDLE) {
        count();
      }
    }

    private void count() {
      state = State.COUNTING;
      changed = false;
      personal.read(
          owner.user(),
          this::isWanted,
          rules -> {
            if (owner.withPostAlerts()) {
              alerts.put(this, rules);
            }
            counts.read(
                owner.user(),
                rules,
                owner.withPostAlerts(),
                owner.withTimedEvents(),
                owner.withReportResults(),
                owner.withGroups(),
                owner.withAnnouncements(),
                this::isWanted,
                this::countTalks);
          });
    }

    private boolean isWanted() {
      return !watches.isEmpty();
    }

    private void countTalks(UnreadCount.Unread unread) {
      if (owner.withMessages()) {
        talks.countUnread(owner.user(), this::isWanted, count -> onCounted(unread, count));
      } else {
        onCounted(unread, 0);
      }
    }

    private void onCounted(UnreadCount.Unread unread, int talkCount) {
      unreadTalks = talkCount;
      counted =
          unread.postings().stream()
              .flatMapToLong(
                  one ->
                      LongStream.concat(
                          LongStream.of(
                              one.index(), one.post().map(Post::getIndex).orElse(one.index())),
                          one.command().users().stream().mapToLong(Inboxes::key)))
              .sorted()
              .toArray();
      byte[] before = message;
      message = HomeTimelineMessages.inbox(unread, unreadTalks);
      if (hasReadTalk || !Arrays.equals(message, before)) {
        hasReadTalk = false;
        watches.forEach(watch -> watch.deliverInbox(message));
      }
      state = State.PAUSING;
      loop.after(PAUSE_MS, this::goOn);
    }

    private void goOn() {
      state = State.IDLE;
      if (changed && isWanted()) {
        count();
      }
    }
  }
}
