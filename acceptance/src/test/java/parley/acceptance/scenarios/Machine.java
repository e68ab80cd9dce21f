package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import parley.acceptance.cluster.CommandRun;

/** An operator's shell on a laboratory host with an installed Parley. */
interface Machine {
  String DOMAIN = "talk.parley.test";
  Duration TIMEOUT = Duration.ofMinutes(10);

  String address();

  /** Starts shell commands, which end at the first failure. */
  CommandRun start(String commands) throws IOException;

  /** Returns the output of commands that must succeed. */
  default String run(String commands) throws IOException, InterruptedException {
    return start(commands).await(TIMEOUT).orThrow().output().strip();
  }

  /** Returns the errors of commands that must fail. */
  default String fail(String commands) throws IOException, InterruptedException {
    CommandRun.Result result = start(commands).await(TIMEOUT);
    assertThat(result.status()).as("%s", result).isNotZero();
    return result.errors();
  }

  /** Runs {@code parley grow} here, and the commands that it prints on the new machines. */
  default void grow(Machine second, Machine third) throws IOException, InterruptedException {
    CommandRun grow = start("parley grow " + second.address() + " " + third.address());
    PATIENCE.await(
        "grow prints two commands",
        () ->
            Files.readString(grow.outputFile()).endsWith(third.address() + "\n")
                || !grow.isRunning());
    if (!grow.isRunning()) {
      grow.await(TIMEOUT).orThrow();
    }
    List<String> printed = Files.readAllLines(grow.outputFile());
    String sudo = "sudo() { \"$@\"; }; "; // A minimal Debian lacks it.
    for (CommandRun command :
        List.of(second.start(sudo + printed.get(0)), third.start(sudo + printed.get(1)), grow)) {
      System.out.print(command.await(TIMEOUT).orThrow().errors());
    }
  }
}
