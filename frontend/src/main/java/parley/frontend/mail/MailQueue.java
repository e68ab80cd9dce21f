package parley.frontend.mail;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides which task of a term runs next: by priority, pace and backoff. It holds each task at most
 * once, and no address or text. Times are monotonic milliseconds. Owned by the loop.
 */
final class MailQueue {
  private static final long BACKOFF_MS_MIN = 10_000;
  private static final long BACKOFF_MS_MAX = 600_000;
  private static final int REJECTIONS_MAX = 3;

  /** In order of priority. */
  enum TaskType {
    /** Finds all owners of jobs. */
    SCAN,
    /** Queues an owner's jobs, and deletes the expired ones. */
    LOAD,
    ACCOUNT_MAIL,
    /** Deletes an owner's obsolete jobs. */
    SWEEP,
    /** Finds the subscribers whom an earlier term may have missed. */
    RESUME,
    NEWS,
    /** Checks a page of a group's members. The key is its id, and the index the page's start. */
    GROUP,
    /** Checks a page of the subscribers after the owner. */
    EVERYBODY,
    /** Does the same, with a pause after each page. */
    CATCH_UP,
    INVITATION,
    /** Erases an owner's expired verification. */
    EXPIRY,
    /** Finds the pending verifications in a page of the users after the owner. */
    VERIFICATIONS;

    boolean sends() {
      return this == ACCOUNT_MAIL || this == NEWS || this == INVITATION;
    }

    /** Pages also wait for the server, or they would queue everybody between two mails. */
    boolean isPaced() {
      return sends() || this == GROUP || this == EVERYBODY || this == CATCH_UP;
    }
  }

  /** The key and the index identify a job, so one that replaces it inherits no backoff. */
  record Task(TaskType type, String owner, long key, long index) {
    Task(TaskType type, String owner) {
      this(type, owner, 0, 0);
    }
  }

  private record Entry(Task task, long dueMs, long order) {}

  private record Backoff(long delayMs, long untilMs, int rejections) {
    static final Backoff NONE = new Backoff(0, Long.MIN_VALUE, 0);

    Backoff next(long nowMs, boolean isRejected) {
      long nextMs = Math.min(BACKOFF_MS_MAX, Math.max(BACKOFF_MS_MIN, 2 * delayMs));
      return new Backoff(nextMs, nowMs + nextMs, rejections + (isRejected ? 1 : 0));
    }
  }

  private final long spacingMs;
  private final Map<TaskType, NavigableSet<Entry>> byType = new EnumMap<>(TaskType.class);
  private final Map<Task, Entry> entries = new HashMap<>();
  private final Map<Task, Backoff> backoffs = new HashMap<>();
  private Backoff outage = Backoff.NONE;
  private long nextSlotMs = Long.MIN_VALUE;
  private long added;

  MailQueue(long spacingMs) {
    this.spacingMs = spacingMs;
    for (TaskType type : TaskType.values()) {
      byType.put(
          type,
          new TreeSet<>(Comparator.comparingLong(Entry::dueMs).thenComparingLong(Entry::order)));
    }
  }

  /** Adds a task, or brings it forward as far as its backoff allows. */
  void add(Task task, long wantedMs) {
    long dueMs = Math.max(wantedMs, backoff(task).untilMs());
    Entry old = entries.get(task);
    if (old == null || dueMs < old.dueMs()) {
      remove(task);
      Entry entry = new Entry(task, dueMs, added++);
      entries.put(task, entry);
      byType.get(task.type()).add(entry);
    }
  }

  /**
   * Removes and returns the most urgent task that may run now. During an outage, tasks take turns
   * instead, because one mail may be its cause.
   */
  Optional<Task> take(long nowMs) {
    boolean isOutage = !outage.equals(Backoff.NONE);
    boolean maySend = nowMs >= Math.max(nextSlotMs, outage.untilMs());
    Optional<Task> next =
        byType.values().stream()
            .filter(waiting -> !waiting.isEmpty() && waiting.first().dueMs() <= nowMs)
            .map(waiting -> waiting.first().task())
            .filter(task -> maySend || !task.type().isPaced())
            .min(
                Comparator.comparingLong((Task task) -> isOutage ? backoff(task).untilMs() : 0)
                    .thenComparing(Task::type));
    next.ifPresent(this::remove);
    return next;
  }

  /** Returns whether one more rejection fails the task's mail. */
  boolean isLastAttempt(Task task) {
    return backoff(task).rejections() + 1 >= REJECTIONS_MAX;
  }

  /** Ends an outage, and returns when the next mail may follow the one that began at this time. */
  long onServerReplied(long startedMs) {
    outage = Backoff.NONE;
    nextSlotMs = startedMs + spacingMs;
    return nextSlotMs;
  }

  /** Delays all mails. This one keeps its backoff if the server accepts others. */
  void onOutage(Task task, long nowMs) {
    outage = outage.next(nowMs, false);
    retry(task, false, nowMs);
  }

  /** Delays only this task. */
  void retry(Task task, boolean isRejected, long nowMs) {
    backoffs.put(task, backoff(task).next(nowMs, isRejected));
    remove(task);
    add(task, nowMs);
  }

  void onDone(Task task) {
    backoffs.remove(task);
  }

  int jobs() {
    return byType.get(TaskType.ACCOUNT_MAIL).size() + byType.get(TaskType.INVITATION).size();
  }

  private Backoff backoff(Task task) {
    return backoffs.getOrDefault(task, Backoff.NONE);
  }

  private void remove(Task task) {
    Optional.ofNullable(entries.remove(task)).ifPresent(byType.get(task.type())::remove);
  }
}
