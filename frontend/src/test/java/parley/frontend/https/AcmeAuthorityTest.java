package parley.frontend.https;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.grpc.util.AdvancedTlsX509KeyManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.shredzone.acme4j.Session;
import parley.common.config.Secret;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.PemFiles;

/** A host gets what an authority has promised, however slow, silent or busy this one is. */
@Tag("system")
class AcmeAuthorityTest {
  private static final String NAME = "talk.test";

  @TempDir Path folder;
  @AutoClose private final AcmeServer server = new AcmeServer();
  private final Map<String, Object> settings = new HashMap<>();

  AcmeAuthorityTest() throws Exception {
    settings.put("httpsName", NAME);
    settings.put("httpsAuthority", server.directory().toString());
  }

  /** A process of the host, which knows only what the one before has written. */
  private AcmeAuthority start() {
    return new AcmeAuthority(
        FakeCluster.settings(settings), folder, new Challenges(folder, List.of()));
  }

  /** Asks until there is a certificate. */
  private static ServerIdentity certify(AcmeAuthority authority, Optional<X509Certificate> old)
      throws IOException {
    for (int i = 0; i < 20; i++) {
      if (authority.ask(old) instanceof Authority.Issued issued) {
        authority.forgetOrder();
        return issued.identity();
      }
    }
    throw new AssertionError("no certificate after 20 questions");
  }

  private static ServerIdentity certify(AcmeAuthority authority) throws IOException {
    return certify(authority, Optional.empty());
  }

