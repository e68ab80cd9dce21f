package parley.frontend.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguageTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          de-CH,en;q=0.9           | GERMAN
          en;q=0.5, AR-eg ; q=0.8  | ARABIC
          ja,tr;q=0.7,en;q=0.7     | TURKISH
          en-US,fr                 | ENGLISH
          es_MX                    | SPANISH
          de;q=0                   | ENGLISH
          -,;,de;q=x,*,fr;q=0.1    | FRENCH
          den                      | ENGLISH
          en-XA                    | PSEUDO
          """)
  void theBestAcceptedLanguageWins(String header, Language expected) {
    assertThat(Language.accepted(header)).isEqualTo(expected);
  }

  @Test
  void everyCatalogueIsOfferedAndLoads() {
    assertThat(new File("src/main/resources/parley/frontend/web/i18n").list())
        .filteredOn(name -> name.endsWith(".json"))
        .containsExactlyInAnyOrderElementsOf(
            Language.offered().stream().map(tag -> tag + ".json").toList());
    assertThat(Language.values()).allMatch(language -> language.script().endsWith("};\n"));
  }

  @Test
  void aMissingKeyIsEnglishAndItsValuesStayText() {
    Text text = Text.of("test|<b>{a}</b> <i> {b}", "<b>$1{b}", 2);
    assertThat(text.in(Language.GERMAN)).isEqualTo("<b><b>$1{b}</b> <i> 2");
    assertThat(text.html(Language.GERMAN))
        .isEqualTo(
            "<b><bdi translate=\"no\">&lt;b&gt;$1{b}</bdi></b> &lt;i&gt; <bdi"
                + " translate=\"no\">2</bdi>");
  }

  @Test
  void rightToLeftIsolatesValuesButLeavesPostsAlone() {
    assertThat(Text.of("test|{a}!", "bob").in(Language.ARABIC)).isEqualTo("\u2068bob\u2069!");
    assertThat(Text.verbatim("a|{b}").in(Language.ARABIC)).isEqualTo("a|{b}");
  }
}
