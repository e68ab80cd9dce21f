package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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

  @ParameterizedTest
  @ValueSource(strings = {"hidden | b", "hidden 'a b'", "hidden &&", "hidden &", "hidden $HOME"})
  void shellSyntaxIsRefused(String command) {
    assertThatThrownBy(() -> read(command))
        .hasMessageContaining("runs without a shell")
        .hasMessageNotContaining("hidden");
  }
}
