package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.Backoff;
import parley.coordinator.supervision.RestartBackoff.RestartRecord;

/** Pauses between restarts grow while a process dies young, and end after a long life. */
class RestartBackoffTest {
  private static final Duration SHORT = Duration.ofSeconds(1);

  private final Backoff backoff = new Backoff(250, 10_000, new Random(1));
  private long uptimeMs = 1_000_000;
  private Path file;

  @BeforeEach
  void nameFile(@TempDir Path folder) {
    file = folder.resolve("role.life");
  }

  @Test
  void processThatIsKilledEveryThirtySecondsIsRestartedAtOnce() {
    for (int death = 1; death < 10; death++) {
      assertThat(deathAfter(watcher(), Duration.ofSeconds(29))).isZero();
    }
  }

  @Test
  void whatHasLivedIsRestartedAtOnce() {
    RestartBackoff restartBackoff = watcher();
    for (int death = 1; death < 10; death++) {
      assertThat(deathAfter(restartBackoff, RestartRecord.LONG)).isZero();
    }
  }

  @Test
  void pausesGoOnGrowingWhereEachWatcherDiesTooAndEndWithALongLife() {
    assertThat(deathAfter(watcher(), SHORT)).isZero();
    assertThat(deathAfter(watcher(), SHORT)).isPositive();
    Duration third = deathAfter(watcher(), SHORT);
    deathAfter(watcher(), SHORT);
    assertThat(deathAfter(watcher(), SHORT)).isGreaterThan(third);
    assertThat(deathAfter(watcher(), RestartRecord.LONG)).isZero();
  }

  @Test
  void oneDeathIsCountedOnceHoweverManyLookAtIt() {
    RestartBackoff first = watcher();
    deathAfter(first, SHORT);
    Duration pause = deathAfter(first, SHORT);
    uptimeMs += pause.toMillis() / 2;
    assertThat(watcher().pause(backoff)).isEqualTo(pause.minusMillis(pause.toMillis() / 2));
    uptimeMs += pause.toMillis();
    assertThat(watcher().pause(backoff)).isZero();
    assertThat(RestartRecord.read(file).orElseThrow().deathsInARow()).isEqualTo(2);
  }

  @Test
  void whoeverStartsItByHandBeginsAnew() {
    for (int death = 1; death < 10; death++) {
      deathAfter(watcher(), SHORT);
    }
    int starts = RestartRecord.read(file).orElseThrow().starts();
    watcher().begunAnew();
    assertThat(RestartRecord.read(file).orElseThrow().starts()).isEqualTo(starts + 1);
    uptimeMs += SHORT.toMillis();
    assertThat(watcher().pause(backoff)).isZero();
  }

  @Test
  void aTimeBeforeTheMachineWasStartedIsOfNoAccount() throws IOException {
    new RestartRecord(uptimeMs + 1, 9, uptimeMs + 100_000, 10).write(file);
    assertThat(watcher().pause(backoff)).isZero();
  }

  @Test
  void pausesGrowAlsoWhereNothingCanBeWritten() throws IOException {
    Files.createDirectory(file);
    RestartBackoff restartBackoff = watcher();
    assertThat(deathAfter(restartBackoff, SHORT)).isZero();
    assertThat(deathAfter(restartBackoff, SHORT)).isPositive();
  }

  @Test
  void lifeIsWhatItWasWhenWrittenLongAndThenShort() throws IOException {
    RestartRecord restartRecord =
        new RestartRecord(9_999_999_999_999L, 999_999_999, 9_999_999_999_999L, 999_999_999);
    restartRecord.write(file);
    assertThat(RestartRecord.read(file)).contains(restartRecord);
    RestartRecord.first(1, 1).write(file);
    assertThat(RestartRecord.read(file)).contains(RestartRecord.first(1, 1));
    Files.writeString(file, "started 1 deaths");
    assertThat(RestartRecord.read(file)).isEmpty();
  }

  @Test
  void uptimeGoesOn() {
    long before = ProcessTable.uptimeMillis();
    assertThat(before).isPositive();
    assertThat(ProcessTable.uptimeMillis()).isGreaterThanOrEqualTo(before);
  }

  private RestartBackoff watcher() {
    return new RestartBackoff(file, () -> uptimeMs);
  }

  private Duration deathAfter(RestartBackoff watcher, Duration life) {
    watcher.begun();
    uptimeMs += life.toMillis();
    assertThat(watcher.lived()).isEqualTo(life);
    return watcher.pause(backoff);
  }
}
