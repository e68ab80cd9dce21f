package parley.timelineservice.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.log.Outcome;

/** Random commands in each log format have the outcomes, changes and hashes of release 1.4. */
@Tag("exhaustive")
class ReleasedRulesTest {
  private static final int KINDS_IN_RELEASE = 58;

  @Test
  void randomCommandsReplayAsInTheRelease() throws IOException {
    List<String> released =
        Resources.readLines(Resources.getResource("released/1.4/random-hashes.txt"), UTF_8);
    List<String[]> templates = RandomCommands.templates();
    Set<String> reached = new TreeSet<>();
    for (int seed = 0; seed < RandomCommands.SEEDS; seed++) {
      RandomCommands commands = new RandomCommands(templates, seed);
      assertThat(commands.hash(seed))
          .as("to see the slot, compare the output of RandomCommands %d in both builds", seed)
          .isEqualTo(released.get(seed));
      reached.addAll(commands.reached);
    }
    assertThat(reached).noneMatch(result -> result.startsWith("failure"));
    assertThat(reached)
        .filteredOn(it -> it.matches(".*(Executed.outcome=DONE|Registered|FormatRaised).*"))
        .hasSize(KINDS_IN_RELEASE);
    assertThat(Outcome.values())
        .allMatch(outcome -> reached.stream().anyMatch(it -> it.endsWith("=" + outcome)));
  }
}
