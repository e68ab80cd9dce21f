package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostListCheckTest {
  @Test
  void nameAndItsAddressAreOneMachine() {
    assertThat(HostListCheck.isSameMachine("127.0.0.1", "localhost")).isTrue();
    assertThat(HostListCheck.isSameMachine("localhost", "127.0.0.1")).isTrue();
    assertThat(HostListCheck.isSameMachine("localhost", "127.0.0.9")).isFalse();
  }
}
