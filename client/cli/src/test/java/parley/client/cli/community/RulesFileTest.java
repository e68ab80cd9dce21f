package parley.client.cli.community;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules are read as people write and save them, and each keeps the number that it has there. */
class RulesFileTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Be kind\nNo ads for cafés",
        "\uFEFFBe kind\r\n\r\n  No ads for cafés \r\n",
        "\uFEFF1. Be kind\r\n2. No ads for cafés\r\n",
        "1)\tBe kind\n\n2)\u00A0No ads\n   for cafés\n",
        " 1.Be kind\r(2) No ads for cafés",
        "- Be kind\n• No ads\n  for cafés\n"
      })
  void allUsualFormsMeanTheSame(String text) throws Exception {
    assertThat(read(text, UTF_8)).containsExactly("Be kind", "No ads for cafés");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\uFEFF", " \t\r\n\n", "\uFEFF\u00A0\u3000\n", " \uFEFF\n\u200B"})
  void fileThatLooksEmptyHasNoRules(String text) throws Exception {
    assertThat(read(text, UTF_8)).isEmpty();
    assertThat(read(text, UTF_16)).isEmpty();
  }

  @Test
  void readsUtf16WithAMark() throws Exception {
    assertThat(read("1. Sé amable\r\n", UTF_16)).containsExactly("Sé amable");
  }

  @Test
  void missingAndEmptyNumbersAreRulesThatWereGivenUp() throws Exception {
    assertThat(read("2. Be kind\n3.\n5. No ads", UTF_8))
        .containsExactly("", "Be kind", "", "", "No ads");
  }

  @Test
  void ruleMayBeginWithANumberThatIsNotItsOwn() throws Exception {
    List<String> rules = List.of("3 warnings at most", "1.5 m apart", "22:00 is bedtime");
    assertThat(read(String.join("\n", rules), UTF_8)).isEqualTo(rules);
  }

  @Test
  void mistakesAreNamedWithTheirLine() {
    assertThatThrownBy(() -> read("Our rules\n1. Be kind", UTF_8))
        .hasMessageContaining("rules.txt, line 1: this line has no number");
    assertThatThrownBy(() -> read("1. Be kind\n\n1. No ads", UTF_8))
        .hasMessageEndingWith("line 3: the number is 1; use 2 or more");
    assertThatThrownBy(() -> read("0. Be kind", UTF_8)).hasMessageEndingWith("use 1 or more");
    assertThatThrownBy(() -> read("Be kind\nNo cafés", ISO_8859_1))
        .hasMessageContaining("line 2: this is not UTF-8");
    assertThatThrownBy(() -> read("Be kind", UTF_16LE)).hasMessageContaining("rules.txt: this is");
    assertThatThrownBy(() -> RulesFile.read(folder)).hasMessageContaining("is no file with rules");
  }

  private List<String> read(String text, Charset encoding) throws Exception {
    return RulesFile.read(Files.write(folder.resolve("rules.txt"), text.getBytes(encoding)));
  }
}
