package parley.frontend.pictures;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.PictureFolder;
import parley.common.StatusWords;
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

  private final PictureFolder folder;
  private final List<ManagedChannel> otherHosts;

  private final Executor threads;

  /**
   * @param folder the folder of this host
   * @param otherHosts channels to their timeline services
   */
  public HostPictures(Platform platform, PictureFolder folder, List<ManagedChannel> otherHosts) {
    this.folder = folder;
    this.otherHosts = otherHosts;
    threads = platform.newPool("picture-files", THREADS, WAITING_MAX);
  }

  @Override
  public CompletionStage<Optional<byte[]>> read(String name) {
    CompletableFuture<Optional<byte[]>> result = new CompletableFuture<>();
    try {
      threads.execute(
          () -> {
            try {
              result.complete(find(name));
            } catch (RuntimeException | Error e) {
              result.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(
          new ApiError(
                  ErrorReason.HOST_BUSY, "too many pictures are being read here; try again later")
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
              "the picture is not at this host, and another one does not answer")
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
