package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.HostHistory;
import parley.timelineservice.testing.Patience;

/** A host notices the peers that only small messages reach. */
class LargeMessageCheckTest {

  private final Set<String> behindVpn = new HashSet<>(Set.of("two:1"));
  private final RpcSettings settings =
      new RpcSettings(
          1,
          Map.of(1, "one:1", 2, "two:1", 3, "three:1"),
          1,
          1,
          1,
          1,
          Path.of(""),
          Path.of(""),
          key -> false,
          HostHistory.NONE);
  private final LargeMessageCheck check = new LargeMessageCheck(settings, behindVpn::contains);

  @AfterEach
  void close() {
    check.close();
  }

  @Test
  void hostsThatGetOnlySmallMessagesAreNamedUntilLargeOnesArrive() {
    check.look();
    check.look();
    assertThat(check.problem()).as("some answers may be late").isEmpty();
    check.look();
    assertThat(check.problem().orElse("")).contains("with host 2: ", "MTU");

    behindVpn.add("three:1");
    check.look();
    check.look();
    check.look();
    assertThat(check.problem().orElse("")).contains("with host 2 and host 3: ");

    behindVpn.clear();
    check.look();
    assertThat(check.problem()).isEmpty();
  }

  @Test
  @Tag("system")
  void onlyAHostThatAnswersSmallPacketsAloneLosesLargeMessages(@TempDir Path data)
      throws IOException {
    InetAddress loopback = InetAddress.getByName("127.0.0.1");
    try (FakeHost host = new FakeHost(2, data);
        ServerSocket overloaded = new ServerSocket(0, 5, loopback);
        ServerSocket behindVpn = new ServerSocket(0, 5, loopback)) {
      String well = host.serve("127.0.0.1", 0);
      String lossy = "127.0.0.1:" + behindVpn.getLocalPort();
      new Thread(() -> answerOnlyEnds(behindVpn)).start();

      assertThat(losesLarge(host, well, Patience.LIMIT.toMillis())).isFalse();
      assertThat(losesLarge(host, "127.0.0.1:" + overloaded.getLocalPort(), 100)).isFalse();
      // If this machine is busy, the check rightly draws no conclusion.
      Awaitility.await().atMost(Patience.LIMIT).until(() -> losesLarge(host, lossy, 100));
      Awaitility.await().atMost(Patience.LIMIT).until(() -> LargeMessageCheck.answersSmall(well));
      host.stopServing();
      assertThat(losesLarge(host, well, Patience.LIMIT.toMillis())).isFalse();
    }
  }

  /** Answers no message, but closes each connection on which the caller sends nothing. */
  private static void answerOnlyEnds(ServerSocket server) {
    try (Closer callers = Closer.create()) {
      while (true) {
        Socket caller = callers.register(server.accept());
        if (caller.getInputStream().read() < 0) {
          caller.close();
        }
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static boolean losesLarge(FakeHost from, String address, long answerMillis) {
    return LargeMessageCheck.losesLarge(from.threads, address, FakeHost.EVERYBODY, answerMillis);
  }
}
