package parley.acceptance.evaluation.reading;

import com.google.common.collect.Lists;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import parley.acceptance.cluster.HostUse;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.reading.LiveStream.Kind;
import parley.client.ServerAddress;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.ProcessKind;
import parley.proto.store.Entry;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdatePostRequest;

/**
 * Holds a live stream for each of many users at the frontend of host 1, posts to all of them
 * through host 2, and then kills the first frontend. For one thread.
 */
public final class Streams implements AutoCloseable {
  /** A producer needs a host. This one is configured, but never starts. */
  private static final int LOADER = LocalCluster.COUNT + 1;

  private static final int FRONTEND_MB = 1_280;
  private static final String AUTHOR = "author";
  private static final String BYSTANDER = "bystander";
  private static final int OPENING_AT_ONCE = 200;
  private static final int TIMED_POSTS = 5;
  private static final int FOLLOWEES = 10;
  private static final int IDLE_S = 10;
  private static final int POST_PAUSE_S = 5;
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(90));

  private final LocalCluster hosts;
  private final Kind kind;
  private final int people;
  private final Progress progress;
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ManagedChannel author;
  private final LiveStream.Counts counts = new LiveStream.Counts();
  private final Map<String, Number> figures = new LinkedHashMap<>();
  private int posts;
  private long newestIndex;

  private Streams(LocalCluster hosts, Kind kind, int people, Progress progress) {
    this.hosts = hosts;
    this.kind = kind;
    this.people = people;
    this.progress = progress;
    author =
        NettyChannelBuilder.forAddress(hosts.address(2), hosts.frontend(2).port())
            .usePlaintext()
            .build();
  }

  /**
   * Measures the page's streams, and then Mastodon's. Restarts the hosts with larger frontends.
   *
   * @throws IOException if a stream ends before the kill, a post comes twice, or a page misses one
   */
  public static Table run(LocalCluster hosts, int people, Progress progress)
      throws IOException, InterruptedException {
    prepare(hosts, people);
    Map<String, Number> pages = measure(hosts, Kind.PAGE, people, progress);
    Map<String, Number> apps = measure(hosts, Kind.APP, people, progress);
    Table table = new Table("%,d streams".formatted(people), "page", "Mastodon");
    pages.forEach((name, figure) -> table.row(name, figure, apps.get(name)));
    return table;
  }

  private static void prepare(LocalCluster hosts, int people)
      throws IOException, InterruptedException {
    hosts.stop();
    Path conf = hosts.conf().resolve("parley.conf");
    Files.writeString(
        conf,
        Files.readString(conf).replaceAll("(?m)^frontend\\.memory\\.mb=.*", "")
            + "frontend.memory.mb="
            + FRONTEND_MB
            + "\n");
    Files.writeString(
        hosts.conf().resolve("zoo.cfg"),
        "server.%s=%s:2888:3888:observer\n".formatted(LOADER, hosts.address(LOADER)),
        StandardOpenOption.APPEND);
    hosts.start();
    createUsers(hosts, people);
  }

  private static void createUsers(LocalCluster hosts, int people)
      throws IOException, InterruptedException {
    List<Entry.Builder> entries = new ArrayList<>();
    Entry.Builder create = Entry.newBuilder();
    create.getCreateUserBuilder().setName(AUTHOR);
    entries.add(create);
    Entry.Builder bystander = Entry.newBuilder();
    bystander.getCreateUserBuilder().setName(BYSTANDER);
    entries.add(bystander);
    IntStream.range(0, people).boxed().flatMap(Dataset::signUp).forEach(entries::add);
    for (int user = 0; user < people; user++) {
      Entry.Builder follow = Entry.newBuilder();
      follow.getFollowBuilder().setFollower(Dataset.name(user)).setFollowee(AUTHOR);
      entries.add(follow);
      for (int next = 1; next < FOLLOWEES; next++) {
        entries.add(Dataset.follow(user, (user + next) % people));
      }
    }
    try (Producer producer = new Producer(hosts.timelineService(hosts.awaitPrimary()))) {
      producer.register(LOADER);

      for (List<Entry.Builder> batch : Lists.partition(entries, 1_000)) {
        producer.append(batch);
      }
    }
    hosts.awaitLevel();
  }

  private static Map<String, Number> measure(
      LocalCluster hosts, Kind kind, int people, Progress progress)
      throws IOException, InterruptedException {
    hosts.awaitServing();
    try (Streams streams = new Streams(hosts, kind, people, progress)) {
      HostUse.Held empty = streams.frontendUse();
      streams.open();
      streams.deliver();
      streams.idle(empty);
      streams.edit();
      streams.failOver();
      return streams.figures;
    }
  }

  private void open() throws IOException {
    long start = System.nanoTime();
    for (int user = 0; user < people; user++) {
      await(
          "streams are open (each takes an open file: see ulimit -Hn)",
          counts.opened,
          user - OPENING_AT_ONCE);
      List<ServerAddress> order =
          List.of(hosts.web(1), hosts.web(2 + user % 2), hosts.web(3 - user % 2));
      thread.execute(
          new LiveStream(kind, user, Dataset.token(user), order, thread.next(), counts)::connect);
    }
    await("streams are open", counts.opened, people);
    note("opening all, s", secondsSince(start));
  }

  private void deliver() throws IOException {
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < TIMED_POSTS; i++) {
      long start = System.nanoTime();
      post();
      awaitPosts();
      seconds.add(secondsSince(start));
    }
    note("a post reaches all, median, s", Table.median(seconds));
    note("a post reaches all, worst, s", Table.worst(seconds));
  }

  private void idle(HostUse.Held empty) throws IOException, InterruptedException {
    ProcessHandle frontend = ProcessHandle.of(empty.pid()).orElseThrow();
    Duration before = frontend.info().totalCpuDuration().orElseThrow();
    TimeUnit.SECONDS.sleep(IDLE_S);
    Duration used = frontend.info().totalCpuDuration().orElseThrow().minus(before);
    note("idle frontend, % of a core", used.toMillis() / (10.0 * IDLE_S));
    long residentKib =
        hosts.running(ProcessKind.FRONTEND, 1).resources().orElseThrow().residentKib();
    note("resident memory of the frontend, MB", residentKib >> 10);
    note(
        "live heap for each stream, KB",
        (frontendUse().liveKib() - empty.liveKib()) / (double) people);
  }

  private void edit() throws IOException {
    long start = System.nanoTime();
    // The author has no password, and this may be another machine than the host's.
    Metadata operator = new Metadata();
    operator.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Operator " + OperatorKey.read(HostFolder.of(hosts.data(2), 2)).key());
    ParleyGrpc.newBlockingStub(author)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(operator))
        .updatePost(
            UpdatePostRequest.newBuilder()
                .setAuthor(AUTHOR)
                .setIndex(newestIndex)
                .setText("Corrected")
                .build());
    await("streams have the edit", counts.edits, people);
    note("an edit reaches all, s", secondsSince(start));
  }

  private void failOver() throws IOException, InterruptedException {
    long moved = counts.broken.get() + counts.failedAttempts.get();
    if (moved > 0 || counts.skipped.get() > 0) {
      throw new IOException(
          "before the kill, %d connections failed and %d posts were missed; the last error: %s"
              .formatted(moved, counts.skipped.get(), counts.lastError));
    }
    long start = System.nanoTime();
    hosts.killFrontend(1);
    List<Double> postSeconds = new ArrayList<>();
    List<Double> otherSeconds = new ArrayList<>();
    PATIENCE
        .lookingEvery(Duration.ofMillis(250))
        .await(
            "all streams are back",
            () -> {
              long asked = System.nanoTime();
              post(BYSTANDER, "Nobody follows me");
              otherSeconds.add(secondsSince(asked));
              if (secondsSince(start) < postSeconds.size() * POST_PAUSE_S) {
                return false;
              }
              // Look first, so that the last post finds all streams open.
              boolean areBack =
                  counts.broken.get() >= people
                      && counts.opened.get() - counts.broken.get() == people;
              progress.say(
                  "%,d streams are open; %,d attempts have failed; the last error: %s",
                  counts.opened.get() - counts.broken.get(),
                  counts.failedAttempts.get(),
                  counts.lastError);
              long sent = System.nanoTime();
              post();
              postSeconds.add(secondsSince(sent));
              return areBack;
            },
            counts.opened::get);
    awaitPosts();
    note("after the kill: all have caught up, s", (counts.lastCaughtUpNanos - start) / 1e9);
    note("failed attempts to connect", counts.failedAttempts.get());
    note("longest time to post meanwhile, s", Table.worst(postSeconds));
    note("posts of a bystander, median, s", Table.median(otherSeconds));
    note("posts of a bystander, worst, s", Table.worst(otherSeconds));
    note("deliveries due meanwhile", (long) postSeconds.size() * people);
    note("missed", counts.skipped.get());
    note("doubled or out of order", counts.repeated.get());
    // Mastodon's streams have no cursor. Apps fill the gap from the home timeline.
    if (counts.repeated.get() > 0 || kind == Kind.PAGE && counts.skipped.get() > 0) {
      throw new IOException("streams did not get each post once: " + figures);
    }
  }

  private void post() {
    newestIndex = post(AUTHOR, LiveStream.text(++posts));
    counts.posted = posts;
  }

  private long post(String user, String text) {
    return ParleyGrpc.newBlockingStub(author)
        .createPost(
            CreatePostRequest.newBuilder()
                .setAuthor(user)
                .setText(text)
                .setRequestId(UUID.randomUUID().toString())
                .build())
        .getIndex();
  }

  private void awaitPosts() throws IOException {
    await("posts have arrived", counts.reached, (long) posts * people);
  }

  private void await(String what, AtomicLong count, long wanted) throws IOException {
    try {
      PATIENCE.await(wanted + " " + what, () -> count.get() >= wanted, count::get);
    } catch (ProgressWait.StallException e) {
      throw new IOException(
          "%s, at %d; the last error: %s".formatted(e.getMessage(), count.get(), counts.lastError),
          e);
    }
  }

  private HostUse.Held frontendUse() throws IOException, InterruptedException {
    return HostUse.of(hosts, 1).held().get(ProcessKind.FRONTEND);
  }

  private void note(String name, Number figure) {
    figures.put(name, figure);
    progress.say("%s, %s: %,.2f", kind, name, figure.doubleValue());
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** Ends all connections. */
  @Override
  public void close() {
    author.shutdownNow();
    thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
