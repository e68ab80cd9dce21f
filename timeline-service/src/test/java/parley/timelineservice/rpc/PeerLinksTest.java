package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.testing.Patience.soon;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.testing.OwnAddress;

/** Links between replicas carry messages in order, bound what waits, and reconnect. */
@Tag("system")
class PeerLinksTest {

  private static final int MAX_MESSAGE = 1 << 20;
  private static final Envelope LAST_PROBE = fetch(Long.MAX_VALUE);

  private final String address = OwnAddress.draw();
  private final RpcThreads threads = new RpcThreads();
  private final ClusterClock clock = FakeHost.clock(1);
  private FakeHost host;
  private FakeReplica peer;
  private PeerLinks links;

  @BeforeEach
  void prepareThePeer(@TempDir Path data) {
    host = new FakeHost(2, data);
    peer = host.replica;
  }

  @AfterEach
  void close() {
    if (links != null) {
      links.close();
    }
    host.close();
    threads.close();
  }

  private int startPeer(int port) throws IOException {
    return Integer.parseInt(host.serve(address, port).split(":")[1]);
  }

  private PeerLinks links(Map<Integer, String> peers) {
    return new PeerLinks(
        threads, FakePast.history(1), Runnable::run, peers, MAX_MESSAGE, clock, FakeHost.EVERYBODY);
  }

  private void connect(int port) {
    links = links(Map.of(2, address + ":" + port));
    probeUntilDelivered();
  }

  /** Sends until something arrives: what is sent without a connection is lost. */
  private void probeUntilDelivered() {
    peer.peerMessages.remove(LAST_PROBE);
    int before = peer.peerMessages.size();
    soon()
        .until(() -> {
          links.send(2, fetch(2));
          return peer.peerMessages.size() > before;
        });
    links.send(2, LAST_PROBE);
    soon().until(() -> peer.peerMessages.contains(LAST_PROBE));
  }

  private static Envelope fetch(long slot) {
    return new Envelope(1, 10, new Message.Fetch(slot));
  }

  /** A post of about so many bytes. */
  private static Batch batch(int bytes) {
    Command post = new Command.Post("ann", "x".repeat(bytes), 0, 0, false);
    return new Batch(1, EntryCodec.encode(List.of(new Entry(7, 1, post))));
  }

  private static Envelope accept(long slot, int bytes) {
    return new Envelope(1, 10, new Message.Accept(new Epoch(1, 1, 10), slot, batch(bytes), 0));
  }

  private List<Long> acceptedSlots() {
    return peer.peerMessages.stream()
        .map(Envelope::message)
        .filter(Message.Accept.class::isInstance)
        .map(message -> ((Message.Accept) message).slot())
        .toList();
  }

  @Test
  void replicasTellEachOtherWhatTheClocksShow() throws IOException {
    links = links(Map.of(2, address + ":" + startPeer(0)));
    long now = FakeHost.CLOCK_MS;
    soon().until(() -> clock.clocks().equals(Map.of(1, now + 1, 2, now + 2)));
  }

  @Test
  void messagesArriveWholeAndInOrderUntilTheStreamEnds() throws IOException {
    connect(startPeer(0));
    for (int slot = 1; slot <= 500; slot++) {
      links.send(2, accept(slot, 1_000));
    }
    soon().until(() -> acceptedSlots().size() == 500);
    assertThat(acceptedSlots()).isSorted().doesNotHaveDuplicates();
    assertThat(peer.peerMessages).contains(accept(500, 1_000));
    links.send(2, accept(501, MAX_MESSAGE + 1));
    links.send(2, accept(502, MAX_MESSAGE - 1_000));
    soon().until(() -> acceptedSlots().contains(502L));
    assertThat(acceptedSlots()).as("one is too long").doesNotContain(501L);
    assertThat(peer.lostPeers).isEmpty();
    links.close();
    soon().until(() -> peer.lostPeers.equals(List.of(1)));
  }

  /** The counterexample of R17_WRITES_UNCHECKED in design/model/stale-disk.pml. */
  @Test
  void replicaTakesNoMessageBeforeAPeerHasCheckedItsRecords() throws IOException {
    peer.peerCheck = FakePast.unchecked(2, new FakePast());
    FakePast past = new FakePast();
    links =
        new PeerLinks(
            threads,
            FakePast.history(1, past),
            Runnable::run,
            Map.of(2, address + ":" + startPeer(0)),
            MAX_MESSAGE,
            clock,
            FakeHost.EVERYBODY);
    // The peer notes each message's count of records first, so a second count shows that the first
    // message is done.
    for (int count = 1; count <= 2; count++) {
      past.records = count;
      soon()
          .until(() -> {
            links.send(2, accept(1, 10));
            return peer.peerCheck.mostHeard(10) == past.records;
          });
    }
    assertThat(peer.peerMessages).isEmpty();

    peer.peerCheck.onAnswer(1, 0, Optional.empty());
    probeUntilDelivered();
  }

  @Test
  void linkComesUpByItselfWhenThePeerIsStartedLaterOrAgain() throws IOException {
    int port = startPeer(0);
    host.stopServing();
    links = links(Map.of(2, address + ":" + port));
    for (int start = 1; start <= 2; start++) {
      links.send(2, fetch(1));
      startPeer(port);
      probeUntilDelivered();
      host.stopServing();
    }
  }

  @Test
  void whatAPeerDoesNotReadIsDroppedBeyondABound() throws IOException {
    connect(startPeer(0));
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    peer.taking = stalled;
    int sent = 3_000;
    for (int slot = 1; slot <= sent; slot++) {
      links.send(2, accept(slot, 10_000));
    }
    int window = ReplicationService.WINDOW;
    soon().until(() -> acceptedSlots().size() > window - ReplicationService.REQUEST);

    assertThat(acceptedSlots()).hasSizeLessThanOrEqualTo(window);
    peer.taking = CompletableFuture.completedFuture(null);
    stalled.complete(null);
    soon()
        .until(() -> {
          links.send(2, accept(sent + 1, 10));
          return acceptedSlots().contains((long) sent + 1);
        });
    assertThat(acceptedSlots().stream().filter(slot -> slot <= sent))
        .isSorted()
        .doesNotHaveDuplicates()
        .hasSizeLessThan(1_000);
  }

  @Test
  void aClosedLinkPlansNothingAfterALateAnswer() throws IOException {
    Map<Integer, String> peers = Map.of(2, address + ":" + startPeer(0));
    CompletableFuture<Runnable> answer = new CompletableFuture<>();
    links =
        new PeerLinks(
            threads,
            FakePast.history(1),
            answer::complete,
            peers,
            MAX_MESSAGE,
            clock,
            FakeHost.EVERYBODY);
    soon().until(answer::isDone);

    links.close();
    answer.join().run();

    assertThat(threads.timer().shutdownNow()).isEmpty();
  }

  @Test
  void linkFollowsAHostThatIsAddedAndThenMoves(@TempDir Path otherData) throws IOException {
    Map<Integer, String> peers = new ConcurrentHashMap<>();
    links = links(peers);
    links.send(2, fetch(1));
    peers.put(2, address + ":" + startPeer(0));
    probeUntilDelivered();

    try (FakeHost successor = new FakeHost(2, otherData)) {
      peer = successor.replica;
      peers.put(2, successor.serve(address, 0));
      probeUntilDelivered();
    }
  }

  @Test
  void portInUseIsOneClearLine() throws IOException {
    int port = startPeer(0);
    assertThatThrownBy(() -> startPeer(port))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(address + ":" + port)
        .hasMessageContaining("another process");
  }
}
