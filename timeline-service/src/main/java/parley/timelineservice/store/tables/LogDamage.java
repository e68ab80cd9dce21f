package parley.timelineservice.store.tables;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.log.DamagedBatch;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Collects the damaged batches that reads have met, and decides whether work continues without
 * them. Only a single host tolerates them: in a cluster, a failure lets another host give the whole
 * answer. Thread-safe.
 */
public final class LogDamage {

  /** Work that reads the log. It may return null. */
  public interface Read<T, E extends Exception> {
    T run() throws E;
  }

  private final Map<Long, StorageFailure> byOffset = new LinkedHashMap<>();
  private Consumer<StorageFailure> listener = early -> {};
  private volatile boolean tolerated;

  LogDamage() {}

  /** Lets erasures, indexes and pages skip damaged batches from now on. */
  public void tolerate() {
    tolerated = true;
  }

  /**
   * Runs a read that its caller can do without.
   *
   * @return empty if it returns null, or meets tolerated damage, of which the listener hears
   */
  public <T, E extends Exception> Optional<T> skipping(Read<T, E> read) throws E {
    try {
      return Optional.ofNullable(read.run());
    } catch (StorageFailure e) {
      requireTolerated(e);
      return Optional.empty();
    }
  }

  void requireTolerated(StorageFailure failure) {
    if (!tolerated || DamagedBatch.causeOf(failure).isEmpty()) {
      throw failure;
    }
  }

  /** Sets the listener, which hears once of each batch, also of earlier ones. It must not throw. */
  public synchronized void onFound(Consumer<StorageFailure> only) {
    listener = only;
    byOffset.values().forEach(only);
  }

  /** Returns whether any read has met a damaged batch since the start. */
  public synchronized boolean isFound() {
    return !byOffset.isEmpty();
  }

  /** Fails as a read of a damaged batch does, if any read has met one since the start. */
  public synchronized void requireNone() {
    if (isFound()) {
      throw found(byOffset.keySet().iterator().next());
    }
  }

  /** Notes the batch at this offset, and returns the failure for its reader. */
  synchronized StorageFailure found(long offset) {
    String where = "%s is damaged at byte %d".formatted(BatchFile.NAME, offset);
    StorageFailure failure =
        new StorageFailure(StorageFailure.Damage.LOG, where, new DamagedBatch(where));
    if (byOffset.putIfAbsent(offset, failure) == null) {
      listener.accept(failure);
    }
    return failure;
  }
}
