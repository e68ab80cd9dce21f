package parley.frontend.v1.timelines;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Table;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.collections.LongHashSet;
import parley.frontend.call.FrontendServices;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.delivery.Subscription;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.Pacer;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.notifications.UnreadCount;
import parley.frontend.v1.notifications.UnreadCount.Owner;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.personal.AlertIndex;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.talks.TalkNews;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.log.Standing;

/**
 * Tells open home timelines how many notifications their users have not read. It does so when they
 * open, and after changes, at most once a second. While the frontend is behind, first counts wait.
 * Owned by the loop.
 *
 * <p>A client that resumes may keep its counts. They are renewed at once only if it has missed
 * news. Otherwise that waits until there is time to spare, and finds what a deletion has ended.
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
 * COUNTING  becomes PAUSING   when a replica has answered, or the count has failed
 * PAUSING   becomes IDLE      after a second, and COUNTING at once if something has changed
 * </pre>
 *
 * <p>Until kept counts are renewed, they may include a post that was deleted meanwhile, or lack the
 * last second before the stream broke.
 */
public final class Inboxes implements NoticeListener, AccessListener {
  private static final int PAUSE_MS = 1_000;

  /**
   * The pace for first counts, and for an entry that concerns many inboxes. After an announcement,
   * clients read, too.
   */
  private static final int INBOXES_PER_SECOND = 500;

  /** A frontend that stays behind still shows its new clients their counts. */
  private static final int FIRST_WAIT_MS_MAX = 30_000;

  /** The pace for renewing kept counts. It serves 15,000 inboxes in 150 s. */
  private static final int KEPT_PER_SECOND = 100;

  /** The kept counts of a crowd wait at least this long, until a restarted frontend is warm. */
  private static final int KEPT_MS_MIN = 120_000;

  /** Up to this many kept counts are no crowd. */
  private static final int FEW_KEPT_MAX = 100;

  /** They wait only this long, so that a badge shows a deletion within 30 s. */
  private static final int FEW_KEPT_MS = 20_000;

  /** Such inboxes wait while this many counts are under way. */
  private static final int COUNTING_MAX = 32;

  private static final int BUCKETS = 1 << 14;

  /** The key of unread talks. No index and no user has it. */
  private static final long TALKS = Long.MAX_VALUE;

  private final FrontendLoop loop;
  private final PersonalRulesCache personal;
  private final FrontendServices services;

  private final Table<String, Owner, UserInbox> byOwner = HashBasedTable.create();
  private final AlertIndex<UserInbox> alerts = new AlertIndex<>();
  private final Set<UserInbox> counting = new LinkedHashSet<>();
  private final Set<UserInbox> kept = new HashSet<>();
  private final Pacer<UserInbox> pacer;
  private final Pacer<UserInbox> firstCounts;
  private final Pacer<UserInbox> keptCounts;

  /** The inboxes by the hash of each key that they count. Exact keys would take far more memory. */
  private final ListMultimap<Integer, UserInbox> byBucket = ArrayListMultimap.create();

  private enum State {
    IDLE,
    COUNTING,
    PAUSING
  }

  public Inboxes(FrontendLoop loop, PersonalRulesCache personal, FrontendServices services) {
    this.loop = loop;
    this.personal = personal;
    this.services = services;
    BooleanSupplier hasRoom = () -> counting.size() < COUNTING_MAX;
    BooleanSupplier hasTime = () -> hasRoom.getAsBoolean() && !services.congestion().isBehind();
    this.pacer = new Pacer<>(loop, INBOXES_PER_SECOND, hasRoom, UserInbox::onTurn);
    this.firstCounts = new Pacer<>(loop, INBOXES_PER_SECOND, hasTime, UserInbox::onTurn);
    this.keptCounts = new Pacer<>(loop, KEPT_PER_SECOND, hasTime, UserInbox::maybeRenew);
  }

