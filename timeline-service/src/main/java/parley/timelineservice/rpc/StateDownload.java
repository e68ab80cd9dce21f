package parley.timelineservice.rpc;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import parley.common.StatusWords;
import parley.proto.replication.CopyStateRequest;
import parley.proto.replication.StateCopyGrpc;
import parley.proto.replication.StatePiece;
import parley.timelineservice.replica.Identity;
import parley.timelineservice.state.StateSource;

/** Receives the state of another host's {@code StateCopyService}, before this replica runs. */
public final class StateDownload implements StateSource {
  /** The other host is the primary, and was asked only as a standby. */
  public static final class IsPrimary extends Unavailable {
    private IsPrimary() {
      super("it is the primary", null);
    }
  }

  /** Short, because a host that hangs must not delay a start for long. */
  private static final long FIRST_PIECE_SECONDS = 10;

  private final RpcThreads threads = new RpcThreads();
  private final PeerChannel peer;
  private final BlockingClientCall<?, StatePiece> call;
  private long patienceSeconds = FIRST_PIECE_SECONDS;

  /**
   * Asks for a copy. {@link #next} throws any refusal.
   *
   * @param address {@code address:port} of the other timeline service
   * @param commandsMin the other host refuses if its log has fewer commands
   * @param fromPrimary whether it should also agree if it is the primary
   */
  public StateDownload(
      String address,
      Access access,
      int maxMessageBytes,
      Identity newcomer,
      long commandsMin,
      boolean fromPrimary) {
    peer = new PeerChannel(threads, address, maxMessageBytes, access);
    call =
        StateCopyGrpc.newBlockingV2Stub(peer.channel())
            .copy(
                CopyStateRequest.newBuilder()
                    .setNewcomer(MessageCodec.toProto(newcomer))
                    .setCommandsMin(commandsMin)
                    .setFromPrimary(fromPrimary)
                    .build());
  }

  @Override
  public Optional<byte[]> next() {
    try {
      StatePiece piece = call.read(patienceSeconds, TimeUnit.SECONDS);
      patienceSeconds = StateCopyService.STALL_SECONDS;
      return Optional.ofNullable(piece).map(present -> present.getData().toByteArray());
    } catch (StatusException e) {
      Status status = e.getStatus();
      throw switch (status.getCode()) {
        case ABORTED -> new IsPrimary();

        default -> new Unavailable(StatusWords.of(status), e);
      };
    } catch (TimeoutException e) {
      throw new Unavailable("it has sent nothing for " + patienceSeconds + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Unavailable("this thread is interrupted", e);
    }
  }

  @Override
  public void close() {
    peer.close();
    threads.close();
  }
}
