package parley.frontend.app;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import parley.common.host.RepeatedTask;

/**
 * Keeps a file while this frontend has many streams, so that its successor starts with the JVM
 * options for a returning crowd. For one thread.
 */
final class CrowdMarker {
  private static final int LOOK_S = 5;

  /** Ten minutes. A restarted frontend has no streams at first, and may be killed again. */
  static final int CALM_LOOKS = 120;

  private final Path file;
  private int calmLooks;

  CrowdMarker(Path file) {
    this.file = file;
  }

  /** Begins to {@link #look} regularly, on a thread of its own. */
  void start(BooleanSupplier hasManyStreams) {
    var _ =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("crowd", true))
            .scheduleWithFixedDelay(
                new RepeatedTask("noting a crowd", () -> look(hasManyStreams.getAsBoolean())),
                LOOK_S,
                LOOK_S,
                TimeUnit.SECONDS);
  }

  void look(boolean hasManyStreams) {
    calmLooks = hasManyStreams ? 0 : calmLooks + 1;
    try {
      if (hasManyStreams && !Files.exists(file)) {
        Files.createFile(file);
      } else if (calmLooks == CALM_LOOKS) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
