package parley.client.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.SetupHost;
import parley.common.tls.ClusterKey;

class SetupFilesTest {
  @TempDir Path conf;
  @TempDir Path data;
  private SetupFiles files;

  @BeforeEach
  void configure() throws Exception {
    Files.copy(Path.of("../../zk-conf/zoo.cfg"), conf.resolve("zoo.cfg"));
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
  void dailyBackupsAreOnAndAChosenFolderStays() throws Exception {
    assertThat(files.config().settings().backup().folder()).isEqualTo("backups");
    files.set("backup.folder", "/mnt/usb");
    files.makePublic("talk.test");
    assertThat(files.config().settings().backup().folder()).isEqualTo("/mnt/usb");
  }

  @Test
  void linkPreviewsAreWrittenOnlyOnRequest() throws Exception {
    assertThat(files.settings()).content().doesNotContain("link.previews");
    files.setLinkPreviews(true);
    assertThat(files.config().settings().linkPreviews()).isTrue();
    files.setLinkPreviews(false);
    assertThat(files.config().settings().linkPreviews()).isFalse();
  }

  @Test
  void otherSettingsCommentsAndTheModeStay() throws Exception {
    assertThat(files.config().hosts().values()).containsExactly(SetupHost.HOST);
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

    assertThatCode(this::checkStart).doesNotThrowAnyException();
    assertThat(files.config().settings().hasHttps()).isFalse();
    assertThat(files.config().settings().httpsListensOnAll()).isFalse();
    assertThat(ClusterKey.file(conf)).hasBinaryContent(key);
    assertThat(conf.resolve("zoo.cfg")).hasContent(hosts);
  }

  @Test
  void publicHostStartsOnlyWithItsDatabase() throws Exception {
    assertThatThrownBy(this::checkStart)
        .hasMessageContainingAll(data.toString(), "parley restore", "parley setup");

    Path emptyDisk = Files.createDirectories(files.folder().timeline());
    assertThatThrownBy(this::checkStart).hasMessageContaining("data is missing");
    assertThat(files.isPublic()).isFalse();

    Files.createFile(emptyDisk.resolve("timeline.mv.db"));
    assertThatCode(this::checkStart).doesNotThrowAnyException();
    assertThat(files.isPublic()).isTrue();
  }

  @Test
  void hostsThatAnOperatorHasConfiguredStartWithoutData() throws Exception {
    String written = Files.readString(conf.resolve("zoo.cfg"));
    String byHand = written.replace(SetupHost.MARKER, "");
    String moved = written + "server.2=127.0.0.2:2888:3888\nserver.3=127.0.0.3:2888:3888\n";
    for (String hosts : List.of(byHand, moved)) {
      Files.writeString(conf.resolve("zoo.cfg"), hosts);
      assertThatCode(this::checkStart).doesNotThrowAnyException();
    }
  }

  private void checkStart() throws Exception {
    SetupHost.requireData(files.config(), files.folder());
  }
}
