package parley.client.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.tls.ClusterKey;

class SetupFilesTest {
  @TempDir Path conf;
  @TempDir Path data;
  private SetupFiles files;

  @BeforeEach
  void configure() throws Exception {
    Files.copy(Path.of("../zk-conf/zoo.cfg"), conf.resolve("zoo.cfg"));
    Path settings =
        Files.writeString(
            conf.resolve("parley.conf"),
            "# Ours\r\n https.name = old.test\r\nhttps.authority=https://ca.test/dir\r\npush=no");
    Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-r-----"));
    files = SetupFiles.open(conf, data);
    files.makePrivate();
    files.makePublic("talk.test");
  }

  @Test
  void otherSettingsCommentsAndTheModeStay() throws Exception {
    assertThat(files.config().hosts().values()).containsExactly(SetupFiles.HOST);
    assertThat(files.config().settings().httpsName()).isEqualTo("talk.test");
    assertThat(files.config().settings().push()).isFalse();
    assertThat(files.settings()).content().startsWith("# Ours");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.settings())))
        .isEqualTo("rw-r-----");
  }

  @Test
  void hostWithoutDataBecomesPrivateAgainAndKeepsItsKey() throws Exception {
    byte[] key = Files.readAllBytes(ClusterKey.file(conf));
    String hosts = Files.readString(conf.resolve("zoo.cfg"));
    assertThat(files.isPublic()).isFalse();

    SetupFiles.open(conf, data).makePrivate();

    assertThat(files.config().settings().hasHttps()).isFalse();
    assertThat(files.config().settings().httpsListensOnAll()).isFalse();
    assertThat(ClusterKey.file(conf)).hasBinaryContent(key);
    assertThat(conf.resolve("zoo.cfg")).hasContent(hosts);
  }
}
