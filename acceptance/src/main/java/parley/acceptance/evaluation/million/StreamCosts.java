package parley.acceptance.evaluation.million;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.LiveStream;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.client.ServerAddress;
import parley.common.config.ProcessKind;
import parley.proto.v1.UpdatePostRequest;

/**
 * Measures what a stranger's post and edit cost a frontend that holds many streams of the web UI.
 */
record StreamCosts(Testbed testbed) {
  private static final int OPENING_AT_ONCE = 200;

  /** A multiple of the streams' heartbeat, so that each window has the same idle cost. */
  private static final int WINDOW_S = 10;

  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(60));

  /** Returns how many streams one frontend holds when 5 % of the members are online. */
  static int streams(Population population) {
    return Math.min(15_000, population.people() / 20);
  }

  void measure() throws IOException, InterruptedException {
    EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      testbed.settle();
      LiveStream.Counts counts = new LiveStream.Counts();
      open(thread, counts);
      warmUp();
      compare();
      testbed.figures().note("stranger's edits that streams received", counts.edits.get());
      testbed.figures().expect("streams that broke", counts.broken.get(), 0L);
    } finally {
      thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }
  }

  private void open(EventLoopGroup thread, LiveStream.Counts counts) throws IOException {
    String api = testbed.members().json(Population.BYSTANDER, "/openapi.json").toString();
    LiveStream.Kind kind =
        api.contains("fewerNotices") ? LiveStream.Kind.PAGE : LiveStream.Kind.OLDER_PAGE;
    int streams = streams(testbed.population());
    List<ServerAddress> frontend = List.of(testbed.hosts().web(1));
    long start = System.nanoTime();
    for (int n = 0; n < streams; n++) {
      awaitOpen(counts, n - OPENING_AT_ONCE);
      // A cross-section: the first members are the most popular, with the fullest inboxes.
      int member =
          Population.FIRST_POPULAR + n * (testbed.population().people() / streams) + n % 10;
      String token = Population.token(member);
      thread.execute(new LiveStream(kind, n, token, frontend, thread.next(), counts)::connect);
    }
    awaitOpen(counts, streams);
    testbed
        .figures()
        .note("opening %,d streams, s".formatted(streams), Testbed.secondsSince(start));
  }

  private static void awaitOpen(LiveStream.Counts counts, int streams) {
    PATIENCE.await(
        streams + " streams are open (see ulimit -Hn)",
        () -> counts.opened.get() >= streams,
        counts.opened::get);
  }

  /** Also lets the frontend finish counting the new streams' notifications. */
  private void warmUp() throws IOException, InterruptedException {
    try (Clients stranger = Clients.repeating(2, n -> edit(testbed.members().post(1), n))) {
      testbed.pass(1.5);
      stranger.stop().requireSuccess();
    }
  }

  private void compare() throws IOException, InterruptedException {
    ProcessorTime before = ProcessorTime.of(testbed.hosts());
    TimeUnit.SECONDS.sleep(WINDOW_S);
    double idleMsPerSecond = frontendMs(before, 0) / WINDOW_S;
    testbed.figures().note("idle frontend with these streams, CPU ms/s", idleMsPerSecond);
    // One client thread at a time uses the list.
    List<Long> posts = new ArrayList<>();
    double postMs = cost(n -> posts.add(testbed.members().post(1)), idleMsPerSecond);
    testbed.figures().note("stranger's post, frontend CPU ms", postMs);
    double editMs = cost(n -> edit(posts.get(n % posts.size()), n), idleMsPerSecond);
    testbed.figures().note("stranger's edit, frontend CPU ms", editMs);
    testbed.figures().note("stranger's edit ÷ post", editMs / postMs);
  }

  private void edit(long post, int n) {
    UpdatePostRequest edit =
        UpdatePostRequest.newBuilder()
            .setAuthor(Population.name(Population.BYSTANDER))
            .setIndex(post)
            .setText("Correction " + n)
            .build();
    testbed.members().grpc(1, Population.BYSTANDER).updatePost(edit);
  }

  private double cost(Clients.Call call, double idleMsPerSecond)
      throws IOException, InterruptedException {
    ProcessorTime before = ProcessorTime.of(testbed.hosts());
    try (Clients stranger = Clients.repeating(1, call)) {
      TimeUnit.SECONDS.sleep(WINDOW_S - 1);
      long calls = stranger.stop().requireSuccess().successes();
      TimeUnit.SECONDS.sleep(1); // Deliveries follow the acknowledgement.
      return frontendMs(before, idleMsPerSecond) / (double) calls;
    }
  }

  private double frontendMs(ProcessorTime before, double idleMsPerSecond) {
    ProcessorTime after = ProcessorTime.of(testbed.hosts());
    return after.msSince(
            before, process -> process.host() == 1 && process.processKind() == ProcessKind.FRONTEND)
        - idleMsPerSecond * after.secondsSince(before);
  }
}
