package parley.coordinator.tls;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.Host;
import parley.common.tls.ClusterKey;

/** A running process follows a change of the key, and nothing else that happens to the files. */
class HostCredentialsTest {
  @TempDir Path conf;
  @TempDir Path elsewhere;
  private ClusterKey old;
  private HostCredentials credentials;
  private long nanos;

  @BeforeEach
  void start() throws Exception {
    ClusterKey.make(conf);
    old = ClusterKey.of(conf).orElseThrow();
    credentials = new HostCredentials(conf, new Host(1, "127.0.0.1"), old, () -> nanos);
  }

  @Test
  void acceptsBothKeysUntilTheSwitchAndThenOnlyTheNewOne() throws Exception {
    ClusterKey next = renew();
    assertThat(accepts(old) && accepts(next)).isTrue();
    assertThat(credentials.unfinishedChange()).get().asString().contains("--switch");

    ClusterKey.switchToNext(conf);
    credentials.refresh();
    assertThat(accepts(next)).isTrue();
    assertThat(accepts(old)).isFalse();
    assertThat(credentials.unfinishedChange()).isEmpty();
  }

  @Test
  void followsASwitchEvenIfItNeverSawBothFiles() throws Exception {
    old.makeNext(conf);
    ClusterKey.switchToNext(conf);
    credentials.refresh();
    assertThat(accepts(ClusterKey.of(conf).orElseThrow())).isTrue();
    assertThat(accepts(old)).isFalse();
  }

  @Test
  void keepsTheNewKeyWhileItsFileIsCopiedAgainAndDropsItWithTheFile() throws Exception {
    ClusterKey next = renew();
    Files.write(ClusterKey.nextFile(conf), new byte[0]);
    credentials.refresh();
    assertThat(accepts(next)).isTrue();

    Files.delete(ClusterKey.nextFile(conf));
    credentials.refresh();
    assertThat(accepts(next)).isFalse();
    assertThat(accepts(old)).isTrue();
  }

  @Test
  void takesANewKeyOnlyOnceOthersCannotReadIt() throws Exception {
    old.makeNext(conf);
    ClusterKey next = old.next(conf).orElseThrow();
    Path file = ClusterKey.nextFile(conf);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    credentials.refresh();
    assertThat(accepts(next)).isFalse();

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    credentials.refresh();
    assertThat(accepts(next)).isTrue();
  }

  @Test
  void keepsItsKeyIfTheFileIsUnrelatedDamagedOrMissing() throws Exception {
    Files.copy(
        ClusterKey.make(elsewhere), ClusterKey.file(conf), REPLACE_EXISTING, COPY_ATTRIBUTES);
    credentials.refresh();
    assertThat(accepts(ClusterKey.of(elsewhere).orElseThrow())).isFalse();

    Files.writeString(ClusterKey.file(conf), "damaged");
    credentials.refresh();
    Files.delete(ClusterKey.file(conf));
    credentials.refresh();
    assertThat(accepts(old)).isTrue();
  }

  @Test
  void namesAHostWithAnotherKeyUntilItHasTheRightOneOrIsDown() throws Exception {
    ClusterKey.make(elsewhere);
    ClusterKey other = ClusterKey.of(elsewhere).orElseThrow();
    accepts(other);
    assertThat(credentials.mismatch())
        .get()
        .asString()
        .contains("keys differ: host 1 has another cluster.p12 than host 2");
    accepts(old);
    assertThat(credentials.mismatch()).isEmpty();

    accepts(other);
    nanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(credentials.mismatch()).isEmpty();
  }

  private ClusterKey renew() throws Exception {
    old.makeNext(conf);
    credentials.refresh();
    return old.next(conf).orElseThrow();
  }

  /** Checks host 2's certificate, as a connection to it does. */
  private boolean accepts(ClusterKey key) {
    X509Certificate[] chain = {key.sign("host2").certificate()};
    try {
      credentials.certificate().trustManager().checkServerTrusted(chain, "UNKNOWN");
      return true;
    } catch (CertificateException refused) {
      return false;
    }
  }
}
