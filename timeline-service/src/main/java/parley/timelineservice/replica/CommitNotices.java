package parley.timelineservice.replica;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a commit gets a message of its own (R8). While commits follow each other quickly,
 * the next proposal is probably near, and announces the commit for free. A quiet primary never
 * waits. Times are monotonic nanoseconds. For one thread.
 */
final class CommitNotices {
  static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
  static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private long slot;
  private long committedNanos;
  private long dueNanos;

  CommitNotices(long now) {
    committedNanos = now - BUSY_NANOS;
    dueNanos = now;
  }

  /** Returns how much longer the notice of this committed slot should wait; 0 if it is due. */
  long waitNanos(long committedSlot, long now) {
    if (committedSlot != slot) {
      slot = committedSlot;
      dueNanos = now - committedNanos < BUSY_NANOS ? now + WAIT_NANOS : now;
      committedNanos = now;
    }
    return Math.max(0, dueNanos - now);
  }
}
