package parley.timelineservice.store.search;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Is always idle. Its clock advances by a second at each reading, so the indexer commits soon. */
public final class IdleMachine implements Machine {
  private long seconds;

  @Override
  public long nanoTime() {
    return TimeUnit.SECONDS.toNanos(seconds++);
  }

  @Override
  public long freeBytes(Path any) {
    return Long.MAX_VALUE;
  }

  @Override
  public double idleProcessors() {
    return 1;
  }
}
