package parley.timelineservice.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import parley.testing.Sampled;

/** Searches random schedules for a violation of the rules; a failure tells how to repeat it. */
class SimulationTest {

  private static final int QUICK_RUNS = 50;
  private static final int FIXED_RUNS = 500;
  private static final int FRESH_RUNS = 100;

  static Stream<Arguments> clusters() {
    return Stream.of(arguments(3, 0), arguments(4, 0), arguments(5, 0), arguments(3, 1));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @Sampled
  void safeAndLiveUnderTheFirstSchedules(int voters, int observers) {
    searchFixed(QUICK_RUNS, voters, observers);
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @Tag("simulate")
  void safeUnderEverySearchedScheduleAndLiveAfterIt(int voters, int observers) {
    Tally fixed = searchFixed(FIXED_RUNS, voters, observers);
    for (Tally.Fault fault : Tally.Fault.values()) {
      assertThat(fixed.count(fault)).as(fault + " in all runs").isPositive();
    }
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @Tag("operations")
  void safeAndLiveUnderFreshSchedules(int voters, int observers) {
    search(ThreadLocalRandom.current().longs(FRESH_RUNS), voters, observers);
  }

  private static Tally searchFixed(int runs, int voters, int observers) {
    Tally fixed = search(LongStream.rangeClosed(1, runs), voters, observers);
    assertThat(fixed.slots()).as("slots chosen in all runs").isGreaterThan(30L * runs);
    assertThat(fixed.reads()).as("reads in all runs").isGreaterThan(10L * runs);
    assertThat(fixed.count(Tally.Fault.COMMAND_ABANDONED)).as("abandoned commands").isPositive();
    assertThat(fixed.count(Tally.Fault.STATE_COPIED)).as("state copies").isPositive();
    return fixed;
  }

  private static Tally search(LongStream seeds, int voters, int observers) {
    Tally total = new Tally();
    seeds
        .parallel()
        .forEach(seed -> {
          Tally tally = new Tally();
          new Simulation(seed, voters, observers).run(tally);
          synchronized (total) {
            total.add(tally);
          }
        });
    return total;
  }
}
