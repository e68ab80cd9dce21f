package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;
import parley.coordinator.supervision.ServiceCommand.Hosts;

class ServiceCommandTest {
  private static final Optional<Hosts> ALL = Optional.of(new Hosts("a", List.of("a", "b", "c")));
  private static final Optional<Hosts> TWO = Optional.of(new Hosts("a", List.of("a", "b")));
  private static final Result SUCCESS = new Result(Outcome.SUCCEEDED, "");

  private HostFolder folder;
  private ServiceCommand command;

  @BeforeEach
  void create(@TempDir Path data) throws Exception {
    folder = HostFolder.of(data, 1);
    folder.create();
    command = new ServiceCommand(List.of("update"), folder);
  }

  @Test
  void runsOncePerChangeAndOnlyOnTheHolder() {
    assertThat(command.isDue(ALL, 0)).isTrue();
    command.onResult(SUCCESS, 0);
    assertThat(command.isDue(ALL, 100_000)).isFalse();
    assertThat(command.isDue(TWO, 100_001)).isTrue();
    command.onResult(SUCCESS, 100_001);
    assertThat(command.isDue(Optional.empty(), 100_002)).isFalse();
    assertThat(command.isDue(TWO, 100_003)).as("another host may have run it").isTrue();
  }

  @Test
  void failureIsShownAndRetriedButStopsPreempting() {
    long nowMs = 0;
    for (int pauseS : List.of(1, 2, 4, 8, 16, 32, 60, 60)) {
      assertThat(command.isDue(ALL, nowMs)).isTrue();
      assertThat(command.preempts()).isEqualTo(pauseS < 32);
      command.onResult(new Result(Outcome.TIMED_OUT, ""), nowMs);
      nowMs += pauseS * 1_000L;
      assertThat(command.isDue(ALL, nowMs - 1)).isFalse();
    }
    assertThat(ServiceCommand.hasFailed(folder)).isTrue();
    command.onResult(SUCCESS, nowMs);
    assertThat(ServiceCommand.hasFailed(folder)).isFalse();
  }
}
