package parley.frontend.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.cost.Work.Unit;
import parley.log.Command;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.values.Followees;

/** The meter sees the cheapest ways to scan a community, and ignores the fake storage's scans. */
class WorkMeterTest {
  /** Stands for production code. */
  private static final class Scans {
    static long run(String how, List<String> names) {
      return switch (how) {
        case "loop" -> loop(names);
        case "lambda" -> names.removeIf(name -> name.length() > 9) ? 1 : 0;
        case "stream" -> names.stream().filter(String::isEmpty).count();
        case "copy" -> List.copyOf(names).size();
        case "array" -> names.toArray().length;
        default -> names.stream().limit(20).filter(String::isEmpty).count();
      };
    }

    private static long loop(List<String> names) {
      long chars = 0;
      for (String name : names) {
        chars += name.length();
      }
      return chars;
    }
  }

  private static Work measure(String how, int size) throws Exception {
    List<String> names = new ArrayList<>(Collections.nCopies(size, "ann"));
    return MeteredLoader.call(() -> WorkMeter.measure(() -> Scans.run(how, names)), Scans.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"loop", "lambda", "stream", "copy", "array"})
  void aScanGrowsAndIsNamed(String how) throws Exception {
    assertThat(measure(how, RequestCostTest.LARGE).growthSince(measure(how, RequestCostTest.SMALL)))
        .singleElement()
        .asString()
        .contains("STEPS", "Scans.", "+" + (RequestCostTest.LARGE - RequestCostTest.SMALL));
  }

  @Test
  void aPageCostsTheSameAtBothSizes() throws Exception {
    assertThat(measure("page", RequestCostTest.LARGE))
        .isEqualTo(measure("page", RequestCostTest.SMALL));
  }

  @Test
  void theFakeStorageCostsWhatItReturns() throws Exception {
    Work work =
        MeteredLoader.call(() -> {
          MemoryTimeline timeline = new MemoryTimeline();
          timeline.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
          for (int i = 0; i < 100; i++) {
            timeline.commit(new Command.Post(i < 3 ? "ann" : "bob", "hello", 0, 0, false));
          }
          TimelineReads reads = timeline.reads();
          TimelineReads.Selection byAnn =
              TimelineReads.Selection.newest(Followees.only(0), reads.appliedIndex(), 20);
          return WorkMeter.measure(() -> reads.posts(byAnn));
        });

    assertThat(work.total(Unit.STORAGE_READS)).isEqualTo(3);
    assertThat(work.total(Unit.STEPS)).isZero();
  }
}
