package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalQrCodeTest {
  @Test
  void eachLineHasTwoRowsInsideALightMargin() {
    assertThat(TerminalQrCode.lines(List.of("110", "101", "011")))
        .containsExactly("       ", "  █▀▄  ", "   ▀▀  ", "       ");
  }
}
