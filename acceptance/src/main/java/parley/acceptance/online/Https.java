package parley.acceptance.online;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;

/** A certificate for the hosts, and the TLS of browsers that trust it. */
public final class Https {
  static final int PORT = 8443;

  private static final int SESSIONS_MAX = 200_000;

  private final SslContext context;

  private Https(SslContext context) {
    this.context = context;
  }

  /** Configures hosts that have not been started. Needs the program {@code openssl}. */
  public static Https enable(LocalCluster hosts) throws IOException, InterruptedException {
    Path key = hosts.conf().resolve("key.pem");
    Path certificate = hosts.conf().resolve("certificate.pem");
    String openssl =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=parley.test"
            + " -addext subjectAltName=DNS:*.parley.test";
    List<String> command = new ArrayList<>(List.of(openssl.split(" ")));
    command.addAll(List.of("-keyout", key.toString(), "-out", certificate.toString()));
    CommandRun.start(command, hosts.conf()).awaitSuccess(Duration.ofMinutes(1));
    hosts.addSettings("https.port=" + PORT, "tls.certificate=" + certificate, "tls.key=" + key);
    // Netty prefers BoringSSL where it can load it.
    return new Https(
        SslContextBuilder.forClient()
            .trustManager(certificate.toFile())
            .sessionCacheSize(SESSIONS_MAX)
            .sessionTimeout(TimeUnit.HOURS.toSeconds(1))
            .applicationProtocolConfig(
                new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    "h2"))
            .build());
  }

  /** Offers only a session that this client has got from this host, as a browser does. */
  SslHandler handler(Channel channel, int client, int host) {
    // The port is only a part of the session cache's key.
    SslHandler handler =
        context.newHandler(channel.alloc(), "host" + host + ".parley.test", client + 1);
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }
}
