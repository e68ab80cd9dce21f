package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a process told is durable survives every way of ending it, at any moment; {@link Crash} does
 * the same many times.
 */
@Tag("system")
class KilledWriterTest {

  private static final int KILLS = 9;
  private static final int KILLS_MAX = 100;

  @TempDir Path folder;

  @Test
  void nothingToldToBeDurableIsLostWhenTheWriterIsKilled() throws Exception {
    Crash writers = new Crash(folder, Long.getLong("seed", 1));
    // A process may be killed before it has checked anything, on a busy machine more often.
    while ((writers.kills() < KILLS || writers.checked() <= KILLS / 4)
        && writers.kills() < KILLS_MAX) {
      writers.killNext();
    }
    assertThat(writers.checked())
        .as("processes that came so far as to check: %s", writers)
        .isGreaterThan(KILLS / 4);
  }
}
