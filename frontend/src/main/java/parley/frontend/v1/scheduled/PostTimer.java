package parley.frontend.v1.scheduled;

import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.error.Bugs;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.proto.store.SheetRequest;

/**
 * Publishes scheduled posts and the dates of series, reports the ends of polls, and works on
 * sign-up sheets, on the primary's frontend and by the cluster's clock. Each term rebuilds the
 * queue from the log. The state machine rejects repeated commands, so terms may overlap. Owned by
 * the loop.
 *
 * <p>After an outage, overdue posts appear at once, and a sheet that appears after its end lasts
 * five minutes. If only two hosts have run since the cluster started, the earlier clock counts, so
 * posts can be late.
 */
public final class PostTimer implements PrimaryRole.Work, NoticeListener {
  private static final Logger LOG = LoggerFactory.getLogger(PostTimer.class);
  private static final long RETRY_MS = 5_000;

  private record Turn(long dueMs, long order) {}

  private final HostSteps host;
  private final ClockTrust clock;
  private final Executor thread;
  private final NavigableMap<Turn, TimedTask> queue =
      new TreeMap<>(Comparator.comparingLong(Turn::dueMs).thenComparingLong(Turn::order));
  private final Map<TimedTask, Turn> turns = new HashMap<>();
  private long added;
  private long tickedMs;
  private boolean isInTerm;
  private Optional<TimedTask> running = Optional.empty();

  private PostTimer(HostSteps host) {
    this.host = host;
    clock = new ClockTrust(host);
    thread = host.services().platform().newBlockingPool("post-timer", 1, 1);
  }

  /** Starts a timer. Call it before the loop starts, or on the loop. */
  public static void start(HostSteps host, PrimaryRole role) {
    PostTimer timer = new PostTimer(host);
    host.services().timeline().onNotices(timer);
    role.run(timer);
  }

  @Override
  public void beginTerm() {
    isInTerm = true;
    scanLog();
  }

  private void scanLog() {
    add(new PublishTask.Scan(), 0);
    add(new SeriesTask.Scan(clock), 0);
    add(new PollEndTask.Scan(PostingKind.EVERYBODY, Poll.DURATION_MAX, Long.MAX_VALUE, clock), 0);
    add(
        new PollEndTask.Scan(PostingKind.SHEETS, Poll.SHEET_DURATION_MAX, Long.MAX_VALUE, clock),
        0);
    add(new SheetTask.Scan(SheetRequest.Part.INDEXES, 0, clock), 0);
  }

  @Override
  public void endTerm() {
    isInTerm = false;
    queue.clear();
    turns.clear();
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    if (kind == RecordKind.SCHEDULED_POST) {
      add(new PublishTask(owner), host.nowMs());
    } else if (kind == RecordKind.SERIES) {
      add(new SeriesTask(owner, clock), host.nowMs());
    }
  }

  @Override
  public void onPollStarted(long index, long endsMs) {
    add(new PollEndTask(index), endsMs + Poll.GRACE_MS);
  }

  @Override
  public void onRemoved(String author, long post) {
    // An edit also comes here, so the task itself finds out whether its post is gone.
    TimedTask task = new SheetTask(post, clock);
    if (turns.containsKey(task) || running.equals(Optional.of(task))) {
      add(task, host.nowMs());
    }
  }

  @Override
  public void onSheetUsed(long post, boolean hasWork) {
    TimedTask task = new SheetTask(post, clock);
    if (hasWork || !turns.containsKey(task)) {
      add(task, host.nowMs());
    }
  }

  @Override
  public void tick() {
    clock.sample();
    // A clock that was ahead has passed over dates, and has put off the tasks that it queued.
    if (host.nowMs() < tickedMs - RETRY_MS) {
      scanLog();
    }
    tickedMs = host.nowMs();
    if (running.isPresent() || queue.isEmpty() || queue.firstKey().dueMs() > host.nowMs()) {
      return;
    }
    TimedTask task = queue.pollFirstEntry().getValue();
    turns.remove(task);
    running = Optional.of(task);
    thread.execute(() -> {
      Map<TimedTask, Long> next = run(task);
      host.loop().execute(() -> onFinished(next));
    });
  }

  private Map<TimedTask, Long> run(TimedTask task) {
    try {
      host.sync();
      return task.run(host);
    } catch (StatusRuntimeException e) {
      LOG.warn("The post timer can't use the log, and will retry: {}", e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report(task.toString(), e);
    }
    return Map.of(task, host.nowMs() + RETRY_MS);
  }

  private void onFinished(Map<TimedTask, Long> next) {
    running = Optional.empty();
    next.forEach(this::add);
    tick();
  }

  /** Adds a task, or brings it forward. */
  private void add(TimedTask task, long dueMs) {
    Turn old = turns.get(task);
    if (isInTerm && (old == null || dueMs < old.dueMs())) {
      Optional.ofNullable(old).ifPresent(queue::remove);
      Turn turn = new Turn(dueMs, added++);
      turns.put(task, turn);
      queue.put(turn, task);
    }
  }
}
