package parley.frontend.pictures;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.StatusWords;
import parley.common.host.PictureFolder;
import parley.frontend.error.ApiError;
import parley.frontend.loop.Platform;
import parley.proto.store.GetPictureRequest;
import parley.proto.store.PicturePiece;
import parley.proto.store.StoreGrpc;
import parley.proto.v1.ErrorReason;

/**
 * Reads picture files from this host's disk. If this host has not copied a file yet, another one
 * sends it. Works on a few threads of its own, which may block. Any thread may call.
 */
public final class HostPictures implements PictureSource {
  private static final Logger LOG = LoggerFactory.getLogger(HostPictures.class);
  private static final int THREADS = 4;
  private static final int WAITING_MAX = 256;

  private static final int DEADLINE_S = 3;

  /** Each download waits for one piece at most, and a refusal would abort it. */
  private static final int PIECES_WAITING_MAX = 16_384;

  private final PictureFolder folder;
  private final Iterable<ManagedChannel> otherHosts;

  private final Executor threads;
  private final Executor pieceThreads;

  /** A verified file. It holds no file descriptor, so it needs no closing. */
  public interface Pieces {
    /** Reads exactly this range, or fails with a gRPC status. The result arrives on any thread. */
    CompletionStage<ByteString> read(int offset, int length);

    /** Returns the memory that this object retains. */
    default int heldBytes() {
      return 0;
    }
  }

  private record InMemory(ByteString file) implements Pieces {
    @Override
    public CompletionStage<ByteString> read(int offset, int length) {
      return CompletableFuture.completedStage(file.substring(offset, offset + length));
    }

    @Override
    public int heldBytes() {
      return file.size();
    }
  }

  /**
   * @param folder the folder of this host
   * @param otherHosts channels to their timeline services; may be a view that changes
   */
  public HostPictures(
      Platform platform, PictureFolder folder, Iterable<ManagedChannel> otherHosts) {
    this.folder = folder;
    this.otherHosts = otherHosts;
    threads = platform.newPool("picture-files", THREADS, WAITING_MAX);
    pieceThreads = platform.newPool("file-pieces", THREADS, PIECES_WAITING_MAX);
  }

  @Override
  public CompletionStage<Optional<byte[]>> read(String name) {
    return run(threads, () -> find(name));
  }

  /** Finds a file like {@link #read}, but keeps it in memory only if it comes from another host. */
  public CompletionStage<Optional<Pieces>> open(String name) {
    Pieces own = (offset, length) -> run(pieceThreads, () -> readPiece(name, offset, length));
    return run(
        threads,
        () ->
            isHere(name)
                ? Optional.of(own)
                : askOthers(name).map(file -> new InMemory(UnsafeByteOperations.unsafeWrap(file))));
  }

  private boolean isHere(String name) {
    try {
      return folder.verify(name);
    } catch (IOException e) {
      LOG.warn("This host's file {} cannot be read: {}", name, e.toString());
      return false;
    }
  }

  private ByteString readPiece(String name, int offset, int length) {
    try {
      return UnsafeByteOperations.unsafeWrap(folder.read(name, offset, length));
    } catch (IOException e) {
      LOG.info("A download of the file {} is aborted: {}", name, e.toString());
      throw new ApiError(
              ErrorReason.HOSTS_UNAVAILABLE,
              "the file was deleted or became unreadable during the download; try again")
          .toGrpc();
    }
  }

  private static <T> CompletionStage<T> run(Executor threads, Supplier<T> read) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      threads.execute(() -> {
        try {
          result.complete(read.get());
        } catch (RuntimeException | Error e) {
          result.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(
          new ApiError(ErrorReason.HOST_BUSY, "too many files are being read here; try again later")
              .toGrpc());
    }
    return result;
  }

  private Optional<byte[]> find(String name) {
    Optional<byte[]> own = readOwn(name);
    return own.isPresent() || !PictureFolder.isName(name) ? own : askOthers(name);
  }

  private Optional<byte[]> readOwn(String name) {
    try {
      return folder.read(name);
    } catch (IOException e) {
      LOG.warn("This host's file of the picture {} cannot be read: {}", name, e.toString());
      return Optional.empty();
    }
  }

  private Optional<byte[]> askOthers(String name) {
    GetPictureRequest request =
        GetPictureRequest.newBuilder()
            .setFile(ByteString.copyFrom(HexFormat.of().parseHex(name)))
            .build();
    boolean isUnknown = false;
    for (ManagedChannel host : otherHosts) {
      try {
        byte[] file = read(host, request);
        if (PictureFolder.nameOf(file).equals(name)) {
          return Optional.of(file);
        }
        isUnknown = true;
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
          LOG.debug("A host does not tell a picture: {}", StatusWords.of(e.getStatus()));
          isUnknown = true;
        }
      }
    }
    if (isUnknown) {
      throw new ApiError(
              ErrorReason.HOSTS_UNAVAILABLE,
              "the file is not at this host, and another one does not answer")
          .toGrpc();
    }
    return Optional.empty();
  }

  private static byte[] read(ManagedChannel host, GetPictureRequest request) {
    Iterator<PicturePiece> pieces =
        StoreGrpc.newBlockingStub(host)
            .withDeadlineAfter(DEADLINE_S, TimeUnit.SECONDS)
            .getPicture(request);
    ByteString file = ByteString.EMPTY;
    while (pieces.hasNext()) {
      file = file.concat(pieces.next().getBytes());
    }
    return file.toByteArray();
  }
}
