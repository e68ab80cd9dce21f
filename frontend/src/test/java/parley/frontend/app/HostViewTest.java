package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.frontend.replicas.OwnHost;

/** A host reports the free space of the disk that really holds its timeline. */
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

    new HostView(folder, NO_PEER).look(view::complete);

    assertThat(view.get(1, TimeUnit.MINUTES).diskFreeBytes())
        .isCloseTo(there, withinPercentage(10));
  }
}
