package parley.timelineservice.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.timelineservice.traces.BrokenCore;

/** The simulator's checks are seen to fail: each broken variant is caught within its runs. */
class BrokenVariantsTest {

  private static final Set<String> CHECKS =
      Set.of(
          "agreement",
          "promises",
          "commits",
          "decisions",
          "leaders",
          "reads",
          "history",
          "liveness",
          "disk",
          "core");

  @Test
  @Tag("simulate")
  void eachIsCaughtWithinItsRuns() {
    assertCaught(Variant.all());
  }

  @Test
  @Tag("system")
  void eachCheckCatchesItsFirstVariant() {
    Map<String, Variant> firstByCheck = new TreeMap<>();
    Variant.all().forEach(variant -> firstByCheck.putIfAbsent(variant.caught().check(), variant));

    assertCaught(List.copyOf(firstByCheck.values()));
  }

  private static void assertCaught(List<Variant> variants) {
    List<String> missed =
        variants.parallelStream()
            .map(BrokenVariantsTest::missed)
            .filter(each -> !each.isEmpty())
            .toList();
    assertThat(missed).as("variants that were not caught, and what was noticed instead").isEmpty();
  }

  /** Empty if the variant is caught. */
  private static String missed(Variant variant) {
    Variant.Caught caught = variant.caught();
    try {
      Map<?, ?> noticed =
          (Map<?, ?>)
              new BrokenCore(variant.mutation())
                  .run(
                      BrokenSearch.class,
                      caught.check(),
                      caught.runs(),
                      caught.hosts(),
                      caught.seed());
      System.out.println(variant + ": " + noticed);
      return noticed.containsKey(caught.check()) ? "" : variant + ": " + noticed;
    } catch (IOException | ReflectiveOperationException e) {
      throw new AssertionError(variant.toString(), e);
    }
  }

  /** Only {@code make simulate} runs them all, so a change of the core could outdate one unseen. */
  @Test
  void eachFitsItsSources() throws IOException {
    for (Variant variant : Variant.all()) {
      assertThat(BrokenCore.sources(variant.mutation())).as("%s", variant).isNotEmpty();
    }
  }

  @Test
  void everyRuleAndEveryCheckHasOne() {
    Set<String> rules = new TreeSet<>();
    Set<String> checks = new TreeSet<>();
    Variant.all().forEach(variant -> rules.add(variant.rule()));
    Variant.all().forEach(variant -> checks.add(variant.caught().check()));
    assertThat(rules)
        .containsAll(
            IntStream.rangeClosed(1, 16).mapToObj(n -> "R" + n).collect(Collectors.toList()))
        .contains("R19");
    assertThat(checks).containsExactlyInAnyOrderElementsOf(CHECKS);
  }
}
