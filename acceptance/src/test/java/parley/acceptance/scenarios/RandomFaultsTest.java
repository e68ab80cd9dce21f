package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.Fault.Kind;

/** Random faults keep their distance, reach every target, and repeat with their seed. */
class RandomFaultsTest {
  private static final int MANY = 2_000;
  private static final OptionalInt NONE = OptionalInt.empty();

  @Test
  void neverTwoWithin30Seconds() {
    RandomFaults faults = new RandomFaults(new Random(1), true, NONE);
    for (int i = 0; i < MANY; i++) {
      RandomFaults.Planned planned = faults.next();
      assertThat(planned.rest()).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
      assertThat(planned.fault().kind() == Kind.UNPLUG).isEqualTo(!planned.lasts().isZero());
    }
  }

  @Test
  void everyProcessAndEveryInterfaceGetsItsTurn() {
    RandomFaults faults = new RandomFaults(new Random(2), true, NONE);
    Set<String> names = new HashSet<>();
    IntStream.range(0, MANY).forEach(i -> names.add(faults.next().fault().name()));
    assertThat(names).hasSize(9 + 9 + 3);
  }

  @Test
  void interfacesAreDownForAMomentOrForUpToAMinute() {
    RandomFaults faults = new RandomFaults(new Random(6), true, NONE);
    List<Duration> down =
        IntStream.range(0, MANY)
            .mapToObj(i -> faults.next().lasts())
            .filter(lasts -> !lasts.isZero())
            .toList();
    assertThat(down).anyMatch(lasts -> lasts.compareTo(Duration.ofSeconds(2)) < 0);
    assertThat(down).anyMatch(lasts -> lasts.compareTo(Duration.ofSeconds(58)) > 0);
    assertThat(down).allMatch(lasts -> lasts.compareTo(Duration.ofSeconds(60)) <= 0);
  }

  @Test
  void sameSeedGivesTheSameFaults() {
    RandomFaults one = new RandomFaults(new Random(3), true, NONE);
    RandomFaults other = new RandomFaults(new Random(3), true, NONE);
    for (int i = 0; i < MANY; i++) {
      assertThat(one.next()).isEqualTo(other.next());
    }
  }

  @Test
  void noProcessOfTheSparedHostIsHitAndAllElseIsTheSame() {
    RandomFaults all = new RandomFaults(new Random(5), true, NONE);
    RandomFaults sparing = new RandomFaults(new Random(5), true, OptionalInt.of(2));
    for (int i = 0; i < MANY; i++) {
      RandomFaults.Planned planned = all.next();
      RandomFaults.Planned other = sparing.next();
      if (planned.fault().process() != null && planned.fault().host() == 2) {
        assertThat(other.fault().kind()).isEqualTo(planned.fault().kind());
        assertThat(other.fault().host()).isNotEqualTo(2);
      } else {
        assertThat(other).isEqualTo(planned);
      }
    }
  }

  @Test
  void withoutWiresNoInterfaceGoesDown() {
    RandomFaults faults = new RandomFaults(new Random(4), false, NONE);
    for (int i = 0; i < MANY; i++) {
      assertThat(faults.next().fault().kind()).isNotEqualTo(Kind.UNPLUG);
    }
  }
}
