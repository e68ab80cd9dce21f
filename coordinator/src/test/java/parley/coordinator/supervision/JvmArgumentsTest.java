package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A frontend's heap follows the machine, unless an operator sets it. */
class JvmArgumentsTest {
  @Test
  void aSmallMachineHasASmallFrontend() {
    assertThat(JvmArguments.frontendMemory(0, 2_048))
        .containsExactlyInAnyOrder(
            "-XX:+UseSerialGC", "-Xmx320m", "-Xmn24m", "-XX:MaxDirectMemorySize=128m");
  }

  @Test
  void aLargeMachineGivesASixteenthUpToALimit() {
    assertThat(JvmArguments.frontendMemory(0, 20_480))
        .contains("-XX:+UseG1GC", "-Xmx1280m", "-XX:MaxDirectMemorySize=512m");
    assertThat(JvmArguments.frontendMemory(0, 1 << 20)).contains("-Xmx4096m");
  }

  @Test
  void theSettingWinsInBothDirections() {
    assertThat(JvmArguments.frontendMemory(320, 65_536)).contains("-Xmx320m");
    assertThat(JvmArguments.frontendMemory(8_000, 16_384)).contains("-Xmx8000m");
  }
}
