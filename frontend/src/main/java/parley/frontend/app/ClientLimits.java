package parley.frontend.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

/**
 * Derives the limits for clients from the resources of a frontend's process.
 *
 * @param files how many files the process may open
 * @param wanted the setting {@code frontend.connections.max}; 0 for as many as possible
 */
record ClientLimits(long heapBytes, int files, int wanted) {
  private static final int HEAP_SHARE = 5;

  /** Covers a live stream, its share of {@link #bytesMax}, a waiting call and room to collect. */
  private static final int HEAP_BYTES_PER_CONNECTION = 80 << 10;

  /** These files remain for the process itself, such as for its jars and its supervision. */
  private static final int OWN_FILES = 208;

  /** What an average core takes back within 30 s of a restart: see "Sizing" in monitoring.md. */
  private static final int STREAMS_PER_CORE = 5_000;

  static ClientLimits ofThisProcess(int wanted) {
    return new ClientLimits(Runtime.getRuntime().maxMemory(), filesMax(), wanted);
  }

  /** Creates the handler that enforces these limits. */
  ClientMemory newMemory() {
    return new ClientMemory(bytesMax(), connectionsMax());
  }

  /** Returns how many bytes all clients may hold in buffers and requests. */
  long bytesMax() {
    return heapBytes / HEAP_SHARE;
  }

  int connectionsMax() {
    int possible = (int) Math.min(allowedByHeap(), allowedByFiles());
    return wanted == 0 ? possible : Math.min(wanted, possible);
  }

  /** Returns what an operator must raise to get the wanted connections; empty if nothing. */
  String warning() {
    List<String> remedies = new ArrayList<>();
    if (wanted > allowedByHeap()) {
      // Counting 1,000 KB as a megabyte leaves room for the space that the collector reserves.
      long neededMb = (long) wanted * (HEAP_BYTES_PER_CONNECTION >> 10) / 1_000;
      remedies.add("set frontend.memory.mb=%d in parley.conf".formatted(neededMb));
    }
    if (wanted > allowedByFiles()) {
      remedies.add(
          "raise the limit of open files from %d to %d (ulimit -Hn, or LimitNOFILE for systemd)"
              .formatted(files, wanted + OWN_FILES));
    }
    return remedies.isEmpty()
        ? ""
        : "frontend.connections.max is %d, but the frontend can take only %d connections: %s"
            .formatted(wanted, connectionsMax(), String.join(", and ", remedies));
  }

  /** Returns a warning if these streams could not all resume between two kills; else "". */
  static String streamsWarning(int streams, int cores) {
    int streamsMax = cores * STREAMS_PER_CORE;
    return streams <= streamsMax
        ? ""
        : "it holds over %d live streams, more than can resume within 30 s of a restart: add cores or observers"
            .formatted(streamsMax);
  }

  private long allowedByHeap() {
    return heapBytes / HEAP_BYTES_PER_CONNECTION;
  }

  private int allowedByFiles() {
    return Math.max(files / 2, files - OWN_FILES);
  }

  /** Reads the soft limit, which the JVM has raised to the hard one at its start. */
  private static int filesMax() {
    try (Stream<String> limits = Files.lines(Path.of("/proc/self/limits"))) {
      return limits
          .filter(limit -> limit.startsWith("Max open files"))
          .mapToInt(limit -> new Scanner(limit).skip("\\D*").nextInt())
          .findFirst()
          .orElse(Integer.MAX_VALUE);
    } catch (IOException e) {
      return Integer.MAX_VALUE;
    }
  }
}
