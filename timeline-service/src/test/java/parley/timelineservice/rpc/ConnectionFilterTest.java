package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.testing.Patience.soon;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;
import parley.proto.store.StatusRequest;
import parley.timelineservice.testing.Patience;

/** Who gets into a timeline service. */
@Tag("system")
class ConnectionFilterTest {

  private static final String ADDRESS = "127.0.0.1";

  private final Logger log = (Logger) LoggerFactory.getLogger(ConnectionFilter.class);
  private final List<String> said = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          said.add(event.getFormattedMessage());
        }
      };
  private FakeHost host;

  @BeforeEach
  void listen(@TempDir Path data) {
    host = new FakeHost(1, data);
    appender.start();
    log.addAppender(appender);
  }

  @AfterEach
  void close() {
    log.detachAppender(appender);
    host.close();
  }

  @Test
  void strangersAreClosedBeforeTheySayAnything() throws IOException {
    String address = serve(Access.byAddress(from -> false));
    try (Socket stranger = new Socket(ADDRESS, Integer.parseInt(address.split(":")[1]))) {
      stranger.setSoTimeout((int) Patience.LIMIT.toMillis());
      assertThat(stranger.getInputStream().read()).isEqualTo(-1);
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  @Test
  void withTheClustersKeyOnlyThoseAreServedWhoHaveIt(@TempDir Path own, @TempDir Path other)
      throws Exception {
    ClusterKey.make(own);
    ClusterKey.make(other);
    String address = serve(withKey(own));

    assertThat(hostAt(address, withKey(own))).isEqualTo(1);
    assertThatThrownBy(() -> hostAt(address, withKey(other)))
        .isInstanceOf(StatusRuntimeException.class);
    assertThat(said).isEmpty();

    assertThatThrownBy(() -> hostAt(address, FakeHost.EVERYBODY))
        .isInstanceOf(StatusRuntimeException.class);
    assertThatThrownBy(() -> hostAt(address, FakeHost.EVERYBODY))
        .isInstanceOf(StatusRuntimeException.class);
    assertSaidOnce("127.0.0.1 has no key of the cluster", "copy cluster.p12 there");
  }

  @Test
  void aHostWithoutKeySaysSoWhenOneWithAKeyCalls(@TempDir Path own) throws Exception {
    ClusterKey.make(own);
    String address = serve(FakeHost.EVERYBODY);

    assertThatThrownBy(() -> hostAt(address, withKey(own)))
        .isInstanceOf(StatusRuntimeException.class);
    assertSaidOnce("127.0.0.1 speaks TLS, and this host has no key", "copy cluster.p12");
  }

  private void assertSaidOnce(String... words) {
    // Whoever is refused may know it before this is said.
    soon().until(() -> !said.isEmpty());
    assertThat(said).singleElement().asString().contains(words);
  }

  private static Access withKey(Path conf) throws Exception {
    HostCertificate certificate = ClusterKey.of(conf).orElseThrow().sign("host1");
    return new Access(
        from -> true,
        certificate.forServer(),
        certificate.forChannels(),
        HostCertificate.name(),
        Optional::empty,
        Optional::empty);
  }

  private String serve(Access access) throws IOException {
    host.access = access;
    return host.serve(ADDRESS, 0);
  }

  /** The number that the service says it has. */
  private int hostAt(String address, Access access) {
    return FakeHost.blocking(host.connect(address, access))
        .status(StatusRequest.getDefaultInstance())
        .getStatus()
        .getHost();
  }
}
