package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.host.PictureFolder;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.FrontendProcess;
import parley.frontend.fake.Loopback;
import parley.frontend.pictures.PictureFile;
import parley.log.Command;
import parley.log.More;
import parley.log.Picture;

/** A frontend with a small heap streams an archive that is larger than this heap. */
@Tag("operations")
class ArchiveMemoryTest {
  private static final int HEAP_MB = 48;

  /**
   * All readers share a cache of posts, which any long read fills up to a twentieth of the heap.
   */
  private static final long CACHE_BYTES = (HEAP_MB << 20) / 20;

  private static final long TOLERANCE_BYTES = 1 << 20;

  @AutoClose private final FakeStore store = Loopback.store();
  @AutoClose private FrontendProcess frontend;
  private final Random random = new Random(1);
  private final String token = store.signUp("ann");

  @Test
  void memoryDoesNotGrowWithPostsAndStalledDownloadsAreLimited() throws Exception {
    postDocuments(100);

    long few = heapAfterReading(100);

    frontend.close();
    for (int i = 100; i < 100_000; i++) {
      store.post("ann", ArchiveTest.noise(random, 400));
    }
    long many = heapAfterReading(100_000);

    System.out.printf(
        "Live heap: %d KiB with 100 posts, %d KiB with 100,000%n", few >> 10, many >> 10);
    assertThat(many - few).isLessThan(CACHE_BYTES + TOLERANCE_BYTES);
    try (InputStream first = open();
        InputStream second = open()) {
      assertThat(download().statusCode()).isEqualTo(429);
      assertThat(first.read()).isEqualTo(second.read()).isEqualTo('P');
    }
  }

  /**
   * The documents follow the posts and exceed the socket buffers, so the export is running when it
   * is measured.
   */
  private void postDocuments(int posts) {
    byte[] content = new byte[300_000];
    random.nextBytes(content);
    byte[] file = PictureFile.ofDocument(content);
    store.putPictureFile(2, file);
    Picture upload =
        Picture.ofDocument(ByteString.fromHex(PictureFolder.nameOf(file)), "PDF", file.length);
    long id = store.commit(new Command.AddPicture("ann", upload, 0, false, store.timeMs()));
    More more = More.NONE.withDocuments(List.of(upload.withAbout("a.pdf").withUpload(id)));
    for (int i = 0; i < posts; i++) {
      store.commit(new Command.Post("ann", "letter", 0, 0, false).with(more));
    }
  }

  private long heapAfterReading(int posts) throws Exception {
    frontend =
        new FrontendProcess(
            store,
            400,
            "-Xmx" + HEAP_MB + "m",
            "-XX:MaxDirectMemorySize=24m",
            "-XX:MarkSweepDeadRatio=0");
    try (ZipInputStream zip = new ZipInputStream(open())) {
      String entry;
      do {
        entry = zip.getNextEntry().getName();
      } while (!entry.equals("posts.json"));
      Stream<String> lines = new BufferedReader(new InputStreamReader(zip, UTF_8)).lines();
      assertThat(lines.filter("{"::equals).count()).isEqualTo(posts);
      return frontend.liveHeapBytes();
    }
  }

  /** Waits until the frontend has freed the threads of abandoned downloads. */
  private InputStream open() {
    return await().until(this::download, answer -> answer.statusCode() == 200).body();
  }

  private HttpResponse<InputStream> download() throws Exception {
    Browser browser = Loopback.browser(frontend.webPort());
    return browser
        .client()
        .send(ArchiveTest.request(browser, "ann", token), BodyHandlers.ofInputStream());
  }
}
