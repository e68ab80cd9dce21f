package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.call.Connections;
import parley.frontend.presence.LocalPresence;

/** How a client has come, its own connection says, or a proxy that may speak for it. */
class HttpCallerTest {
  private static final String HOST = "10.0.0.1";
  private static final String PROXY = "10.0.0.9";
  private static final String OUTER_PROXY = "10.0.0.8";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # from      | TLS   | X-Forwarded-Proto | X-Forwarded-Host  | origin                   | is secret
          10.0.0.7    | false |                   |                   | http://parley.example:80 | false
          10.0.0.7    | true  |                   |                   | https://parley.example:80| true
          10.0.0.7    | false | https             | evil.example      | http://parley.example:80 | false
          10.0.0.7    | true  | http              |                   | https://parley.example:80| true
          10.0.0.9    | false |                   |                   | http://parley.example:80 | false
          10.0.0.9    | false | https             |                   | https://parley.example:80| true
          10.0.0.9    | false | HTTPS             | Outside.example   | https://outside.example  | true
          10.0.0.9    | false | wss               | a.example, 1.2.3.4| https://a.example        | true
          10.0.0.9    | false | 'https, http'     |                   | https://parley.example:80| false
          10.0.0.9    | true  | http              |                   | http://parley.example:80 | false
          10.0.0.9    | false | ''                | ''                | http://parley.example:80 | false
          127.0.0.1   | false |                   |                   | http://parley.example:80 | true
          127.0.0.1   | false | https             | outside.example   | https://outside.example  | true
          127.0.0.1   | false | http              |                   | http://parley.example:80 | true
          10.0.0.1    | false | https             |                   | https://parley.example:80| true
          """)
  void aProxyThatIsNamedOrOnThisMachineSpeaksForItsClients(
      String from, boolean tls, String scheme, String host, String origin, boolean isSecret)
      throws Exception {
    HttpHeaders headers = new DefaultHttpHeaders().add("host", "parley.example:80");
    if (scheme != null) {
      headers.add("x-forwarded-proto", scheme);
    }
    if (host != null) {
      headers.add("x-forwarded-host", host);
    }
    HttpCaller client = peer(from, tls).caller(headers);
    assertThat(client.origin()).isEqualTo(origin);
    assertThat(client.isSecret()).isEqualTo(isSecret);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # from    | X-Forwarded-For; a semicolon starts a line | client
          10.0.0.9  | ''                                         | 10.0.0.9
          10.0.0.9  | 192.0.2.1                                  | 192.0.2.1
          127.0.0.1 | 192.0.2.1                                  | 192.0.2.1
          10.0.0.7  | 192.0.2.1                                  | 10.0.0.7
          10.0.0.9  | 192.0.2.66, 192.0.2.1                      | 192.0.2.1
          10.0.0.9  | 192.0.2.66, 192.0.2.1,, 10.0.0.8           | 192.0.2.1
          10.0.0.9  | 192.0.2.66; 192.0.2.1; 10.0.0.8:443        | 192.0.2.1
          10.0.0.9  | 10.0.0.8                                   | 10.0.0.8
          10.0.0.9  | 192.0.2.1:4711                             | 192.0.2.1
          10.0.0.9  | 2001:DB8::1                                | 2001:db8::1
          10.0.0.9  | [2001:db8::1]                              | 2001:db8::1
          10.0.0.9  | [2001:db8::1]:4711                         | 2001:db8::1
          10.0.0.9  | ::ffff:192.0.2.1, ::ffff:10.0.0.8          | 192.0.2.1
          10.0.0.9  | garbage, 192.0.2.1                         | 192.0.2.1
          10.0.0.9  | 192.0.2.66, unknown                        | 10.0.0.9
          10.0.0.9  | 192.0.2.66, localhost, 10.0.0.8            | 10.0.0.8
          10.0.0.9  | 192.0.2.256                                | 10.0.0.9
          10.0.0.9  | 192.0.2.1:port                             | 10.0.0.9
          10.0.0.9  | [2001:db8::1                               | 10.0.0.9
          10.0.0.9  | ]:[                                        | 10.0.0.9
          """)
  void theClientIsTheLastAddressThatIsNoProxy(String from, String lines, String client)
      throws Exception {
    HttpHeaders headers =
        new DefaultHttpHeaders().add("x-forwarded-for", List.of(lines.split("; ")));
    SocketAddress found =
        peer(from, false).caller(headers).attributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    assertThat(((InetSocketAddress) found).getAddress()).isEqualTo(InetAddress.getByName(client));
  }

  @ParameterizedTest
  @CsvSource({"http, 198.51.100.7, false", "https, 198.51.100.7, true", "http, 127.0.0.1, true"})
  void aProxyOnThisMachineDoesNotProtectAnotherMachinesPlaintext(
      String scheme, String client, boolean isSecret) throws Exception {
    HttpHeaders headers =
        new DefaultHttpHeaders().add("x-forwarded-proto", scheme).add("x-forwarded-for", client);
    assertThat(peer("127.0.0.1", false).caller(headers).isSecret()).isEqualTo(isSecret);
  }

  private static HttpPeer peer(String from, boolean tls) throws Exception {
    EmbeddedChannel channel =
        new EmbeddedChannel() {
          @Override
          protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(from, 1);
          }

          @Override
          protected SocketAddress localAddress0() {
            return new InetSocketAddress(from.startsWith("127.") ? from : HOST, 8055);
          }
        };
    if (tls) {
      channel
          .pipeline()
          .addLast(SslContextBuilder.forClient().build().newHandler(ByteBufAllocator.DEFAULT));
    }
    Connections connections = new Connections(Runnable::run, new LocalPresence());
    return new HttpPeer(
        channel,
        held -> {},
        connections,
        Set.of(InetAddress.getByName(PROXY), InetAddress.getByName(OUTER_PROXY)));
  }
}
