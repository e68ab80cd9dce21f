package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assumptions.assumeThat;
import static parley.client.v1.ParleyClient.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.X509KeyManager;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;
import parley.client.ServerAddress;
import parley.client.TestCertificate;
import parley.client.Trust;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ParleyGrpc;

/** Passwords and tokens cross no network in plaintext. This JVM is the fourth machine. */
@InLaboratory
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PlaintextIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String PASSWORD = "violet kettle march";
  private static final String NOT_SENT = "nothing was sent";
  private static final String NOT_TAKEN = "would cross the network in plaintext";

  /** Only this host lists the fourth machine as its proxy. */
  private static final int BEHIND_PROXY = 3;

  @TempDir private static Path folder;
  private static Network network;
  private static LocalCluster hosts;
  private static TestCertificate certificate;

  @BeforeAll
  static void start() throws Exception {
    network = Network.ofThisProcess();
    hosts = LocalCluster.create(RealHosts.home(), network, Equipment.PLAIN);
    assumeThat(hosts.wires()).as("namespaces").isPresent();
    if (!Files.exists(hosts.conf().resolve("cluster.p12"))) {
      hosts.script("parley", "certs", "--conf", hosts.conf().toString()).awaitSuccess(TIMEOUT);
    }
    certificate = TestCertificate.in(folder);
    X509KeyManager keys = (X509KeyManager) certificate.keys()[0];
    byte[] key = keys.getPrivateKey(keys.chooseServerAlias("EC", null, null)).getEncoded();
    Path keyFile =
        Files.writeString(
            folder.resolve("key.pem"),
            "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                .formatted(Base64.getMimeEncoder().encodeToString(key)));
    hosts.addSettings("tls.certificate=" + certificate.pem(), "tls.key=" + keyFile);
    for (CommandRun start : List.of(hosts.beginStart(1), hosts.beginStart(2))) {
      start.awaitSuccess(TIMEOUT);
    }
    try (Socket socket = new Socket(hosts.address(1), hosts.zooKeeper(1).port())) {
      hosts.addSettings("web.proxies=" + socket.getLocalAddress().getHostAddress());
    }
    hosts.start(BEHIND_PROXY).orThrow();
    hosts.awaitServing();
  }

  @AfterAll
  static void stop() {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void theCommandRefusesBeforeItSendsAndTheHostIfTheCommandDoesNot() throws Exception {
    String account =
        "echo %s | parley account ann --server %s".formatted(PASSWORD, hosts.address(1));
    CommandRun.Result usual = CommandRun.start(shell(account), folder).await(TIMEOUT);
    assertThat(usual.status()).isOne();
    assertThat(usual.errors()).contains(NOT_SENT, "--tls", "3057", "--plaintext", "web.plaintext");
    CommandRun.Result asked =
        CommandRun.start(shell(account + " --plaintext"), folder).await(TIMEOUT);
    assertThat(asked.status()).isOne();
    assertThat(asked.errors()).contains(NOT_TAKEN);
    try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
      assertThat(await(client.createUser("ann"))).as("ann is still new").isTrue();
    }
  }

  @Test
  void theLibraryWithholdsATokenFromDiscoveredFrontends() {
    String discovered = "zk://%s/parley/services/frontend".formatted(hosts.zooKeeper(1));
    try (ParleyClient client =
        ParleyClient.connect(discovered, ClientOptions.DEFAULT.withToken("bob.secret"))) {
      assertRefused(() -> await(client.createUser("bob")), NOT_SENT);
      assertRefused(() -> await(client.outbox("bob").post("hello").committed()), NOT_SENT);
    }
  }

  /** This closes the community, so that {@code status} needs the token. */
  @Test
  @Order(Integer.MAX_VALUE)
  void commandsOnAHostKeepTheirSecretsThereThoughTheyListAllHosts() throws Exception {
    String commands =
        """
        export PARLEY_SERVER=%s
        echo %s | parley account cleo
        parley post cleo Hello
        parley member cleo --administrator --data %s
        parley community --readers members --yes
        parley status --timeout 60
        """
            .formatted(hosts.frontends(), PASSWORD, hosts.data(2));
    CommandRun.Result result =
        CommandRun.start(network.onHost(2, shell(commands)), folder).await(TIMEOUT).orThrow();
    assertThat(result.output() + result.errors())
        .contains("primary", " 1 post")
        .doesNotContain("plaintext");
  }

  @Test
  void theTlsPortTakesPasswords() throws Exception {
    Trust trust = Trust.in(certificate.pem());
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress(hosts.address(1), trust.defaultPort(), trust.credentials())
            .overrideAuthority("127.0.0.1")
            .build();
    try {
      var dora = CreateUserRequest.newBuilder().setName("dora").setPassword(PASSWORD).build();
      assertThat(ParleyGrpc.newBlockingStub(channel).createUser(dora).getHasPassword()).isTrue();
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void onlyTheTlsOfAListedProxyCounts() throws Exception {
    ClientOptions tls = ClientOptions.DEFAULT.withTls(certificate.pem());
    try (ServerSocket listed = tlsProxy(hosts.frontend(BEHIND_PROXY));
        ServerSocket unlisted = tlsProxy(hosts.frontend(1));
        ParleyClient trusted = ParleyClient.connect("127.0.0.1:" + listed.getLocalPort(), tls);
        ParleyClient other = ParleyClient.connect("127.0.0.1:" + unlisted.getLocalPort(), tls);
        ParleyClient plain =
            ParleyClient.connect(
                hosts.frontend(BEHIND_PROXY).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      assertRefused(() -> await(other.accounts().create("emil", PASSWORD)), NOT_TAKEN);
      assertRefused(() -> await(plain.accounts().create("emil", PASSWORD)), NOT_TAKEN);
      assertThat(await(trusted.accounts().create("emil", PASSWORD))).isTrue();
    }
  }

  private static void assertRefused(ThrowingCallable call, String words) {
    ParleyException refusal = catchThrowableOfType(ParleyException.class, call);
    assertThat(refusal).hasMessageContaining(words);
    assertThat(refusal.kind()).isEqualTo(ParleyException.Kind.REFUSED);
    assertThat(refusal.reason()).isEqualTo(Optional.of("INSECURE_CONNECTION"));
  }

  private static List<String> shell(String commands) {
    String path =
        "PATH=%s:%s".formatted(RealHosts.home().resolve("scripts"), System.getenv("PATH"));
    return List.of("env", path, "XDG_CONFIG_HOME=" + folder, "bash", "-ec", commands);
  }

  /** Terminates TLS as the manual's TCP proxies do. Each connection ends with its client. */
  private static ServerSocket tlsProxy(ServerAddress frontend) throws Exception {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(certificate.keys(), null, null);
    var proxy =
        (SSLServerSocket)
            tls.getServerSocketFactory().createServerSocket(0, 8, InetAddress.getLoopbackAddress());
    SSLParameters parameters = proxy.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    proxy.setSSLParameters(parameters);
    untilClosed(() -> {
      while (!proxy.isClosed()) {
        Socket client = proxy.accept();
        Socket host = new Socket(frontend.host(), frontend.port());
        untilClosed(() -> pass(client, host));
        untilClosed(() -> pass(host, client));
      }
    });
    return proxy;
  }

  private static void pass(Socket from, Socket to) throws IOException {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    }
  }

  private interface SocketWork {
    void run() throws IOException;
  }

  private static void untilClosed(SocketWork work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException closed) {
            // If this was too early, the client's call fails.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }
}
