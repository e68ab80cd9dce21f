package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.common.config.ProcessKind;

/**
 * Makes the missing {@linkplain ClassArchive class archives} of a coordinator's installation: first
 * that of the services, then that of the commands.
 *
 * <p>Making one needs a further JVM, which is the cluster's tenth process. So it runs only under
 * the {@link ClusterLock}. The thread {@code archive-maker} does the waiting, and ends when no
 * archive is missing. Processes also start without archives, so a failure is only logged.
 */
public final class ArchiveMaker implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ArchiveMaker.class);
  private static final long PAUSE_FIRST_MS = 1_000;
  private static final long PAUSE_MAX_MS = 60_000;
  private static final int ATTEMPTS_MAX = 20;
  private static final String COMMAND_CLASSES = "command.classes";

  /** Enough to kill the helper and to release the lock, unless ZooKeeper does not answer. */
  private static final Duration CLOSE_MAX = Duration.ofSeconds(2);

  private final Installation installation;
  private final HostArguments arguments;
  private final ClusterLock lock;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::run, "archive-maker");

  private ArchiveMaker(Installation installation, HostArguments arguments, ClusterLock lock) {
    this.installation = installation;
    this.arguments = arguments;
    this.lock = lock;
  }

  /** Starts making the archives that the coordinator's installation lacks, in the background. */
  public static ArchiveMaker start(HostProcess coordinator, ClusterLock lock) {
    ArchiveMaker maker =
        new ArchiveMaker(coordinator.installation(), coordinator.arguments(), lock);
    maker.thread.setDaemon(true);
    maker.thread.start();
    return maker;
  }

  /**
   * Makes the commands' archive of an installation that runs no host, from the classes that one
   * command has recorded.
   */
  public static void archiveCommands(Path home, Path classList)
      throws IOException, InterruptedException {
    HelperProcess helper = new HelperProcess(classList.getParent(), new CompletableFuture<>());
    Installation.of(home)
        .classArchive()
        .orElseThrow()
        .ofCommands()
        .make(List.of(classList), helper);
  }

  /** Ends the work, and its helper process. */
  @Override
  public void close() {
    closed.countDown();
    thread.interrupt();
    try {
      thread.join(CLOSE_MAX.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      ClassArchive services = installation.classArchive().orElseThrow();
      ClassArchive commands = services.ofCommands();
      make(services, "services", lost -> archiveServices(services, helper(lost)));
      make(commands, "commands", lost -> archiveStatusCommand(commands, helper(lost)));
    } catch (InterruptedException e) {
      log.debug("No longer making class archives");
    }
  }

  private void make(ClassArchive archive, String whose, ClusterLock.Task attempt)
      throws InterruptedException {
    Backoff backoff = new Backoff(PAUSE_FIRST_MS, PAUSE_MAX_MS, new Random());
    int attempts = 0;
    try {
      while (archive.isMissing()) {
        if (attempts == ATTEMPTS_MAX) {
          throw new IOException(attempts + " attempts did not finish");
        }
        // Pausing first lets waiting hosts take the lock between the two archives.
        if (closed.await(backoff.afterMs(attempts + 1), TimeUnit.MILLISECONDS)) {
          return;
        }
        // Only processes that serve have loaded their classes.
        if (hostServes() && lock.tryRun(attempt)) {
          attempts++;
        }
      }
    } catch (IOException e) {
      log.warn(
          "The {} start more slowly, because their class archive could not be made: {}",
          whose,
          e.toString());
    }
  }

  private boolean hostServes() {
    return ProcessState.ofHost(arguments.folder()).stream()
        .allMatch(process -> process.doing().equals(HostProcess.SERVING));
  }

  private HelperProcess helper(CompletionStage<?> lost) {
    return new HelperProcess(arguments.data(), lost);
  }

  private void archiveServices(ClassArchive services, HelperProcess helper)
      throws IOException, InterruptedException {
    // The command makes the services load the classes with which they answer a client.
    if (services.isMissing() && runStatusCommand(helper) != HelperProcess.Outcome.POSTPONED) {
      services.make(
          Stream.of(ProcessKind.values())
              .map(kind -> RoleFiles.of(arguments.folder(), kind).classes())
              .toList(),
          helper);
    }
  }

  private void archiveStatusCommand(ClassArchive commands, HelperProcess helper)
      throws IOException, InterruptedException {
    // A command that gets no answer loads too few classes.
    if (commands.isMissing() && runStatusCommand(helper) == HelperProcess.Outcome.SUCCEEDED) {
      commands.make(List.of(arguments.folder().run().resolve(COMMAND_CLASSES)), helper);
    }
  }

  /** Runs {@code parley status}, which records its classes in the run folder. */
  private HelperProcess.Outcome runStatusCommand(HelperProcess helper)
      throws IOException, InterruptedException {
    String script = installation.home().resolve("scripts").resolve("parley").toString();
    ProcessBuilder status =
        new ProcessBuilder(script, "status", "--conf", arguments.conf().toString())
            .directory(arguments.folder().run().toFile()) // so that the option needs no quoting
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    status
        .environment()
        .merge(
            "PARLEY_JAVA_OPTIONS",
            "-XX:DumpLoadedClassList=" + COMMAND_CLASSES,
            (given, added) -> given + " " + added);
    return helper.run(status);
  }
}
