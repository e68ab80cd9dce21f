package parley.frontend.pictures;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import parley.frontend.error.ApiError;
import parley.log.Picture;
import parley.proto.store.Clip;
import parley.proto.v1.ErrorReason;

/**
 * Reads a converted clip from its chunks, as if it were one file. It keeps one chunk open, so it
 * serves one reader, who waits for each read before the next one.
 */
public final class ClipFile {
  private static final int PIECE_BYTES = 64 << 10;

  private final Clip clip;
  private final Function<String, CompletionStage<Optional<HostPictures.Pieces>>> files;

  private record OpenChunk(int number, HostPictures.Pieces pieces) {}

  private volatile Optional<OpenChunk> open = Optional.empty();

  /** Takes a converted clip, and the means to open a file by its name. */
  public ClipFile(
      Clip clip, Function<String, CompletionStage<Optional<HostPictures.Pieces>>> files) {
    this.clip = clip;
    this.files = files;
  }

  /** Returns the file name extension of a clip, with its dot. */
  public static String extension(boolean soundOnly) {
    return soundOnly ? ".m4a" : ".mp4";
  }

  /** Returns the file name extension of this clip. */
  public String extension() {
    return extension(clip.getSoundOnly());
  }

  /** Returns the media type. */
  public String type() {
    return clip.getSoundOnly() ? "audio/mp4" : "video/mp4";
  }

  /** Returns the length. */
  public int bytes() {
    return clip.getBytes();
  }

  /** Returns the memory of the open chunk, which it takes only if it has come from another host. */
  public int heldBytes() {
    return open.map(chunk -> chunk.pieces().heldBytes()).orElse(0);
  }

  /**
   * Reads between 1 byte and 64 KB of the range {@code [from, to)}, from its start. Fails with a
   * gRPC status. The result arrives on any thread.
   */
  public CompletionStage<ByteString> read(int from, int to) {
    int inChunk = from % Picture.CHUNK_BYTES;
    int length = Math.min(Math.min(PIECE_BYTES, to - from), Picture.CHUNK_BYTES - inChunk);
    return chunk(from / Picture.CHUNK_BYTES)
        .thenCompose(pieces -> pieces.read(PictureFile.HEADER_BYTES + inChunk, length));
  }

  private CompletionStage<HostPictures.Pieces> chunk(int number) {
    open = open.filter(chunk -> chunk.number() == number);
    if (open.isPresent()) {
      return CompletableFuture.completedStage(open.get().pieces());
    }
    return files
        .apply(Picture.name(clip.getChunks(number)))
        .thenApply(found -> {
          open = found.map(pieces -> new OpenChunk(number, pieces));
          return found.orElseThrow(() ->
              new ApiError(ErrorReason.PICTURE_NOT_FOUND, "no host has this file any more")
                  .toGrpc());
        });
  }
}
