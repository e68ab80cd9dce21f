package parley.common.host;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task that continues after an error. Java's timers drop a repeated task without a word as soon
 * as it throws, and nobody notices that its work is no longer done. Only for tasks that look at
 * something anew each time. After an error in a task that owns state, the process must end.
 */
public final class RepeatedTask implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(RepeatedTask.class);

  private final String name;
  private final Runnable task;
  private boolean failed;

  /**
   * Creates a task for one thread at a time.
   *
   * @param name what the task does, as the log should say it: "looking up the hosts"
   */
  public RepeatedTask(String name, Runnable task) {
    this.name = name;
    this.task = task;
  }

  /** Runs the task. Logs the first of several errors in a row. */
  @Override
  public void run() {
    try {
      task.run();
      failed = false;
    } catch (RuntimeException | Error e) {
      if (!failed) {
        log.error("An error while {}; trying again and again", name, e);
      }
      failed = true;
    }
  }
}
