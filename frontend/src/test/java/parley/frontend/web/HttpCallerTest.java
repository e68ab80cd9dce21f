package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.call.Connections;
import parley.frontend.presence.LocalPresence;

/** How a client has come, its own connection says, or a proxy that may speak for it. */
class HttpCallerTest {
  private static final String HOST = "10.0.0.1";
  private static final String PROXY = "10.0.0.9";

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
    HttpHeaders headers = new DefaultHttpHeaders().add("host", "parley.example:80");
    if (scheme != null) {
      headers.add("x-forwarded-proto", scheme);
    }
    if (host != null) {
      headers.add("x-forwarded-host", host);
    }
    Connections connections = new Connections(Runnable::run, new LocalPresence());
    HttpCaller client =
        new HttpPeer(channel, held -> {}, connections, Set.of(InetAddress.getByName(PROXY)))
            .caller(headers);
    assertThat(client.origin()).isEqualTo(origin);
    assertThat(client.isSecret()).isEqualTo(isSecret);
  }
}
