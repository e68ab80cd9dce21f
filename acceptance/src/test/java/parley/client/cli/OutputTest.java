package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.terminal.CheckedOutput;

/** Commands whose output nobody can read. */
class OutputTest extends ClusterCommandTest {
  private static final String DISK_FULL = "No space left on device";
  private static final String READER_ENDED = "Broken pipe";

  private final StringWriter err = new StringWriter();

  @BeforeEach
  void post() {
    store.createUsers("alice", "bob");
    store.follow("alice", "bob");
    store.post("bob", "hello");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "--version",
        "help",
        "users --help",
        "users SERVER",
        "users SERVER --json",
        "post SERVER alice hi",
        "post SERVER alice --json hi",
        "follow alice bob SERVER",
        "timeline alice SERVER",
        "timeline alice SERVER --json",
        "timeline alice SERVER --live",
        "timeline --public SERVER",
        "search hello SERVER",
        "account bob --remove SERVER",
        "shell alice --script /dev/null SERVER",
        "status SERVER",
        "status SERVER --watch",
        "demo SERVER"
      })
  void commandFailsIfItsOutputCannotBeWritten(String arguments) {
    assertThat(runInto(DISK_FULL, arguments)).isEqualTo(1);
    String line = arguments.contains("--json") ? "{\"error\":\"%s\"}\n" : "parley: %s\n";
    assertThat(err.toString()).isEqualTo(line.formatted("cannot write the output: " + DISK_FULL));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "users SERVER", "timeline alice SERVER --live"})
  void readerThatHasEnoughIsNoFailure(String arguments) {
    assertThat(runInto(READER_ENDED, arguments)).isZero();
    // On a busy machine, the first connection is slow enough for a notice.
    assertThat(err.toString().lines()).allMatch(line -> line.contains("waiting for a frontend"));
  }

  @Test
  void listEndsWithItsReader() {
    store.createUsers(IntStream.range(0, 2_000).mapToObj(i -> "u" + i).toArray(String[]::new));
    assertThat(runInto(READER_ENDED, "users SERVER")).isZero();
    assertThat(frontend.calls()).containsOnlyOnce("ListUsers");
  }

  private int runInto(String failure, String arguments) {
    OutputStream broken =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException(failure);
          }
        };
    String[] typed = arguments.replace("SERVER", "--server " + frontend.address()).split(" ");
    return CompletableFuture.supplyAsync(
            () -> Parley.run(new CheckedOutput(broken), new PrintWriter(err, true), typed))
        .orTimeout(60, TimeUnit.SECONDS)
        .join();
  }
}
