package parley.frontend.web;

import java.util.BitSet;
import java.util.concurrent.CompletionStage;

/**
 * Staggers the return of this frontend's event streams, in case it dies. Each stream holds the
 * lowest free position, so they reconnect after the restart at 1,000 a second, instead of as a
 * thundering herd. Any thread may call it.
 */
final class ReconnectDelays {
  /** So many streams share a delay. The first ones have none. */
  static final int STREAMS_PER_STEP = 250;

  private static final int STEP_MS = 250;

  /** A frontend takes about this long to restart. */
  private static final int RESTART_MS = 2_000;

  /** Limits a delay to 7 s. A host with more streams is expected to be faster. */
  private static final int STEPS = 20;

  private final BitSet taken = new BitSet();

  /** Returns the delay of a new stream, which keeps its position until it has ended. */
  synchronized int assignMs(CompletionStage<?> ended) {
    int position = taken.nextClearBit(0);
    taken.set(position);
    ended.thenRun(() -> release(position));
    int step = position / STREAMS_PER_STEP;
    return step == 0 ? 0 : RESTART_MS + (step - 1) % STEPS * STEP_MS;
  }

  private synchronized void release(int position) {
    taken.clear(position);
  }
}
