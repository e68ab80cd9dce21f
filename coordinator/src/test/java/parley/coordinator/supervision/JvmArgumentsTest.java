package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;

/**
 * A process's heap follows the machine, and its compiler its kind, unless an operator sets them.
 */
class JvmArgumentsTest {
  @Test
  void onlyALargeTimelineServiceIsTunedForLargeState() {
    assertThat(JvmArguments.timelineMemory(320, 65_536))
        .containsExactlyInAnyOrder(
            "-XX:+UseSerialGC", "-Xmx320m", "-Xmn24m", "-XX:MaxDirectMemorySize=128m");
    assertThat(JvmArguments.timelineMemory(0, 4_096))
        .containsExactlyInAnyOrder("-XX:+UseG1GC", "-Xmx1024m", "-XX:MaxDirectMemorySize=128m");
    assertThat(JvmArguments.timelineMemory(0, 16_384))
        .contains(
            "-XX:+UseG1GC",
            "-Xmx4096m",
            "-Xms48m",
            "-XX:MaxNewSize=128m",
            "-XX:MaxTenuringThreshold=1")
        .noneMatch(flag -> flag.contains("Inline"));
    assertThat(JvmArguments.timelineMemory(4_096, 8_192))
        .contains("-XX:+UseG1GC", "-Xmx4096m", "-Xmn128m", "-XX:MaxTenuringThreshold=1")
        .contains("-XX:C1MaxInlineSize=60", "-Xms4096m");
    assertThat(JvmArguments.timelineMemory(4_096, 2_048))
        .filteredOn(flag -> flag.startsWith("-Xms"))
        .containsExactly("-Xms48m");
  }

  @Test
  void onlyFrontendsAndTimelineServicesUseTheOptimizingCompiler() {
    Path home = Path.of("/parley");
    assertThat(Settings.defaults().usesC2()).isTrue();
    for (ProcessKind kind : List.of(ProcessKind.FRONTEND, ProcessKind.TIMELINE_SERVICE)) {
      assertThat(JvmArguments.compilerFlags(kind, true, false, home))
          .containsExactly("@/parley/scripts/jvm/c2.options");
      assertThat(JvmArguments.compilerFlags(kind, false, true, home)).isEmpty();
    }
    assertThat(JvmArguments.compilerFlags(ProcessKind.COORDINATOR, true, true, home)).isEmpty();
  }

  @Test
  void onlyAFrontendPostponesTheOptimizingCompilerForACrowd() {
    Path home = Path.of("/parley");
    assertThat(JvmArguments.compilerFlags(ProcessKind.FRONTEND, true, true, home))
        .containsExactly("@/parley/scripts/jvm/c2.options", "@/parley/scripts/jvm/crowd.options");
    assertThat(JvmArguments.compilerFlags(ProcessKind.TIMELINE_SERVICE, true, true, home))
        .containsExactly("@/parley/scripts/jvm/c2.options");
  }

  @Test
  void aSmallMachineHasASmallFrontend() {
    assertThat(JvmArguments.frontendMemory(0, 2_048))
        .containsExactlyInAnyOrder(
            "-XX:+UseSerialGC", "-Xmx320m", "-Xmn24m", "-XX:MaxDirectMemorySize=128m");
  }

  @Test
  void aLargeMachineGivesASixteenthUpToALimit() {
    assertThat(JvmArguments.frontendMemory(0, 20_480))
        .contains("-XX:+UseSerialGC", "-Xmx1280m", "-XX:MaxDirectMemorySize=512m");
    assertThat(JvmArguments.frontendMemory(2_048, 8_192)).contains("-XX:+UseG1GC");
    assertThat(JvmArguments.frontendMemory(0, 1 << 20)).contains("-Xmx4096m");
  }

  @Test
  void theSettingWinsInBothDirections() {
    assertThat(JvmArguments.frontendMemory(320, 65_536)).contains("-Xmx320m");
    assertThat(JvmArguments.frontendMemory(8_000, 16_384)).contains("-Xmx8000m");
  }
}
