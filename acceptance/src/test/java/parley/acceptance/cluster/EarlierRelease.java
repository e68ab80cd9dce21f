package parley.acceptance.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.opentest4j.TestAbortedException;

/**
 * Builds a release of the past from this repository's history, so that hosts with it can be
 * upgraded. The build stays in target/releases for later runs.
 */
public final class EarlierRelease {

  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(20);

  /** The exit status of build_release.sh if Git does not have the release. */
  private static final int NO_HISTORY = 3;

  private EarlierRelease() {}

  /**
   * Builds a release, and returns its Parley home.
   *
   * @param number such as 1.5
   * @throws TestAbortedException if the history is missing. With CI=true the test fails instead
   */
  public static Path build(String number) throws IOException, InterruptedException {
    String script = RealHosts.home().resolve("acceptance/build_release.sh").toString();
    CommandRun.Result built = run(BUILD_TIMEOUT, List.of(script, number));
    if (built.status() == NO_HISTORY && !"true".equals(System.getenv("CI"))) {
      System.out.println("Left out: " + built.errors());
      throw new TestAbortedException(built.errors());
    }
    return Path.of(built.orThrow().output().strip());
  }

  private static CommandRun.Result run(Duration timeout, List<String> command)
      throws IOException, InterruptedException {
    Path output = Files.createTempDirectory("parley-release");
    try {
      return CommandRun.start(command, output).await(timeout);
    } finally {
      LabFolder.delete(output);
    }
  }
}
