package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.error.Requester;
import parley.frontend.timing.CallTimer;
import parley.frontend.timing.Wait;

/**
 * Makes reads of this frontend's own timeline linearizable (R14). It asks the primary for an index,
 * and waits until this frontend has applied the timeline up to there.
 *
 * <p>Reads share questions, but a read never uses a question that was sent before the read arrived.
 * Example:
 *
 * <ol>
 *   <li>Read A arrives. The frontend sends question 1, and the primary answers with index 100.
 *   <li>Before this answer arrives, post 101 is committed, its author is told so, and starts read
 *       B.
 *   <li>The answer to question 1 arrives. Read A runs. Read B would miss post 101, so it waits.
 *   <li>The frontend sends question 2 for read B, and for all others that have arrived since. The
 *       answer is at least 101.
 * </ol>
 *
 * <p>The load of {@code acceptance/} checks this for each answer ({@code ReadChecks}). Owned by the
 * loop.
 */
public final class ReadIndex {
  private final AppliedTimeline timeline;
  private List<Read> waiting = new ArrayList<>();
  private List<Read> asked = new ArrayList<>();

  /** Reads whose index is known, but not applied here yet. */
  private final Set<List<Read>> confirmed = Collections.newSetFromMap(new IdentityHashMap<>());

  private ReadIndexStream stream;
  private long lastId;

  /** Identifies the current pause; null if there is none. */
  private Object pause;

  /** A read that waits for an up-to-date timeline. */
  private record Read(Requester requester, CallTimer timer, Runnable then) {
    boolean isAbandoned() {
      return !requester.isPending();
    }
  }

  /** Sends a question to the primary. */
  interface ReadIndexStream {
    void confirmRead(long id);
  }

  /** Creates reads of this timeline. */
  public ReadIndex(AppliedTimeline timeline) {
    this.timeline = timeline;
  }

  /**
   * Continues when this frontend has applied everything that was committed before this call, if
   * somebody still waits.
   */
  public void whenCurrent(Requester requester, Runnable then) {
    Read read = new Read(requester, requester.timer(), then);
    read.timer.begin(Wait.READ_CONFIRMATION);
    waiting.add(read);
    maybeAsk();
  }

  /** Drops reads for which nobody waits any more. Call it regularly. */
  public void dropUnwanted() {
    waiting.removeIf(Read::isAbandoned);
    asked.removeIf(Read::isAbandoned);
    confirmed.forEach(round -> round.removeIf(Read::isAbandoned));
    // If all asked reads are gone, the answer is ignored, and would not start the next question.
    maybeAsk();
  }

  void onPrimaryConnected(ReadIndexStream opened) {
    stream = opened;
    asked.addAll(waiting);
    waiting = asked;
    asked = new ArrayList<>();
    maybeAsk();
  }

  /**
   * Holds back the next question, so that more reads share it. A pause cannot prolong another one.
   *
   * @return ends the pause; may be called more than once
   */
  Runnable pause() {
    Object own = new Object();
    if (pause == null) {
      pause = own;
    }
    return () -> {
      if (pause == own) {
        pause = null;
        maybeAsk();
      }
    };
  }

  void onPrimaryLost() {
    stream = null;
  }

  void onConfirmed(long id, long index) {
    if (id != lastId || asked.isEmpty()) {
      return;
    }
    List<Read> round = asked;
    asked = new ArrayList<>();
    confirmed.add(round);
    for (Read read : round) {
      read.timer.end(Wait.READ_CONFIRMATION);
      read.timer.begin(Wait.REPLICA_LAG);
    }
    timeline.whenApplied(
        index,
        () -> {
          confirmed.remove(round);
          for (Read read : round) {
            read.timer.end(Wait.REPLICA_LAG);
            if (!read.isAbandoned()) {
              read.requester.guard(read.then);
            }
          }
        });
    maybeAsk();
  }

  private void maybeAsk() {
    if (stream != null && pause == null && asked.isEmpty() && !waiting.isEmpty()) {
      asked = waiting;
      waiting = new ArrayList<>();
      stream.confirmRead(++lastId);
    }
  }
}
