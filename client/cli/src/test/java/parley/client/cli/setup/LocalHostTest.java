package parley.client.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host may need longer to start than its script waits. */
@Tag("system")
class LocalHostTest {

  private static final String SLOW =
      """
      echo 'parley: the data is missing. If all copies are lost, use parley restore.' >&2
      echo 'parley: the frontend does not serve yet.' >&2
      exit 4
      """;

  @TempDir Path home;

  @Test
  void slowStartIsNoFailureAndAdvisesNoRestore() throws Exception {
    assertThat(host(SLOW).start()).contains("the frontend does not serve yet.");
  }

  @Test
  void hostOfWhichNothingRunsHasFailed() throws Exception {
    assertThatThrownBy(host("echo 'port in use' >&2; exit 1")::start)
        .hasMessageContaining("failed: port in use");
  }

  @Test
  void setupWaitsForASlowStartUntilItsTimeout() throws Exception {
    List<String> told = new ArrayList<>();
    host("[ -e \"$0.ran\" ] && exit; touch \"$0.ran\"\n" + SLOW)
        .startAndAwait(Duration.ofMinutes(5), told::add);
    assertThat(told).containsExactly("Still waiting: the frontend does not serve yet.");

    assertThatThrownBy(() -> host(SLOW).startAndAwait(Duration.ZERO, told::add))
        .hasMessageContainingAll("does not serve yet", "--timeout");
  }

  private LocalHost host(String startScript) throws IOException {
    Path script =
        Files.createDirectories(home.resolve("scripts")).resolve("start_zk_and_services.sh");
    Files.writeString(script, "#!/bin/sh\n" + startScript);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return LocalHost.of(home, home.resolve("conf"), home.resolve("data"), 2);
  }
}
