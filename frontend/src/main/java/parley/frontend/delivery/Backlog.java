package parley.frontend.delivery;

import java.util.function.Consumer;

/** Reads older parts of the timeline from a replica. Called on the loop only. */
public interface Backlog {

  /**
   * Starts a reading. If a replica fails, it continues at another one.
   *
   * @param fromIndex the index of the first event; later runs follow without gaps
   * @param onRun takes one run for each {@link Reader#next}, on the loop
   * @param onDataLoss runs instead if the next run is damaged at each living replica. The caller
   *     must still close the reading
   */
  Reader open(long fromIndex, Consumer<AppliedRun> onRun, Runnable onDataLoss);

  /** One reading. */
  interface Reader {
    /** Requests the next run. */
    void next();

    /** Ends the reading. No run arrives afterwards. */
    void close();
  }
}
