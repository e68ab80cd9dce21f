package parley.client;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs all calls of a {@link FrontendProxy} on one thread. It can stop as SIGSTOP stops a process:
 * all tasks then wait.
 */
final class Gate implements Executor, AutoCloseable {

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(task -> {
        Thread worker = new Thread(task, "frontend-proxy");
        worker.setDaemon(true);
        return worker;
      });
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean stopped;
  private boolean closed;

  @Override
  public synchronized void execute(Runnable task) {
    if (stopped) {
      waiting.add(task);
    } else if (!closed) {
      thread.execute(task);
    }
  }

  synchronized void stop() {
    stopped = true;
  }

  /** Continues with all tasks that have arrived meanwhile. */
  synchronized void goOn() {
    stopped = false;
    waiting.forEach(thread::execute);
    waiting.clear();
  }

  /** Drops all waiting tasks, as a killed process does. */
  synchronized void drop() {
    waiting.clear();
  }

  @Override
  public synchronized void close() {
    closed = true;
    stopped = false;
    waiting.clear();
    thread.shutdown();
  }
}
