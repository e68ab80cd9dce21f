package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSettingsTest {
  @TempDir Path folder;

  private BackupSettings read(String command) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("parley.conf"), "backup.folder=b\nbackup.command=" + command);
    return Settings.read(KeyValueFile.read(file)).backup();
  }

  @Test
  void commandIsASequenceOfProgramsThatNoLogShows() throws Exception {
    BackupSettings settings = read("env KEY=hidden  copy . && \\\n  prune");
    assertThat(settings.programs())
        .containsExactly(List.of("env", "KEY=hidden", "copy", "."), List.of("prune"));
    assertThat(settings.toString()).doesNotContain("hidden");
  }

  @Test
  void trialIgnoresEachSettingThatReachesAnotherServer() throws Exception {
    String lines =
        """
        trial=yes
        backup.folder=b
        backup.destination=/mnt/nas
        backup.command=copy
        service.command=move
        mail.server=smtps://mail.example.org:465
        oidc.issuer=https://id.example.org
        push=yes
        link.previews=yes
        web.address=https://talk.example.org
        """;
    Settings trial =
        Settings.read(KeyValueFile.read(Files.writeString(folder.resolve("parley.conf"), lines)));
    assertThat(
            List.of(trial.push(), trial.linkPreviews(), trial.mail().isOn(), trial.oidc().isOn()))
        .containsOnly(false);
    assertThat(
            List.of(
                trial.backup().destination(), trial.backup().command(), trial.service().command()))
        .allMatch(Secret::isEmpty);
    assertThat(trial.webAddress()).isEmpty();
  }

  private BackupSettings readLines(String lines) throws Exception {
    Path file = Files.writeString(folder.resolve("parley.conf"), lines);
    return Settings.read(KeyValueFile.read(file)).backup();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "backup.folder=", "backup.command=restic"})
  void backupsAreOnWithoutAFolder(String lines) throws Exception {
    BackupSettings settings = readLines(lines);
    assertThat(settings.isOn()).isTrue();
    assertThat(settings.folderOf(folder, 2)).isEqualTo(folder.resolve("backups/host2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup.command", "backup.destination"})
  void noneTurnsBackupsOffAndLeavesNothingToCopy(String key) throws Exception {
    assertThat(readLines("backup.folder=none").isOn()).isFalse();
    assertThatThrownBy(() -> readLines("backup.folder=none\n" + key + "=/mnt/nas"))
        .hasMessageContaining(key + " has nothing to copy");
  }

  @Test
  void hostsTellEachOtherExactlyTheSettingsThatMayDiffer() throws Exception {
    Map<String, String> documented = new TreeMap<>();
    boolean mayDiffer = false;
    for (String line : Files.readAllLines(Path.of("../../zk-conf/parley.conf"))) {
      if (line.startsWith("# --- ")) {
        mayDiffer = line.contains("may differ");
      } else if (mayDiffer && line.matches("\\w.*=.*")) {
        documented.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
      }
    }
    assertThat(Settings.defaults().perHost()).isEqualTo(documented);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hidden | b", "hidden 'a b'", "hidden &&", "hidden &", "hidden $HOME"})
  void shellSyntaxIsRefused(String command) {
    assertThatThrownBy(() -> read(command))
        .hasMessageContaining("runs without a shell")
        .hasMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @CsvSource({"--keep-last 1 --prune, true", "--keep-last=1, true", "--keep-last 14, false"})
  void recipeThatKeepsOneSnapshotIsRecognized(String options, boolean expected) {
    assertThat(
            new BackupSettings(
                    "backups", 7, new Secret("restic forget " + options), 0, new Secret(""), true)
                .keepsOnlyLastSnapshot())
        .isEqualTo(expected);
  }
}
