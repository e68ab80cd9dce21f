package parley.frontend.loop;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import parley.concurrent.TurnScheduler;

/**
 * Runs everything that touches the frontend's state on one thread. So this state needs no locks.
 *
 * <p>One turn runs, in this order:
 *
 * <ol>
 *   <li>at most 1,024 waiting tasks, for about 10 ms;
 *   <li>the timers that are due;
 *   <li>each work ({@link #addWork}) once;
 *   <li>the tasks for the end of this turn ({@link #atEndOfTurn});
 *   <li>the flushes at the end of each turn ({@link #atEndOfEachTurn}).
 * </ol>
 *
 * <p>Any thread may call {@link #execute}, {@link #offer} and {@link #close}. Call the other
 * methods before {@link #start}, or on the loop.
 *
 * <p>{@link #offer} refuses a task if too many wait. {@link #execute} never refuses. Use it for
 * sources that limit themselves, such as streams with at most one pending signal each.
 *
 * <p>If a task throws, an invariant is broken. The loop then ends and reports the exception. The
 * steps of a single call or job catch their exceptions in {@code Requester.guard}.
 */
public final class FrontendLoop implements Executor, AutoCloseable {
  private static final int TASKS_PER_TURN = 1_024;

  /** The connections to the replicas are served between turns, and must not look silent. */
  private static final long TASKS_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

