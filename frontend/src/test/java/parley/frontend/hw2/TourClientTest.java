package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;

/** Runs the client of design/tour.md from its source, as the tour does. */
@Tag("operations")
class TourClientTest {
  private final FakeCluster cluster = Loopback.cluster();
  private final List<Process> clients = new ArrayList<>();

  @AfterEach
  void close() {
    clients.forEach(Process::destroyForcibly);
    cluster.close();
  }

  @Test
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void typedLineReachesAFollowerAtAnotherHost() throws Exception {
    Process writer = chat(1, "writer");
    assertThat(writer.inputReader().readLine()).isEqualTo("Login Successful!");
    Process reader = chat(2, "reader", "writer");
    assertThat(reader.inputReader().readLine()).isEqualTo("Login Successful!");
    assertThat(reader.inputReader().readLine()).isEqualTo("Join Successful");

    writer.outputWriter().append("Hello\n").close();

    assertThat(reader.inputReader().readLine()).contains("writer:").endsWith("Hello");
    assertThat(writer.inputReader().readLine()).isEqualTo("All posts are committed.");
    assertThat(writer.waitFor()).isZero();
  }

  private Process chat(int host, String... names) throws IOException {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "../design/clients/Chat.java",
            "127.0.0.1:" + cluster.frontend(host).port());
    java.command().addAll(List.of(names));
    Process client = java.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    clients.add(client);
    return client;
  }
}