  @Test
  void eachStepIsToldOfUntilTheCertificateIsThere() throws Exception {
    AcmeAuthority authority = start();
    assertThat(authority.ask(Optional.empty()))
        .isEqualTo(new Authority.Waiting("127.0.0.1 checks whether talk.test leads here"));
    assertThat(authority.ask(Optional.empty())).isInstanceOf(Authority.Waiting.class);
    assertThat(authority.ask(Optional.empty()))
        .isEqualTo(new Authority.Waiting("127.0.0.1 makes the certificate for talk.test"));
    ServerIdentity identity = certify(authority);
    Path file = folder.resolve("own.pem");
    identity.write(file, authority.address());
    assertThat(ServerIdentity.read(file, file)).isEqualTo(identity);
    assertThat(server.requests("/challenge")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/new-order", "/challenge", "/finalize", "/order"})
  void aLostAnswerCostsNoCertificate(String path) throws Exception {
    AcmeAuthority authority = start();
    server.losesAnswerTo = path;
    assertThatThrownBy(() -> certify(authority))
        .isExactlyInstanceOf(IOException.class)
        .hasMessageStartingWith("this host cannot reach the authority 127.0.0.1:");
    certify(authority);
    assertThat(server.requests("/finalize")).isEqualTo(1);
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anAnswerThatStopsHalfwayIsGivenUp() {
    server.stalls = true;
    Session session = new Session(server.directory(), new AcmeTransport());
    session.networkSettings().setTimeout(Duration.ofSeconds(1));

    assertThatThrownBy(session::getMetadata).hasCauseInstanceOf(IOException.class);
  }

  @Test
  void aRestartCostsNoCertificate() throws Exception {
    for (int i = 0; i < 10 && !server.order.equals("valid"); i++) {
      start().ask(Optional.empty());
    }
    ServerIdentity first = certify(start());
    assertThat(server.requests("/new-order")).isEqualTo(1);

    ServerIdentity second = certify(start(), Optional.of(first.chain().get(0)));
    assertThat(second).isNotEqualTo(first);
    assertThat(server.requests("/new-order")).isEqualTo(3); // The first one named what is replaced.
  }

  @Test
  void anOrderThatIsFilledAndStoredIsNotAskedForAgain() throws Exception {
    AcmeAuthority killed = start();
    ServerIdentity first = null;
    while (first == null) {
      first =
          killed.ask(Optional.empty()) instanceof Authority.Issued issued
              ? issued.identity()
              : null;
    }
    assertThat(certify(start(), Optional.of(first.chain().get(0)))).isNotEqualTo(first);
  }

  @Test
  void aRefusalNamesTheReasonAndEndsTheOrder() throws Exception {
    AcmeAuthority authority = start();
    authority.ask(Optional.empty());
    server.order = "invalid";
    assertThatThrownBy(() -> authority.ask(Optional.empty()))
        .isInstanceOf(Authority.Refusal.class)
        .hasMessage("127.0.0.1 does not certify talk.test: no such name");
    certify(authority);
    assertThat(server.requests("/new-order")).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503 | text/html                | <h1>Maintenance</h1>  | HTTP 503
          502 | application/json         | {}                    | HTTP 502
          429 | text/plain               | slow down             | HTTP 429
          429 | application/problem+json | rateLimited           | too many
          503 | application/problem+json | rateLimited           | too many
          500 | application/problem+json | serverInternal        | too many
          """)
  void anAuthorityWithoutTimeIsAskedAgainSoon(String status, String type, String body, String why)
      throws Exception {
    AcmeAuthority authority = start();
    authority.ask(Optional.empty());
    server.instead =
        new String[] {
          status, type, type.contains("problem") ? AcmeServer.problem(body, "too many") : body
        };
    server.retryAfter = "40";
    assertThatThrownBy(() -> authority.ask(Optional.empty()))
        .isExactlyInstanceOf(IOException.class)
        .hasMessage("127.0.0.1 does not certify talk.test yet: " + why);
    assertThat(authority.pauseMs()).isEqualTo(40_000);
    server.instead = new String[0];
    certify(authority);
    assertThat(server.requests("/new-order")).isEqualTo(1);
  }

  @Test
  void thePauseIsThatOfTheAuthoritysClock() throws Exception {
    AcmeAuthority authority = start();
    server.retryAfter = "3";
    authority.ask(Optional.empty());
    assertThat(authority.pauseMs()).isEqualTo(3_000);
    server.retryAfter =
        DateTimeFormatter.RFC_1123_DATE_TIME.format(
            Instant.now().plusSeconds(3_600).atOffset(ZoneOffset.UTC));
    authority.ask(Optional.empty());
    assertThat(authority.pauseMs()).isBetween(3_500_000L, 3_600_000L);
    for (String odd : List.of("soon", "-1", "1.5", "", "Tue, 01 Jan 2019 00:00:00 GMT")) {
      server.retryAfter = odd;
      authority.ask(Optional.empty());
      assertThat(authority.pauseMs()).as(odd).isZero();
    }
    server.retryAfter = "999999999";
    authority.ask(Optional.empty());
    assertThat(authority.pauseMs()).isEqualTo(TimeUnit.DAYS.toMillis(1));
  }

  @Test
  void theOperatorsAccountIsBoundOnce() throws Exception {
    server.bindsAccounts = true;
    assertThatThrownBy(() -> certify(start()))
        .isInstanceOf(Authority.Refusal.class)
        .hasMessageEndingWith("give https.account.id and https.account.secret in parley.conf");
    settings.put("httpsAccountId", AcmeServer.ACCOUNT);
    settings.put(
        "httpsAccountSecret",
        new Secret(Base64.getUrlEncoder().encodeToString(AcmeServer.ACCOUNT_KEY)));
    certify(start());
    int before = server.requests("/account");
    certify(start());
    assertThat(server.requests("/account")).isEqualTo(before + 1);
  }

  @Test
  void theAuthoritySaysWhenToRenew() throws Exception {
    X509Certificate certificate = certify(start()).chain().get(0);
    server.renewalHours = -5;
    Authority.Window window = start().window(certificate).orElseThrow();
    assertThat(TimeUnit.MILLISECONDS.toMinutes(window.startMs())).isBetween(-302L, -299L);
    assertThat(window.endMs() - window.startMs()).isEqualTo(TimeUnit.HOURS.toMillis(2));
  }

  @Test
  void anAuthorityThatJavaDoesNotTrustIsToldOfWithTheRemedy() throws Exception {
    PemFiles files = PemFiles.write(folder, "first");
    ServerIdentity identity = ServerIdentity.read(files.certificate(), files.key());
    AdvancedTlsX509KeyManager own = new AdvancedTlsX509KeyManager();
    own.updateIdentityCredentials(identity.chain().toArray(X509Certificate[]::new), identity.key());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(new KeyManager[] {own}, null, null);
    HttpsServer stranger = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    stranger.setHttpsConfigurator(new HttpsConfigurator(tls));
    stranger.start();
    try {
      String address = "127.0.0.1:" + stranger.getAddress().getPort();
      settings.put("httpsAuthority", "https://" + address + "/");
      assertThatThrownBy(() -> certify(start()))
          .hasMessage(
              "this host cannot reach the authority %s: Java does not trust its certificate; start"
                  + " the host with PARLEY_JAVA_OPTIONS=\"-Djavax.net.ssl.trustStore=FILE\"",
              address);
    } finally {
      stranger.stop(0);
    }
  }
}