  /**
   * @param keepsCounts whether the client has the counts as of its cursor; {@link #onCaughtUp} must
   *     follow
   */
  void open(Owner owner, HomeTimelineWatch watch, boolean keepsCounts) {
    UserInbox inbox = byOwner.row(owner.user()).computeIfAbsent(owner, UserInbox::new);
    inbox.watches.add(watch);
    if (inbox.isCounted()) {
      watch.deliverInbox(inbox.message);
    } else if (keepsCounts) {
      kept.add(inbox);
      loop.after(FEW_KEPT_MS, () -> queueRenewal(inbox));
    } else if (inbox.state != State.COUNTING) {
      inbox.account = services.access().cached(owner.user());
      inbox.changed = true;
      firstCounts.add(inbox);
      if (services.congestion().isBehind()) {
        loop.after(FIRST_WAIT_MS_MAX, () -> pacer.add(inbox));
      }
    }
  }

  private void queueRenewal(UserInbox inbox) {
    if (kept.size() <= FEW_KEPT_MAX) {
      keptCounts.add(inbox);
    } else {
      loop.after(KEPT_MS_MIN - FEW_KEPT_MS, () -> keptCounts.add(inbox));
    }
  }

  /** Counts if a client that keeps its counts has missed news. Later news come as to any inbox. */
  void onCaughtUp(Owner owner, HomeTimelineWatch watch, Subscription subscription) {
    UserInbox inbox = byOwner.get(owner.user(), owner);
    personal.read(
        owner.user(),
        watch,
        rules -> {
          if (inbox.isCounted()) {
            return;
          }
          Set<Integer> sources = Set.of();
          if (owner.withPostAlerts()) {
            alerts.put(inbox, rules);
            sources = rules.postAlerts().keySet();
          }
          if (services.timeline().news().hasNews(subscription, owner.user(), sources)) {
            inbox.onSharedChange();
          }
        });
  }

  /** Does nothing for a home timeline that was never opened here. */
  void close(Owner owner, HomeTimelineWatch watch) {
    UserInbox inbox = byOwner.get(owner.user(), owner);
    if (inbox != null && inbox.watches.remove(watch) && inbox.watches.isEmpty()) {
      byOwner.remove(owner.user(), owner);
      alerts.remove(inbox);
      counting.remove(inbox);
      kept.remove(inbox);
      pacer.remove(inbox);
      firstCounts.remove(inbox);
      keptCounts.remove(inbox);
      inbox.setCounted(new long[0]);
    }
  }

  @Override
  public void onNoticed(String user) {
    for (UserInbox inbox : byOwner.row(user).values()) {
      inbox.account = Optional.empty();
      inbox.onChange();
    }
  }

  @Override
  public void onPosted(int source) {
    alerts.of(source).forEach(UserInbox::onSharedChange);
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    if (kind == RecordKind.GROUP_READ) {
      onMarkedRead(owner);
    }
    onNoticed(owner);
  }

  @Override
  public void onTalkChanged(String user) {
    forEach(user, true, UserInbox::onChange);
  }

  @Override
  public void onMarkedRead(String user) {
    forEach(user, true, inbox -> inbox.hasMarkedRead = true);
  }

  @Override
  public void onRoleChanged(String user) {
    Set<UserInbox> concerned = mayCount(key(user));
    concerned.addAll(byOwner.row(user).values());
    concerned.stream().filter(inbox -> inbox.owner.withGroups()).forEach(UserInbox::onSharedChange);
  }

  @Override
  public void onGroupHidden(GroupRef group) {
    List.copyOf(byOwner.values()).stream()
        .filter(inbox -> inbox.watches.stream().anyMatch(watch -> watch.isInEvenHidden(group)))
        .forEach(UserInbox::onSharedChange);
  }

  @Override
  public void onAnnounced(long index, GroupRef group) {
    for (UserInbox inbox : List.copyOf(byOwner.values())) {
      boolean isReported = false;
      for (HomeTimelineWatch watch : inbox.watches) {
        isReported |= watch.noteAnnouncement(index, group);
        inbox.changed |= inbox.owner.withAnnouncements() && watch.isIn(group);
      }
      if (isReported || inbox.changed) {
        pacer.add(inbox);
      }
    }
  }

  /** Finds the inboxes with one of these keys. An answer that is on its way may count anything. */
  private Set<UserInbox> mayCount(long... keys) {
    Set<UserInbox> found = new LinkedHashSet<>(counting);
    for (long key : keys) {
      byBucket.get(bucket(key)).stream().filter(inbox -> inbox.has(key)).forEach(found::add);
    }
    return found;
  }

