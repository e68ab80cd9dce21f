package parley.common.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stranger's text cannot steer a terminal, and normal text stays the same. */
class PrintableTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tabs\tand 'quotes' \\ \uFFFD",
        "Tiếng Việt, Jörg, A\u030Angstro\u0308m",
        "שָׁלוֹם עוֹלָם, السَّلَامُ عَلَيْكُمْ",
        "ཧཱུྃ เพื่อน हिन्दी",
        "\uD83D\uDC69\u200D\uD83D\uDE80 \u2764\uFE0F 1\uFE0F\u20E3"
      })
  void normalTextStaysTheSame(String text) {
    assertThat(Printable.of(text)).isEqualTo(text);
    assertThat(Printable.json(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        0, '\n', '\r', 0x1B, 0x7F, 0x85, 0x9B, 0x2028, 0x2029, 0x202A, 0x202E, 0x2066, 0x2069
      })
  void controlCharactersAreReplacedAndEscapedInJson(int c) {
    String text = "a" + (char) c + "b";
    assertThat(Printable.of(text)).isEqualTo("a\uFFFDb");
    assertThat(Printable.json(text)).isEqualTo("a\\u%04Xb".formatted(c));
  }

  @Test
  void marksCoverNeitherOtherLinesNorWhatStandsBefore() {
    assertThat(Printable.of("a" + "\u0301".repeat(500) + "b\u0301"))
        .isEqualTo("a" + "\u0301".repeat(8) + "\uFFFD".repeat(492) + "b\u0301");
    assertThat(Printable.of("\u20DDa")).isEqualTo("\uFFFDa");
    assertThat(Printable.json("\uD834\uDD67a")).isEqualTo("\\uD834\\uDD67a");
  }
}
