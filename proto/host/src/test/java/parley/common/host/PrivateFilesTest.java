package parley.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;

/** Only the host's user can reach its data and its secrets. */
class PrivateFilesTest {
  private static final String OPEN = "rwxr-xr-x";
  private static final String CLOSED = "rwx------";
  private static final String READABLE = "rw-r--r--";
  private static final String MAIL =
      "web.address=https://a.example\nmail.server=smtp://a.example:587\nmail.from=a@a.example\n"
          + "mail.user=a\nmail.password=secret";

  @TempDir Path top;

  @Test
  void newAndExistingFoldersAreClosed() throws Exception {
    Path data = open("data");
    Path existing = open("data/host1");

    PrivateFiles.closeData(HostFolder.of(data, 1));
    PrivateFiles.closeData(HostFolder.of(data, 2));

    assertThat(List.of(data, existing, data.resolve("host2")))
        .allSatisfy(folder -> assertThat(mode(folder)).isEqualTo(CLOSED));
  }

  @Test
  void foldersBehindLinksAreClosedWithTheEarlierCopiesBesideThem() throws Exception {
    Path disk = open("disk");
    Path host = open("disk/host");
    HostFolder folder = HostFolder.of(open("data"), 1);
    Files.createSymbolicLink(folder.path(), host);
    for (Path link : List.of(folder.timeline(), folder.pictures(), folder.log())) {
      Files.createSymbolicLink(link, open("disk/" + link.getFileName()));
    }
    Files.createSymbolicLink(folder.search(), top.resolve("not mounted"));
    Files.createFile(open("disk/timeline.before-1").resolve(HostFolder.DATABASE));
    Path unrelated = open("disk/timeline.slides");

    PrivateFiles.closeData(folder);

    assertThat(List.of("host", "timeline", "pictures", "log", "timeline.before-1"))
        .allSatisfy(name -> assertThat(mode(disk.resolve(name))).isEqualTo(CLOSED));
    assertThat(List.of(mode(disk), mode(unrelated))).containsOnly(OPEN);
  }

  @Test
  void dataFolderWithOtherUsesKeepsItsMode() throws Exception {
    Path data = open("srv");
    open("srv/www");

    PrivateFiles.closeData(HostFolder.of(data, 1));

    assertThat(mode(data)).isEqualTo(OPEN);
    assertThat(mode(data.resolve("host1"))).isEqualTo(CLOSED);
  }

  @Test
  void linkToAFolderOfAllUsersIsRefused() throws Exception {
    Path shared = Files.setAttribute(open("shared"), "unix:mode", 01777);
    HostFolder folder = new HostFolder(open("host1"));
    Files.createSymbolicLink(folder.log(), shared);

    assertThatThrownBy(() -> PrivateFiles.closeData(folder))
        .hasMessageContaining("use a folder inside it");
    assertThat(mode(shared)).isEqualTo("rwxrwxrwx");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        MAIL,
        "backup.folder=backups\nbackup.command=copy --password secret",
        "https.account.id=a\nhttps.account.secret=0123456789012345678901234567890123456789012"
      })
  void settingsWithASecretAreClosedAndTheirPortsPublished(String lines) throws Exception {
    ClusterConfig config = configure(lines + "\nfrontend.port=4055");

    PrivateFiles.closeSecrets(config);
    config.publishPorts();

    assertThat(mode(config.parleyConf())).isEqualTo("rw-------");
    assertThat(top.resolve("public.conf"))
        .content()
        .contains("frontend.port=4055")
        .doesNotContain("secret");
    assertThat(mode(top.resolve("public.conf"))).isEqualTo(READABLE);
  }

  @Test
  void settingsWithoutASecretStayReadableButTheKeyForTlsDoesNot() throws Exception {
    ClusterConfig config = configure("tls.certificate=site.pem\ntls.key=site.key");
    Path key = setMode(Files.createFile(top.resolve("site.key")), READABLE);

    PrivateFiles.closeSecrets(config);
    config.publishPorts();

    assertThat(mode(key)).isEqualTo("rw-------");
    assertThat(mode(config.parleyConf())).isEqualTo(READABLE);
    assertThat(top.resolve("public.conf")).doesNotExist();
  }

  @Test
  void secretOfAnotherOwnerMayBeReadableByAGroupButNotByAll() throws Exception {
    assumeTrue(Files.getAttribute(top, "unix:uid").equals(0), "only root can give files away");
    assumeTrue(mode(top.getParent()).endsWith("x"), "needs a folder that all users can reach");
    ClusterConfig config = configure(MAIL);
    setMode(top, OPEN);
    Files.setAttribute(config.parleyConf(), "unix:uid", 65_534);

    assertThatThrownBy(() -> PrivateFiles.closeSecrets(config))
        .hasMessageContaining("chmod 600 " + config.parleyConf());

    setMode(config.parleyConf(), "rw-r-----");
    PrivateFiles.closeSecrets(config);
    assertThat(mode(config.parleyConf())).isEqualTo("rw-r-----");
  }

  private ClusterConfig configure(String lines) throws Exception {
    Files.writeString(top.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
    setMode(Files.writeString(top.resolve("parley.conf"), lines), READABLE);
    return ClusterConfig.load(top);
  }

  private Path open(String name) throws IOException {
    return setMode(Files.createDirectories(top.resolve(name)), OPEN);
  }

  private static Path setMode(Path path, String mode) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
