package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Three hosts whose clocks can be set, and who hear of each other when the test says so. */
class ClusterClockTest {

  private static final Set<Integer> HOSTS = Set.of(1, 2, 3);
  private static final long NOW = Instant.parse("2026-12-18T19:00:00Z").toEpochMilli();
  private static final long LATE = Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();

  private final long[] showsMs = {0, NOW, NOW + 40, NOW - 50};
  private final ClusterClock[] clocks = {null, start(1), start(2), start(3)};
  private long passedMs;

  /** Each process has begun to count at another time. */
  private ClusterClock start(int host) {
    return new ClusterClock(
        host,
        HOSTS,
        () -> showsMs[host] + passedMs,
        () -> Duration.ofMillis(passedMs).toNanos() + host * 1_000_000_000_000L);
  }

  private void tell(int from, int to) {
    clocks[to].heard(from, clocks[from].clocks());
  }

  private void tellAll() {
    for (int from : HOSTS) {
      HOSTS.stream().filter(to -> to != from).forEach(to -> tell(from, to));
    }
  }

  private void pass(Duration time) {
    passedMs += time.toMillis();
  }

  @Test
  void allHostsTellTheMedian() {
    tellAll();
    pass(Duration.ofHours(3));
    for (int host : HOSTS) {
      assertThat(clocks[host].ms()).isEqualTo(NOW + passedMs);
    }
  }

  @Test
  void oneClockThatIsWrongChangesNothingWhereverItStands() {
    for (long wrong : new long[] {LATE, 0}) {
      showsMs[1] = wrong;
      tellAll();
      pass(Duration.ofSeconds(1));
      for (int host : HOSTS) {
        assertThat(clocks[host].ms() - passedMs).isBetween(NOW - 50, NOW + 40);
      }
    }
  }

  @Test
  void timeStandsStillForASmallStepBack() {
    tellAll();
    long before = clocks[1].ms();
    HOSTS.forEach(host -> showsMs[host] -= 10_000);
    tellAll();
    assertThat(clocks[1].ms()).isEqualTo(before);
    pass(Duration.ofSeconds(11));
    assertThat(clocks[1].ms()).isEqualTo(before + 1_000);
  }

  @Test
  void timeFollowsClocksThatWereAheadAndAreCorrected() {
    showsMs[1] = LATE;
    showsMs[2] = LATE;
    tellAll();
    HOSTS.forEach(host -> assertThat(clocks[host].ms()).isEqualTo(LATE));

    showsMs[1] = NOW;
    tellAll();
    pass(Duration.ofSeconds(1));

    HOSTS.forEach(host -> assertThat(clocks[host].ms()).isEqualTo(NOW + 1_000));
  }

  @Test
  void aSingleHostFollowsItsCorrectedClock() {
    ClusterClock alone = new ClusterClock(1, Set.of(1), () -> showsMs[1], () -> 0);
    showsMs[1] = LATE;
    assertThat(alone.ms()).isEqualTo(LATE);
    showsMs[1] = NOW;
    assertThat(alone.ms()).isEqualTo(NOW);
  }

  /** That would reopen polls, and bring expired tokens back. */
  @Test
  void oneOfTwoKnownClocksDoesNotSetTheTimeBack() {
    tell(2, 1);
    long before = clocks[1].ms();
    showsMs[1] -= Duration.ofHours(10).toMillis();
    assertThat(clocks[1].ms()).isEqualTo(before);
  }

  /** Also one that was started while a host with a good clock was down. */
  @Test
  void theNextPrimaryTellsTheSameTime() {
    showsMs[2] = LATE;
    tellAll();
    long before = clocks[1].ms();
    clocks[3] = start(3);
    tell(2, 3);
    pass(Duration.ofMillis(5));
    assertThat(clocks[3].ms() - before).isBetween(0L, 100L);
  }

  /** Or a host that starts alone with a wrong clock would never get rid of it. */
  @Test
  void whatOneClockShowsAloneIsForgotten() {
    showsMs[1] = LATE;
    assertThat(clocks[1].ms()).isEqualTo(LATE);
    tell(2, 1);
    assertThat(clocks[1].ms()).as("of two the earlier one").isEqualTo(NOW + 40);
    showsMs[1] = 0;
    assertThat(clocks[1].ms()).as("but for one that was never set").isEqualTo(NOW + 40);
  }
}
