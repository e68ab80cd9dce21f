package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ProcessKind;

/**
 * A watcher can find a process and tell whether its loop turns, whatever strangers do at the port.
 */
@SuppressWarnings("try") // A liveness port only has to be open.
class LivenessServerTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration SHORT = Duration.ofMillis(200);

  /** A clock that shows no pause of this JVM, however busy the machine is. */
  private static final LongSupplier NO_PAUSE = () -> 0;

  @TempDir Path folder;

  /** A process whose loop turns when the test says so. */
  private static final class Loop implements LivenessServer.Answers {
    volatile CompletionStage<?> turn = CompletableFuture.completedFuture(null);

    @Override
    public CompletionStage<?> turn() {
      return turn;
    }

    @Override
    public String state() {
      return "waiting for the test";
    }

    @Override
    public String hosts() {
      return "";
    }

    @Override
    public String checkConfiguration(boolean byAddress) {
      return "";
    }
  }

  @Test
  @Tag("system")
  void probeIsAnsweredOnlyWhenTheLoopTurns() throws IOException {
    Loop loop = new Loop();
    Path info = folder.resolve("info");
    try (LivenessServer liveness = LivenessServer.open(info, loop, () -> {});
        LivenessProbe connection = connection(info)) {
      assertThat(connection.probe(LONG)).isEqualTo(LivenessProbe.Sign.ALIVE);

      loop.turn = CompletableFuture.failedFuture(new IllegalStateException("loop has ended"));
      assertThat(connection.probe(SHORT)).isEqualTo(LivenessProbe.Sign.SILENT);

      // Last, because its late answer counts for a later probe.
      CompletableFuture<Void> stuck = new CompletableFuture<>();
      loop.turn = stuck;
      assertThat(connection.probe(SHORT)).isEqualTo(LivenessProbe.Sign.SILENT);

      stuck.complete(null);
      assertThat(connection.probe(LONG)).isEqualTo(LivenessProbe.Sign.ALIVE);
    }
  }

  @Test
  @Tag("system")
  void endOfTheProcessEndsARestAtOnce() throws Exception {
    Path info = folder.resolve("info");
    LivenessServer liveness = LivenessServer.open(info, new Loop(), () -> {});
    try (LivenessProbe connection = connection(info)) {
      assertThat(connection.probe(LONG)).isEqualTo(LivenessProbe.Sign.ALIVE);
      CompletableFuture<Boolean> rest =
          CompletableFuture.supplyAsync(() -> connection.rest(Duration.ofHours(1)));
      liveness.close();
      await().atMost(LONG).until(rest::isDone);
      assertThat(rest.join()).isFalse();
      assertThat(connection.probe(LONG)).isEqualTo(LivenessProbe.Sign.ENDED);
    } finally {
      liveness.close();
    }
  }

  @Test
  @Tag("system")
  void watcherThatWasNotRunningIsUnsure() throws IOException {
    AtomicLong clock = new AtomicLong();
    try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        LivenessProbe connection =
            LivenessProbe.connect(
                    mute.getLocalPort(), () -> clock.addAndGet(Duration.ofSeconds(2).toNanos()))
                .orElseThrow()) {
      assertThat(connection.probe(SHORT)).isEqualTo(LivenessProbe.Sign.UNSURE);
    }
  }

  @Test
  @Tag("system")
  void informationThatCannotBeWrittenIsTriedAgain() throws IOException {
    Path info = folder.resolve("not-yet-there").resolve("info");
    try (LivenessServer liveness = LivenessServer.open(info, new Loop(), () -> {})) {
      assertThat(info).doesNotExist();
      Files.createDirectory(info.getParent());
      await().atMost(LONG).until(() -> LivenessAddress.read(info).isPresent());
    }
  }

  @Test
  void informationIsRewrittenInPlace() throws IOException {
    Path info = folder.resolve("info");
    new LivenessAddress(123_456, 65_535).write(info);
    long length = Files.size(info);
    new LivenessAddress(1, 2).write(info);

    assertThat(LivenessAddress.read(info)).contains(new LivenessAddress(1, 2));
    assertThat(Files.size(info)).isEqualTo(length);
  }

  @Test
  void informationThatIsNoneIsIgnored() throws IOException {
    Path info = folder.resolve("info");
    Files.writeString(info, "pid 1 po");
    assertThat(LivenessAddress.read(info)).as("torn").isEmpty();
    new LivenessAddress(1, 65_536).write(info);
    assertThat(LivenessAddress.read(info)).as("no port").isEmpty();
    try (RandomAccessFile huge = new RandomAccessFile(info.toFile(), "rw")) {
      huge.setLength(1L << 40);
    }
    assertThat(LivenessAddress.read(info)).as("huge").isEmpty();
  }

  @Test
  @Tag("system")
  void strangersKeepNoWatcherOut() throws IOException {
    Path info = folder.resolve("info");
    List<Socket> strangers = new ArrayList<>();
    AtomicInteger kept = new AtomicInteger();
    try (LivenessServer liveness = LivenessServer.open(info, new Loop(), kept::incrementAndGet)) {
      int port = LivenessAddress.read(info).orElseThrow().port();
      for (int i = 0; i < 100; i++) {
        strangers.add(new Socket(InetAddress.getLoopbackAddress(), port));
      }
      // A connection may take its time where so many come at once.
      LivenessProbe watcher =
          await()
              .atMost(LONG)
              .until(() -> LivenessProbe.connect(port, NO_PAUSE), Optional::isPresent)
              .orElseThrow();
      try (watcher) {
        assertThat(watcher.probe(LONG)).isEqualTo(LivenessProbe.Sign.ALIVE);
      }
      await("the house is kept though others call all the time")
          .atMost(LONG)
          .pollInterval(Duration.ofMillis(50))
          .until(() -> {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return kept.get() >= 2;
          });
    } finally {
      for (Socket stranger : strangers) {
        stranger.close();
      }
    }
  }

  @Test
  @Tag("system")
  void stateIsALineForPeople() throws IOException {
    Path info = folder.resolve("info");
    try (LivenessServer liveness = LivenessServer.open(info, new Loop(), () -> {});
        Socket socket =
            new Socket(
                InetAddress.getLoopbackAddress(),
                LivenessAddress.read(info).orElseThrow().port())) {
      socket.getOutputStream().write(LivenessServer.STATE);
      BufferedReader reader =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      assertThat(reader.readLine()).isEqualTo("waiting for the test");
    }
  }

  @Test
  void processStartedByHandIsRefused() throws Exception {
    Path conf = Files.createDirectory(folder.resolve("conf"));
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
    String[] arguments = {
      "--conf", conf.toString(), "--host", "1", "--data", folder.resolve("data").toString()
    };
    assertThatThrownBy(
            () -> HostProcess.begin(ProcessKind.FRONTEND, arguments, StandIns.installation()))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("frontend.lock is not held by this process");
  }

  private static LivenessProbe connection(Path info) {
    Optional<LivenessAddress> read = LivenessAddress.read(info);
    return LivenessProbe.connect(read.orElseThrow().port(), NO_PAUSE).orElseThrow();
  }
}
