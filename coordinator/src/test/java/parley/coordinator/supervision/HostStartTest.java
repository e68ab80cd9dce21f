package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import parley.common.config.ProcessKind;
import parley.coordinator.supervision.HostUnderTest.Report;

/** What a person's start of a host says, and what runs afterwards. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("system")
class HostStartTest {
  private static final Map<ProcessKind, String> NO_OBSTACLES = Map.of();

  @TempDir Path folder;

  @Test
  void processThatEndsAgainAndAgainIsNamedAndTheOthersRun() throws Exception {
    try (HostUnderTest host =
        new HostUnderTest(folder, 1).withFault(StandIns.DIES, ProcessKind.FRONTEND)) {
      Report report = host.startByScript(NO_OBSTACLES);

      assertThat(report.status()).isEqualTo(4);
      assertThat(report.output())
          .containsSubsequence("host 1 (127.0.0.1) runs:", "coordinator", "timeline-service")
          .doesNotContain("frontend");
      assertThat(report.errors())
          .isEqualTo(
              "parley: the frontend ends right after its start. Its last words: frontend: told to"
                  + " die. For more see %s.\n",
              host.files(ProcessKind.FRONTEND).log());
      Files.delete(host.fault(StandIns.DIES, ProcessKind.FRONTEND));
      host.awaitAlive(ProcessKind.FRONTEND);
    }
  }

  @Test
  void processThatEndsForARepairOrHasAnObstacleIsLeftToTheOthers() throws Exception {
    try (HostUnderTest host =
        new HostUnderTest(folder, 1).withFault(StandIns.REPAIRS, ProcessKind.COORDINATOR)) {
      Report report = host.startByScript(Map.of(ProcessKind.FRONTEND, "its port is taken."));

      // The others may have been quicker, and have started the frontend by now.
      assertThat(report.output()).contains("coordinator", "timeline-service");
      assertThat(report.errors()).isEqualTo("parley: its port is taken.\n");
      host.awaitLogged(ProcessKind.TIMELINE_SERVICE, "Started the coordinator");
      host.awaitAlive(ProcessKind.FRONTEND);
    }
  }

  @Test
  void hostOfWhichNothingCanRunIsGivenUpAtOnce() throws Exception {
    try (HostUnderTest host = new HostUnderTest(folder, 1)) {
      for (ProcessKind kind : ProcessKind.values()) {
        host.withFault(StandIns.DIES, kind);
      }

      Report report = host.startByScript(NO_OBSTACLES);

      assertThat(report.status()).isEqualTo(1);
      assertThat(report.output()).isEmpty();
      for (ProcessKind kind : ProcessKind.values()) {
        assertThat(report.errors())
            .contains("the " + kind.label() + " ends right after its start.");
      }
    }
  }

  @Test
  void runningHostChecksItsConfigurationSoThatTheScriptNeedsNoJvm() throws Exception {
    try (HostUnderTest host = new HostUnderTest(folder, 1)) {
      List<String> options = host.arguments().toOptions();
      assertThat(host.isConfirmedRunning(options)).as("before the start").isFalse();
      Report report = host.startByScript(NO_OBSTACLES);
      assertThat(report.status()).isZero();
      assertThat(report.output())
          .contains(
              "\n  frontend          pid %-7d  serving\n"
                  .formatted(host.awaitAlive(ProcessKind.FRONTEND)))
          .endsWith("  logs in " + host.arguments().folder().log() + "\n");

      assertThat(host.isConfirmedRunning(options)).isTrue();

      Path conf = host.arguments().conf();
      String data = host.arguments().data().toString();
      List<String> withoutHost = List.of("--conf", conf.toString(), "--data", data);
      assertThat(host.isConfirmedRunning(withoutHost)).as("two hosts are this machine").isFalse();
      Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
      assertThat(host.isConfirmedRunning(withoutHost)).as("only host 1 is this machine").isTrue();
      assertThat(host.isConfirmedRunning(List.of("--conf", data, "--host", "1", "--data", data)))
          .as("another configuration")
          .isFalse();
      Files.writeString(conf.resolve("parley.conf"), "colour=blue\n");
      assertThat(host.isConfirmedRunning(options)).as("an unknown setting").isFalse();
    }
  }

  @Test
  void scriptWaitsAndShowsThePhasesWhileALoadMakesProgress() throws Exception {
    try (HostUnderTest host = new HostUnderTest(folder, 1)) {
      Report report =
          host.awaitAnswers("loading: users", "loading: users", "loading: post index", "serving");

      assertThat(report.status()).isZero();
      assertThat(report.output().lines())
          .startsWith(
              "after 40 s, the timeline-service is loading: users",
              "after 120 s, the timeline-service is loading: post index");
    }
  }

  @Test
  void scriptStopsWaitingForALoadThatRepeatsItselfOrTakesTooLong() throws Exception {
    try (HostUnderTest host = new HostUnderTest(folder, 1)) {
      for (int phases : List.of(2, 20)) {
        Report report =
            host.awaitAnswers(
                IntStream.range(0, 20)
                    .mapToObj(i -> "loading: " + i % phases)
                    .toArray(String[]::new));

        assertThat(report.status()).isEqualTo(4);
        assertThat(report.errors()).contains("the timeline-service does not serve yet");
      }
    }
  }
}
