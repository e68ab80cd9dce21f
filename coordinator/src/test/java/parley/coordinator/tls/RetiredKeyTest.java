package parley.coordinator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.Host;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;
import parley.common.tls.KeyProbe;
import parley.common.tls.KeyProbe.Result;

/** After the switch, the old key opens no connection, keeps none, and resumes no TLS session. */
@Tag("system")
class RetiredKeyTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Host HOST = new Host(1, LOOPBACK.getHostAddress());

  @TempDir Path conf;
  private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
  private ClusterKey old;
  private ClusterKey next;
  private HostCredentials credentials;

  @BeforeEach
  void start() throws Exception {
    ClusterKey.make(conf);
    old = ClusterKey.of(conf).orElseThrow();
    credentials = new HostCredentials(conf, HOST, old, System::nanoTime);
    old.makeNext(conf);
    next = old.next(conf).orElseThrow();
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void grpcServerDropsTheOldKey() throws Exception {
    assertDropsOldKey(serve(credentials.forServer()));
  }

  @Test
  void socketServerDropsTheOldKey() throws Exception {
    ServerSocket listening = new ServerSocket(0, 5, LOOPBACK);
    opened.push(listening);
    SSLContext context = credentials.forSockets();
    new Thread(
            () -> {
              while (!listening.isClosed()) {
                greetNextCaller(listening, context);
              }
            })
        .start();
    assertDropsOldKey(listening.getLocalPort());
  }

  @Test
  void grpcChannelLeavesAServerWithTheOldKey() throws Exception {
    int port = serve(old.sign("host2").forServer());
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(HOST.address(), port, credentials.forChannels())
            .overrideAuthority(HostCertificate.name())
            .build();
    opened.push(channel::shutdownNow);
    credentials.refresh();
    await().atMost(LIMIT).until(() -> channel.getState(true) == ConnectivityState.READY);

    switchOver();

    await()
        .atMost(LIMIT)
        .until(() -> channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE);
    assertThat(credentials.mismatch()).get().asString().contains("host 2");
  }

  @Test
  void probeTellsHowFarAHostIs() throws Exception {
    int port = serve(credentials.forServer());
    assertThat(probe(port)).containsExactly(Result.SAME, Result.OTHER);
    credentials.refresh();
    assertThat(probe(port)).containsExactly(Result.ALSO_NEXT, Result.ALSO_PREVIOUS);
    switchOver();
    assertThat(probe(port)).containsExactly(Result.OTHER, Result.SAME);
    opened.pop().close();
    assertThat(probe(port)).containsExactly(Result.SILENT, Result.SILENT);
  }

  private List<Result> probe(int port) {
    return List.of(old, next).stream()
        .map(key -> KeyProbe.ask(List.of(HOST), port, key, LIMIT).get(HOST.id()))
        .toList();
  }

  private void assertDropsOldKey(int port) throws Exception {
    SSLContext former = client(old);
    SSLSocket before = connect(former, port);
    credentials.refresh();
    SSLSocket meanwhile = connect(former, port);

    switchOver();

    assertEnds(before);
    assertEnds(meanwhile);
    // The context offers the tickets that it has got.
    assertThatThrownBy(() -> connect(former, port))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
    connect(client(next), port);
  }

  private void switchOver() throws IOException {
    ClusterKey.switchToNext(conf);
    credentials.refresh();
  }

  /** Returns a client that accepts the server in any step, so that only the server refuses. */
  private SSLContext client(ClusterKey key) throws Exception {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(
        new KeyManager[] {key.sign("host2").keyManager()},
        new TrustManager[] {old.signWith(next, "host2").trustManager()},
        null);
    return context;
  }

  /** Returns when the server has sent its first byte, and so has accepted the client. */
  private SSLSocket connect(SSLContext client, int port) throws IOException {
    Socket plain = new Socket(LOOPBACK, port);
    opened.push(plain);
    SSLSocket socket =
        (SSLSocket) client.getSocketFactory().createSocket(plain, HOST.address(), port, true);
    socket.setSoTimeout((int) LIMIT.toMillis());
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    socket.setSSLParameters(parameters);
    if (socket.getInputStream().read() < 0) {
      throw new IOException("the server has closed the connection");
    }
    return socket;
  }

  private static void assertEnds(SSLSocket socket) {
    try {
      socket.getInputStream().readAllBytes();
    } catch (IOException reset) {
      assertThat(reset).isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  private int serve(ServerCredentials tls) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0), tls).build().start();
    opened.push(() -> server.shutdownNow().awaitTermination());
    return server.getPort();
  }

  /** Accepts a connection as ZooKeeper does. */
  private void greetNextCaller(ServerSocket listening, SSLContext context) {
    try {
      SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(listening.accept(), null, true);
      opened.push(socket);
      socket.setNeedClientAuth(true);
      socket.getOutputStream().write(1);
    } catch (IOException refusedOrClosed) {
      // The caller's side of the test sees this.
    }
  }
}
