package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import parley.log.EntryCodec;
import parley.timelineservice.replica.FormatAgreement;
import parley.timelineservice.replica.PeerCheck;

/** Host 1 chooses the log's format for the voters 1 to 3 and the observer 4 (R18). */
class CommonFormatTest {

  private static final int NEW = EntryCodec.FORMAT;
  private static final int OLD = EntryCodec.FLOOR_FORMAT;
  private static final int ANCIENT = 25;

  private final PeerCheck primary = host(1, NEW);
  private final FormatAgreement formats = primary.formats();

  @Test
  void aNewLogWaitsForEveryVoterButForNoAbsentObserver() {
    hears(2, NEW);
    assertThat(formats.commonFormat(0, true)).isEqualTo(OLD);
    hears(3, NEW);
    assertThat(formats.commonFormat(0, true)).isEqualTo(NEW);
  }

  @Test
  void aNewLogRespectsAnOlderObserverThatRuns() {
    hears(2, NEW);
    hears(3, NEW);
    hears(4, OLD);
    assertThat(formats.commonFormat(0, true)).isEqualTo(OLD);
  }

  @Test
  void anUpgradeWaitsForAnAbsentObserverAndNamesIt() {
    hears(2, NEW);
    hears(3, NEW);
    assertThat(formats.commonFormat(OLD, false)).isEqualTo(OLD);
    assertThat(formats.delays(OLD, true))
        .singleElement()
        .asString()
        .startsWith("the features of log format " + NEW + " wait for host 4: ");

    hears(4, NEW);
    assertThat(formats.commonFormat(OLD, false)).isEqualTo(NEW);
    assertThat(formats.delays(OLD, true)).isEmpty();
  }

  @Test
  void anAbsentHostIsNotBlamedIfTheFormatCouldNotRiseAnyway() {
    hears(2, NEW);
    assertThat(formats.delays(NEW, true)).isEmpty();
    hears(3, OLD);
    assertThat(formats.delays(OLD, true)).isEmpty();
  }

  @Test
  void anyHostHoldsTheFormatUntilItHasItsBackup() {
    PeerCheck second = host(2, NEW);
    second.formats().awaitBackup(OLD);
    primary.objection(second.introduction());
    hears(3, NEW);
    hears(4, NEW);
    assertThat(formats.commonFormat(OLD, false)).isEqualTo(OLD);

    second.formats().onBackupMade();
    primary.objection(second.introduction());
    assertThat(formats.commonFormat(OLD, false)).isEqualTo(NEW);
    formats.awaitBackup(OLD);
    assertThat(formats.commonFormat(OLD, false)).isEqualTo(OLD);
  }

  @Test
  void olderDataRisesToTheFloorAfterOneBackupAndWithoutAbsentHosts() {
    PeerCheck second = host(2, NEW);
    formats.awaitBackup(ANCIENT);
    second.formats().awaitBackup(ANCIENT);
    primary.objection(second.introduction());
    assertThat(formats.commonFormat(ANCIENT, false)).isEqualTo(ANCIENT);
    assertThat(formats.delays(ANCIENT, true))
        .singleElement()
        .asString()
        .contains("serves nobody", "--skip-for-upgrade");

    second.formats().onBackupMade();
    primary.objection(second.introduction());
    assertThat(formats.commonFormat(ANCIENT, false)).isEqualTo(OLD);
  }

  @Test
  void aHostWithoutBackupsWaitsOnlyForOneThatMakesThem() {
    hears(2, NEW);
    assertThat(formats.commonFormat(ANCIENT, false)).isEqualTo(OLD);

    PeerCheck third = host(3, NEW);
    third.formats().awaitBackup(ANCIENT);
    primary.objection(third.introduction());
    hears(4, NEW);
    assertThat(formats.commonFormat(ANCIENT, false)).isEqualTo(ANCIENT);
  }

  @Test
  void aHostThatIsTwoReleasesBehindIsRefusedWithTheSteps() {
    assertThat(primary.objection(host(2, OLD - 1).introduction()).orElseThrow())
        .contains("host 2 is more than one release behind", "stop all hosts, install");
    hears(3, NEW);
    assertThat(formats.commonFormat(ANCIENT, false)).isEqualTo(OLD);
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
