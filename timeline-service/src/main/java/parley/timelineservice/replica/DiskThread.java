package parley.timelineservice.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import parley.timelineservice.paxos.Effect;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;

/**
 * Makes writes durable, on a thread of its own. Writes that arrive during one sync share the next
 * one (R6). Effects of applied slots, and writes of a committed slot alone, wait up to 250 ms for
 * other writes. Nobody waits for them.
 */
final class DiskThread implements AutoCloseable {

  /** A record ends once it has so many bytes. So its acknowledgements need not wait for more. */
  private static final int TRANSACTION_BYTES = 1 << 20;

  private static final long LAZY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private sealed interface Waiting {}

  private record Writing(Effect.Persist persist) implements Waiting {}

  private record Applying(AppliedSlot slot) implements Waiting {}

  private final Disk disk;
  private final LongConsumer onDurable;
  private final ReplicaMetrics metrics;
  private final Halt halt;
  private final Thread thread = new Thread(this::run, "disk");
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** In the core's order. So the effects of a slot become durable after its commit. */
  private final ArrayDeque<Waiting> queue = new ArrayDeque<>();

  private int urgent;
  private boolean closing;

  DiskThread(Disk disk, LongConsumer onDurable, ReplicaMetrics metrics, Halt halt) {
    this.disk = disk;
    this.onDurable = onDurable;
    this.metrics = metrics;
    this.halt = halt;
  }

  void start() {
    disk.onFailure(this::fail);
    thread.start();
  }

  /**
   * Queues a write. The core bounds the queue (R16). A primary sends no proposals to a replica that
   * is far behind, and a copying replica waits for its disk.
   */
  void write(Effect.Persist persist) {
    add(new Writing(persist), urgent(persist));
  }

  /** Queues the effects of a slot (R9). */
  void applied(AppliedSlot slot) {
    add(new Applying(slot), false);
  }

  private void add(Waiting waiting, boolean isUrgent) {
    lock.lock();
    try {
      queue.add(waiting);
      urgent += isUrgent ? 1 : 0;
      // The thread wakes by itself for writes that are not urgent.
      if (isUrgent) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private static boolean urgent(Effect.Persist persist) {
    return !(persist.write() instanceof Write.Committed);
  }

  private void run() {
    try {
      while (writeOnce()) {
        // Until closed.
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void fail(Throwable failure) {
    halt.halt("Cannot write to the data folder: nothing more is acknowledged", failure);
  }

  /** Writes what is queued. Returns false once it is closed and has written everything. */
  private boolean writeOnce() {
    List<Write> taken = new ArrayList<>();
    List<AppliedSlot> effects = new ArrayList<>();
    long writeNumber = 0;
    lock.lock();
    try {
      awaitWork();
      if (queue.isEmpty()) {
        return false;
      }
      int bytes = 0;
      while (!queue.isEmpty() && bytes < TRANSACTION_BYTES) {
        Waiting next = queue.poll();
        if (next instanceof Applying applying) {
          effects.add(applying.slot());
        } else if (next instanceof Writing writing) {
          Effect.Persist persist = writing.persist();
          if (urgent(persist)) {
            urgent--;
          }
          taken.add(persist.write());
          writeNumber = persist.writeNumber();
          bytes += size(persist.write());
        }
      }
    } finally {
      lock.unlock();
    }
    long begun = System.nanoTime();
    metrics.beginsWrite(begun);
    disk.write(taken, effects);
    long ended = System.nanoTime();
    metrics.endsWrite(ended);
    if (writeNumber > 0) {
      metrics.synced(ended - begun);
      onDurable.accept(writeNumber);
    }
    return true;
  }

  private void awaitWork() {
    try {
      long left = LAZY_NANOS;
      while (urgent == 0 && !closing && (left > 0 || queue.isEmpty())) {
        left = changed.awaitNanos(left > 0 ? left : LAZY_NANOS);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the disk thread is never interrupted", e);
    }
  }

  private static int size(Write write) {
    if (write instanceof Write.Accepted accepted) {
      return accepted.batch().bytes().length;
    }
    return write instanceof Write.Copied copied ? copied.batch().bytes().length : 0;
  }

  /** Writes what is queued, ends the thread, and waits for its end. */
  @Override
  public void close() {
    lock.lock();
    try {
      closing = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException("closing the disk thread is never interrupted", e);
    }
  }
}
