package parley.acceptance.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A text tells its number, unless it was altered. */
class PostTextTest {
  @Test
  void textsTellTheirNumberAndKeepWithinTheLimit() {
    boolean foreign = false;
    for (int number = 0; number < 10_000; number++) {
      String text = PostText.of(number);
      int bytes = text.getBytes(StandardCharsets.UTF_8).length;
      assertThat(PostText.numberOf(text)).isEqualTo(number);
      assertThat(bytes).isLessThanOrEqualTo(4_096);
      foreign |= bytes != text.length();
    }
    assertThat(foreign).isTrue();
  }

  @Test
  void whateverIsAlteredTellsNone() {
    String text = PostText.of(12);
    for (String altered :
        new String[] {
          "",
          "#",
          "#x",
          "#x .",
          "12 .",
          "#12",
          "#1234567890 .",
          "# 12 .",
          text + " ",
          "1" + text,
          text.replace("12", "13"),
          text.substring(0, text.length() - 1)
        }) {
      assertThat(PostText.numberOf(altered)).as(altered).isEqualTo(-1);
    }
  }
}
