package parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Channels connect to frontends directly. */
@Tag("system")
class ChannelsTest {

  private final ProxySelector before = ProxySelector.getDefault();

  @AfterEach
  void restoreProxies() {
    ProxySelector.setDefault(before);
  }

  @Test
  void aProxyInJavasSettingsIsNotAsked() throws Exception {
    FrontendProxy missing = new FrontendProxy();
    missing.kill();
    ServerAddress proxy = missing.address();
    ProxySelector.setDefault(
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI target) {
            return List.of(
                new Proxy(Proxy.Type.HTTP, new InetSocketAddress(proxy.host(), proxy.port())));
          }

          @Override
          public void connectFailed(URI target, SocketAddress proxy, IOException why) {
            // The test sees it.
          }
        });
    try (FrontendProxy frontend = new FrontendProxy();
        HealthProbe probe = new HealthProbe(frontend.address(), Trust.ANYBODY)) {
      assertThat(probe.serving(Duration.ofSeconds(30)).join()).isTrue();
    }
  }
}
