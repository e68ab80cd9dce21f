package parley.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.tls.ClusterKey;

/** The client reads certificates as people save them, and refuses a file without a usable one. */
class TrustTest {

  @TempDir private static Path folder;
  private static String pem;

  /** Uses the certificate of a cluster's key. Any certificate would do. */
  @BeforeAll
  static void makeCertificate() throws Exception {
    pem = newCertificate();
  }

  private static String newCertificate() throws Exception {
    Path conf = Files.createTempDirectory(folder, "conf");
    KeyStore keys = KeyStore.getInstance(ClusterKey.make(conf).toFile(), "parley".toCharArray());
    return TestCertificate.pem(keys.getCertificate(keys.aliases().nextElement()));
  }

  private static Trust trust(byte[] file) throws IOException {
    return Trust.in(Files.write(folder.resolve("file"), file));
  }

  @Test
  void readsCertificatesAsPeopleSaveThem() throws Exception {
    byte[] der =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(UTF_8)))
            .getEncoded();
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put("as it was made", pem.getBytes(UTF_8));
    files.put("with a byte order mark", ("\uFEFF" + pem).getBytes(UTF_8));
    files.put("with Windows line ends", pem.replace("\n", "\r\n").getBytes(UTF_8));
    files.put("with old line ends", pem.replace("\n", "\r").getBytes(UTF_8));
    files.put("indented", pem.indent(4).getBytes(UTF_8));
    files.put("without a last line end", pem.strip().getBytes(UTF_8));
    files.put("in UTF-16", pem.getBytes(UTF_16));
    files.put("in UTF-16 from Windows", ("\uFEFF" + pem).getBytes(UTF_16LE));
    files.put(
        "with text around", ("subject=M\u00FCller - a\n" + pem + "end\n").getBytes(ISO_8859_1));
    files.put("in DER", der);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      assertThat(trust(file.getValue()).manager().orElseThrow().getAcceptedIssuers())
          .as(file.getKey())
          .hasSize(1);
    }
  }

  @Test
  void takesEveryCertificateOfAFile() throws Exception {
    String both = "first\n" + pem + "second\r\n" + newCertificate();
    assertThat(trust(both.getBytes(UTF_8)).manager().orElseThrow().getAcceptedIssuers()).hasSize(2);
  }

  @Test
  void refusesAFileWithoutOneOrWithADamagedOne() throws Exception {
    String damaged = pem.replaceFirst("MII", "");
    for (String text : new String[] {"", "no certificate", damaged}) {
      assertThatThrownBy(() -> trust(text.getBytes(UTF_8)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage(folder.resolve("file") + " has no usable certificate in PEM or DER");
    }
  }
}
