package parley.client;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Tells a wrong address from a frontend that is down. So nobody waits for a frontend at the port of
 * the page, ZooKeeper or another server. The class asks the server itself, but only after a client
 * has failed there. A good connection never waits for it.
 */
public final class WrongPort {

  /** Explains to people that a gRPC server does not know a call. */
  public static final String UNKNOWN_CALL =
      "the server does not know this call; is it a frontend? By default, they use port 3055";

  private static final int CONNECT_TIMEOUT_MS = 1_000;
  private static final int ANSWER_TIMEOUT_MS = 1_000;

  /** These first bytes of an answer identify its protocol. */
  private static final int ANSWER_BYTES = 9;

  private static final String HTTP_2 = "h2";

  /** The first bytes of each HTTP/2 client: fixed words, and an empty frame of settings. */
  private static final byte[] HTTP_2_PREFACE =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

  private static final int SETTINGS_FRAME = 4;
  private static final int FRAME_TYPE_AT = 3;

  /** The record type and the major version with which a TLS server refuses plaintext. */
  private static final String TLS_ALERT = "\025\003";

  private static final byte[] ZOOKEEPER_QUESTION = "srvr".getBytes(StandardCharsets.US_ASCII);

  /**
   * The beginnings of ZooKeeper's answers: with a majority, without one, and if it does not allow
   * the question.
   */
  private static final List<String> ZOOKEEPER_ANSWERS =
      List.of("Zookeeper", "This ZooK", "srvr is n");

  /** The name in all certificates that hosts use among themselves. */
  private static final String HOSTS_NAME = "host.parley";

  private static final String WEB_PAGE = "is a web page";
  private static final String TIMELINE_SERVICE =
      "is a timeline service, which only other hosts can use";

  /**
   * Describes ports that answer strangers nothing. A proxy without servers does the same, but it is
   * worth waiting for a proxy.
   */
  private static final Map<Integer, String> SILENT_PORTS =
      Map.of(
          3056, TIMELINE_SERVICE,
          2888, "is for ZooKeeper on other hosts",
          3888, "is for ZooKeeper on other hosts");

  private WrongPort() {}

  /**
   * Finds out what listens at an address where a client has found no frontend. Blocks for a few
   * seconds at most.
   *
   * @param trust that of the client
   * @return the reason why waiting is useless, for people; empty if a frontend may answer there
   *     later
   */
  public static Optional<String> explain(ServerAddress address, Trust trust) {
    return explain(address, trust, Duration.ZERO);
  }

  /** Does the same, but waits up to {@code timeout} for each answer, and at least a second. */
  static Optional<String> explain(ServerAddress address, Trust trust, Duration timeout) {
    int timeoutMs = Math.max(ANSWER_TIMEOUT_MS, Ints.saturatedCast(timeout.toMillis()));
    int usual = trust.defaultPort();
    String advice = address.port() == usual ? "" : "; frontends usually use port " + usual;
    try {
      return mistake(address, trust, timeoutMs)
          .map(mistake -> "port " + address.port() + " " + mistake + advice);
    } catch (IOException notReachable) {
      return Optional.empty();
    }
  }

  private static Optional<String> mistake(ServerAddress address, Trust trust, int timeoutMs)
      throws IOException {
    byte[] answer = ask(address, HTTP_2_PREFACE, timeoutMs);
    // Some web servers take the question for a very old version of HTTP, and answer without a
    // header.
    if (text(answer).startsWith("HTTP/") || text(answer).startsWith("<")) {
      return Optional.of(WEB_PAGE);
    }
    if (answer.length == ANSWER_BYTES && answer[FRAME_TYPE_AT] == SETTINGS_FRAME) {
      return trust.hasTls() ? Optional.of("does not speak TLS") : Optional.empty();
    }
    Handshake handshake = new Handshake(trust);
    if (handshake.isAnswered(address, timeoutMs)) {
      return handshake.mistake();
    }
    if (text(answer).startsWith(TLS_ALERT)) {
      // It speaks TLS, so it may be a frontend or a proxy that was too busy for the handshake.
      return Optional.empty();
    }
    if (isZooKeeper(address)) {
      return Optional.of("is ZooKeeper");
    }
    return answer.length > 0
        ? Optional.of("does not speak gRPC")
        : Optional.ofNullable(SILENT_PORTS.get(address.port()));
  }

  private static boolean isZooKeeper(ServerAddress address) throws IOException {
    try {
      // Most other servers stay silent, so this wait is always short.
      return ZOOKEEPER_ANSWERS.contains(text(ask(address, ZOOKEEPER_QUESTION, ANSWER_TIMEOUT_MS)));
    } catch (SocketTimeoutException waitsForMore) {
      return false;
    }
  }

  private static String text(byte[] answer) {
    return new String(answer, StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns the first bytes of the answer; none if the server closes the connection.
   *
   * @throws SocketTimeoutException if the server is silent; it may be a frontend that hangs
   */
  private static byte[] ask(ServerAddress address, byte[] question, int timeoutMs)
      throws IOException {
    try (Socket socket = connect(address, timeoutMs)) {
      try {
        socket.getOutputStream().write(question);
        return socket.getInputStream().readNBytes(ANSWER_BYTES);
      } catch (SocketException closed) {
        return new byte[0];
      }
    }
  }

  private static Socket connect(ServerAddress address, int timeoutMs) throws IOException {
    // Without a proxy, like all channels.
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MS);
      socket.setSoTimeout(timeoutMs);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Begins a TLS handshake to read the server's certificate, and sends nothing after it. It refuses
   * each certificate that the client would refuse. For a plaintext client it refuses all.
   */
  private static final class Handshake implements X509TrustManager {
    private final Optional<X509TrustManager> client;
    private SSLSocket socket;
    private String protocol = "";
    private boolean forHosts;
    private boolean answered;
    private boolean complete;

    Handshake(Trust trust) {
      client = trust.manager();
    }

    /** Tells whether the server speaks TLS. */
    boolean isAnswered(ServerAddress address, int timeoutMs) {
      try (Socket plain = connect(address, timeoutMs)) {
        socket =
            (SSLSocket)
                context()
                    .getSocketFactory()
                    .createSocket(plain, address.host(), address.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {HTTP_2});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        complete = true;
      } catch (IOException end) {
        // The server may have shown its certificate before the end.
        return answered;
      }
      return answered;
    }

    private SSLContext context() {
      try {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {this}, null);
        return context;
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every Java has TLS, but not this one", e);
      }
    }

    Optional<String> mistake() {
      if (forHosts) {
        return Optional.of(TIMELINE_SERVICE);
      }
      if (!protocol.equals(HTTP_2)) {
        return Optional.of(WEB_PAGE);
      }
      if (client.isEmpty()) {
        return Optional.of("speaks TLS: add --tls or --tls-ca");
      }
      return complete
          ? Optional.empty()
          : Optional.of("has a certificate that is not trusted here, or is for another name");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      answered = true;
      protocol = Objects.requireNonNullElse(socket.getHandshakeApplicationProtocol(), "");
      Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
      forHosts = names != null && names.stream().anyMatch(name -> name.contains(HOSTS_NAME));
      client
          .orElseThrow(() -> new CertificateException("this client speaks plaintext"))
          .checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("this is a client");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
