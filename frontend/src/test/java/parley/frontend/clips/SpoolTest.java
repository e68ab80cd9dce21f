package parley.frontend.clips;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.DiskReserve;
import parley.frontend.fake.Simulation;

class SpoolTest {
  @AutoClose final Simulation simulation = new Simulation();
  @TempDir private Path host;
  @TempDir private Path disk;

  @Test
  void aStartKeepsALinkAndDeletesOnlyUploads() throws IOException {
    Path link = Files.createSymbolicLink(host.resolve("uploads"), disk);
    List<String> foreign = List.of("notes.txt", "1/original", "1/photo.jpg", "films/original");
    for (String file : foreign) {
      create(file);
    }
    Files.createDirectory(disk.resolve("2024"));
    create("7/original"); // from release 1.2
    create("7/output");

    Spool.Entry upload = start(link).create();
    Simulation.finished(upload.append(ByteString.copyFromUtf8("clip"), 0)).join();
    assertThat(link).isSymbolicLink();
    assertThat(upload.original()).hasContent("clip");
    start(link);

    assertThat(disk.toFile().list()).containsExactlyInAnyOrder("notes.txt", "1", "films", "2024");
    assertThat(foreign).allSatisfy(file -> assertThat(disk.resolve(file)).isEmptyFile());
  }

  private void create(String file) throws IOException {
    Files.createDirectories(disk.resolve(file).getParent());
    Files.createFile(disk.resolve(file));
  }

  private static Spool start(Path folder) {
    Spool spool = new Spool(Simulation.platform(), folder, new DiskReserve(1));
    Simulation.settle();
    return spool;
  }
}
