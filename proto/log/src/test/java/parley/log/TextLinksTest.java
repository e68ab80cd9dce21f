package parley.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Links, mentions and tags end where people expect, and each user or tag counts once. */
class TextLinksTest {

  private static List<String> examples() throws Exception {
    try (InputStream file = TextLinksTest.class.getResourceAsStream("links.txt")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    }
  }

  /** The page is tested with the same examples. */
  @ParameterizedTest
  @MethodSource("examples")
  void aLinkIsWhatBelongsToItAndNoMore(String example) {
    String[] parts = (example + " ").split(" => ", 2);
    List<TextLinks.Link> links = TextLinks.shown(parts[0], TextLinksTest::user);
    assertThat(links.stream().map(TextLinks.Link::text).collect(Collectors.joining(" ")))
        .isEqualTo(parts[1].strip());
    assertThat(links).allMatch(link -> parts[0].startsWith(link.text(), link.start()));
  }

  private static Optional<String> user(String name) {
    return TextLinks.local(name, "parley.test:8055")
        .filter(
            local -> Set.of("anna-", "tom.").contains(local) || local.matches("\\w+([.-]\\w+)*"));
  }

  @Test
  void aFinalUnderscoreIsPartOfANameUnlessAnotherOneOpensAnEmphasis() {
    assertThat(TextLinks.names("_@mia_")).containsExactly("mia", "mia_");
    assertThat(TextLinks.names("_ask @mia_")).containsExactly("mia_", "mia");
    assertThat(TextLinks.names("snake_case @_bob @mia_")).containsExactly("_bob", "mia_");
  }

  @Test
  void anAddressWithoutASchemeChangesNoStoredTagOrMention() {
    String text = "www.a.example/?#tea&by=@bob";
    assertThat(TextLinks.tags(text)).containsExactly("tea");
    assertThat(TextLinks.mentions(text, Optional::of)).containsExactly("bob");
  }

  @Test
  void theFirstAddressIsAUrl() {
    assertThat(TextLinks.firstAddress("@bob #tea www.a.example/b, http://c.example"))
        .contains("https://www.a.example/b");
    assertThat(TextLinks.firstAddress("http://c.example www.a.example"))
        .contains("http://c.example");
    assertThat(TextLinks.firstAddress("@bob #tea @www.a.example")).isEmpty();
  }

  @Test
  void oneUserAndOneTagCountOnce() {
    String text = "@bob #Tea @Bob #tea @bob #TEA #Cafe\u0301 #café";
    assertThat(TextLinks.names(text)).containsExactly("bob", "Bob");
    assertThat(TextLinks.mentions(text, name -> Optional.of("bob"))).containsExactly("bob");
    assertThat(TextLinks.tags(text)).containsExactly("tea", "café");
  }

  /** In each line, all tags are one. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "#istanbul #İstanbul #ISTANBUL #I\u0307stanbul",
        "#ışık #IŞIK",
        "#strasse #Straße #STRASSE",
        "#οδοσ #Οδος #ΟΔΟΣ",
        "#αθηνα #Αθήνα #ΑΘΗΝΑ #ΑΘΉΝΑ",
        "#ｻｯｶｰ #サッカー",
        "#tea ＃ｔｅａ",
        "#メ〜テレ #メ～テレ",
        "#col·laboració #COL·LABORACIÓ #coŀlaboració"
      })
  void spellingsOfOneTagAreOneTag(String tags) {
    assertThat(TextLinks.tags(tags)).hasSize(1);
  }

  @Test
  void twentyOfEachCount() {
    String text =
        IntStream.range(0, 30).mapToObj(i -> "@u" + i + " #t" + i).collect(Collectors.joining(" "));
    assertThat(TextLinks.mentions(text, Optional::of)).hasSize(20).endsWith("u19");
    assertThat(TextLinks.tags(text)).hasSize(20).endsWith("t19");
  }
}
