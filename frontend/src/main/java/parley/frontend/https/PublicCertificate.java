package parley.frontend.https;

import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.host.RepeatedTask;

/**
 * The certificate and key that this host shows to clients, from files. It reads the files again
 * when they change, so a renewal needs no restart. If new files cannot be used, the old certificate
 * stays.
 */
public final class PublicCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(PublicCertificate.class);

  private static final int LOOK_S = 5;

  /** The first warning leaves people this much time to renew the certificate. */
  private static final long WARN_MS_MAX = TimeUnit.DAYS.toMillis(14);

  /**
   * For certificates that last only days, the warning comes when a quarter of their life is left.
   */
  private static final int WARN_PART = 4;

  private final Path certificate;
  private final Path key;
  private final AdvancedTlsX509KeyManager current = new AdvancedTlsX509KeyManager();

  /** The times of the files that were read last; null if they could not be used. */
  private List<FileTime> seen;

  /** Why there is no newer certificate, for people; empty if nothing is wrong. */
  private volatile String obstacle;

  /** Why clients may refuse the certificate before it expires, for people; empty if they do not. */
  private volatile String flaw = "";

  /** The reason that was logged last; empty if nothing is wrong. */
  private String logged = "";

  /** Null until there is a certificate. */
  private volatile X509Certificate shown;

  private volatile Runnable onFirst = () -> {};

  /**
   * Creates an object without a certificate. {@link #renew} reads the files, which are in PEM.
   *
   * @param certificate the host's certificate, and those that lead to one that clients trust
   */
  public PublicCertificate(Path certificate, Path key) {
    this(certificate, key, certificate + " does not exist");
  }

  private PublicCertificate(Path certificate, Path key, String obstacle) {
    this.certificate = certificate;
    this.key = key;
    this.obstacle = obstacle;
  }

  /**
   * Creates an object without a certificate, for a host that requests its certificates itself.
   *
   * @param file will contain certificate and key
   */
  public static PublicCertificate requested(Path file) {
    return new PublicCertificate(file, file, "the first one is on its way");
  }

  /** Sets what runs when the first certificate arrives, on the thread that reads it. */
  public void onFirst(Runnable listener) {
    onFirst = listener;
  }

  /** Starts to look for renewed files, on a thread of its own. */
  public void watch() {
    every(LOOK_S, this::renew);
  }

  static void every(int seconds, Runnable look) {
    Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("certificate", true))
        .scheduleWithFixedDelay(
            new RepeatedTask("looking for a new certificate", look),
            seconds,
            seconds,
            TimeUnit.SECONDS);
  }

  /**
   * Reads the files if they have changed. Tries again at each call while they cannot be used. Only
   * one thread at a time may call.
   */
  public void renew() {
    if (shown == null && !Files.exists(certificate)) {
      return; // warning() reports this
    }
    try {
      if (takeIfNew()) {
        LOG.info("New clients are shown the certificate that {} has now.", certificate);
      }
    } catch (IOException e) {
      cannotRenew(FileProblem.words(e), "");
    }
  }

  /**
   * Tells people why clients get no newer certificate. Logs each reason once.
   *
   * @param next what the host does about it, which may differ each time; or empty
   */
  void cannotRenew(String why, String next) {
    obstacle = why + next;
    if (!why.equals(logged)) {
      logged = why;
      LOG.warn(
          shown == null
              ? "Clients cannot speak TLS yet: {}"
              : "Clients are still shown the former certificate: {}",
          obstacle);
    }
  }

  /** Tells people what the next certificate waits for while all is well. */
  void waitFor(String what) {
    obstacle = what;
  }

  /** Tells people why the shown certificate is no good, or that it is if the text is empty. */
  void setFlaw(String what) {
    flaw = what;
  }

  /** Returns the file with the certificate. */
  Path file() {
    return certificate;
  }

  /** Returns the certificate that clients see. */
  Optional<X509Certificate> shown() {
    return Optional.ofNullable(shown);
  }

  /** Returns when the certificate expires, in milliseconds since 1970; 0 if there is none. */
  public long expiresMs() {
    return shown().map(now -> now.getNotAfter().getTime()).orElse(0L);
  }

  /**
   * Returns how long before its expiry the certificate causes a warning, in milliseconds; 0 if
   * there is none.
   */
  public long warningPeriodMs() {
    return shown().map(PublicCertificate::warnMs).orElse(0L);
  }

  static long lifeMs(X509Certificate certificate) {
    return certificate.getNotAfter().getTime() - certificate.getNotBefore().getTime();
  }

  /** Returns how long before the end people are warned, in milliseconds. */
  static long warnMs(X509Certificate certificate) {
    return Math.min(WARN_MS_MAX, lifeMs(certificate) / WARN_PART);
  }

  /**
   * Returns a warning about a certificate that is missing, no good, expires soon, or has expired.
   *
   * @param nowMs cluster time; 0 if it is unknown
   * @return one line for people; empty if there is nothing to do
   */
  public String warning(long nowMs) {
    String why = obstacle;
    if (shown == null) {
      return "it has no certificate yet, so browsers and apps refuse it: " + why;
    }
    if (!flaw.isEmpty()) {
      return "its certificate %s: %s"
          .formatted(flaw, why.isEmpty() ? "the next one is on its way" : why);
    }
    long leftMs = expiresMs() - nowMs;
    if (nowMs == 0 || leftMs > warnMs(shown)) {
      return "";
    }
    LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(expiresMs()), ZoneOffset.UTC);
    return (leftMs > 0
            ? "its certificate expires on %s: "
            : "its certificate expired on %s, and browsers and apps refuse it: ")
        .formatted(day)
        .concat(why.isEmpty() ? "renew it" : why);
  }

  /** Returns the credentials for gRPC. */
  public ServerCredentials forGrpc() {
    return TlsServerCredentials.newBuilder().keyManager(current).build();
  }

  /** Returns the TLS settings for HTTP, which offer HTTP/2 and HTTP/1.1. */
  public SslContext forHttp() {
    try {
      // Without the cache, BoringSSL parses certificate and key for each handshake. A renewed
      // certificate has a new alias, so it misses the cache.
      return SslContextBuilder.forServer(
              new OpenSslCachingX509KeyManagerFactory(new KeyManagerFactoryWrapper(current)))
          .applicationProtocolConfig(
              new ApplicationProtocolConfig(
                  ApplicationProtocolConfig.Protocol.ALPN,
                  ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                  ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                  ApplicationProtocolNames.HTTP_2,
                  ApplicationProtocolNames.HTTP_1_1))
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException("every Java has TLS, but not this one", e);
    }
  }

  /**
   * Reads the files if they have changed.
   *
   * @return whether they have
   * @throws IOException if they cannot be used; the message is for people
   */
  public boolean takeIfNew() throws IOException {
    List<FileTime> before = seen;
    seen = null;
    try {
      List<FileTime> now =
          List.of(Files.getLastModifiedTime(certificate), Files.getLastModifiedTime(key));
      if (!now.equals(before)) {
        ServerIdentity identity = ServerIdentity.read(certificate, key);
        current.updateIdentityCredentials(
            identity.chain().toArray(X509Certificate[]::new), identity.key());
        boolean isFirst = shown == null;
        shown = identity.chain().get(0);
        if (isFirst) {
          onFirst.run();
        }
        obstacle = "";
        flaw = "";
        logged = "";
      }
      seen = now;
      return !now.equals(before);
    } catch (AccessDeniedException e) {
      throw new IOException(
          "%s cannot be read: permission denied for the user %s"
              .formatted(e.getFile(), System.getProperty("user.name")),
          e);
    }
  }
}
