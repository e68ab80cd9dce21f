package parley.frontend.v1.pictures;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets only a few uploads send their files at the same time, because each one takes megabytes of
 * memory. The others wait, and their files are not read. The next place goes to the address with
 * the fewest places. So nobody can have all of them for long. Owned by the loop.
 */
final class UploadPlaces {
  static final int PLACES = 4;

  /** While others wait, a file must arrive within this time. */
  static final int ARRIVAL_S = 30;

  private final Set<Upload> waiting = new LinkedHashSet<>();

  /** The time at which each upload got its place, in nanoseconds. */
  private final Map<Upload, Long> placed = new LinkedHashMap<>();

  private final LongSupplier nanos;

  UploadPlaces(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** An upload that needs a place. */
  interface Upload {
    /** Returns the client's address. */
    String address();

    /** The upload has got a place. */
    void begin();

    /**
     * Others wait, and {@link #ARRIVAL_S} have passed. The upload must end if its file has not
     * arrived.
     */
    void giveWay();
  }

  /** Adds an upload. It begins as soon as a place is free. */
  void join(Upload upload) {
    waiting.add(upload);
    fill();
  }

  boolean isWaiting(Upload upload) {
    return waiting.contains(upload);
  }

  /** Removes an upload that holds no more memory. Does nothing if it is not here. */
  void leave(Upload upload) {
    if (waiting.remove(upload) || placed.remove(upload) != null) {
      fill();
    }
  }

  /** Asks slow uploads to give way. Call it regularly. */
  void tick() {
    if (!waiting.isEmpty()) {
      Map.copyOf(placed)
          .forEach((upload, since) -> {
            if (nanos.getAsLong() - since > TimeUnit.SECONDS.toNanos(ARRIVAL_S)) {
              upload.giveWay();
            }
          });
    }
  }

  private void fill() {
    while (placed.size() < PLACES && !waiting.isEmpty()) {
      Upload next = waiting.stream().min(Comparator.comparingLong(this::neighbours)).orElseThrow();
      waiting.remove(next);
      placed.put(next, nanos.getAsLong());
      next.begin();
    }
  }

  private long neighbours(Upload upload) {
    return placed.keySet().stream()
        .filter(other -> other.address().equals(upload.address()))
        .count();
  }
}
