package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.common.config.ProcessKind;

/**
 * Makes the missing {@linkplain ClassArchive class archives} of a coordinator's installation: first
 * that of the services, then that of the commands.
 *
 * <p>Making one needs a further JVM, which runs as the {@link TenthProcess}. The thread {@code
 * archive-maker} does the waiting, and ends when no archive is missing. Processes also start
 * without archives, so a failure is only logged.
 */
public final class ArchiveMaker {
  private static final Logger log = LoggerFactory.getLogger(ArchiveMaker.class);
  private static final long PAUSE_FIRST_MS = 1_000;
  private static final long PAUSE_MAX_MS = 60_000;
  private static final int ATTEMPTS_MAX = 20;
  private static final String COMMAND_CLASSES = "command.classes";

  private final Installation installation;
  private final HostArguments arguments;
  private final TenthProcess tenth;

  private ArchiveMaker(Installation installation, HostArguments arguments, TenthProcess tenth) {
    this.installation = installation;
    this.arguments = arguments;
    this.tenth = tenth;
  }

  /** Starts making the archives that the coordinator's installation lacks, in the background. */
  public static void start(HostProcess coordinator, TenthProcess tenth) {
    ArchiveMaker maker =
        new ArchiveMaker(coordinator.installation(), coordinator.arguments(), tenth);
    tenth.start("archive-maker", maker::run);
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

  private void run() throws InterruptedException {
    ClassArchive services = installation.classArchive().orElseThrow();
    ClassArchive commands = services.ofCommands();
    make(services, "services", helper -> archiveServices(services, helper));
    make(commands, "commands", helper -> archiveStatusCommand(commands, helper));
  }

  private void make(ClassArchive archive, String whose, TenthProcess.Job attempt)
      throws InterruptedException {
    Backoff backoff = new Backoff(PAUSE_FIRST_MS, PAUSE_MAX_MS, new Random());
    int attempts = 0;
    try {
      while (archive.isMissing()) {
        if (attempts == ATTEMPTS_MAX) {
          throw new IOException(attempts + " attempts did not finish");
        }
        // Pausing first lets waiting hosts take the lock between the two archives.
        tenth.pause(backoff.afterMs(attempts + 1));
        if (tenth.tryRun(attempt)) {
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

  private void archiveServices(ClassArchive services, HelperProcess helper)
      throws IOException, InterruptedException {
    // The command makes the services load the classes with which they answer a client.
    if (services.isMissing() && runStatusCommand(helper).isConclusive()) {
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
    String script = installation.commandScript().toString();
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
