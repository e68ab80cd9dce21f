package parley.client.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.HostFolder;
import parley.common.host.BackupControl;
import parley.common.host.BackupLag;
import parley.proto.store.BackupProgress;
import parley.proto.store.StatusReply;
import picocli.CommandLine;

/** Nobody is left believing in a copy that would be lost with the machine. */
@Tag("system")
class DestinationCommandTest {
  @TempDir Path conf;
  @TempDir Path data;

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
    Files.writeString(conf.resolve("parley.conf"), "");
  }

  private void destination(String argument) throws Exception {
    DestinationCommand command = new DestinationCommand();
    new CommandLine(command)
        .setErr(new PrintWriter(Writer.nullWriter()))
        .parseArgs("--conf=" + conf, "--data=" + data, "--host=1", argument);
    assertThat(command.call()).isZero();
  }

  private List<String> problems(boolean isOnlyHost, boolean hasCommand, boolean hasDestination) {
    StatusReply.Builder status = StatusReply.newBuilder();
    status.getBackupsBuilder().setHasCommand(hasCommand);
    BackupControl control = new BackupControl(HostFolder.of(data, 1).path());
    new BackupLag(BackupProgress.newBuilder().setHasDestination(hasDestination).build())
        .addTo(status, 0, control, isOnlyHost, slot -> true);
    return status.getWarningsList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "local:"})
  void folderInMemoryIsRefused(String kind) throws IOException {
    Path memory = Path.of("/dev/shm");
    assumeThat(Files.getFileStore(memory).type()).isEqualTo("tmpfs");
    Path place = memory.resolve(data.getFileName());
    Path link = Files.createSymbolicLink(conf.resolve("nas"), memory);

    for (Path path : List.of(place, link.resolve(place.getFileName()))) {
      assertThatThrownBy(() -> destination(kind + path))
          .hasMessageContainingAll("in this machine's memory", "--same-disk");
    }
    assertThat(place).doesNotExist();
    assertThat(conf.resolve("parley.conf")).isEmptyFile();
  }

  @Test
  void singleHostWithoutACopyHasAProblemUntilTheOperatorConfirms() throws Exception {
    assertThatThrownBy(() -> destination("--none")).hasMessageContaining("no host has run");
    HostFolder.of(data, 1).create();
    assertThat(problems(true, false, false)).singleElement().asString().contains("--none");
    assertThat(problems(false, false, false)).as("with other hosts").isEmpty();
    assertThat(problems(true, true, false)).as("with a command").isEmpty();
    assertThat(problems(true, false, true)).as("with a destination").isEmpty();

    destination("--none");

    assertThat(problems(true, false, false)).isEmpty();
  }
}
