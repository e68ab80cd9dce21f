package parley.timelineservice.app;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.JoinProgress;
import parley.timelineservice.rpc.StateDownload;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.StateImport;

/**
 * Fills a vacant data folder with a voter's state before the replica starts (R19). It asks each
 * voter once, and the primary last. If none gives a whole copy, the folder stays vacant, and the
 * replica founds a cluster or copies the log (R15).
 *
 * @param voters all but this host
 */
record StateCopy(
    Collection<Integer> voters,
    Downloads downloads,
    LongSupplier incarnations,
    Consumer<JoinProgress> progress) {
  /** A shorter log is replayed within seconds, and then its indexes are complete, too. */
  static final long COMMANDS_MIN = 200_000;

  private static final Logger log = LoggerFactory.getLogger(StateCopy.class);

  /** Opens a {@link StateDownload}. */
  interface Downloads {
    StateSource from(int host, long incarnation, boolean fromPrimary);
  }

  private record Attempt(int host, boolean fromPrimary) {}

  void fill(DatabaseFile file) {
    Deque<Attempt> attempts = new ArrayDeque<>();
    voters.forEach(host -> attempts.add(new Attempt(host, false)));
    while (!attempts.isEmpty()) {
      Attempt attempt = attempts.remove();
      try {
        copy(attempt, file);
        log.info("The state of host {} is copied and verified", attempt.host());
        return;
      } catch (StateDownload.IsPrimary e) {
        if (!attempt.fromPrimary()) {
          attempts.add(new Attempt(attempt.host(), true));
        }
      } catch (StorageFailure | IOException e) {
        log.warn("The state of host {} cannot be used: {}", attempt.host(), e.getMessage());
      } catch (StateSource.Unavailable e) {
        log.info("The state of host {} is not copied: {}", attempt.host(), e.getMessage());
      }
    }
  }

  private void copy(Attempt attempt, DatabaseFile file) throws IOException {
    long incarnation = incarnations.getAsLong();
    JoinMeter meter = new JoinMeter("copying the state of host " + attempt.host());
    try (StateSource source = downloads.from(attempt.host(), incarnation, attempt.fromPrimary())) {
      StateImport.run(
          file,
          incarnation,
          source,
          (done, total) -> progress.accept(meter.at(done, total, System.nanoTime())));
    }
  }
}
