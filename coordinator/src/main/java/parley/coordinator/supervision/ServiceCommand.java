package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.HostFolder;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;

/**
 * Runs {@code service.command} on the holder's host until it has succeeded for the present serving
 * hosts. It preempts other jobs of the {@link TenthProcess}. Owned by the thread {@code
 * service-command}.
 */
public final class ServiceCommand {
  private static final Logger log = LoggerFactory.getLogger(ServiceCommand.class);
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final long POLL_MS = 200;
  private static final long RETRY_MS_MIN = 1_000;
  private static final long RETRY_MS_MAX = 60_000;

  /** A command that keeps failing must not keep backups from finishing. */
  private static final int PREEMPTIONS_MAX = 5;

  /** The command's input: the addresses of hosts, as {@code zoo.cfg} names them. */
  public record Hosts(String holder, List<String> serving) {}

  private final List<String> program;
  private final Path failureMarker;
  private Optional<Hosts> wanted = Optional.empty();
  private long dueMs;
  private int failures;

  ServiceCommand(List<String> program, HostFolder folder) {
    this.program = program;
    failureMarker = failureMarker(folder);
  }

  /**
   * Starts in the background.
   *
   * @param hosts returns empty unless this host is the holder
   */
  public static void start(
      HostProcess coordinator, TenthProcess tenth, Supplier<Optional<Hosts>> hosts) {
    ServiceCommand command =
        new ServiceCommand(
            coordinator.config().settings().service().program(), coordinator.folder());
    tenth.start("service-command", () -> command.run(tenth, hosts));
  }

  /** Returns whether the command's last run on this host failed. Any process may ask. */
  public static boolean hasFailed(HostFolder folder) {
    return Files.exists(failureMarker(folder));
  }

  private static Path failureMarker(HostFolder folder) {
    return folder.run().resolve("service-command.failed");
  }

  private void run(TenthProcess tenth, Supplier<Optional<Hosts>> hosts)
      throws InterruptedException {
    TenthProcess.Job job =
        helper -> {
          // The holder may have changed during the wait for the lock.
          if (isDue(hosts.get(), nowMs())) {
            onResult(helper.run(builder(), LIMIT), nowMs());
          }
        };
    while (true) {
      tenth.pause(POLL_MS);
      try {
        if (isDue(hosts.get(), nowMs()) && !(preempts() ? tenth.preempt(job) : tenth.tryRun(job))) {
          dueMs = nowMs() + RETRY_MS_MIN;
        }
      } catch (IOException e) {
        onResult(new Result(Outcome.FAILED, e.toString()), nowMs());
      }
    }
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  boolean isDue(Optional<Hosts> hosts, long nowMs) {
    if (!hosts.equals(wanted)) {
      wanted = hosts;
      dueMs = nowMs;
      failures = 0;
    }
    return wanted.isPresent() && nowMs >= dueMs;
  }

  boolean preempts() {
    return failures < PREEMPTIONS_MAX;
  }

  ProcessBuilder builder() {
    Hosts hosts = wanted.orElseThrow();
    ProcessBuilder builder = new ProcessBuilder(program).redirectErrorStream(true);
    builder.environment().put("PARLEY_HOLDER", hosts.holder());
    builder.environment().put("PARLEY_SERVING", String.join(" ", hosts.serving()));
    return builder;
  }

  void onResult(Result result, long nowMs) {
    String output = Printable.of(result.output().replaceAll("\\s*\\R\\s*", " | "));
    try {
      if (result.outcome() == Outcome.SUCCEEDED) {
        dueMs = Long.MAX_VALUE;
        log.info("service.command succeeded for {}: {}", wanted.orElseThrow(), output);
        Files.deleteIfExists(failureMarker);
      } else {
        dueMs = nowMs + (long) Math.min(RETRY_MS_MAX, RETRY_MS_MIN * Math.pow(2, failures++));
        log.warn("service.command ended as {}, and will be retried: {}", result.outcome(), output);
        Files.writeString(failureMarker, "");
      }
    } catch (IOException e) {
      log.warn("The status cannot show the result of service.command: {}", e.toString());
    }
  }
}
