package parley.timelineservice.primary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import parley.timelineservice.primary.FromFrontend.Claim;
import parley.timelineservice.primary.FromFrontend.Held;
import parley.timelineservice.primary.FromFrontend.Hello;
import parley.timelineservice.primary.FromFrontend.Release;
import parley.timelineservice.primary.ToFrontend.Claimed;
import parley.timelineservice.primary.ToFrontend.IsHeld;
import parley.timelineservice.primary.ToFrontend.Released;

/** Single decisions; {@link PresenceTrackerRandomTest} mixes them all, with streams that break. */
class PresenceTrackerTest {

  private final RecordingStream one = new RecordingStream("frontend 1");
  private final RecordingStream two = new RecordingStream("frontend 2");
  private final RecordingStream three = new RecordingStream("frontend 3");
  private PresenceTracker presence = new PresenceTracker(Set.of());
  private long nowMs = 1_000_000;

  private void hello(RecordingStream stream, int host, boolean complete, String... names) {
    presence.onHello(stream, new Hello(host, 100 + host, List.of(names), complete, false, 0, 0));
  }

  private void connect(RecordingStream stream, int host, String... names) {
    presence.opened(stream);
    hello(stream, host, true, names);
  }

  /** At the first frontend; the others are connected. */
  private void annIsOnline() {
    connect(one, 1, "ann");
    connect(two, 2);
    connect(three, 3);
  }

  private void claim(RecordingStream stream, long id, String name) {
    presence.onClaim(stream, new Claim(id, name, false));
  }

  private long askedOn(RecordingStream stream) {
    List<ToFrontend> heard = stream.heard();
    assertThat(heard).singleElement().isInstanceOf(IsHeld.class);
    return ((IsHeld) heard.get(0)).id();
  }

  /** The frontend is asked whether it holds a name, and says so. */
  private void isAskedAndSays(RecordingStream stream, boolean held) {
    presence.onHeld(stream, new Held(askedOn(stream), held));
  }

  private void pass(long ms) {
    for (long end = nowMs + ms; nowMs < end; ) {
      nowMs += 50;
      presence.tick(nowMs);
    }
  }

  @Test
  void freeNameIsGrantedAndItsHolderDecidesOnFurtherClaims() {
    connect(one, 1);
    connect(two, 2);
    claim(one, 7, "ann");
    assertThat(one.heard()).containsExactly(new Claimed(7, true));
    claim(two, 1, "ann");
    assertThat(two.heard()).isEmpty();
    isAskedAndSays(one, true);
    assertThat(two.heard()).containsExactly(new Claimed(1, false));
    claim(two, 2, "ann");
    isAskedAndSays(one, false);
    assertThat(two.heard()).containsExactly(new Claimed(2, true));
    assertThat(presence.onlineNames()).isEqualTo(1);
  }

  @Test
  void holderWhoseStreamBreaksOrThatReleasesLosesTheNameAtOnce() {
    annIsOnline();
    claim(two, 1, "ann");
    presence.closed(one);
    assertThat(two.heard()).containsExactly(new Claimed(1, true));
    claim(three, 1, "ann");
    askedOn(two);
    presence.onRelease(two, new Release(9, "ann"));
    assertThat(two.heard()).containsExactly(new Released(9));
    assertThat(three.heard()).containsExactly(new Claimed(1, true));
    presence.onRelease(two, new Release(10, "ann"));
    assertThat(two.heard()).as("though it is not held").containsExactly(new Released(10));
    assertThat(presence.onlineNames()).isEqualTo(1);
  }

  @Test
  void silentHolderLosesTheNameAfterASecond() {
    annIsOnline();
    pass(50);
    claim(two, 1, "ann");
    long question = askedOn(one);
    pass(950);
    assertThat(two.heard()).isEmpty();
    pass(50);
    assertThat(two.heard()).containsExactly(new Claimed(1, true));

    presence.onHeld(one, new Held(question, true));
    assertThat(two.heard()).isEmpty();
    assertThat(presence.onlineNames()).isEqualTo(1);
  }

  @Test
  void pauseOfThePrimaryItselfIsNobodysSilence() {
    annIsOnline();
    pass(50);
    claim(two, 1, "ann");
    nowMs += 60_000;
    presence.tick(nowMs);
    assertThat(two.heard()).isEmpty();
    isAskedAndSays(one, true);
    assertThat(two.heard()).containsExactly(new Claimed(1, false));
  }

