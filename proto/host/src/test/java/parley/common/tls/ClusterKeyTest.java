package parley.common.tls;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ConfigException;

/** Only hosts with the same key accept each other, and the file of the key stays private. */
class ClusterKeyTest {
  @TempDir Path conf;

  @Test
  @Tag("system")
  void hostsWithTheSameKeyKnowEachOtherWhateverTheirClocksShow() throws Exception {
    ClusterKey.make(conf);
    HostCertificate one = ClusterKey.of(conf).orElseThrow().sign("host1");
    HostCertificate two = ClusterKey.of(conf).orElseThrow().sign("host2");

    X509Certificate seen = shown(one, two);

    assertThat(seen.getSubjectX500Principal().getName()).isEqualTo("CN=host1");
    seen.checkValidity(Date.from(Instant.parse("2000-01-02T00:00:00Z")));
    seen.checkValidity(Date.from(Instant.parse("2099-12-30T00:00:00Z")));
  }

  @Test
  @Tag("system")
  void aHostOfAnotherClusterIsRefused(@TempDir Path other) throws Exception {
    ClusterKey.make(conf);
    ClusterKey.make(other);
    HostCertificate own = ClusterKey.of(conf).orElseThrow().sign("host1");
    HostCertificate foreign = ClusterKey.of(other).orElseThrow().sign("host1");

    assertThatThrownBy(() -> shown(own, foreign)).isInstanceOf(SSLException.class);
  }

  @Test
  void theFileIsForItsOwnerAloneAndRefusedWhereOthersCanReadIt() throws Exception {
    Path file = ClusterKey.make(conf);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertThatThrownBy(() -> ClusterKey.of(conf))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("chmod 600 " + file);
  }

  @Test
  void aKeyIsNeverReplaced() throws Exception {
    byte[] first = Files.readAllBytes(ClusterKey.make(conf));
    assertThatThrownBy(() -> ClusterKey.make(conf)).isInstanceOf(FileAlreadyExistsException.class);
    assertThat(ClusterKey.file(conf)).hasBinaryContent(first);
  }

  @Test
  void withoutAFileThereIsNoKeyAndADamagedOneIsNamed() throws Exception {
    assertThat(ClusterKey.of(conf)).isEmpty();
    Files.createFile(
        ClusterKey.file(conf),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    assertThatThrownBy(() -> ClusterKey.of(conf))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(ClusterKey.file(conf).toString())
        .hasMessageContaining("scripts/parley certs");
  }

  @Test
  @Tag("system")
  void aHostWithBothKeysWorksWithHostsThatHaveEitherOne() throws Exception {
    ClusterKey.make(conf);
    ClusterKey old = ClusterKey.of(conf).orElseThrow();
    old.makeNext(conf);
    ClusterKey next = old.next(conf).orElseThrow();
    HostCertificate both = old.signWith(next, "host1");

    for (HostCertificate other : List.of(old.sign("host2"), next.sign("host2"))) {
      assertThat(shown(both, other)).isEqualTo(both.certificate());
      assertThat(shown(other, both)).isEqualTo(other.certificate());
    }
  }

  @Test
  void aLeftoverFileCannotBringARetiredKeyBack() throws Exception {
    byte[] first = Files.readAllBytes(ClusterKey.make(conf));
    ClusterKey.of(conf).orElseThrow().makeNext(conf);
    ClusterKey.switchToNext(conf);
    ClusterKey second = ClusterKey.of(conf).orElseThrow();

    Files.copy(ClusterKey.file(conf), ClusterKey.nextFile(conf), COPY_ATTRIBUTES);
    assertThat(second.next(conf)).isEmpty();

    Files.write(ClusterKey.nextFile(conf), first);
    assertThatThrownBy(() -> second.next(conf))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("was not made for the cluster.p12 beside it");
  }

  /** Returns the certificate that a client sees, after both sides have checked each other. */
  private static X509Certificate shown(HostCertificate server, HostCertificate client)
      throws Exception {
    try (SSLServerSocket listening =
        (SSLServerSocket)
            server
                .forSockets()
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      listening.setNeedClientAuth(true);
      CompletableFuture<Void> served =
          CompletableFuture.runAsync(() -> {
            try (SSLSocket accepted = (SSLSocket) listening.accept()) {
              accepted.getOutputStream().write(1);
            } catch (IOException refused) {
              throw new IllegalStateException(refused);
            }
          });
      try (SSLSocket socket =
          (SSLSocket)
              client
                  .forSockets()
                  .getSocketFactory()
                  .createSocket(InetAddress.getLoopbackAddress(), listening.getLocalPort())) {
        assertThat(socket.getInputStream().read()).isEqualTo(1);
        served.join();
        return (X509Certificate) socket.getSession().getPeerCertificates()[0];
      }
    }
  }
}
