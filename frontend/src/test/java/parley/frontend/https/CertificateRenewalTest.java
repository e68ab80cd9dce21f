package parley.frontend.https;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.PemFiles.DAYS;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.frontend.fake.PemFiles;

/** A host asks an authority for a certificate in time, and tells people why it gets none. */
@Tag("system")
class CertificateRenewalTest {
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  @TempDir Path folder;
  private final FakeAuthority authority = new FakeAuthority();
  private PublicCertificate certificate;
  private CertificateRenewal renewal;
  private ServerIdentity first;

  private long minutes;
  private long clusterMs;

  /** An authority that gives what a test has prepared. */
  private static final class FakeAuthority implements Authority {
    URI address = URI.create("https://ca.test/directory");

    /** The next certificate; null while the authority makes it. */
    ServerIdentity next;

    /** Why it gives none; null if it does. */
    IOException obstacle;

    Optional<Window> window = Optional.empty();
    long pauseMs;
    int asked;
    int askedForWindow;
    int forgotten;
    Optional<X509Certificate> old;

    @Override
    public URI address() {
      return address;
    }

    @Override
    public Answer ask(Optional<X509Certificate> replaced) throws IOException {
      asked++;
      old = replaced;
      if (obstacle != null) {
        throw obstacle;
      }
      return next == null ? new Waiting("ca.test makes it") : new Issued(next);
    }

    @Override
    public void forgetOrder() {
      forgotten++;
    }

    @Override
    public Optional<Window> window(X509Certificate certificate) {
      askedForWindow++;
      return window;
    }

    @Override
    public long pauseMs() {
      return pauseMs;
    }
  }

  @BeforeEach
  void prepare() throws Exception {
    first = identity("first");
    authority.next = first;
    start(List.of());
  }

  /** Starts the host's process, again if there was one. */
  private void start(List<InetSocketAddress> otherHosts) {
    certificate = PublicCertificate.requested(folder.resolve("talk.example.org.pem"));
    certificate.renew();
    renewal =
        new CertificateRenewal(
            certificate,
            authority,
            new Challenges(folder, otherHosts),
            () -> clusterMs,
            () -> TimeUnit.MINUTES.toMillis(minutes));
  }

  private ServerIdentity identity(String name) throws Exception {
    PemFiles files = PemFiles.write(folder, name);
    return ServerIdentity.read(files.certificate(), files.key());
  }

  /** Looks again and again for so long. */
  private void pass(long more) {
    for (long end = minutes + more; minutes < end; minutes++) {
      renewal.look();
    }
  }

  private void assertShows(ServerIdentity identity) {
    assertThat(certificate.shown()).contains(identity.chain().get(0));
  }

