package parley.acceptance.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/** Follows README's two commands in a clone of the last commit. */
@Tag("operations")
class NewCloneIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(40);

  /** Ends {@code make run} as Ctrl-C does, with a signal to its process group. */
  private static final String COMMANDS =
      """
      exec 2>&1
      export JAVA_HOME=$1
      unset MAKEFLAGS MAKELEVEL MAVEN_OPTS ONLY
      git clone -q "$2" "$3/parley"
      cd "$3/parley"
      exec 5< <(exec timeout 900 make run 2>&1)
      hosts=$!
      sed -u '/^Ctrl-C here/q' <&5
      scripts/parley post --create dora Hello || status=$?
      scripts/parley users || status=$?
      kill $hosts
      cat <&5
      timeout 1200 make test
      exit ${status:-0}
      """;

  @TempDir private Path folder;

  @Test
  void bothCommandsWork() throws Exception {
    Path home = RealHosts.home();
    String javaHome = System.getProperty("java.home");
    String output =
        run("bash", "-ec", COMMANDS, "bash", javaHome, home.toString(), folder.toString())
            .orThrow()
            .output();

    System.out.println(output);
    assertThat(output)
        .contains("Parley runs: http://127.0.0.1:8055", "dora", "frontend: finished", "SmokeIT")
        .containsPattern("\\d{4,} passed, 0 failed")
        .doesNotContain("\u001b", "WARNING");
  }

  private CommandRun.Result run(String... command) throws Exception {
    return CommandRun.start(List.of(command), folder).await(TIMEOUT);
  }
}
