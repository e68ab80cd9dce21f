package parley.frontend.v1.scheduled;

import java.util.Map;
import parley.frontend.background.HostSteps;

/** A step of the {@link PostTimer}. Equal tasks do the same, and repeating one is harmless. */
interface TimedTask {
  /**
   * Runs on a blocking thread after a sync. Returns further tasks, with their cluster times in
   * milliseconds.
   */
  Map<TimedTask, Long> run(HostSteps host);
}