  @Test
  void theFirstCertificateComesAtOnceAndItsKeyIsForTheHostAlone() throws Exception {
    assertThat(certificate.warning(0)).endsWith(": the first one is on its way");
    renewal.look();
    assertShows(first);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(certificate.file())))
        .isEqualTo("rw-------");
    assertThat(ServerIdentity.read(certificate.file(), certificate.file())).isEqualTo(first);
    assertThat(authority.forgotten).isEqualTo(1);
  }

  @Test
  void peopleAreToldWhatTheCertificateWaitsFor() {
    authority.next = null;
    pass(10);
    assertThat(certificate.warning(0)).endsWith("browsers and apps refuse it: ca.test makes it");
    assertThat(authority.asked).isEqualTo(10);
    authority.pauseMs = TimeUnit.MINUTES.toMillis(30);
    pass(1);
    authority.next = first;
    pass(29);
    assertThat(certificate.shown()).isEmpty();
    pass(1);
    assertShows(first);
  }

  @Test
  void theNextOneComesWhenAThirdOfItsLifeIsLeft() throws Exception {
    renewal.look();
    ServerIdentity second = identity("second");
    authority.next = second;
    pass(TimeUnit.DAYS.toMinutes(DAYS)); // the cluster's time is not known yet
    clusterMs = certificate.expiresMs() - DAYS * DAY_MS / 3 - 2 * DAY_MS;
    renewal.look();
    assertShows(first);
    clusterMs += 2 * DAY_MS + 1;
    renewal.look();
    assertShows(second);
    assertThat(authority.asked).isEqualTo(2);
    assertThat(authority.old).contains(first.chain().get(0));
  }

  @Test
  void aWrongTimeMakesAHostAskFourTimesInACertificatesLifeAtMost() {
    clusterMs = Long.MAX_VALUE;
    pass(TimeUnit.DAYS.toMinutes(DAYS));
    assertThat(authority.asked).isEqualTo(4);
  }

  @Test
  void anotherAuthorityIsAskedAtOnceAndSoIsTheFirstOneAgain() throws Exception {
    URI former = authority.address;
    renewal.look();
    ServerIdentity second = identity("second");
    for (String address : List.of("https://other.test/directory", former.toString())) {
      authority.address = URI.create(address);
      authority.obstacle = new IOException("the cable is cut");
      start(List.of());
      renewal.look();
      assertShows(first);
      assertThat(certificate.warning(0))
          .startsWith(
              "its certificate is not from %s, and browsers may refuse it: the cable is cut;"
                  .formatted(address));
      authority.obstacle = null;
      authority.next = second;
      pass(2);
      assertShows(second);
      assertThat(authority.old).as("of the same authority").isEmpty();
      assertThat(certificate.warning(0)).isEmpty();
      second = first;
      first = authority.next;
    }
  }

  @Test
  void certificatesOfOlderReleasesAreFromTheAuthorityThatIsSet() throws Exception {
    renewal.look();
    String text = Files.readString(certificate.file());
    Files.writeString(certificate.file(), text.substring(text.indexOf("-----BEGIN PRIVATE KEY")));
    start(List.of());
    pass(10);
    assertThat(authority.asked).isEqualTo(1);
    authority.address = URI.create("https://other.test/directory");
    start(List.of());
    pass(1);
    assertThat(authority.asked).isEqualTo(2);
  }

  @Test
  void whoDeletesTheFileGetsANewCertificateAndTheOldOneIsShownUntilThen() throws Exception {
    renewal.look();
    Files.delete(certificate.file());
    authority.next = null;
    pass(5);
    assertShows(first);
    authority.next = identity("second");
    pass(5);
    assertShows(authority.next);
  }

  @Test
  void aCertificateThatTheAuthorityWillRevokeIsReplacedWithinHalfADay() throws Exception {
    renewal.look();
    pass(TimeUnit.DAYS.toMinutes(2) + 1);
    assertThat(authority.askedForWindow).isEqualTo(4);
    authority.window = Optional.of(new Authority.Window(-DAY_MS, -1));
    authority.next = null;
    pass(TimeUnit.HOURS.toMinutes(12) + 1);
    assertThat(certificate.warning(0))
        .isEqualTo("its certificate must be replaced early, says ca.test: ca.test makes it");
    authority.next = identity("second");
    pass(2);
    assertShows(authority.next);
    assertThat(certificate.warning(0)).isEmpty();
  }

  @Test
  void theAuthoritysTimeCountsUnlessItIsTooLate() throws Exception {
    renewal.look();
    authority.next = identity("second");
    authority.window = Optional.of(new Authority.Window(100 * DAY_MS, 101 * DAY_MS));
    pass(TimeUnit.DAYS.toMinutes(DAYS));
    clusterMs = certificate.expiresMs() - DAYS * DAY_MS / 4 - 1;
    pass(1);
    assertShows(first);
    clusterMs += 2;
    pass(1);
    assertShows(authority.next);
  }

  @Test
  void aRefusalIsToldAndRepeatedAfterAnHourThenLater() {
    authority.obstacle = new Authority.Refusal("no such name", null);
    renewal.look();
    assertThat(certificate.warning(0))
        .startsWith("it has no certificate yet, so browsers and apps refuse it: no such name;")
        .containsPattern("asks again in \\d+ minutes, or at once after a restart");
    pass(60);
    assertThat(authority.asked).isEqualTo(1);
    pass(60 + 1);
    assertThat(authority.asked).isEqualTo(2);
    pass(58);
    assertThat(authority.asked).isEqualTo(2);
    pass(TimeUnit.DAYS.toMinutes(10));
    assertThat(authority.asked).isBetween(10, 30);
    authority.obstacle = null;
    pass(TimeUnit.DAYS.toMinutes(1) + 1);
    assertThat(certificate.warning(1)).isEmpty();
  }

  @Test
  void anAuthorityOutOfReachForADayIsAskedAgainWithinTheHour() {
    authority.obstacle = new IOException("the cable is cut");
    renewal.look();
    assertThat(certificate.warning(0))
        .containsPattern(
            ": the cable is cut; this host asks again in \\d+ seconds, or at once after a"
                + " restart$");
    pass(TimeUnit.DAYS.toMinutes(1));
    assertThat(certificate.warning(0)).containsPattern("asks again in \\d+ minutes, ");
    authority.obstacle = null;
    pass(60 + 1);
    assertShows(first);
  }

  @Test
  void theFirstHostWaitsForTheOthersButNotForADeadOne() throws IOException {
    // It holds the port, and refuses connections because it does not listen.
    try (Socket dead = new Socket()) {
      dead.bind(new InetSocketAddress("127.0.0.1", 0));
      start(List.of(new InetSocketAddress("127.0.0.1", dead.getLocalPort())));
      pass(10);
      assertThat(authority.asked).isZero();
      assertThat(certificate.warning(0)).endsWith("port 80 does not answer yet at 127.0.0.1");
      pass(2);
      assertThat(authority.asked).isEqualTo(1);
    }
  }
}
