package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;

/**
 * Decides when a dead process may be started again. The more often it dies right after a start, the
 * longer the pause. For one thread.
 */
final class RestartBackoff {
  private static final Logger log = LoggerFactory.getLogger(RestartBackoff.class);

  private final Path file;
  private final LongSupplier uptimeMs;

  /** A record that could not be written, and is newer than the file. */
  private Optional<RestartRecord> unwritten = Optional.empty();

  /**
   * Counts the deaths of a process, in a file that all its monitors read. A monitor may die as
   * often as the process does, and must not begin to count again.
   *
   * @param startedMs when the process was last started, in milliseconds of the machine's
   *     {@linkplain ProcessTable#uptimeMillis uptime}
   * @param deathsInARow how often it has died without a long life in between
   * @param restartMs after its death: when it may be started again; {@link #ALIVE} before
   * @param starts how often it was started since the machine was
   */
  record RestartRecord(long startedMs, int deathsInARow, long restartMs, int starts) {
    /**
     * A process that lives so long has shown that it can live, however slow its start was. A
     * process that is killed every 30 s lives a little less than that, and must get no pause.
     */
    static final Duration LONG = Duration.ofSeconds(20);

    private static final long ALIVE = 0;
    private static final Pattern FORM =
        Pattern.compile(
            "started (\\d{1,13}) deaths (\\d{1,9}) restart (\\d{1,13}) starts (\\d{1,9})");

    /** Creates the record of a first start, or of a start by a person. */
    static RestartRecord first(long nowMs, int starts) {
      return new RestartRecord(nowMs, 0, ALIVE, starts);
    }

    /** Reads the file. Returns nothing if it is missing or not whole. */
    static Optional<RestartRecord> read(Path file) {
      return new HintFile(file)
          .read(FORM)
          .map(found ->
              new RestartRecord(
                  Long.parseLong(found.group(1)),
                  Integer.parseInt(found.group(2)),
                  Long.parseLong(found.group(3)),
                  Integer.parseInt(found.group(4))));
    }

    void write(Path file) throws IOException {
      new HintFile(file)
          .write(
              "started %d deaths %d restart %d starts %d"
                  .formatted(startedMs, deathsInARow, restartMs, starts));
    }

    /** Returns the record of a start now. */
    RestartRecord next(long nowMs) {
      return new RestartRecord(nowMs, deathsInARow, ALIVE, starts + 1);
    }

    /**
     * Returns the record after a death, with the end of the pause. If the death is known, returns
     * the same record.
     */
    RestartRecord ended(long nowMs, Backoff backoff) {
      if (restartMs != ALIVE) {
        return this;
      }
      boolean livedLong = nowMs - startedMs >= LONG.toMillis();
      int deaths = livedLong ? 1 : deathsInARow + 1;
      // Repair a single death at once.
      long pauseMs = deaths == 1 ? 0 : backoff.afterMs(deaths - 1);
      return new RestartRecord(startedMs, deaths, nowMs + pauseMs, starts);
    }
  }

  RestartBackoff(Path file, LongSupplier uptimeMs) {
    this.file = file;
    this.uptimeMs = uptimeMs;
  }

  /**
   * Records that the process is about to be started. If the start fails, that counts as a death.
   */
  void begun() {
    long nowMs = uptimeMs.getAsLong();
    keep(record(nowMs).next(nowMs));
  }

  /** Records a start by a person, who has looked after the fault. */
  void begunAnew() {
    long nowMs = uptimeMs.getAsLong();
    keep(RestartRecord.first(nowMs, record(nowMs).starts() + 1));
  }

  /** Returns how long ago the process was last started, as far as is known. */
  Duration lived() {
    long nowMs = uptimeMs.getAsLong();
    return Duration.ofMillis(nowMs - record(nowMs).startedMs());
  }

  /** Records a death, once. Returns how long the process must not be started yet. */
  Duration pause(Backoff backoff) {
    long nowMs = uptimeMs.getAsLong();
    RestartRecord restartRecord = record(nowMs);
    RestartRecord ended = restartRecord.ended(nowMs, backoff);
    if (!ended.equals(restartRecord)) {
      keep(ended);
    }
    long leftMs = ended.restartMs() - nowMs;
    return Duration.ofMillis(Math.max(0, Math.min(leftMs, backoff.longestMs())));
  }

  // Ignores a start time later than now. It comes from before the last reboot, because uptime
  // starts at 0 again.
  private RestartRecord record(long nowMs) {
    return unwritten
        .or(() -> RestartRecord.read(file))
        .filter(restartRecord -> restartRecord.startedMs() <= nowMs)
        .orElse(RestartRecord.first(0, 0));
  }

  private void keep(RestartRecord restartRecord) {
    try {
      restartRecord.write(file);
      unwritten = Optional.empty();
    } catch (IOException e) {
      log.debug("{} cannot be written: {}", file, e.getMessage());
      unwritten = Optional.of(restartRecord);
    }
  }
}
