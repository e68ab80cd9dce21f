package parley.frontend.v1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.loop.FrontendLoop;
import parley.log.Standing;

/**
 * Tells open home timelines how many notifications their users have not read. It does so when they
 * open, and after changes, at most once a second. Owned by the loop.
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
final class Inboxes implements NoticeListener, AccessListener {
  private static final int PAUSE_MS = 1_000;

  private final FrontendLoop loop;
  private final UnreadCount counts;
  private final Map<String, UserInbox> byUser = new HashMap<>();

  private enum State {
    IDLE,
    COUNTING,
    PAUSING
  }

  Inboxes(FrontendLoop loop, UnreadCount counts) {
    this.loop = loop;
    this.counts = counts;
  }

  void open(String user, HomeTimelineWatch watch) {
    UserInbox inbox = byUser.computeIfAbsent(user, UserInbox::new);
    inbox.watches.add(watch);
    if (inbox.message.length > 0) {
      watch.deliverInbox(inbox.message);
    } else {
      inbox.onChange();
    }
  }

  /** Does nothing for a home timeline that was never opened here. */
  void close(String user, HomeTimelineWatch watch) {
    byUser.computeIfPresent(
        user, (u, inbox) -> inbox.watches.remove(watch) && inbox.watches.isEmpty() ? null : inbox);
  }

  @Override
  public void onNoticed(String user) {
    UserInbox inbox = byUser.get(user);
    if (inbox != null) {
      inbox.onChange();
    }
  }

  @Override
  public void onRemoved(String author, long post) {
    for (UserInbox inbox : byUser.values()) {
      // An answer that is on its way may count the removed post.
      if (inbox.state == State.COUNTING
          || Arrays.binarySearch(inbox.counted, post == 0 ? key(author) : post) >= 0) {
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
    private final String user;
    private final List<HomeTimelineWatch> watches = new ArrayList<>(1);
    private State state = State.IDLE;

    /** Whether something has changed since the last question. */
    private boolean changed;

    /** The indexes of the counted notifications, and keys of the users in them; ascending. */
    private long[] counted = {};

    /** The encoded count for clients; empty before the first answer. */
    private byte[] message = {};

    UserInbox(String user) {
      this.user = user;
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
      counts.read(user, () -> !watches.isEmpty(), this::onCounted);
    }

    private void onCounted(UnreadCount.Unread unread) {
      counted =
          unread.postings().stream()
              .flatMapToLong(
                  one ->
                      LongStream.concat(
                          LongStream.of(one.index()),
                          one.command().users().stream().mapToLong(Inboxes::key)))
              .sorted()
              .toArray();
      byte[] before = message;
      message = HomeTimelineMessages.inbox(unread);
      if (!Arrays.equals(message, before)) {
        watches.forEach(watch -> watch.deliverInbox(message));
      }
      state = State.PAUSING;
      loop.after(PAUSE_MS, this::goOn);
    }

    private void goOn() {
      state = State.IDLE;
      if (changed && !watches.isEmpty()) {
        count();
      }
    }
  }
}
