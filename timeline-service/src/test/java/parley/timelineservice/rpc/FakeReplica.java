package parley.timelineservice.rpc;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.FrontendStream;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.replica.ReplicaMetrics;
import parley.timelineservice.replica.ReplicaStatus;

/** A replica that does what the test says, and remembers what the network told it. */
final class FakeReplica implements Replica {

  record FromStream(FrontendStream stream, FromFrontend message) {}

  final List<Envelope> peerMessages = new CopyOnWriteArrayList<>();
  final List<Integer> lostPeers = new CopyOnWriteArrayList<>();
  final BlockingQueue<FrontendStream> opened = new LinkedBlockingQueue<>();
  final BlockingQueue<FrontendStream> closed = new LinkedBlockingQueue<>();
  final BlockingQueue<FromStream> streamMessages = new LinkedBlockingQueue<>();
  final List<Thread> closedOn = new CopyOnWriteArrayList<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  // Completes the future of what the loop has taken; an unfinished one makes senders wait.
  volatile CompletableFuture<Void> taking = CompletableFuture.completedFuture(null);
  volatile PeerCheck peerCheck;
  private final ReplicaMetrics metrics = new ReplicaMetrics();
  private volatile ReplicaStatus status;

  FakeReplica(int host) {
    peerCheck = FakePast.history(host);
    status = new ReplicaStatus(host, 0, 0, false, 0, 0, 0, 0, "standby", "0@0", 1, 0, 0, "");
  }

  void become(int primaryHost, boolean serving) {
    change(status.epoch() + 1, primaryHost, serving, status.appliedIndex(), status.appliedSlot());
  }

  void applied(long index, long slot) {
    change(status.epoch(), status.primaryHost(), status.serving(), index, slot);
  }

  private void change(long epoch, int primaryHost, boolean serving, long index, long slot) {
    int host = status.host();
    String role = serving ? "primary" : "standby";
    String promised = epoch + "@" + primaryHost;
    status =
        new ReplicaStatus(
            host, epoch, primaryHost, serving, index, slot, slot, 0, role, promised, 1, 0, 0, "");
    listeners.forEach(Runnable::run);
  }

  int listenerCount() {
    return listeners.size();
  }

  @Override
  public CompletableFuture<Void> onPeerMessage(Envelope envelope) {
    // Read first: a test that sees this message may stall the next ones at once.
    CompletableFuture<Void> taken = taking;
    peerMessages.add(envelope);
    return taken;
  }

  @Override
  public void onPeerLost(int host) {
    lostPeers.add(host);
  }

  @Override
  public void onStreamOpened(FrontendStream stream) {
    opened.add(stream);
  }

  @Override
  public CompletableFuture<Void> onStreamMessage(FrontendStream stream, FromFrontend message) {
    streamMessages.add(new FromStream(stream, message));
    return taking;
  }

  @Override
  public void onStreamClosed(FrontendStream stream) {
    closedOn.add(Thread.currentThread());
    closed.add(stream);
  }

  @Override
  public PeerCheck peerCheck() {
    return peerCheck;
  }

  @Override
  public ReplicaMetrics metrics() {
    return metrics;
  }

  @Override
  public ReplicaStatus status() {
    return status;
  }

  @Override
  public AutoCloseable onStatus(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public long onlineNames() {
    return 3;
  }
}
