package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.RepairNotes;
import parley.common.host.HostHistory;
import parley.frontend.replicas.OwnHost;

/** A host reports on the disk that really holds its timeline, also if that disk hangs. */
@Tag("system")
class HostViewTest {
  private static final File OTHER_DISK = new File("/dev/shm");
  private static final InetSocketAddress NO_PEER = new InetSocketAddress("127.0.0.1", 1);

  @Test
  void roomIsThatOfTheDiskToWhichTheTimelineIsLinked(@TempDir Path data) throws Exception {
    long here = data.toFile().getUsableSpace();
    long there = OTHER_DISK.getUsableSpace();
    assumeTrue(there > 0 && Math.abs(here - there) > there / 2, "needs a disk of another size");
    HostFolder folder = HostFolder.of(data, 1);
    folder.create();
    Files.createSymbolicLink(folder.timeline(), OTHER_DISK.toPath());
    CompletableFuture<OwnHost.View> view = new CompletableFuture<>();

    new HostView(folder, HostHistory.NONE, NO_PEER, Duration.ofMinutes(1)).look(view::complete);

    assertThat(view.get(1, TimeUnit.MINUTES).diskFreeBytes())
        .isCloseTo(there, withinPercentage(10));
  }

  @Test
  void damageIsNamedUntilItIsRepaired(@TempDir Path data) throws Exception {
    HostFolder folder = HostFolder.of(data, 1);
    RepairNotes notes = new RepairNotes(Files.createDirectories(folder.timeline()));

    notes.damaged("the tables differ", true);
    OwnHost.View damaged = look(folder);
    notes.repaired();
    OwnHost.View repaired = look(folder);

    assertThat(damaged.problem()).startsWith("its data needs repair: the tables differ");
    assertThat(damaged.damaged()).isTrue();
    assertThat(damaged.repairs()).isZero();
    assertThat(repaired.problem()).doesNotContain("repair");
    assertThat(repaired.damaged()).isFalse();
    assertThat(repaired.repairs()).isOne();
  }

  @Test
  void damageIsReportedAlthoughAFullDiskLeftItsNoteEmpty(@TempDir Path data) throws Exception {
    HostFolder folder = HostFolder.of(data, 1);
    Files.createFile(Files.createDirectories(folder.timeline()).resolve("damaged-log.txt"));

    assertThat(look(folder).problem()).startsWith("its data needs repair: a check has failed");
  }

  private static OwnHost.View look(HostFolder folder) throws Exception {
    CompletableFuture<OwnHost.View> view = new CompletableFuture<>();
    new HostView(folder, HostHistory.NONE, NO_PEER, Duration.ofMinutes(1)).look(view::complete);
    return view.get(1, TimeUnit.MINUTES);
  }

  @Test
  void fileThatCannotBeReadHoldsUpNobody(@TempDir Path data) throws Exception {
    HostFolder folder = HostFolder.of(data, 1);
    folder.create();
    // Reading a pipe blocks until somebody writes.
    Path pipe = folder.run().resolve("coordinator.life");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    HostView host = new HostView(folder, HostHistory.NONE, NO_PEER, Duration.ZERO);
    CompletableFuture<OwnHost.View> first = new CompletableFuture<>();
    CompletableFuture<OwnHost.View> second = new CompletableFuture<>();

    host.look(first::complete);
    assertThat(first.get(1, TimeUnit.MINUTES).problem()).isEqualTo("its disk does not answer");
    host.look(second::complete);

    assertThat(second).isCompletedWithValue(first.get());
    Files.writeString(pipe, "");
  }
}