  /** Just above the period of the timers that look for silent replicas. */
  private static final long STALL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  /** Timers are this late on any busy machine. */
  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);

  private final Platform platform;
  private final RandomGenerator random;
  private final int capacity;
  private final TurnScheduler turns = new TurnScheduler(this::scheduledTurn);
  private final Consumer<Throwable> onBroken;
  private final ConcurrentLinkedQueue<Runnable> mailbox = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final PriorityQueue<Timer> timers = new PriorityQueue<>();
  private final List<BooleanSupplier> works = new ArrayList<>();
  private final Set<Runnable> lastTasks = new LinkedHashSet<>();
  private final List<Runnable> flushes = new ArrayList<>();
  private long timersSet;

  // A round lasts until the tasks that waited at its start have run.
  private int tasksLeftInRound;
  private long roundNanos;
  private long responsiveNanosAtRound;

  /** The timer for which the next wake-up is set. */
  private Timer awaited;

  private volatile long pastPausesNanos;
  private volatile boolean closed;

  /**
   * @param capacity {@link #offer} refuses when this many tasks wait
   * @param onBroken receives the exception that ended the loop, on the loop's thread
   */
  public FrontendLoop(Platform platform, int capacity, Consumer<Throwable> onBroken) {
    this.platform = platform;
    this.random = platform.newRandom();
    this.roundNanos = platform.nanoTime();
    this.capacity = capacity;
    this.onBroken = onBroken;
  }

  /** Hands the loop to its platform, which runs it from now on. */
  public void start() {
    execute(() -> {}); // the first turn needs no event
    platform.drive(this);
  }

  void runOn(ScheduledExecutorService thread) {
    turns.start(thread);
  }

  /** Returns the monotonic time of the loop's timers. Any thread may call. */
  public long nanoTime() {
    return platform.nanoTime();
  }

  /**
   * Returns a monotonic time for failure detectors. It leaves out this loop's own stalls and
   * backlogs, in which a peer's messages wait unread: each counts as at most 250 ms. So does an
   * idle time, so a detector needs a timer with a shorter period.
   */
  public long responsiveNanos() {
    return responsiveNanos(nanoTime());
  }

  private long responsiveNanos(long now) {
    return responsiveNanosAtRound + Math.min(now - roundNanos, STALL_NANOS_MAX);
  }

  /**
   * Returns the sum of the times in which a timer was overdue, because the JVM was collecting
   * garbage, stopped or short of CPU time. A pause counts from its first timer on.
   */
  public long pausesNanos(long now) {
    Timer next = timers.peek();
    long late = next == null ? 0 : now - next.due;
    return pastPausesNanos + (late < PAUSE_NANOS_MIN ? 0 : late);
  }

  /** Does the same without a pause whose timers have yet to run. Any thread may call. */
  public long pastPausesNanos() {
    return pastPausesNanos;
  }

  /** Returns the loop's generator for jitter. */
  public RandomGenerator random() {
    return random;
  }

  /**
   * Turns on the calling thread until nothing is left to do at the current time. Only the platform
   * that drives this loop may call.
   *
   * @return whether a task or a timer was waiting
   */
  public boolean runUntilIdle() {
    boolean wasBusy = !closed && (!mailbox.isEmpty() || nanosToNextTimer() <= 0);
    boolean isBusy = wasBusy;
    while (isBusy) {
      isBusy = guardedTurn();
    }
    return wasBusy;
  }

  /** Ends the loop after its present turn, and waits for that. Drops the waiting tasks. */
  @Override
  public void close() {
    closed = true;
    turns.close();
  }

  /** Adds a task. Tasks of one thread run in the order in which it added them. */
  @Override
  public void execute(Runnable task) {
    waiting.incrementAndGet();
    mailbox.add(task);
    turns.wake();
  }

  /** Adds a task like {@link #execute}, or returns false if too many tasks wait. */
  public boolean offer(Runnable task) {
    if (waiting.get() >= capacity) {
      return false;
    }
    execute(task);
    return true;
  }

  /** Runs the task once, after at least this time. */
  public void after(long delayMs, Runnable task) {
    long due = nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
    timers.add(new Timer(due, timersSet++, task));
  }

  /**
   * Runs the task once in each period. Tasks run in the same turn if one period is a multiple of
   * the other. So an idle loop wakes up as rarely as possible.
   */
  public void every(long periodMs, Runnable task) {
    long period = TimeUnit.MILLISECONDS.toNanos(periodMs);
    long now = nanoTime();
    timers.add(
        new Timer(
            now + period - Math.floorMod(now, period),
            timersSet++,
            () -> {
              task.run();
              every(periodMs, task);
            }));
  }

  /** Runs the work in each turn. It returns true if it wants another turn at once. */
  public void addWork(BooleanSupplier work) {
    works.add(work);
  }

  /**
   * Runs the task once, after the work of this turn.
   *
   * @param task the same object each time: the loop runs it once, even if it is added often
   */
  public void atEndOfTurn(Runnable task) {
    lastTasks.add(task);
  }

  /** Runs the task last in each turn, to send what the turn produced. */
  public void atEndOfEachTurn(Runnable flush) {
    flushes.add(flush);
  }

  private boolean scheduledTurn() {
    boolean more = guardedTurn();
    Timer next = timers.peek();
    if (!more && !closed && next != null && next != awaited) {
      awaited = next;
      turns.wakeAfter(nanosToNextTimer());
    }
    return more;
  }

  private boolean guardedTurn() {
    try {
      return !closed && turn();
    } catch (Throwable e) {
      closed = true;
      onBroken.accept(e);
      return false;
    }
  }

  /** Returns whether another turn is needed at once. */
  private boolean turn() {
    boolean more = runTasks();
    runTimers();
    for (BooleanSupplier work : works) {
      more |= work.getAsBoolean();
    }
    while (!lastTasks.isEmpty()) {
      Runnable task = lastTasks.iterator().next();
      lastTasks.remove(task);
      task.run();
    }
    flushes.forEach(Runnable::run);
    return more || !mailbox.isEmpty();
  }

  private boolean runTasks() {
    long now = nanoTime();
    if (tasksLeftInRound <= 0) {
      responsiveNanosAtRound = responsiveNanos(now);
      roundNanos = now;
      tasksLeftInRound = waiting.get();
    }
    long end = now + TASKS_NANOS_MAX;
    for (int i = 0; i < TASKS_PER_TURN && nanoTime() - end < 0; i++) {
      Runnable task = mailbox.poll();
      if (task == null) {
        return false;
      }
      waiting.decrementAndGet();
      tasksLeftInRound--;
      task.run();
    }
    return true;
  }

  private void runTimers() {
    long now = nanoTime();
    pastPausesNanos = pausesNanos(now);
    for (Timer next = timers.peek(); next != null && next.due - now <= 0; next = timers.peek()) {
      timers.poll().task.run();
    }
  }

  private long nanosToNextTimer() {
    Timer next = timers.peek();
    return next == null ? Long.MAX_VALUE : next.due - nanoTime();
  }

  private record Timer(long due, long order, Runnable task) implements Comparable<Timer> {
    @Override
    public int compareTo(Timer other) {
      int byDue = Long.signum(due - other.due);
      return byDue != 0 ? byDue : Long.compare(order, other.order);
    }
  }
}
