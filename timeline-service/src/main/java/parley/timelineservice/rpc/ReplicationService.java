package parley.timelineservice.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.proto.replication.Envelope;
import parley.proto.replication.Goodbye;
import parley.proto.replication.Introduced;
import parley.proto.replication.ReplicationGrpc;
import parley.timelineservice.paxos.Message.Hello;
import parley.timelineservice.paxos.Message.MemberState;
import parley.timelineservice.replica.Identity;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.replica.Replica;

/**
 * Receives the messages of other replicas, if their log agrees with this one's (R17). It passes
 * them on no faster than the replica's loop takes them. Meanwhile HTTP/2 flow control makes the
 * sender wait.
 */
final class ReplicationService extends ReplicationGrpc.ReplicationImplBase {

  private static final Logger log = LoggerFactory.getLogger(ReplicationService.class);

  /** How many messages of one replica may be on their way to the loop. */
  static final int WINDOW = 64;

  /** How many messages to request together, since each request goes over the network's thread. */
  static final int REQUEST = WINDOW / 4;

  private final Replica replica;
  private final PeerCheck peerCheck;
  private final Executor readers;
  private final ClusterClock clock;
  // The incarnation with which each host has introduced itself.
  private final Map<Integer, Long> introduced = new ConcurrentHashMap<>();
  // The stream that each host opened last.
  private final Map<Integer, PeerStream> newest = new ConcurrentHashMap<>();

  /**
   * @param readers runs what may block on the disk; may reject
   */
  ReplicationService(Replica replica, Executor readers, ClusterClock clock) {
    this.replica = replica;
    this.peerCheck = replica.peerCheck();
    this.readers = readers;
    this.clock = clock;
  }

  @Override
  public void introduce(
      parley.proto.replication.Identity request, StreamObserver<Introduced> responses) {
    ServerCallStreamObserver<Introduced> call = (ServerCallStreamObserver<Introduced>) responses;
    call.setOnCancelHandler(() -> {});
    try {
      readers.execute(() -> {
        try {
          call.onNext(meet(MessageCodec.fromProto(request)));
          call.onCompleted();
        } catch (RuntimeException e) {
          call.onError(RpcErrors.of(e));
        }
      });
    } catch (RejectedExecutionException e) {
      call.onError(RpcErrors.of(e));
    }
  }

  private Introduced meet(Identity other) {
    Optional<String> objection = peerCheck.objection(other);
    if (objection.isEmpty()) {
      introduced.put(other.host(), other.incarnation());
    } else {
      introduced.remove(other.host(), other.incarnation());
    }
    return Introduced.newBuilder()
        .setIdentity(MessageCodec.toProto(peerCheck.introduction()))
        .setKnownRecords(peerCheck.mostHeard(other.incarnation()))
        .setObjection(objection.orElse(""))
        .putAllClocksMs(clock.clocks())
        .build();
  }

  @Override
  public StreamObserver<Envelope> deliver(StreamObserver<Goodbye> responses) {
    ServerCallStreamObserver<Goodbye> call = (ServerCallStreamObserver<Goodbye>) responses;
    call.disableAutoRequest();
    call.request(WINDOW);
    return new PeerStream(call);
  }

  private final class PeerStream implements StreamObserver<Envelope> {

    private final ServerCallStreamObserver<Goodbye> call;
    // Known from the first message; 0 before.
    private int host;
    private boolean ended;
    private final AtomicInteger taken = new AtomicInteger();

    PeerStream(ServerCallStreamObserver<Goodbye> call) {
      this.call = call;
    }

    @Override
    public void onNext(Envelope proto) {
      if (ended) {
        return;
      }
      try {
        parley.timelineservice.paxos.Envelope envelope = MessageCodec.fromProto(proto);
        requireIntroduced(envelope, proto.getCluster());
        peerCheck.heard(envelope.incarnation(), proto.getDurableRecords());
        if (envelope.message() instanceof Hello hello) {
          requireNotReplaced(envelope.incarnation(), hello);
        }
        if (peerCheck.listensTo(host)) {
          replica.onPeerMessage(envelope).whenComplete((done, failure) -> onTaken());
        } else {
          onTaken();
        }
      } catch (IllegalArgumentException e) {
        log.warn("Ending a stream that said to be of host {}: {}", proto.getFrom(), e.getMessage());
        end();
        call.onError(RpcErrors.of(e));
      }
    }

    private void requireNotReplaced(long incarnation, Hello hello) {
      if (hello.memberState() != MemberState.VOTER) {
        peerCheck.onNewcomer(host, incarnation);
      } else if (!peerCheck.onVoter(host, incarnation, hello.founders())) {
        throw new IllegalArgumentException(
            "its incarnation %016x was replaced".formatted(incarnation));
      }
    }

    private void onTaken() {
      if (taken.incrementAndGet() % REQUEST == 0) {
        call.request(REQUEST);
      }
    }

    private void requireIntroduced(parley.timelineservice.paxos.Envelope envelope, long cluster) {
      boolean known =
          Long.valueOf(envelope.incarnation()).equals(introduced.get(envelope.from()))
              && (host == 0 || host == envelope.from())
              && peerCheck.isOwn(cluster)
              && !peerCheck.objectsTo(envelope.from());
      if (!known) {
        throw new IllegalArgumentException(
            "host %d has not introduced itself as %016x, or holds another history"
                .formatted(envelope.from(), envelope.incarnation()));
      }
      if (host == 0) {
        host = envelope.from();
        newest.put(host, this);
      }
    }

    @Override
    public void onError(Throwable brokenStream) {
      end();
    }

    @Override
    public void onCompleted() {
      if (!ended) {
        end();
        call.onNext(Goodbye.getDefaultInstance());
        call.onCompleted();
      }
    }

    private void end() {
      ended = true;
      // If a newer stream is open, the end of an older one says nothing about its host.
      if (newest.remove(host, this)) {
        replica.onPeerLost(host);
      }
    }
  }
}
