package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.call.Connections;
import parley.frontend.call.OwnMachine;
import parley.frontend.presence.LocalPresence;

/** Only this machine's programs and Parley's own pages make requests that are the host's own. */
class OwnSiteTest {
  private static final OwnSite SITE =
      new OwnSite(List.of("http://host1:8055", "http://host2:8055", "https://talk.example"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # from    | to        | Host                      | a further header                  | is own
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            |                                   | true
          127.0.0.1 | 127.0.0.1 | localhost:8055            | origin: http://localhost:8055     | true
          ::1       | ::1       | [::1]:8055                | origin: http://[::1]:8055         | true
          10.0.0.1  | 10.0.0.1  | 10.0.0.1:8055             |                                   | true
          10.0.0.1  | 10.0.0.1  | HOST1:8055                | origin: http://host1:8055         | true
          # The page has failed over.
          127.0.0.1 | 127.0.0.2 | 127.0.0.2:8055            | origin: http://127.0.0.1:8055     | true
          127.0.0.1 | 127.0.0.2 | 127.0.0.2:8055            | origin: http://localhost:8055     | true
          10.0.0.1  | 10.0.0.1  | host1:8055                | origin: http://host2:8055         | true
          # Another machine.
          10.0.0.4  | 10.0.0.1  | 10.0.0.1:8055             |                                   | false
          10.0.0.4  | 10.0.0.1  | localhost:8055            | x-forwarded-for: 127.0.0.1        | false
          # A proxy on this machine.
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | x-forwarded-for: 127.0.0.1        | false
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | x-real-ip: 10.0.0.4               | false
          127.0.0.1 | 127.0.0.1 | talk.example              |                                   | false
          # Another site.
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | origin: https://other.example     | false
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | origin: http://other.example:8055 | false
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | origin: http://127.0.0.1:3000     | false
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | origin: null                      | false
          127.0.0.1 | 127.0.0.1 | 127.0.0.1:8055            | origin: http://[                  | false
          # Another site whose name points at this machine.
          127.0.0.1 | 127.0.0.1 | other.example:8055        | origin: http://other.example:8055 | false
          127.0.0.1 | 127.0.0.1 | other.example:8055        | sec-fetch-site: same-origin       | false
          127.0.0.1 | 127.0.0.1 | 127.0.0.1.example:8055    |                                   | false
          """)
  void aRequestIsTheHostsOwnOnlyIfNobodyElseIsBehindIt(
      String from, String to, String host, String header, boolean isOwn) {
    HttpRequest head = request(HttpVersion.HTTP_1_1, host);
    if (header != null) {
      String[] parts = header.split(": ", 2);
      head.headers().add(parts[0], parts[1]);
    }
    assertThat(isOwn(from, to, head)).isEqualTo(isOwn);
  }

  @Test
  void aProxyWithoutHeadersIsKnownByItsProtocol() {
    assertThat(isOwn("127.0.0.1", "127.0.0.1", request(HttpVersion.HTTP_1_0, "127.0.0.1:8055")))
        .isFalse();
  }

  @Test
  void aBrowserThatHidesTheOriginOfTheOwnPageSaysSo() {
    HttpRequest head = request(HttpVersion.HTTP_1_1, "127.0.0.1:8055");
    head.headers().add("origin", "null").add("sec-fetch-site", "same-origin");
    assertThat(isOwn("127.0.0.1", "127.0.0.1", head)).isTrue();
  }

  private static HttpRequest request(HttpVersion version, String host) {
    HttpRequest head = new DefaultHttpRequest(version, HttpMethod.DELETE, "/v1/users/hanna");
    head.headers().add("host", host);
    return head;
  }

  private static boolean isOwn(String from, String to, HttpRequest head) {
    EmbeddedChannel channel =
        new EmbeddedChannel() {
          @Override
          protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(from, 1);
          }

          @Override
          protected SocketAddress localAddress0() {
            return new InetSocketAddress(to, 8055);
          }
        };
    Connections connections = new Connections(Runnable::run, new LocalPresence());
    HttpCaller caller =
        new HttpPeer(channel, held -> {}, connections, Set.of()).caller(head.headers());
    return SITE.mark(head, caller).attributes().get(OwnMachine.OF_HTTP) != null;
  }
}
