package parley.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import parley.common.config.ProcessKind;

/** Only resources that a process keeps count as growth. */
class GrowthTest {
  private static final int HOST = 2;
  private static final long PID = 100;

  private final Growth growth = new Growth(HOST);

  @Test
  void whatComesAndGoesIsNoGrowth() {
    look(PID, 30, 90);
    look(PID, 40, 120);
    look(PID, 41, 400);
    look(PID, 45, 130);
    assertThat(growth.violations()).isEmpty();
    assertThat(growth.table().toString()).containsPattern("frontend .* 90 / 120 / 400 / 130 [|]\n");
  }

  @Test
  void threadsAndDescriptorsThatStayOpenAreGrowth() {
    look(PID, 30, 90);
    look(PID, 40, 120);
    look(PID, 61, 161);
    assertThat(growth.violations())
        .hasSize(2 * ProcessKind.values().length)
        .contains(
            "the frontend of host 2 has 61 threads, after 40 when it had settled",
            "the frontend of host 2 has 161 descriptors, after 120 when it had settled");
  }

  @Test
  void whatWasReplacedSaysNothing() {
    look(PID, 30, 90);
    look(PID + 1, 30, 90);
    assertThat(growth.violations())
        .contains("the frontend of host 2 was replaced")
        .hasSize(ProcessKind.values().length);
  }

  private void look(long pid, int threads, int descriptors) {
    Map<ProcessKind, HostUse.Held> held = new EnumMap<>(ProcessKind.class);
    for (ProcessKind processKind : ProcessKind.values()) {
      held.put(
          processKind,
          new HostUse.Held(pid, new ServiceProcess.Resources(1_024, threads, descriptors), 512));
    }
    growth.add(new HostUse(held, 2_048, 7));
  }
}
