package parley.frontend.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SheetTextTest {
  @ParameterizedTest
  @ValueSource(ints = {'\n', '\r', '\f', 0x0B, 0x85, 0x2028, 0x2029})
  void aTitleEndsAtAnyLineBreak(int lineBreak) {
    String text = "Match" + Character.toString(lineBreak) + "Bring boots";
    assertThat(SheetText.title(text, "")).isEqualTo("Match");
  }
}