  @Test
  void joinIsAlwaysGrantedAndRecordedAsAnotherHolder() {
    annIsOnline();
    presence.onClaim(two, new Claim(4, "ann", true));
    assertThat(two.heard()).containsExactly(new Claimed(4, true));
    assertThat(one.heard()).isEmpty();
    assertThat(presence.onlineNames()).isEqualTo(2);

    claim(three, 1, "ann");
    isAskedAndSays(one, false);
    assertThat(three.heard()).isEmpty();
    isAskedAndSays(two, true);
    assertThat(three.heard()).containsExactly(new Claimed(1, false));
  }

  @Test
  void newPrimaryWaitsForAllExpectedFrontendsBeforeItJudges() {
    presence = new PresenceTracker(Set.of(1, 2));
    connect(two, 2);
    claim(two, 1, "ann");
    claim(two, 2, "bob");
    presence.onClaim(two, new Claim(3, "cid", true));
    assertThat(two.heard()).containsExactly(new Claimed(3, true));

    presence.opened(one);
    hello(one, 1, false, "ann");
    assertThat(two.heard()).isEmpty();
    hello(one, 1, true, "dan");
    assertThat(two.heard()).containsExactly(new Claimed(2, true));
    isAskedAndSays(one, true);
    assertThat(two.heard()).containsExactly(new Claimed(1, false));
  }

  @Test
  void newPrimaryWaitsForSilentFrontendsOnlySoLong() {
    presence = new PresenceTracker(Set.of(1, 2));
    connect(two, 2);
    claim(two, 1, "ann");
    pass(1_500);
    assertThat(two.heard()).isEmpty();
    pass(50);
    assertThat(two.heard()).containsExactly(new Claimed(1, true));
  }

  @Test
  void newestStreamOfAFrontendReplacesItsOlderOne() {
    connect(one, 1, "ann", "bob");
    connect(three, 3);
    claim(three, 1, "ann");
    claim(three, 2, "bob");
    assertThat(one.heard()).hasSize(2);

    connect(two, 1, "ann");
    assertThat(one.closed()).contains("host 1").contains("another stream");
    assertThat(three.heard()).containsExactly(new Claimed(2, true));
    isAskedAndSays(two, true);
    assertThat(three.heard()).containsExactly(new Claimed(1, false));
    presence.closed(one);
    assertThat(presence.onlineNames()).isEqualTo(2);
  }

  @Test
  void oneStreamOfEachFrontendMayBeAboutToSayWhatItHolds() {
    connect(one, 1, "ann");
    for (RecordingStream stream : List.of(two, three)) {
      presence.opened(stream);
      hello(stream, 1, false, "bob");
    }
    assertThat(two.closed()).contains("another stream");
    assertThat(one.closed()).as("before the next one has said everything").isNull();
    hello(three, 1, true, "ann");
    assertThat(one.closed()).contains("another stream");
    assertThat(presence.onlineNames()).isEqualTo(2);
  }

  @Test
  void namesAreBoundedPerStream() {
    connect(one, 1);
    presence.opened(two);
    for (int i = 0; i <= PresenceTracker.NAMES_MAX; i++) {
      presence.onClaim(one, new Claim(i, "user" + i, true));
      hello(two, 2, false, "user" + i);
    }
    for (RecordingStream stream : List.of(one, two)) {
      assertThat(stream.closed()).isNull();
      hello(stream, 1, true);
      assertThat(stream.closed()).contains("100000 names");
    }
    assertThat(presence.onlineNames()).isZero();
  }

  @Test
  void claimsUnderWayAreBoundedPerStream() {
    presence = new PresenceTracker(Set.of(1, 2));
    connect(two, 2);
    for (int id = 0; id < PresenceTracker.PENDING_CLAIMS_MAX; id++) {
      claim(two, id, "user" + id);
    }
    assertThat(two.closed()).isNull();
    claim(two, -1, "one too many");
    assertThat(two.closed()).contains("10000 claims");
    connect(one, 1);
    pass(2_000);
    assertThat(two.heard()).isEmpty();
    assertThat(presence.onlineNames()).isZero();
  }
}
