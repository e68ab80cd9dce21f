package parley.frontend.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.IntConsumer;
import parley.log.CommunitySettings;

/**
 * The timeline as this frontend has applied it. It takes runs in order, and passes each event to
 * {@link RecentEvents} and {@link Fanout}. It keeps no data of users without subscriptions.
 * Replicas have that.
 *
 * <p>{@code appliedIndex()} only grows, by one for each event. Everything here is as of that index.
 * Owned by the loop.
 */
public final class AppliedTimeline {
  private static final int LOOK_BACK_MAX = 256;

  private static final int RECENT_EVENTS = 1 << 17;
  private static final long RECENT_BYTES = 64L << 20;

  private final RecentEvents recent;
  private final OlderEvents older;
  private final Fanout fanout;
  private final Backlog backlog;
  private final NewsIndex news = new NewsIndex();
  private final PriorityQueue<Waiting> waiting = new PriorityQueue<>();
  private final List<AccessListener> access = new ArrayList<>();
  private final List<NoticeListener> notices = new ArrayList<>();
  private IntConsumer onPosted = author -> {};
  private Optional<CommunitySettings> settings = Optional.empty();
  private long settingsIndex;
  private long startIndex;
  private volatile long receivedIndex;
  private boolean started;
  private long cluster;
  private int changedUsers;
  private long posts;
  private long waitingOrder;

  /**
   * @param backlog reads older events for subscriptions that are far behind
   */
  public AppliedTimeline(Backlog backlog) {
    this(backlog, new RecentEvents(RECENT_EVENTS, RECENT_BYTES));
  }

  AppliedTimeline(Backlog backlog, RecentEvents recent) {
    this.recent = recent;
    this.backlog = backlog;
    this.older = new OlderEvents(recent, backlog, news);
    this.fanout = new Fanout(recent, older);
  }

  /** Adds a listener for changes of access. It learns of them in the order of the timeline. */
  public void onAccess(AccessListener listener) {
    access.add(listener);
  }

  /** Sets the listener for posts, edits and messages. It learns the id of each author. */
  public void onPosted(IntConsumer listener) {
    onPosted = listener;
  }

  /** Adds a listener for notifications, talks, announcements and push subscriptions. */
  public void onNotices(NoticeListener listener) {
    notices.add(listener);
  }

  /** Returns whether {@link #start} was called. */
  public boolean isStarted() {
    return started;
  }

  /** Returns a number that differs between clusters; 0 before the start. */
  public long cluster() {
    return cluster;
  }

  /** Returns the index of the newest applied event; 0 if there is none. */
  public long appliedIndex() {
    return recent.lastIndex();
  }

  /** Returns the newest index that is applied, or is being applied. Any thread may call. */
  public long receivedIndex() {
    return receivedIndex;
  }

  /**
   * Returns the index before the first post, boost or message since a moment, or the applied index
   * if there is none. The index of that moment is not enough, because this frontend may have
   * lagged. It is never before the start of this timeline.
   *
   * @param received the {@link #receivedIndex} at that moment
   * @param timeMs the cluster's time at that moment
   * @param queuedMs moves the moment back, by at most {@link #LOOK_BACK_MAX} commands
   */
  public long indexBeforePostsSince(long received, long timeMs, long queuedMs) {
    long index = Math.max(received, startIndex);
    if (queuedMs > 0 && received <= appliedIndex() && holds(received)) {
      index = Math.max(recent.firstIndex() - 1, received - LOOK_BACK_MAX);
    }
    while (index < appliedIndex()
        && holds(index + 1)
        && recent.event(index + 1).timeMs() <= timeMs - queuedMs) {
      index++;
    }
    return index;
  }

  /** Returns how often a user was removed, or got another standing, since the start. */
  public int changedUsers() {
    return changedUsers;
  }

  /** Returns the newest settings of the community; empty until a replica has told them. */
  public Optional<CommunitySettings> settings() {
    return settings;
  }

  /**
   * Takes settings unless it knows newer ones. A replica that tells them at the start may be ahead
   * of this timeline.
   *
   * @param index that of the command that made them; 0 if there is none
   */
  public void learn(CommunitySettings told, long index) {
    if (settings.isEmpty() || index > settingsIndex) {
      settings = Optional.of(told);
      settingsIndex = index;
      access.forEach(AccessListener::onSettingsChanged);
    }
  }

  /** Returns how many public posts have come since the start. */
  public long posts() {
    return posts;
  }

  /** Returns whether subscriptions can continue from this index without a reading of the log. */
  public boolean holds(long index) {
    return index >= recent.firstIndex();
  }

  /** Returns the reader of older events. */
  public Backlog backlog() {
    return backlog;
  }

