package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import parley.timelineservice.replica.PeerCheck;

/** Host 1 chooses the log's format for the voters 1 to 3 and the observer 4 (R18). */
class CommonFormatTest {

  private static final int NEW = 7;
  private static final int OLD = 6;

  private final PeerCheck primary = host(1, NEW);

  @Test
  void aNewLogWaitsForEveryVoterButForNoAbsentObserver() {
    hears(2, NEW);
    assertThat(primary.commonFormat(true)).isZero();
    hears(3, NEW);
    assertThat(primary.commonFormat(true)).isEqualTo(NEW);
  }

  @Test
  void aNewLogRespectsAnOlderObserverThatRuns() {
    hears(2, NEW);
    hears(3, NEW);
    hears(4, OLD);
    assertThat(primary.commonFormat(true)).isEqualTo(OLD);
  }

  @Test
  void anUpgradeWaitsForAnAbsentObserverAndNamesIt() {
    hears(2, NEW);
    hears(3, NEW);
    assertThat(primary.commonFormat(false)).isZero();
    assertThat(primary.delayedUpgrade(OLD).orElseThrow())
        .startsWith("the features of log format 7 wait for host 4: ");

    hears(4, NEW);
    assertThat(primary.commonFormat(false)).isEqualTo(NEW);
    assertThat(primary.delayedUpgrade(OLD)).isEmpty();
  }

  @Test
  void anAbsentHostIsNotBlamedIfTheFormatCouldNotRiseAnyway() {
    hears(2, NEW);
    assertThat(primary.delayedUpgrade(NEW)).isEmpty();
    hears(3, OLD);
    assertThat(primary.delayedUpgrade(OLD)).isEmpty();
  }

  @Test
  void anyHostHoldsTheFormatUntilItHasItsBackup() {
    PeerCheck second = host(2, NEW);
    second.offerFormat(OLD);
    primary.objection(second.introduction());
    hears(3, NEW);
    hears(4, NEW);
    assertThat(primary.commonFormat(false)).isEqualTo(OLD);

    second.offerFormat(NEW + 1);
    primary.objection(second.introduction());
    assertThat(primary.commonFormat(false)).isEqualTo(NEW);
    primary.offerFormat(OLD);
    assertThat(primary.commonFormat(false)).isEqualTo(OLD);
  }

  private void hears(int other, int format) {
    assertThat(primary.objection(host(other, format).introduction())).isEmpty();
  }

  static PeerCheck host(int host, int format) {
    return new PeerCheck(
        host,
        10L * host,
        new TreeSet<>(List.of(1, 2, 3)),
        new TreeSet<>(List.of(4)),
        0,
        format,
        new FakePast(),
        (why, cause) -> {
          throw new AssertionError(why, cause);
        });
  }
}
