package parley.acceptance.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives each host a wall clock that can be set while its processes run, by libfaketime. Processes
 * inherit it. Their monotonic clocks go on as they are.
 */
public final class Clocks {
  private static final Path LIBRARIES = Path.of("/usr/lib");
  private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

  private final LabFolder folder;
  private final Optional<String> obstacle;
  private final Path library;

  /** Gives each host a clock that is right, or the machine's clock if there is an obstacle. */
  Clocks(LabFolder folder, Optional<String> obstacle) throws IOException {
    this.folder = folder;
    this.library = find().orElse(LIBRARIES);
    this.obstacle =
        obstacle.isPresent() || find().isPresent()
            ? obstacle
            : Optional.of("no " + LIBRARY + " under " + LIBRARIES + ": install libfaketime");
    for (int host = 1; this.obstacle.isEmpty() && host <= LocalCluster.COUNT; host++) {
      set(host, Duration.ZERO);
    }
  }

  private static Optional<Path> find() throws IOException {
    try (Stream<Path> folders = Files.list(LIBRARIES)) {
      return folders.map(each -> each.resolve(LIBRARY)).filter(Files::exists).findFirst();
    }
  }

  /** Why no clock can be set; nothing if it can. */
  public Optional<String> obstacle() {
    return obstacle;
  }

  /** Sets a host's clock to so much after the right time, or before it; it goes on from there. */
  public void set(int host, Duration ahead) throws IOException {
    // Read at every look at the clock: never half-written.
    Path next = folder.clock(host).resolveSibling("next");
    Files.writeString(next, "%+d%n".formatted(ahead.toSeconds()));
    Files.move(next, folder.clock(host), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The command that runs another one by a host's clock. */
  List<String> of(int host, List<String> command) {
    if (obstacle.isPresent()) {
      return command;
    }
    List<String> whole =
        new ArrayList<>(
            List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + folder.clock(host),
                "FAKETIME_NO_CACHE=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // To shift a file's times, the library takes a semaphore that a host's processes
                // share. One that is killed or paused at that moment would stop them all.
                "NO_FAKE_STAT=1",
                // Without it a JVM's waits return at once.
                "FAKETIME_FORCE_MONOTONIC_FIX=0"));
    whole.addAll(command);
    return whole;
  }
}
