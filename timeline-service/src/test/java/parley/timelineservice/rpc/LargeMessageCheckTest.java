package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
          key -> false);
  private final LargeMessageCheck check = new LargeMessageCheck(settings, behindVpn::contains);

  @AfterEach
  void close() {
    check.close();
  }

  @Test
  void hostsThatGetOnlySmallMessagesAreNamedUntilLargeOnesArrive() {
    check.look();
    assertThat(check.problem()).as("one answer may be late").isEmpty();
    check.look();
    assertThat(check.problem().orElse("")).contains("with host 2: ", "MTU");

    behindVpn.add("three:1");
    check.look();
    check.look();
    assertThat(check.problem().orElse("")).contains("with host 2 and host 3: ");

    behindVpn.clear();
    check.look();
    assertThat(check.problem()).isEmpty();
  }

  @Test
  @Tag("system")
  void onlyAHostThatAcceptsConnectionsAndAnswersNothingLosesLargeMessages(@TempDir Path data)
      throws IOException {
    try (FakeHost host = new FakeHost(2, data);
        ServerSocket behindVpn = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String well = host.serve("127.0.0.1", 0);
      String lossy = "127.0.0.1:" + behindVpn.getLocalPort();

      assertThat(losesLarge(host, well, Patience.LIMIT.toMillis())).isFalse();
      assertThat(losesLarge(host, lossy, 100)).isTrue();
      host.stopServing();
      assertThat(losesLarge(host, well, Patience.LIMIT.toMillis())).isFalse();
    }
  }

  private static boolean losesLarge(FakeHost from, String address, long answerMillis) {
    return LargeMessageCheck.losesLarge(from.threads, address, FakeHost.EVERYBODY, answerMillis);
  }
}
