package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.StatusWords;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.PicturePiece;
import parley.proto.store.PutPictureReply;
import parley.proto.store.StoreGrpc;
import parley.proto.v1.ErrorReason;

/**
 * Sends picture files to all hosts that answer. The other hosts learn of the pictures from the log,
 * and then copy the files. Owned by the loop.
 */
public final class PictureSender {
  private static final Logger LOG = LoggerFactory.getLogger(PictureSender.class);
  private static final int DEADLINE_S = 20;
  private static final int PIECE_BYTES = 128 << 10;

  /** This many hosts must have a file before the log names it, so that one of them may be lost. */
  private static final int COPIES = 2;

  private final FrontendLoop loop;
  private final Replicas replicas;

  /**
   * Learns the fate of one file: first {@link #onStored} or {@link #onRefused}, and last {@link
   * #onReleased}.
   */
  public interface Listener {
    /** Enough hosts have synced the file. */
    void onStored();

    /**
     * Too few hosts can store the file.
     *
     * @param why the status for the client
     */
    void onRefused(Status why);

    /** This sender no longer refers to the file. */
    void onReleased();
  }

  /** Creates a sender. */
  public PictureSender(FrontendLoop loop, Replicas replicas) {
    this.loop = loop;
    this.replicas = replicas;
  }

  /**
   * Sends a file.
   *
   * @param name the SHA-256 of the file
   */
  public void send(ByteString name, ByteString file, Listener listener) {
    new Sending(name, file, listener).begin();
  }

  private final class Sending {
    private final ByteString name;
    private final ByteString file;
    private final Listener listener;
    private final int needed = Math.min(COPIES, replicas.hosts().size());
    private int underWay;
    private int stored;

    /** The answer of a host whose disk has no room; null if no host has said so. */
    private Status noRoom;

    private boolean hasTold;

    Sending(ByteString name, ByteString file, Listener listener) {
      this.name = name;
      this.file = file;
      this.listener = listener;
    }

    void begin() {
      for (int host : replicas.hosts()) {
        if (replicas.isAlive(host)) {
          underWay++;
          new HostCall(this, host).begin();
        }
      }
      tell();
    }

    void onEnd(int host, Status status) {
      underWay--;
      if (status.isOk()) {
        stored++;
      } else {
        LOG.info("Host {} has not stored a picture: {}.", host, StatusWords.of(status));
        noRoom = status.getCode() == Status.Code.RESOURCE_EXHAUSTED ? status : noRoom;
      }
      tell();
    }

    private void tell() {
      if (!hasTold && stored >= needed) {
        hasTold = true;
        listener.onStored();
      } else if (!hasTold && stored + underWay < needed) {
        hasTold = true;
        listener.onRefused(refusal());
      }
      if (underWay == 0) {
        listener.onReleased();
      }
    }

    private Status refusal() {
      return noRoom != null
          ? new ApiError(
                  ErrorReason.DISK_FULL, "the file can't be stored: " + StatusWords.of(noRoom))
              .status()
          : new ApiError(
                  ErrorReason.HOSTS_UNAVAILABLE,
                  "a file must be stored at %d hosts, and fewer can do so now; try again later"
                      .formatted(needed))
              .status();
    }
  }

  /** Sends the file to one host, as fast as the host takes it. */
  private final class HostCall extends LoopCall<PicturePiece, PutPictureReply> {
    private final Sending sending;
    private final int host;
    private int sent;
    private boolean isComplete;

    HostCall(Sending sending, int host) {
      super(loop, AUTOMATIC);
      this.sending = sending;
      this.host = host;
    }

    void begin() {
      StoreGrpc.newStub(replicas.channel(host))
          .withDeadlineAfter(DEADLINE_S, TimeUnit.SECONDS)
          .putPicture(this);
      onReadyAgain();
    }

    @Override
    void onReadyAgain() {
      while (!isComplete && isReady()) {
        int end = Math.min(file().size(), sent + PIECE_BYTES);
        PicturePiece.Builder piece =
            PicturePiece.newBuilder().setBytes(file().substring(sent, end));
        send((sent == 0 ? piece.setFile(sending.name) : piece).build());
        sent = end;
        if (sent == file().size()) {
          isComplete = true;
          complete();
        }
      }
    }

    private ByteString file() {
      return sending.file;
    }

    @Override
    void onMessage(PutPictureReply reply) {
      // The end of the call says the same.
    }

    @Override
    void onEnd(Status status) {
      sending.onEnd(host, status);
    }
  }
}