  private static int bucket(long key) {
    return Math.floorMod(key, BUCKETS);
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
    // Any unread talk may be the removed author's.
    Set<UserInbox> concerned = post == 0 ? mayCount(TALKS, key(author)) : mayCount(post);
    concerned.forEach(UserInbox::onSharedChange);
  }

  /** A user who is approved no longer waits, and only administrators have reports. */
  @Override
  public void onStandingChanged(String user, Standing standing) {
    onRemoved(user, 0);
    onNoticed(user);
  }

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
     * The indexes of the counted notifications and their posts, the keys of the users in them, and
     * perhaps {@link #TALKS}; ascending.
     */
    private long[] counted = {};

    /** The encoded count for clients; empty before the first answer. */
    private byte[] message = {};

    /**
     * Whether to send the next count even if it is the same. A message may come and be read between
     * two counts. Another window then shows it as unread, and nothing else tells it to look again.
     * The same holds for groups and announcements.
     */
    private boolean hasMarkedRead;

    /** The account from the stream's opening, until the first count or a change. */
    private Optional<PrivateAccount> account = Optional.empty();

    UserInbox(Owner owner) {
      this.owner = owner;
    }

    boolean isCounted() {
      return message.length > 0;
    }

    void maybeRenew() {
      if (!isCounted() && state != State.COUNTING && isWanted()) {
        onChange();
      }
    }

    boolean has(long key) {
      return Arrays.binarySearch(counted, key) >= 0;
    }

    void setCounted(long[] keys) {
      long[] before = counted;
      Arrays.stream(keys).filter(key -> !has(key)).forEach(key -> byBucket.put(bucket(key), this));
      counted = keys;
      Arrays.stream(before)
          .filter(key -> !has(key))
          .forEach(key -> byBucket.remove(bucket(key), this));
    }

    /** Takes a change that may concern thousands of inboxes. */
    void onSharedChange() {
      changed = true;
      if (state == State.IDLE) {
        pacer.add(this);
      }
    }

    void onTurn() {
      List.copyOf(watches).forEach(HomeTimelineWatch::maybeSendInbox);
      if (changed && isWanted()) {
        onChange();
      }
    }

    void onChange() {
      changed = true;
      if (state == State.IDLE) {
        count();
      }
    }

    private void count() {
      state = State.COUNTING;
      counting.add(this);
      kept.remove(this);
      changed = false;
      // After a failure, the streams keep their old count until the next change.
      Requester job = Requester.of(this::isWanted, why -> pause());
      job.guard(() -> read(job));
    }

    private void read(Requester job) {
      Optional<PrivateAccount> known = account;
      account = Optional.empty();
      personal.read(
          owner.user(),
          job,
          rules -> {
            if (owner.withPostAlerts()) {
              alerts.put(this, rules);
            }
            Query<Integer> talks =
                owner.withMessages() ? TalkNews.countUnread() : Query.answered(0);
            // If a replica refuses the user, all streams in this name end.
            services.ask(
                Reader.of(owner.user(), () -> {}),
                UnreadCount.read(services, owner, rules, known).and(talks, Map::entry),
                job,
                both -> onCounted(both.getKey(), both.getValue()));
          });
    }

    private boolean isWanted() {
      return !watches.isEmpty();
    }

    private void onCounted(UnreadCount.Unread unread, int unreadTalks) {
      LongHashSet keys = new LongHashSet(3 * unread.count());
      for (Posting one : unread.postings()) {
        keys.add(one.index());
        one.post().ifPresent(post -> keys.add(post.getIndex()));
        for (String user : one.command().users()) {
          keys.add(key(user));
        }
      }
      if (unreadTalks > 0) {
        keys.add(TALKS);
      }
      long[] sorted = Longs.toArray(keys);
      Arrays.sort(sorted);
      setCounted(sorted);
      byte[] before = message;
      message = HomeTimelineMessages.inbox(unread, unreadTalks);
      if (hasMarkedRead || !Arrays.equals(message, before)) {
        hasMarkedRead = false;
        watches.forEach(watch -> watch.deliverInbox(message));
      }
      pause();
    }

    private void pause() {
      counting.remove(this);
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
