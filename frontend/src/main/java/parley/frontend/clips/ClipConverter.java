package parley.frontend.clips;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Turns an uploaded video or sound file into one that plays everywhere and has no metadata. One
 * thread calls {@link #convert}, and any thread {@link #problem}.
 */
public interface ClipConverter {
  /**
   * One upload.
   *
   * @param original stays the caller's, who deletes it. The converter may change its headers
   * @param output where to write the MP4 file. The caller deletes it, also after a failure
   * @param onAccepted runs when this job has got its turn in the cluster, and a probe has found no
   *     fault in the file. A repeated attempt runs it again
   * @param cancelled ends the job and its process when it completes
   */
  record Job(
      Path original,
      ClipFormat format,
      Path output,
      Runnable onAccepted,
      CompletionStage<?> cancelled) {}

  /**
   * Describes the output, which has at most {@link parley.log.Picture#CHUNKS_MAX} chunks.
   *
   * @param poster a JPEG or PNG of a frame or of the waveform, which the caller re-encodes
   * @param width in pixels as displayed, like {@code height}; for sound, that of the poster
   */
  record Converted(byte[] poster, int width, int height, int durationMs, boolean soundOnly) {}

  /**
   * Returns why this host converts nothing and what its operator can do; empty if it converts. Does
   * not block.
   */
  Optional<String> problem();

  /** Throws an {@link ApiError} if there is a {@link #problem}. */
  default void requireEnabled() {
    Optional<String> problem = problem();
    if (problem.isPresent()) {
      throw new ApiError(
          ErrorReason.CLIPS_DISABLED,
          "this server accepts no videos or sound files: " + problem.get());
    }
  }

  /**
   * Refuses a file whose structure shows that it is truncated, too long or too large. Starts no
   * process, and reads little, so the user learns of it without waiting in the queue. Any thread
   * may call.
   *
   * @throws ApiError with a reason {@code CLIP_*}
   */
  default void inspect(Path original, ClipFormat format) throws IOException {}

  /**
   * Waits for this host's turn in the cluster, and converts a file. Blocks for up to minutes.
   *
   * @throws ApiError if the file is at fault, with a reason {@code CLIP_*}
   * @throws java.util.concurrent.CancellationException if the job was cancelled
   * @throws IOException if this host is at fault
   */
  Converted convert(Job job) throws IOException, InterruptedException;

  /** Returns a converter that refuses everything. */
  static ClipConverter off(String problem) {
    return new ClipConverter() {
      @Override
      public Optional<String> problem() {
        return Optional.of(problem);
      }

      @Override
      public Converted convert(Job job) throws IOException {
        throw new IOException(problem);
      }
    };
  }
}
