package parley.frontend.pictures;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads picture files, from this host or from another one. */
public interface PictureSource {
  /**
   * Reads a {@link PictureFile}. Any thread may call, and the result arrives on any thread.
   *
   * @param name 64 hexadecimal digits
   * @return empty if no host has the file; fails with a status of gRPC if a host does not answer
   */
  CompletionStage<Optional<byte[]>> read(String name);

  /**
   * Finds a converted clip by its name, and fails like {@link #read}, which returns its preview.
   */
  default CompletionStage<Optional<ClipFile>> clip(String name) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  /** Returns a source that also reads the picture that this {@link RedraftKey} is for. */
  default PictureSource withKey(String key) {
    return this;
  }
}
