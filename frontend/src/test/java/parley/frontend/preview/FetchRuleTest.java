package parley.frontend.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.outbound.Network;

/** The rule only compares values. This test has no socket, and asks no name server. */
class FetchRuleTest {
  private static final Map<String, String> NAMES =
      Map.of(
          "news.test", "44.0.0.1",
          "talk.test", "44.0.0.2",
          "alias.test", "44.0.0.2",
          "inner.test", "10.0.0.1",
          "mixed.test", "44.0.0.1 ::1",
          "wiki.test", "10.0.0.2");

  private Proxy proxy = Proxy.NO_PROXY;
  private final FetchRule rule =
      new FetchRule(
          new Network(FetchRuleTest::resolve, any -> proxy, () -> null),
          Set.of("http://wiki.test:8080", "https://talk.test:443"),
          () -> Stream.of("https://talk.test", "https://unknown.test", ""));

  private static List<InetAddress> resolve(String name) throws UnknownHostException {
    String addresses =
        Optional.ofNullable(NAMES.get(name)).orElseThrow(() -> new UnknownHostException(name));
    return Stream.of(addresses.split(" ")).map(InetAddresses::forString).toList();
  }

  private List<InetAddress> allow(String link) throws IOException {
    WebUrl url = WebUrl.parse(link).orElseThrow();
    rule.check(url);
    return rule.resolve(url.host());
  }

  @Test
  void publicAndNamedSitesAreAllowed() throws IOException {
    assertThat(allow("https://news.test/a")).isEqualTo(resolve("news.test"));
    assertThat(allow("http://wiki.test:8080/a")).isEqualTo(resolve("wiki.test"));
  }

  @ParameterizedTest
  @CsvSource({
    "https://inner.test/, no public address",
    "https://mixed.test/, no public address",
    "https://news.test:8443/, does not name https://news.test:8443",
    "http://wiki.test/, does not name http://wiki.test:80",
    "https://talk.test/@ann/7, belongs to this cluster",
    "http://TALK.test./, belongs to this cluster",
    "https://alias.test/, an address of this cluster"
  })
  void othersAreRefused(String link, String reason) {
    assertThatIOException().isThrownBy(() -> allow(link)).withMessageContaining(reason);
  }

  @Test
  void proxyIsNeitherUsedNorBypassed() {
    proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved("proxy.test", 3_128));
    assertThatIOException()
        .isThrownBy(() -> allow("https://news.test/"))
        .withMessageContaining("proxy");
  }
}
