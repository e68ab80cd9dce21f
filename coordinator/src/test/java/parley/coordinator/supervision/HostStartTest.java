package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import parley.common.config.ProcessKind;
import parley.coordinator.supervision.HostStart.Running;

/** What a person's start of a host says, and what runs afterwards. */
@Execution(ExecutionMode.CONCURRENT)
class HostStartTest {
  private static final Map<ProcessKind, String> NO_OBSTACLES = Map.of();

  @TempDir Path folder;

  @Test
  void processThatEndsAgainAndAgainIsNamedAndTheOthersRun() throws Exception {
    try (HostUnderTest host =
        new HostUnderTest(folder, 1).withFault(StandIns.DIES, ProcessKind.FRONTEND)) {
      HostStart start = host.wish();

      start.start(NO_OBSTACLES);

      assertThat(start.await(HostUnderTest.PATIENCE))
          .extracting(Running::kind)
          .containsExactly(ProcessKind.COORDINATOR, ProcessKind.TIMELINE_SERVICE);
      assertThat(start.troubles())
          .singleElement()
          .asString()
          .contains("Its last words: frontend: told to die.");
      Files.delete(host.fault(StandIns.DIES, ProcessKind.FRONTEND));
      host.awaitAlive(ProcessKind.FRONTEND);
    }
  }

  @Test
  void processThatEndsForARepairOrHasAnObstacleIsLeftToTheOthers() throws Exception {
    try (HostUnderTest host =
        new HostUnderTest(folder, 1).withFault(StandIns.REPAIRS, ProcessKind.COORDINATOR)) {
      HostStart start = host.wish();

      start.start(Map.of(ProcessKind.FRONTEND, "its port is taken."));

      // The others may have been quicker, and have started the frontend by now.
      assertThat(start.await(HostUnderTest.PATIENCE))
          .extracting(Running::kind)
          .contains(ProcessKind.COORDINATOR, ProcessKind.TIMELINE_SERVICE);
      assertThat(start.troubles()).containsExactly("its port is taken.");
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
      HostStart start = host.wish();

      start.start(NO_OBSTACLES);

      assertThat(start.await(HostUnderTest.PATIENCE)).isEmpty();
      assertThat(start.troubles()).hasSize(ProcessKind.values().length);
    }
  }
}
