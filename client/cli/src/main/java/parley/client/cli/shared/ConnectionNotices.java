package parley.client.cli.shared;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import parley.client.base.DaemonThreads;
import parley.client.v1.ConnectionEvent;
import parley.client.v1.ConnectionEvent.Connected;
import parley.client.v1.ConnectionEvent.Lost;
import parley.client.v1.ConnectionEvent.Waiting;
import parley.common.terminal.Printable;

/**
 * Reports changes of the connection to people, one line each. It has a thread of its own, because a
 * terminal may block.
 */
public final class ConnectionNotices implements Consumer<ConnectionEvent> {

  private static final long THREAD_KEPT_S = 1;

  /** While the terminal blocks, only the newest notices are kept. */
  private static final int UNTOLD_MAX = 100;

  private final Consumer<String> reader;
  private final Executor teller =
      new ThreadPoolExecutor(
          0,
          1,
          THREAD_KEPT_S,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(UNTOLD_MAX),
          work -> DaemonThreads.named("connection-notices", work),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  public ConnectionNotices(Consumer<String> reader) {
    this.reader = reader;
  }

  @Override
  public void accept(ConnectionEvent event) {
    // Everybody expects the first connection, so it is not reported.
    if (event instanceof Connected connected && connected.again()) {
      String where = connected.host().map(host -> host + " at ").orElse("");
      tell("reconnected to " + where + connected.frontend());
    } else if (event instanceof Lost lost) {
      tell("connection to " + lost.frontend() + " lost: " + lost.why());
    } else if (event instanceof Waiting waiting) {
      tell("waiting for a frontend; " + waiting.why());
    }
  }

  private void tell(String line) {
    teller.execute(() -> reader.accept(Printable.of(line)));
  }
}
