package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.proto.store.CreateUser;
import parley.proto.store.Entry;
import parley.proto.store.Post;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;
import parley.proto.store.Submitted;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.testing.OwnAddress;

/**
 * Three real replicas with real files and sockets, in one JVM, and a client of them whose only user
 * is alice. One thread starts and stops replicas, one, maybe another, commits.
 */
final class ThreeReplicas implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofSeconds(60);
  static final int COUNT = 3;

  /** The first producer's id. */
  static final long INCARNATION = 77;

  private final Path folder;
  private final IntToLongFunction clocksMs;
  private final LocalLatch latch = new LocalLatch();
  private final SentMessages sent = new SentMessages();
  private final Map<Integer, String> addresses = new ConcurrentSkipListMap<>();
  private final Map<Integer, LocalReplica> replicas = new ConcurrentSkipListMap<>();
  private int format = EntryCodec.FLOOR_FORMAT;
  private long incarnation = INCARNATION;
  private StoreClient client;
  private volatile long sequence = 1;

  ThreeReplicas(Path folder) throws Exception {
    this(folder, LocalReplica::clockMs);
  }

  ThreeReplicas(Path folder, IntToLongFunction clocksMs) throws Exception {
    this.clocksMs = clocksMs;
    this.folder = folder;
    for (int host = 1; host <= COUNT; host++) {
      addresses.put(host, OwnAddress.draw() + ":3056");
    }
    for (int host = 1; host <= COUNT; host++) {
      start(host);
    }
    client = new StoreClient(addresses(), 1, incarnation);
  }

  /** Where a host keeps its data. */
  static Path data(Path folder, int host) {
    return folder.resolve("host" + host);
  }

  void start(int host) throws Exception {
    start(host, data(folder, host), false);
  }

  /** Starts a replica that does not get anything written before its disk is released. */
  void startHeld(int host) throws Exception {
    start(host, data(folder, host), true);
  }

  /** A copy of a stopped host's disk, to be put back later. */
  Path copy(int host) throws IOException {
    Path copy = Files.createTempDirectory(folder, "copy");
    copy(data(folder, host), copy.resolve("timeline"));
    Path acknowledged = LocalReplica.acknowledged(data(folder, host));
    Files.copy(acknowledged, copy.resolve("acknowledged"));
    return copy;
  }

  /** Puts a copy of a stopped host's whole disk back. */
  void putDiskBack(int host, Path copy) throws IOException {
    moveAway(host);
    copy(copy.resolve("timeline"), data(folder, host));
    Files.copy(
        copy.resolve("acknowledged"),
        LocalReplica.acknowledged(data(folder, host)),
        StandardCopyOption.REPLACE_EXISTING);
  }

  /** Moves a stopped host's data folder away; returns where it is. */
  Path moveAway(int host) throws IOException {
    Path away = Files.createTempDirectory(folder, "away").resolve("timeline");
    return Files.move(data(folder, host), away);
  }

  /**
   * Sets the newest log format of the replicas that start from now on. At first it is the floor.
   */
  void release(int newestFormat) {
    format = newestFormat;
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  void startWithEmptyFolder(int host) throws Exception {
    start(host, folder.resolve("new" + host), false);
  }

  private void start(int host, Path data, boolean held) throws Exception {
    replicas.put(
        host,
        new LocalReplica(
            host, addresses, data, latch, sent, held, format, clocksMs.applyAsLong(host)));
  }

  /** Stops a replica; answers what is left of it to look at. */
  LocalReplica stop(int host) {
    LocalReplica replica = replicas.remove(host);
    replica.close();
    return replica;
  }

  LocalReplica get(int host) {
    return replicas.get(host);
  }

  Collection<LocalReplica> running() {
    return replicas.values();
  }

  void nobodyHalted() {
    replicas.forEach((host, replica) ->
        assertThat(replica.halted()).as("why host %d halted", host).isNotCompleted());
  }

  List<String> addresses() {
    return List.copyOf(addresses.values());
  }

  SentMessages sent() {
    return sent;
  }

  /** Returns what {@code parley status} gets from a host. */
  StatusReply status(int host) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(addresses().get(host - 1)).usePlaintext().build();
    try {
      return StoreGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }

  StoreClient client() {
    return client;
  }

  int awaitServing() {
    return await().atMost(PATIENCE).until(this::serving, Optional::isPresent).orElseThrow();
  }

  private Optional<Integer> serving() {
    return replicas.entrySet().stream()
        .filter(entry -> entry.getValue().loop().status().serving())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Registers the producer and creates alice. */
  void begin() throws Exception {
    awaitServing();
    register(0);
    commit(Entry.newBuilder().setCreateUser(CreateUser.newBuilder().setName("alice")).build());
  }

  private void register(long replaces) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> client.register(replaces), current -> current != null && current == incarnation);
  }

  /** The producer begins anew, with sequence 1, as a frontend does after a restart. */
  void restartProducer() {
    client.close();
    long former = incarnation++;
    client = new StoreClient(addresses(), 1, incarnation);
    sequence = 1;
    register(former);
  }

  /** Waits until all others were told of everything that is durable at a host. */
  void awaitTold(int host) {
    PeerCheck own = get(host).loop().peerCheck();
    await()
        .atMost(PATIENCE)
        .until(() ->
            running().stream()
                .map(replica -> replica.loop().peerCheck())
                .filter(other -> other != own)
                .allMatch(other ->
                    other.mostHeard(own.introduction().incarnation()) == own.durableRecords()));
  }

  /** The sequence of the producer's next command. */
  long nextSequence() {
    return sequence;
  }

  /** Submits the producer's next commands until they are answered. */
  Submitted commit(Entry... commands) throws Exception {
    PrimaryMessage answer = client.commit(sequence, List.of(commands));
    assertThat(answer.getSubmitted().getOutcomesCount())
        .as("answer to the commands from sequence %d: %s", sequence, answer)
        .isEqualTo(commands.length);
    sequence += commands.length;
    return answer.getSubmitted();
  }

  /** Alice posts. */
  Submitted post(String... texts) throws Exception {
    return commit(Stream.of(texts).map(ThreeReplicas::post).toArray(Entry[]::new));
  }

  private static Entry post(String text) {
    return Entry.newBuilder()
        .setPost(Post.newBuilder().setAuthor("alice").setText(text).setTimeMs(0))
        .build();
  }

  /** The texts of alice's posts as a replica has applied them. */
  static List<String> texts(LocalReplica replica) {
    return posts(replica).stream().map(Command.Post::text).toList();
  }

  void awaitTexts(int host, List<String> texts) {
    // Not isEqualTo: nobody wants to see them all.
    await().atMost(PATIENCE).until(() -> texts(get(host)).equals(texts));
  }

  static List<Command.Post> posts(LocalReplica replica) {
    TimelineReads reads = replica.reads();
    Followees alice = Followees.only(reads.community().users().id("alice"));
    List<IndexedPost> posts =
        reads.posts(Selection.newest(alice, reads.appliedIndex(), 1_000_000)).posts();
    return posts.stream().map(IndexedPost::post).toList();
  }

  @Override
  public void close() {
    client.close();
    List.copyOf(replicas.keySet()).forEach(this::stop);
  }
}