  /** Frees the events that were read from the log for subscriptions. Call it regularly. */
  public void dropOlderEvents() {
    older.clear();
  }

  /** Returns who has had news in the runs that subscriptions have passed. */
  public NewsIndex news() {
    return news;
  }

  /** Returns the subscriptions. */
  public Fanout fanout() {
    return fanout;
  }

  /**
   * Starts the timeline behind an index. Call it once, after it has {@linkplain #learn learned} the
   * settings as of that index.
   *
   * @param ofCluster the digest of the founders' record, which identifies the cluster
   */
  public void start(long ofCluster, long index) {
    if (started) {
      throw new IllegalStateException("the timeline was started twice");
    }
    recent.restart(index);
    startIndex = index;
    receivedIndex = index;
    cluster = ofCluster;
    started = true;
    runWaiting();
  }

  /**
   * Applies a run.
   *
   * @throws IllegalStateException if the run does not begin at {@code appliedIndex() + 1}
   */
  public void apply(AppliedRun run) {
    if (!started || run.firstIndex() != appliedIndex() + 1) {
      throw new IllegalStateException(
          "a run begins at index %d, but %d is the last one applied"
              .formatted(run.firstIndex(), appliedIndex()));
    }
    receivedIndex = run.lastIndex();
    news.add(run);
    for (TimelineEvent event : run.events()) {
      apply(event);
    }
    notices.forEach(run.news()::tell);
    runWaiting();
  }

  /** Runs the task once this index is applied; at once if it is applied already. */
  public void whenApplied(long index, Runnable task) {
    if (started && index <= appliedIndex()) {
      task.run();
    } else {
      waiting.add(new Waiting(index, waitingOrder++, task));
    }
  }

  private void apply(TimelineEvent event) {
    Optional<List<String>> tagsBefore =
        event instanceof TimelineEvent.Notice notice
            ? recent.tagsOf(notice.post())
            : Optional.empty();
    recent.add(event);
    older.onApplied(event);
    fanout.onApplied(event, tagsBefore);
    if (event instanceof TimelineEvent.Posted post) {
      posts += post.isPublic() ? 1 : 0;
      onPosted.accept(post.author());
      for (int i = 0; i < notices.size(); i++) {
        notices.get(i).onPosted(post.subject());
      }
    } else if (event instanceof TimelineEvent.Removed removed) {
      notices.forEach(listener -> listener.onRemoved(removed.name(), removed.post()));
      if (removed.withAuthor()) {
        changedUsers++;
        access.forEach(listener -> listener.onUserRemoved(removed.name()));
      }
    } else if (event instanceof TimelineEvent.Edited edited) {
      onPosted.accept(edited.author());
      notices.forEach(listener -> listener.onRemoved(edited.name(), edited.post()));
    } else if (event instanceof TimelineEvent.Messaged message
        && message.kind() == TimelineEvent.Messaged.Kind.TEXT) {
      onPosted.accept(message.author());
    } else if (event instanceof TimelineEvent.AccountChanged account) {
      access.forEach(listener -> listener.onTokensRevoked(account.user(), account.revokes()));
      access.forEach(
          listener -> listener.onAccountChanged(account.user(), account.hasNewPassword()));
    } else if (event instanceof TimelineEvent.StandingChanged changed) {
      changedUsers++;
      access.forEach(listener -> listener.onStandingChanged(changed.user(), changed.standing()));
    } else if (event instanceof TimelineEvent.StaffChanged changed) {
      access.forEach(listener -> listener.onStaffChanged(changed.user(), changed.isStaff()));
    } else if (event instanceof TimelineEvent.SecondFactorsChanged changed) {
      access.forEach(listener -> listener.onSecondFactorsChanged(changed.user(), changed.hasAny()));
    } else if (event instanceof TimelineEvent.SettingsChanged changed) {
      learn(changed.settings(), appliedIndex());
    } else if (event instanceof TimelineEvent.RecordChanged changed) {
      notices.forEach(
          listener -> listener.onRecordChanged(changed.name(), changed.kind(), changed.key()));
    } else if (event instanceof TimelineEvent.ReportClosed closed) {
      notices.forEach(listener -> listener.onRemoved("", closed.report()));
    } else if (event instanceof TimelineEvent.SignOutAdvanced) {
      access.forEach(AccessListener::onSignOutAdvanced);
    }
  }

  private void runWaiting() {
    while (!waiting.isEmpty() && waiting.peek().index <= appliedIndex()) {
      waiting.poll().task.run();
    }
  }

  private record Waiting(long index, long order, Runnable task) implements Comparable<Waiting> {
    @Override
    public int compareTo(Waiting other) {
      int byIndex = Long.compare(index, other.index);
      return byIndex != 0 ? byIndex : Long.compare(order, other.order);
    }
  }
}
