package parley.client.base;

/** Creates threads that never keep a program running. */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static Thread named(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
