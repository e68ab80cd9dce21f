package parley.timelineservice.rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.proto.replication.CopyStateRequest;
import parley.proto.replication.StateCopyGrpc;
import parley.proto.replication.StatePiece;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.state.StateSource;

/**
 * Sends this replica's applied state to one newcomer at a time (R19), on the thread {@code
 * state-copy}. It rests at least as long as it reads, and leaves half of a gigabit link free.
 */
final class StateCopyService extends StateCopyGrpc.StateCopyImplBase {
  /** How long either end waits for the other. The source's database grows meanwhile. */
  static final long STALL_SECONDS = 60;

  private static final Logger log = LoggerFactory.getLogger(StateCopyService.class);
  private static final long NANOS_PER_BYTE = 16;

  private final Replica replica;
  private final Supplier<StateSource> exports;
  private final Semaphore turn = new Semaphore(1);

  /**
   * @param exports begins a copy; may block on the disk
   */
  StateCopyService(Replica replica, Supplier<StateSource> exports) {
    this.replica = replica;
    this.exports = exports;
  }

  @Override
  public void copy(CopyStateRequest request, StreamObserver<StatePiece> responses) {
    ServerCallStreamObserver<StatePiece> call = (ServerCallStreamObserver<StatePiece>) responses;
    Semaphore changes = new Semaphore(0);
    call.setOnReadyHandler(changes::release);
    call.setOnCancelHandler(changes::release);
    if (!turn.tryAcquire()) {
      call.onError(refusal(Status.RESOURCE_EXHAUSTED, "it is copying its state to another host"));
      return;
    }
    Thread thread = new Thread(() -> serve(request, call, changes), "state-copy");
    thread.setDaemon(true);
    thread.start();
  }

  private void serve(
      CopyStateRequest request, ServerCallStreamObserver<StatePiece> call, Semaphore changes) {
    Runnable ending = call::onCompleted;
    try {
      admit(request);
      log.info("Copying the state to host {}", request.getNewcomer().getHost());
      try (StateSource source = exports.get()) {
        send(source, call, changes);
      }
    } catch (RuntimeException e) {
      ending = () -> call.onError(RpcErrors.of(e));
    } catch (InterruptedException e) {
      throw new IllegalStateException("the thread that copies the state is never interrupted", e);
    }
    turn.release(); // First, because a newcomer may ask again at once.
    ending.run();
  }

  private void admit(CopyStateRequest request) {
    ReplicaStatus status = replica.status();
    Optional<String> objection =
        replica.peerCheck().objection(MessageCodec.fromProto(request.getNewcomer()));
    if (objection.isPresent()) {
      throw refusal(Status.PERMISSION_DENIED, objection.get());
    } else if (!PeerVotes.votes(status.role()) || !replica.peerCheck().agreed()) {
      throw refusal(Status.FAILED_PRECONDITION, "it does not vote with a majority");
    } else if (status.appliedIndex() < request.getCommandsMin()) {
      throw refusal(Status.OUT_OF_RANGE, "its log is short");
    } else if (status.serving() && !request.getFromPrimary()) {
      throw refusal(Status.ABORTED, "it is the primary");
    }
  }

  private static StatusRuntimeException refusal(Status status, String why) {
    return status.withDescription(why).asRuntimeException();
  }

  private static void send(
      StateSource source, ServerCallStreamObserver<StatePiece> call, Semaphore changes)
      throws InterruptedException {
    while (true) {
      while (!call.isReady() && !call.isCancelled()) {
        if (!changes.tryAcquire(STALL_SECONDS, TimeUnit.SECONDS)) {
          throw new CancellationException("the newcomer has stopped reading");
        }
      }
      if (call.isCancelled()) {
        throw new CancellationException("the newcomer has gone");
      }
      long begun = System.nanoTime();
      Optional<byte[]> piece = source.next();
      if (piece.isEmpty()) {
        return;
      }
      call.onNext(
          StatePiece.newBuilder().setData(UnsafeByteOperations.unsafeWrap(piece.get())).build());
      long workNanos = System.nanoTime() - begun;
      LockSupport.parkNanos(Math.max(workNanos, NANOS_PER_BYTE * piece.get().length - workNanos));
    }
  }
}
