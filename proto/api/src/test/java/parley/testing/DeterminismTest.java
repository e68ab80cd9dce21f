package parley.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ServerSocket;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies the rule to sample tests, which are abstract so that JUnit never runs them. */
class DeterminismTest {
  abstract static class Direct {
    @Test
    void sleeps() throws Exception {
      Thread.sleep(1);
    }

    @Test
    void polls() {
      Awaitility.await().until(() -> true);
    }

    @Test
    void waits() throws Exception {
      new CompletableFuture<>().get(1, TimeUnit.SECONDS);
    }

    @Test
    @Timeout(1)
    void hasTimeout() {}

    @Test
    void readsClock() {
      assertThat(Instant.now()).isNotNull();
    }

    @Test
    void listens() throws Exception {
      new ServerSocket(0).close();
    }

    @Test
    void forks() throws Exception {
      new ProcessBuilder("true").start();
    }

    @Test
    void schedules() {
      Executors.newSingleThreadScheduledExecutor().shutdown();
    }

    @Test
    void draws() {
      new Random().nextInt();
    }
  }

  @Test
  void findsEachKindOfHazard() {
    assertThat(check(new Determinism(), Direct.class))
        .map(line -> line.split(" in ")[0])
        .containsExactlyInAnyOrder(
            "Direct.sleeps: SLEEP",
            "Direct.polls: TIMED_WAIT",
            "Direct.waits: TIMED_WAIT",
            "Direct.hasTimeout: TIMED_WAIT",
            "Direct.readsClock: CLOCK",
            "Direct.listens: SOCKET",
            "Direct.forks: CHILD_PROCESS",
            "Direct.schedules: THREAD_OR_TIMER",
            "Direct.draws: FRESH_SEED");
  }

  static class RealClock implements LongSupplier {
    static long read(String... labels) {
      return System.nanoTime() + labels.length;
    }

    @Override
    public long getAsLong() {
      return read();
    }
  }

  static class SubClock extends RealClock {}

  interface Start {
    long NANOS = RealClock.read();
  }

  abstract static class Indirect {
    abstract void use(LongSupplier clock);

    static LongStream source() {
      return LongStream.of(RealClock.read());
    }

    @Test
    void lambda() {
      use(() -> RealClock.read("a"));
    }

    @Test
    void reference() {
      use(RealClock::read);
    }

    @Test
    void callback() {
      use(new SubClock());
    }

    @Test
    void inherited() {
      SubClock.read();
    }

    @Test
    void constant() {
      use(() -> Start.NANOS);
    }

    @ParameterizedTest
    @MethodSource
    void source(long nanos) {}
  }

  @Test
  void followsCallsThroughHelpers() {
    assertThat(check(new Determinism(), Indirect.class))
        .hasSize(6)
        .allMatch(line -> line.endsWith("RealClock.read > System.nanoTime"))
        .contains("Indirect.lambda: CLOCK in Indirect.lambda > RealClock.read > System.nanoTime");
  }

  interface Empty {
    @Test
    default void empty() {}
  }

  interface Setup {
    @BeforeEach
    default void setUp() {
      RealClock.read();
    }
  }

  abstract static class WithSetup implements Setup, Empty {}

  abstract static class WithField implements Empty {
    final LongSupplier clock = System::nanoTime;
  }

  @Test
  void followsFixturesOfInheritedTests() {
    assertThat(check(new Determinism(), WithSetup.class, WithField.class))
        .containsExactly(
            "WithField.empty: CLOCK in WithField.<init> > System.nanoTime",
            "WithSetup.empty: CLOCK in Setup.setUp > RealClock.read > System.nanoTime");
  }

  abstract static class Clean {
    @Test
    void seeded() {
      new Random(1).nextLong(TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    @Tag("operations")
    void tagged() {
      RealClock.read();
    }
  }

  @Tag("system")
  abstract static class Tagged extends Direct {
    @Test
    @Tag("operations")
    void sidePath() {}
  }

  @Test
  void acceptsSeededAndTaggedTests() {
    assertThat(check(new Determinism(), Clean.class, Tagged.class)).isEmpty();
  }

  abstract static class Slow {
    @Test
    @Tag("exhaustive")
    void search() {
      RealClock.read();
    }

    @ParameterizedTest
    @Sampled
    void matrix() {
      RealClock.read();
    }
  }

  @Test
  void slowTestsMustBeDeterministicToo() {
    assertThat(check(new Determinism(), Slow.class))
        .map(line -> line.split(" in ")[0])
        .containsExactly("Slow.matrix: CLOCK", "Slow.search: CLOCK");
  }

  @Tag("exhaustive")
  abstract static class Scenarios {
    @Test
    @Sampled
    void mainPath() {
      RealClock.read();
    }

    @Test
    @Tag("system")
    void inRealTime() {
      RealClock.read();
    }
  }

  @Test
  void anExhaustiveClassMayHaveSamplesAndSystemTests() {
    assertThat(check(new Determinism(), Scenarios.class))
        .map(line -> line.split(" in ")[0])
        .containsExactly("Scenarios.mainPath: CLOCK");
  }

  abstract static class Mistagged {
    @Test
    @Tag("system")
    @Tag("operations")
    void both() {}

    @Test
    @Tag("sytsem")
    void misspelled() {}
  }

  @Test
  void requiresExactlyOneTarget() {
    assertThat(check(new Determinism(), Mistagged.class))
        .hasSize(2)
        .allMatch(line -> line.contains("has the tags"));
  }

  @Test
  void exceptionsApplyOnlyToWhatTheyNameAndMustBeUsed() {
    Determinism rule =
        new Determinism().allow("DeterminismTest$RealClock.read", "sample").allow("Gone", "old");
    assertThat(check(rule, Indirect.class, WithField.class))
        .containsExactly(
            "WithField.empty: CLOCK in WithField.<init> > System.nanoTime",
            "Gone: remove this unused exception (old)");
  }

  @Test
  void modulesCanForbidMore() {
    assertThat(check(new Determinism().forbid("TimeUnit.toNanos"), Clean.class))
        .containsExactly("Clean.seeded: FORBIDDEN in Clean.seeded > TimeUnit.toNanos");
  }

  private static List<String> check(Determinism rule, Class<?>... samples) {
    return rule.violations(List.of(samples)).stream()
        .map(line -> line.replace("DeterminismTest$", ""))
        .toList();
  }
}
