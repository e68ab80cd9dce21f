package parley.timelineservice.rpc;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/** Lets a few tasks run at a time, while the others wait in order. Thread-safe. */
final class TurnQueue {

  private final int atOnce;
  private final Set<Runnable> begun = new HashSet<>();
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  TurnQueue(int atOnce) {
    this.atOnce = atOnce;
  }

  /** Calls {@code begin} when its turn has come: now, or when another task leaves. */
  void join(Runnable begin) {
    tryJoin(begin, Integer.MAX_VALUE);
  }

  /** Joins unless {@code waitingMax} tasks wait already. Returns whether it did. */
  boolean tryJoin(Runnable begin, int waitingMax) {
    synchronized (this) {
      if (waiting.size() >= waitingMax) {
        return false;
      }
      waiting.add(begin);
    }
    beginNext();
    return true;
  }

  /** Ends a task's turn, or its waiting. Does nothing if that has happened before. */
  void leave(Runnable begin) {
    synchronized (this) {
      waiting.remove(begin);
      begun.remove(begin);
    }
    beginNext();
  }

  private void beginNext() {
    Runnable next;
    synchronized (this) {
      if (begun.size() == atOnce || waiting.isEmpty()) {
        return;
      }
      next = waiting.remove();
      begun.add(next);
    }
    next.run();
  }
}
