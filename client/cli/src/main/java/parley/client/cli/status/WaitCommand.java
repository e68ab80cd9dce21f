package parley.client.cli.status;

import com.google.common.base.Stopwatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.ServerAddress;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Seconds;
import parley.client.cli.shared.TargetOption;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Waits until frontends serve, for scripts. */
@Command(
    name = "wait",
    description = {
      "Waits until a frontend is ready.",
      "Exit status 1: the address is not a frontend's; 4: none was ready in time."
    },
    footer = {"", "Example: parley wait --server 127.0.0.1,127.0.0.2 --all --timeout 30"},
    mixinStandardHelpOptions = true)
public final class WaitCommand implements Callable<Integer> {

  private static final Duration LOOKUP_PAUSE = Duration.ofMillis(500);

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Mixin private TargetOption target;

  @Option(names = "--all", description = "Wait for all of them, not only for one.")
  private boolean all;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "30",
      converter = Seconds.class,
      description = "Give up after this many seconds (${DEFAULT-VALUE}).")
  private Duration timeout;

  @Override
  public Integer call() throws InterruptedException, ParleyException, UserError {
    Stopwatch waited = Stopwatch.createStarted();
    List<ServerAddress> frontends = awaitFrontends(waited);
    Duration left = timeout.minus(waited.elapsed());
    try (ServingWatch watch = new ServingWatch(frontends, target.trust())) {
      boolean serving = all ? watch.awaitAll(left) : watch.awaitAny(left);
      if (!serving) {
        ErrorOutput.of(spec)
            .error("not ready after " + Seconds.shown(timeout) + ": " + watch.notServing());
      }
      return serving ? ExitCode.OK : ExitCode.UNREACHABLE;
    }
  }

  /** Repeats the lookup, because ZooKeeper lists no frontend while the hosts are starting. */
  private List<ServerAddress> awaitFrontends(Stopwatch waited)
      throws InterruptedException, ParleyException, UserError {
    Duration left = timeout;
    while (true) {
      try {
        return target.discover(left);
      } catch (ParleyException noFrontend) {
        Thread.sleep(LOOKUP_PAUSE);
        left = timeout.minus(waited.elapsed());
        if (!left.isPositive()) {
          throw noFrontend;
        }
      }
    }
  }
}
