package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.testing.Patience.soon;

import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.Applied;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.FollowRequest;
import parley.proto.store.FrontendMessage;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StatusUpdate;
import parley.proto.store.StoreGrpc;
import parley.proto.store.WatchRequest;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.FrontendStream;
import parley.timelineservice.primary.ToFrontend;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.testing.Patience;

/** Streams and calls over the network, to two hosts with fakes behind them. */
@Tag("system")
class StoreServiceTest {

  /** What a client says first, and an empty SETTINGS frame: RFC 9113, 3.4. */
  private static final byte[] HTTP2_PREFACE =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);

  private static final String HELLO = "hello { host: 1 producer_id: 7 complete: true format: 36 }";

  private static final int POST_BYTES = 1_000;

  @TempDir private Path data;
  private final List<ScriptedClient<?, ?>> clients = new ArrayList<>();
  private final MemoryTimeline timeline = new MemoryTimeline();
  private final TimelineReads reads = timeline.reads();
  private final AtomicInteger runsRead = new AtomicInteger();
  private FakeHost firstHost;
  private FakeHost secondHost;
  private FakeReplica first;
  private FakeReplica second;
  private StoreGrpc.StoreStub toFirst;
  private StoreGrpc.StoreStub toSecond;

  @BeforeEach
  void start() throws IOException {
    firstHost = new FakeHost(1, data, reads);
    secondHost = new FakeHost(2, data);
    first = firstHost.replica;
    second = secondHost.replica;
    timeline.onRead = runsRead::incrementAndGet;
    firstHost.addresses.putAll(Map.of(1, "127.31.0.1:1", 3, "127.31.0.3:1"));
    secondHost.addresses.putAll(firstHost.addresses);
    String address = secondHost.serve("127.31.0.2", 0);
    firstHost.addresses.put(2, address);
    toSecond = firstHost.connect(address);
    toFirst = firstHost.connect(firstHost.serve("127.31.0.1", 0));
  }

  @AfterEach
  void stop() {
    clients.forEach(ScriptedClient::cancel);
    firstHost.close();
    secondHost.close();
    assertThat(first.listenerCount()).isZero();
  }

  private <Q, A> ScriptedClient<Q, A> client(int initially) {
    ScriptedClient<Q, A> client = new ScriptedClient<>(initially);
    clients.add(client);
    return client;
  }

  private static void assertEnded(ScriptedClient<?, ?> client, Status.Code code, String why) {
    Status end = client.awaitEnd();
    assertThat(end.getCode()).as("%s", end).isEqualTo(code);
    assertThat(end.getDescription()).contains(why);
  }

  // ---- Connect

  private ScriptedClient<FrontendMessage, PrimaryMessage> connect(
      StoreGrpc.StoreStub to, int take) {
    ScriptedClient<FrontendMessage, PrimaryMessage> client = client(take);
    to.connect(client);
    return client;
  }

  private ScriptedClient<FrontendMessage, PrimaryMessage> connect(StoreGrpc.StoreStub to) {
    return connect(to, ScriptedClient.EVERYTHING);
  }

  /** A message as protobuf's text format has it. */
  private static FrontendMessage message(String text) throws TextFormat.ParseException {
    return TextFormat.parse(text, FrontendMessage.class);
  }

  private FakeReplica.FromStream heard() throws InterruptedException {
    return second.streamMessages.poll(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private FrontendStream opened() throws InterruptedException {
    return second.opened.poll(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private void awaitClosed(int streams) {
    soon().until(() -> second.closed.size() == streams);
  }

  /** The second host is primary, as the first one knows. */
  private void secondServes() {
    second.become(2, true);
    first.become(2, false);
  }

  @Test
  void streamCarriesMessagesBothWaysAndStatusAlsoWhenItIsPassedOn() throws Exception {
    secondServes();
    for (StoreGrpc.StoreStub to : List.of(toSecond, toFirst)) {
      var client = connect(to);
      FrontendStream stream = opened();
      client.send(message(HELLO));
      assertThat(heard().message()).isInstanceOf(FromFrontend.Hello.class);
      for (long id = 1; id <= 100; id++) {
        client.send(message("confirm_read { id: " + id + " }"));
        assertThat(heard())
            .isEqualTo(new FakeReplica.FromStream(stream, new FromFrontend.ConfirmRead(id)));
        stream.send(new ToFrontend.ReadConfirmed(id, 10 * id, 0));
      }
      soon().until(() -> client.received.stream().filter(m -> !m.hasStatus()).count() == 100);
      assertThat(client.received.stream().filter(m -> !m.hasStatus()))
          .extracting(answer -> answer.getReadConfirmed().getId())
          .containsExactlyElementsOf(LongStream.rangeClosed(1, 100).boxed().toList());
      soon().until(() -> client.received.stream().filter(PrimaryMessage::hasStatus).count() >= 3);
      assertThat(client.received)
          .filteredOn(PrimaryMessage::hasStatus)
          .allMatch(message -> message.getStatus().getHost() == 2);
      client.halfClose();
      assertThat(client.awaitEnd().isOk()).isTrue();
    }
    assertThat(first.opened).isEmpty();
    awaitClosed(2);
  }

  @Test
  void streamEndsUnavailableWhenThePrimaryStopsBeingOne() throws InterruptedException {
    secondServes();
    for (StoreGrpc.StoreStub to : List.of(toSecond, toFirst)) {
      var client = connect(to);
      FrontendStream stream = opened();
      stream.close("no longer the primary");
      assertEnded(client, Status.Code.UNAVAILABLE, "no longer the primary");
      stream.send(new ToFrontend.Released(1));
    }
    awaitClosed(2);
    assertThat(second.closedOn)
        .as("the loop that closes a stream is not called back, it may have no room for itself")
        .doesNotContain(Thread.currentThread());
  }

  @Test
  void streamIsPassedOnOnlyOnceAndToTheHostThatIsPrimaryNow() throws Exception {
    assertEnded(connect(toFirst), Status.Code.UNAVAILABLE, "no primary");
    secondServes();
    var client = connect(toFirst);
    opened();
    first.become(3, false);
    assertEnded(client, Status.Code.UNAVAILABLE, "host 3");
    awaitClosed(1);
    assertEnded(connect(toFirst), Status.Code.UNAVAILABLE, "host 3");

    first.become(2, false);
    second.become(3, false);
    // The timer may still be telling streams of host 3. That would end the next one, too.
    firstHost.threads.timer().submit(() -> {}).get();
    assertEnded(connect(toFirst), Status.Code.UNAVAILABLE, "passed on before");
    assertEnded(
        connect(Forwarded.mark(toSecond, 1)), Status.Code.FAILED_PRECONDITION, "passed on before");
  }

  @Test
  void frontendThatDoesNotReadLosesItsStreamAlsoWhenItIsPassedOn() throws InterruptedException {
    secondServes();
    for (StoreGrpc.StoreStub to : List.of(toSecond, toFirst)) {
      var client = connect(to, 0);
      FrontendStream stream = opened();
      ToFrontend answer = new ToFrontend.IsHeld(1, "x".repeat(1_000));
      // Far more than what the buffers on the way and both bounds hold together.
      for (int sent = 0; second.closed.isEmpty() && sent < 100_000; sent++) {
        stream.send(answer);
      }
      awaitClosed(1);
      assertThat(second.closed.take()).isSameAs(stream);
      client.take(ScriptedClient.EVERYTHING);
      assertThat(client.awaitEnd().getDescription()).contains("unread");
    }
  }

  @Test
  void frontendIsReadNoFasterThanTheLoopTakesItsMessages() throws Exception {
    second.become(2, true);
    second.taking = new CompletableFuture<>();
    var stalled = second.taking;
    var client = connect(toSecond);
    opened();
    client.send(message(HELLO));
    for (int id = 1; id < 200; id++) {
      client.send(message("confirm_read { id: " + id + " }"));
    }
    soon().until(() -> second.streamMessages.size() == LocalFrontendStream.WINDOW);
    // The answer to another call of the same connection comes after what was sent before it.
    FakeHost.blocking(toSecond).status(StatusRequest.getDefaultInstance());
    assertThat(second.streamMessages).hasSize(LocalFrontendStream.WINDOW);
    second.taking = CompletableFuture.completedFuture(null);
    stalled.complete(null);
    soon().until(() -> second.streamMessages.size() == 200);
  }

  private void assertRefused(String why, String... said) throws TextFormat.ParseException {
    var client = connect(toSecond);
    for (String message : said) {
      client.send(message(message));
    }
    assertEnded(client, Status.Code.INVALID_ARGUMENT, why);
  }

  @Test
  void whatNoFrontendOfThisHostSaysEndsTheStream() throws Exception {
    second.become(2, true);
    assertRefused("not known", "");
    assertRefused("has to begin", "confirm_read {}");
    assertRefused("has to begin", "hello { host: 1 producer_id: 7 format: 36 }", "confirm_read {}");
    assertRefused("may not speak", "hello { host: 0 producer_id: 7 complete: true format: 36 }");
    assertRefused("may not speak", "hello { host: 9 producer_id: 7 complete: true format: 36 }");
    assertRefused("may not speak", "hello { host: 1 producer_id: 0 complete: true format: 36 }");
    assertRefused(
        "may not speak", HELLO, "hello { host: 1 producer_id: 8 complete: true format: 36 }");
    assertRefused("", HELLO, "submit { producer_id: 8 }");
    String name = "x".repeat(1_025);
    assertRefused("names", "hello {" + "names: '' ".repeat(1_001) + "}");
    assertRefused("characters", "hello { names: '" + name + "' }");
    assertRefused("characters", "claim { name: '" + name + "' }");
    assertRefused("names", "submit { entries: '" + "x".repeat(1_000_001) + "' }");
    awaitClosed(second.opened.size());
    assertThat(second.streamMessages)
        .extracting(FakeReplica.FromStream::message)
        .hasOnlyElementsOfType(FromFrontend.Hello.class);
  }

  // ---- Follow

  private ScriptedClient<FollowRequest, Applied> follow(long fromIndex, int take) {
    ScriptedClient<FollowRequest, Applied> client = client(take);
    toFirst.follow(
        FollowRequest.newBuilder()
            .setFromIndex(fromIndex)
            .setFormat(EntryCodec.FLOOR_FORMAT)
            .build(),
        client);
    return client;
  }

  private ScriptedClient<FollowRequest, Applied> follow(long fromIndex) {
    return follow(fromIndex, ScriptedClient.EVERYTHING);
  }

  /** Returns the command for an index: the first creates ann, and all others are her posts. */
  private static Command command(long index) {
    return index == 1
        ? new Command.CreateUser("ann")
        : new Command.Post("ann", index + "x".repeat(POST_BYTES), 0, 0, false);
  }

  /** Applies a slot with so many commands. */
  private void apply(int count) {
    long last = reads.appliedIndex();
    AppliedSlot slot =
        timeline.commit(
            LongStream.rangeClosed(last + 1, last + count)
                .mapToObj(StoreServiceTest::command)
                .toArray(Command[]::new));
    first.applied(slot.lastIndex(), slot.slot());
  }

  private void awaitAll(ScriptedClient<?, Applied> client) {
    soon().until(() -> lastIndex(client) == reads.appliedIndex());
  }

  private static void expectWithoutGaps(List<Applied> runs, long fromIndex, long upToIndex) {
    long next = fromIndex;
    for (Applied run : runs) {
      assertThat(run.getFirstIndex()).isEqualTo(next);
      List<Entry> entries = EntryCodec.decode(run.getEntries().toByteArray());
      assertThat(entries).hasSize(run.getCount());
      for (Entry entry : entries) {
        if (!entry.command().equals(command(next))) {
          throw new AssertionError("another command at index " + next);
        }
        next++;
      }
    }
    assertThat(next).isEqualTo(upToIndex + 1);
  }

  private static long lastIndex(ScriptedClient<?, Applied> client) {
    List<Applied> runs = client.received;
    if (runs.isEmpty()) {
      return 0;
    }
    Applied last = runs.get(runs.size() - 1);
    return last.getFirstIndex() + last.getCount() - 1;
  }

  @Test
  void followGoesFromAnOldIndexToLiveWithoutAGap() {
    for (int slot = 0; slot < 300; slot++) {
      apply(1 + slot % 70);
    }
    var old = follow(3);
    long headFrom = reads.appliedIndex() + 1;
    var head = follow(headFrom);
    var beyond = follow(headFrom + 5);
    apply(4);
    awaitAll(head);
    assertThat(beyond.received).isEmpty();
    for (int slot = 0; slot < 300; slot++) {
      apply(1 + slot % 7);
    }
    Stream.of(old, head, beyond).forEach(this::awaitAll);
    apply(1);
    Stream.of(old, head, beyond).forEach(this::awaitAll);
    expectWithoutGaps(old.received, 3, reads.appliedIndex());
    expectWithoutGaps(head.received, headFrom, reads.appliedIndex());
    expectWithoutGaps(beyond.received, headFrom + 5, reads.appliedIndex());
    assertEnded(follow(0), Status.Code.INVALID_ARGUMENT, "from_index is 0");
  }

  @Test
  void slowReaderIsPacedAndMissesNothing() {
    for (int slot = 0; slot < 200; slot++) {
      apply(100_000 / POST_BYTES);
    }
    var slow = follow(1, 1);
    soon().until(() -> slow.received.size() == 1);
    var fast = follow(1);
    awaitAll(fast);
    int readForFast = fast.received.size();
    assertThat(slow.received).hasSize(1);
    assertThat(runsRead.get() - readForFast)
        .as("runs of 100 kB read for a follower that takes none")
        .isLessThan(60);
    slow.take(ScriptedClient.EVERYTHING);
    awaitAll(slow);
    expectWithoutGaps(slow.received, 1, reads.appliedIndex());
  }

  @Test
  void manyFollowersAtTheEndShareEachRead() {
    apply(1);
    var followers = Stream.generate(() -> follow(2)).limit(30).toList();
    for (int slot = 0; slot < 50; slot++) {
      apply(3);
      followers.forEach(this::awaitAll);
    }
    // Two reader threads may read the same run at the same time.
    assertThat(runsRead.get()).isLessThanOrEqualTo(100);
  }

  @Test
  void whatWasReadBeforeARemovalIsReadAgain() {
    apply(3);
    int once = runsReadByOneMoreFollower();
    assertThat(once).isPositive();
    assertThat(runsReadByOneMoreFollower()).isZero();
    timeline.commit(new Command.RemovePost("ann", 2));
    assertThat(runsReadByOneMoreFollower()).as("with the removal's own run").isEqualTo(once + 1);
  }

  private int runsReadByOneMoreFollower() {
    int before = runsRead.get();
    awaitAll(follow(1));
    return runsRead.get() - before;
  }

  @Test
  void failureOfTheStorageEndsTheCallWithATextForPeople() {
    apply(1);
    timeline.onRead =
        () -> {
          throw new IllegalStateException("secret detail of the disk");
        };
    var client = follow(1);
    assertEnded(client, Status.Code.INTERNAL, "its log says why");
    assertThat(client.awaitEnd().getDescription()).doesNotContain("secret");
    timeline.onRead =
        () -> {
          throw new TimelineReads.Incomplete();
        };
    HistoryRequest history = HistoryRequest.newBuilder().setLimit(1).setEverybody(true).build();
    assertThatThrownBy(() -> FakeHost.blocking(toFirst).history(history))
        .hasMessageContaining("FAILED_PRECONDITION")
        .hasMessageContaining("try another host");
  }

  // ---- Watch

  @Test
  void watchTellsTheStatusNowAtEachChangeAndAtEachHeartbeat() {
    ScriptedClient<WatchRequest, StatusUpdate> client = client(ScriptedClient.EVERYTHING);
    toFirst.watch(WatchRequest.getDefaultInstance(), client);
    soon().until(() -> client.received.size() >= 4);
    assertThat(client.received)
        .allSatisfy(statusUpdate -> assertThat(statusUpdate.getPrimaryHost()).isZero());
    assertThat(client.received.get(0).getPrimaryAddress()).isEmpty();

    first.become(3, false);
    soon().until(() -> last(client).getPrimaryHost() == 3);
    assertThat(last(client).getPrimaryAddress()).isEqualTo("127.31.0.3:1");
    assertThat(last(client).getEpoch()).isEqualTo(1);
    first.become(1, true);
    soon().until(() -> last(client).getServing());
    first.applied(77, 7);
    soon().until(() -> last(client).getAppliedIndex() == 77);
  }

  private static StatusUpdate last(ScriptedClient<?, StatusUpdate> client) {
    return client.received.get(client.received.size() - 1);
  }

  // ---- single answers and copies

  @Test
  void statusShowsTheReplicasView(@TempDir Path disk) throws IOException {
    first.become(2, false);
    // As on a host whose data lies on a larger disk.
    Files.createSymbolicLink(data.resolve("timeline"), disk);
    Files.write(disk.resolve("log"), new byte[1_000]);
    StatusReply status = FakeHost.blocking(toFirst).status(StatusRequest.getDefaultInstance());
    assertThat(status.getRole()).isEqualTo("standby");
    assertThat(status.getPromised()).isEqualTo("1@2");
    assertThat(status.getUsers()).isZero();
    assertThat(status.getPosts()).isZero();
    assertThat(status.getSessions()).isEqualTo(3);
    assertThat(status.getStatus().getPrimaryAddress()).startsWith("127.31.0.2:");
    assertThat(status.getDataBytes()).isEqualTo(1_000);
    assertThat(status.getDiskFreeBytes()).isPositive();
    assertThat(status.getMetrics()).isEmpty();
    StatusRequest everything = StatusRequest.newBuilder().setWithMetrics(true).build();
    assertThat(FakeHost.blocking(toFirst).status(everything).getMetrics())
        .contains("parley_commit_seconds_count");
    var health = HealthGrpc.newBlockingStub(toFirst.getChannel());
    for (String service : List.of("", "parley.store.Store")) {
      HealthCheckRequest request = HealthCheckRequest.newBuilder().setService(service).build();
      assertThat(health.withDeadlineAfter(Patience.LIMIT).check(request).getStatus())
          .isEqualTo(ServingStatus.SERVING);
    }
  }

  private List<LogSlots> copyLog(long fromSlot, String key) {
    CopyLogRequest request =
        CopyLogRequest.newBuilder().setFromSlot(fromSlot).setOperatorKey(key).build();
    List<LogSlots> chunks = new ArrayList<>();
    FakeHost.blocking(toFirst).copyLog(request).forEachRemaining(chunks::add);
    return chunks;
  }

  @Test
  void copyOfTheLogEndsAtTheSlotThatWasAppliedWhenItBegan() {
    while (first.status().appliedSlot() < 30) {
      apply(50);
    }
    timeline.commit(new Command.CreateUser("late"));
    List<LogSlots> chunks = copyLog(2, "operator");
    assertThat(chunks).allSatisfy(chunk -> assertThat(chunk.getUpToSlot()).isEqualTo(30));
    assertThat(chunks.stream().flatMap(chunk -> chunk.getSlotsList().stream()))
        .extracting(LogSlot::getSlot)
        .containsExactlyElementsOf(LongStream.rangeClosed(2, 30).boxed().toList());
    assertThat(chunks).hasSizeGreaterThan(3);
    assertThatThrownBy(() -> copyLog(0, "operator")).hasMessageContaining("from_slot is 0");
    assertThatThrownBy(() -> copyLog(1, "")).hasMessageContaining("PERMISSION_DENIED");
  }

  @Test
  void tooManyReadsAreRefusedNotQueued() throws IOException {
    firstHost.readers =
        task -> {
          throw new RejectedExecutionException();
        };
    StoreGrpc.StoreStub busy = firstHost.connect(firstHost.serve("127.31.0.4", 0));
    assertThatThrownBy(() -> FakeHost.blocking(busy).status(StatusRequest.getDefaultInstance()))
        .hasMessageContaining("RESOURCE_EXHAUSTED");
    ScriptedClient<FollowRequest, Applied> follow = client(1);
    busy.follow(
        FollowRequest.newBuilder().setFromIndex(1).setFormat(EntryCodec.FLOOR_FORMAT).build(),
        follow);
    assertEnded(follow, Status.Code.RESOURCE_EXHAUSTED, "Too many reads");
  }

  /** Of a peer whose network is cut nothing comes, not even the end of its connection. */
  @Test
  void connectionOfAPeerThatHasGoneSilentlyIsClosedAndAQuietOneIsKept() throws IOException {
    firstHost.keepAliveMillis = 1_000;
    String address = firstHost.serve("127.31.0.5", 0);
    ScriptedClient<WatchRequest, StatusUpdate> quiet = client(ScriptedClient.EVERYTHING);
    firstHost.connect(address).watch(WatchRequest.getDefaultInstance(), quiet);
    soon().until(() -> !quiet.received.isEmpty());
    try (Socket gone = new Socket("127.31.0.5", Integer.parseInt(address.split(":")[1]))) {
      gone.setSoTimeout(Math.toIntExact(Patience.LIMIT.toMillis()));
      gone.getOutputStream().write(HTTP2_PREFACE);
      gone.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
    assertThat(quiet.end).isNotDone();
  }

  @Test
  void aFrontendGetsNoEntryBelowTheFloorOrOnceTheLogIsNewer() {
    apply(1);
    ScriptedClient<FollowRequest, Applied> ancient = client(ScriptedClient.EVERYTHING);
    toFirst.follow(
        FollowRequest.newBuilder().setFromIndex(1).setFormat(EntryCodec.FLOOR_FORMAT - 1).build(),
        ancient);
    assertEnded(ancient, Status.Code.FAILED_PRECONDITION, "upgrade its host");
    assertThat(ancient.received).isEmpty();

    ScriptedClient<FollowRequest, Applied> older = follow(1);
    soon().until(() -> !older.received.isEmpty());
    raiseFormat(EntryCodec.FLOOR_FORMAT + 1);
    apply(1);
    assertEnded(older, Status.Code.FAILED_PRECONDITION, "format " + (EntryCodec.FLOOR_FORMAT + 1));
    assertThat(older.received).extracting(Applied::getCount).containsExactly(1);
  }

  @Test
  void olderFrontendCannotWriteOnceTheLogIsNewer() throws Exception {
    first.become(1, true);
    var older = connect(toFirst);
    older.send(message(HELLO));
    soon().until(() -> first.streamMessages.size() == 1);
    raiseFormat(37);
    older.send(message("confirm_read {}"));
    assertEnded(older, Status.Code.FAILED_PRECONDITION, "format 37");
    var current = connect(toFirst);
    current.send(message("hello { host: 1 producer_id: 8 complete: true format: 37 }"));
    current.send(message("confirm_read {}"));
    soon().until(() -> first.streamMessages.size() == 3);
  }

  private void raiseFormat(int format) {
    timeline.apply(List.of(new Entry(0, 0, new Command.RaiseFormat(format))));
  }
}
