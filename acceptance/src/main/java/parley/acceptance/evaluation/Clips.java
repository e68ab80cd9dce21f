package parley.acceptance.evaluation;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import parley.acceptance.cluster.HostUse;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.load.ClipUser;
import parley.common.config.ProcessKind;

/** Measures what videos cost host 1 and the other members. For one thread. */
final class Clips {
  private static final int HOST = 1;
  private static final int UPLOADS = 4;
  private static final int VIEWERS = 100;
  private static final int TURNS = 5;
  private static final int POSTS_PER_SECOND = 200;
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofMinutes(2));

  private final LocalCluster hosts;
  private final Path folder;
  private final List<ClipUser> users = new ArrayList<>();
  private final Table table = new Table("measure", "value");

  private Clips(LocalCluster hosts) throws IOException, InterruptedException {
    this.hosts = hosts;
    // The laboratory deletes this folder with the hosts.
    this.folder = Files.createDirectory(hosts.conf().resolveSibling("videos"));
    while (users.size() < UPLOADS) {
      users.add(new ClipUser(hosts, "camera" + users.size()));
    }
  }

  /**
   * @param seconds the length of each turn of posts
   */
  static void run(LocalCluster hosts, Report report, double seconds)
      throws IOException, InterruptedException {
    Clips clips = new Clips(hosts);
    clips.measurePosts(seconds);
    report.say("the posts are measured");
    ClipUser.Clip clip = clips.measureWait();
    report.say("the video is converted");
    clips.addHeap("without clips");
    clips.measureUploads(30);
    clips.measureUploads(300);
    clips.measureViewers(clip);
    report.add("clips", clips.table);
  }

  private void measurePosts(double seconds) throws IOException, InterruptedException {
    Path video = ClipUser.record(folder, "1920x1080", "libx265", 150);
    ClipUser user = users.get(0);
    List<Double> without = new ArrayList<>();
    List<Double> during = new ArrayList<>();
    try (Posting posting = new Posting(hosts, "member")) {
      List<Writers.Client> writers = posting.writers(LocalCluster.COUNT);
      Writers.steady(writers, POSTS_PER_SECOND, TURNS * seconds);
      new Idleness(hosts).await();
      for (int turn = 0; turn < TURNS; turn++) {
        without.add(Writers.steady(writers, POSTS_PER_SECOND, seconds).delayMs(0.99));
        ClipUser.Clip clip = user.upload(HOST, video);
        user.await(HOST, clip, "CONVERTING");
        during.add(Writers.steady(writers, POSTS_PER_SECOND, seconds).delayMs(0.99));
        // This fails if the conversion has ended before the turn.
        user.cancel(HOST, clip);
      }
    }
    table.row("a post without a conversion, p99 in ms", new Table.Spread(without));
    table.row("a post during a conversion, p99 in ms", new Table.Spread(during));
    table.row("their ratio", Table.median(during) / Table.median(without));
  }

  private ClipUser.Clip measureWait() throws IOException, InterruptedException {
    Path video = ClipUser.record(folder, "1920x1080", "libx265", 30);
    ClipUser.Clip clip = users.get(0).upload(HOST, video);
    long startNanos = System.nanoTime();
    users.get(0).await(HOST, clip, "READY");
    table.row("the wait for 30 s of 1080p HEVC, s", (System.nanoTime() - startNanos) / 1e9);
    return clip;
  }

  /** Measures when all bytes have arrived, because the frontend would then hold the most. */
  private void measureUploads(int megabytes) throws IOException, InterruptedException {
    Path video = ClipUser.record(folder, "64x64", "libx264", 1);
    try (RandomAccessFile padded = new RandomAccessFile(video.toFile(), "rw")) {
      padded.setLength((long) megabytes << 20);
    }
    CompletableFuture<Void> stop = new CompletableFuture<>();
    try {
      for (ClipUser user : users) {
        var _ = user.uploadUnfinished(HOST, video, stop);
      }
      PATIENCE.await(
          "the uploads have arrived",
          () -> spooledBytes() >> 20 >= UPLOADS * megabytes - 1,
          this::spooledBytes);
      addHeap("during %d uploads of %d MB".formatted(UPLOADS, megabytes));
    } finally {
      stop.complete(null);
    }
    PATIENCE.await("the originals are deleted", () -> spooledBytes() == 0);
  }

  private long spooledBytes() throws IOException {
    return ClipUser.spooled(hosts, HOST).stream().mapToLong(Long::longValue).sum();
  }

  /** The viewers read nothing, so the frontend keeps what their sockets do not take. */
  private void measureViewers(ClipUser.Clip clip) throws IOException, InterruptedException {
    List<InputStream> viewers = new ArrayList<>();
    while (viewers.size() <= VIEWERS) {
      viewers.add(users.get(0).play(HOST, clip, 0));
    }
    double megabytes = viewers.get(0).readAllBytes().length / 1e6;
    addHeap("with %d viewers of %.1f MB".formatted(VIEWERS, megabytes));
    for (InputStream viewer : viewers) {
      viewer.close();
    }
  }

  private void addHeap(String when) throws IOException, InterruptedException {
    long kib = HostUse.of(hosts, HOST).held().get(ProcessKind.FRONTEND).liveKib();
    table.row("the frontend's live heap " + when + ", MiB", kib / 1024.0);
  }
}
