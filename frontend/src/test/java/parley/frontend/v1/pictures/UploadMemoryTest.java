package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.UploadStream;
import parley.frontend.fake.Photos;

/**
 * Uploads count toward their client's memory, which only the allocators of real sockets measure.
 */
@Tag("system")
class UploadMemoryTest {
  private static final int MEGABYTE = 1 << 20;

  @AutoClose private final FakeCluster cluster = Loopback.cluster();
  private final ParleyClient ann =
      cluster.parleyClient(1, "Bearer " + cluster.store().signUp("ann"));

  @Test
  void aFewBringTheirFilesAtATimeAndWhoeverLeavesFreesItsMemory() throws Exception {
    List<UploadStream> silent = new ArrayList<>();
    for (int i = 0; i < UploadPlaces.PLACES; i++) {
      UploadStream upload = ann.uploading("ann", "");
      upload.send(new byte[3 * MEGABYTE]);
      silent.add(upload);
    }
    await().until(() -> clientMemory() > 12 * MEGABYTE);
    UploadStream next = ann.upload("ann", "", Photos.jpeg(90, 60));
    ann.awaitTaken();
    assertThat(next.hasEnded()).as("while all places are taken").isFalse();
    silent.get(0).cancel();
    assertThat(next.picture().getId()).isPositive();
    silent.forEach(UploadStream::cancel);
    await().until(() -> clientMemory() < MEGABYTE);
  }

  /** Returns how many bytes the frontend holds because of its clients. */
  private double clientMemory() throws Exception {
    return cluster
        .browser(1)
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("parley_client_memory_bytes "))
        .mapToDouble(line -> Double.parseDouble(line.split(" ")[1]))
        .sum();
  }
}
