package parley.acceptance.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Repeats a load until the JIT compilers of the hosts and of this process, their client, have
 * nearly finished with it. For one thread.
 */
public final class WarmUp {
  /** The length of a load's round. */
  public static final int ROUND_SECONDS = 3;

  /** Matches the names of the compilers' threads. */
  public static final String COMPILERS = "C[12] Compiler.*";

  /** All compilers together use this share of one processor at most when they have finished. */
  private static final double FINISHED_SHARE = 0.06;

  /** Compilers also rest while methods wait for further calls: see {@code crowd.options}. */
  private static final int QUIET_ROUNDS = 8;

  /** Two slow cores need over ten minutes. */
  private static final int ROUNDS_MAX = 600;

  /** A load that takes about {@link #ROUND_SECONDS}. */
  @FunctionalInterface
  public interface Round {
    void run() throws IOException, InterruptedException;
  }

  private WarmUp() {}

  /**
   * Runs until the compilers have rested for several rounds in a row.
   *
   * @throws IOException also if the compilers are still busy after half an hour
   */
  public static void run(LocalCluster hosts, Round load) throws IOException, InterruptedException {
    int quiet = 0;
    for (int round = 0; round < ROUNDS_MAX; round++) {
      Map<String, Duration> before = compilerTimes(hosts);
      long startNanos = System.nanoTime();
      load.run();
      // By thread, because a JVM starts and ends compiler threads as it needs them.
      long compilingNanos =
          compilerTimes(hosts).entrySet().stream()
              .map(now -> now.getValue().minus(before.getOrDefault(now.getKey(), Duration.ZERO)))
              .mapToLong(Duration::toNanos)
              .sum();
      quiet = compilingNanos < FINISHED_SHARE * (System.nanoTime() - startNanos) ? quiet + 1 : 0;
      if (quiet == QUIET_ROUNDS) {
        return;
      }
    }
    throw new IOException("the compilers are still busy after %d rounds".formatted(ROUNDS_MAX));
  }

  private static Map<String, Duration> compilerTimes(LocalCluster hosts) {
    Map<String, Duration> times =
        new HashMap<>(new Proc(ProcessHandle.current().pid()).threadTimes(COMPILERS));
    hosts.processes().forEach(process -> times.putAll(process.threadTimes(COMPILERS)));
    return times;
  }
}
