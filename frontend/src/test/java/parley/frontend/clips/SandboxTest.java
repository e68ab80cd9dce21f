package parley.frontend.clips;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.coordinator.supervision.HelperProcess;
import parley.coordinator.supervision.HelperProcess.Result;

/** A shell stands in for ffmpeg. Each thing that it cannot do, it can do without the sandbox. */
@Tag("system")
class SandboxTest {
  private static final Path SCRIPT = Path.of("../scripts/sandbox.sh").toAbsolutePath();
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Sandbox CONFINED = new Sandbox(SCRIPT, true);
  private static final Sandbox UNCONFINED = new Sandbox(SCRIPT, false);

  @TempDir private Path data;
  private Path input;
  private Path output;

  @BeforeEach
  void createFiles() throws Exception {
    Process namespace = new ProcessBuilder(SCRIPT.toString(), "confined").start();
    assumeThat(namespace.waitFor()).as("the system allows user namespaces").isZero();
    input = Files.writeString(data.resolve("the input"), "clip\n");
    output = Files.createFile(data.resolve("the output"));
    Files.writeString(data.resolve("key"), "secret\n");
  }

  @Test
  void readsItsInputAndWritesItsOutput() throws Exception {
    Result result = run(CONFINED, "read line <\"$1\"; echo $line >\"$2\"");

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(output).hasContent("clip");
  }

  @Test
  void reachesNoOtherFile() throws Exception {
    requireOnlyUnconfined("read line <\"${1%/*}/key\"");
    requireOnlyUnconfined("echo >>\"$1\"");
    requireOnlyUnconfined("echo >\"$1.new\"");
    requireOnlyUnconfined("test -e /proc/self || test -e /etc/passwd");
    assertThat(run(CONFINED, "test -w /usr/lib").status()).isOne();
  }

  @Test
  void reachesNoListener() throws Exception {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      requireOnlyUnconfined("echo >/dev/tcp/127.0.0.1/" + listener.getLocalPort());
    }
  }

  @Test
  void inheritsNeitherTheLockedFolderNorVariables() throws Exception {
    String script = "for fd in {3..20}; do (true <&$fd) 2>&- && echo open; done; compgen -e";

    assertThat(run(CONFINED, script).output())
        .contains("MALLOC_ARENA_MAX")
        .doesNotContain("open", "PATH", "HOME");
  }

  @Test
  void limitsOutputAndProcessorTime() throws Exception {
    assertThat(run(CONFINED, "printf %2000s >\"$2\"").status()).isEqualTo(128 + 25);
    assertThat(output).hasSize(1_000);
    assertThat(run(CONFINED, "while :; do :; done").status()).isEqualTo(128 + 24);
  }

  @Test
  void isOneProcessWithoutPrivilegesThatDiesWithItsKilledParent() throws Exception {
    ProcessBuilder builder = command(CONFINED, "echo $$; kill -STOP $$");
    builder.command().addAll(0, List.of("bash", "-c", "setpriv --pdeathsig KILL \"$@\"; :", "-"));
    Process parent = builder.start();
    try {
      long pid = Long.parseLong(parent.inputReader(UTF_8).readLine());
      Path proc = Path.of("/proc/" + pid);
      assertThat(parent.descendants().map(ProcessHandle::pid)).containsExactly(pid);
      assertThat(Files.readString(proc.resolve("status")))
          .containsPattern("CapPrm:\t0+\n")
          .containsPattern("CapBnd:\t0+\n")
          .contains("NoNewPrivs:\t1");

      parent.destroyForcibly();

      await().atMost(PATIENCE).until(() -> !Files.exists(proc.resolve("exe")));
    } finally {
      parent.descendants().forEach(ProcessHandle::destroyForcibly);
      parent.destroyForcibly();
    }
  }

  private void requireOnlyUnconfined(String script) throws Exception {
    assertThat(run(CONFINED, script).status()).as(script).isOne();
    assertThat(run(UNCONFINED, script).status()).as(script).isZero();
  }

  private Result run(Sandbox sandbox, String script) throws Exception {
    return new HelperProcess(data, new CompletableFuture<>(), PATIENCE)
        .run(command(sandbox, script), PATIENCE);
  }

  private ProcessBuilder command(Sandbox sandbox, String script) {
    List<String> shell =
        List.of("/bin/bash", "-c", script, "-", input.toString(), output.toString());
    return sandbox.command(1, 1_000, input, output, shell);
  }
}
