package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;

@Tag("system")
class HelperProcessTest {
  @TempDir Path folder;
  private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

  private Result run(String script, Duration limit) throws Exception {
    return new HelperProcess(folder, cancelled)
        .run(new ProcessBuilder("sh", "-c", script).directory(folder.toFile()), limit);
  }

  @Test
  void onlyTheEndOfALongOutputIsKept() throws Exception {
    Result result = run("seq 200000; exit 1", Duration.ofMinutes(1));
    assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(result.output()).endsWith("199999\n200000").hasSizeLessThan(4_096);
  }

  @Test
  void hangingProgramIsKilledAtItsLimit() throws Exception {
    assertThat(run("exec sleep 600", Duration.ofMillis(100)).outcome())
        .isEqualTo(Outcome.TIMED_OUT);
    assertThat(start("flock", "--nonblock", ".", "true").waitFor()).isZero();
  }

  @Test
  void limitIsRenewedOnlyWhileTheProgramMovesData() throws Exception {
    String script =
        "for i in $(seq 25); do head -c 5M /dev/zero >/dev/null; sleep 0.1; done; echo worked; exec"
            + " sleep 600";
    Result result =
        new HelperProcess(folder, cancelled)
            .run(
                new ProcessBuilder("sh", "-c", script),
                new HelperProcess.Limit(Duration.ofSeconds(2), true));

    assertThat(result.output()).isEqualTo("worked");
    assertThat(result.outcome()).isEqualTo(Outcome.TIMED_OUT);
  }

  @Test
  void childrenAreKilledWithTheirScript() throws Exception {
    assertThat(start("mkfifo", "started").waitFor()).isZero();
    var _ = start("cat", "started").onExit().thenRun(() -> cancelled.complete(null));

    assertThat(run("sleep 600 & echo >started; wait", Duration.ofMinutes(1)).outcome())
        .isEqualTo(Outcome.POSTPONED);
    assertThat(start("flock", "--timeout=30", ".", "true").waitFor())
        .as("no child holds the inherited lock")
        .isZero();
  }

  private Process start(String... command) throws IOException {
    return new ProcessBuilder(command).directory(folder.toFile()).start();
  }
}
