package parley.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SearchQueryTest {
  private static boolean finds(String query, String text) {
    return SearchQuery.parse(query, true).matches(List.of(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cafe|Café",
        "مدرسه|مدرسة",
        "مستشفي|مستشفى",
        "كتاب|کتاب",
        "5|٥",
        "۵|५",
        "café|cafe",
        "lodzi|Łodzi",
        "елка|Ёлка",
        "كتب|كَتَبَ",
        "שלום|שָׁלוֹם",
        "#video|#vidéo",
        "can't|can’t",
        "can´t|can't",
        "e-mail|e\u2011mail",
        "aufgaben|Hausauf\u00ADgaben",
        "abc|ＡＢＣ",
        "東京|東京都",
        "สวัสดี|สวัสดีครับ",
        "❤\uFE0F|I ❤ it",
        "strasse|STRAẞE",
        "viet|Việt",
        "istanbul|İstanbul",
        "rabbit?|the rabbit",
        "lapin ?|le lapin",
        "from:ann, \"\" rabbit|rabbit",
        "(rabbit)|rabbit",
        "\"white rabbit\"|the white\n  rabbit",
        "“white rabbit”?|white rabbit",
        "„white rabbit“|white rabbit",
        "« lapin blanc »|lapin blanc",
        "\"white rabbit|rabbit white",
        ":)|fine :)",
        "before:lunch|before:lunch",
        "during:2026-02-30|during:2026-02-30"
      })
  void findsOtherSpellings(String pair) {
    String[] parts = pair.split("\\|", 2);
    assertThat(finds(parts[0], parts[1])).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"white rabbit\"|rabbit white",
        "が|か",
        "ไม่|ไม",
        "कु|क",
        "하|한",
        "c++|c",
        "in:berlin|rabbit",
        "?|rabbit",
        "\"\"|rabbit",
        "\u200B|rabbit",
        "#tea|tea",
        "before:lunch|rabbit"
      })
  void keepsDifferencesThatMatter(String pair) {
    String[] parts = pair.split("\\|", 2);
    assertThat(finds(parts[0], parts[1])).isFalse();
  }

  @Test
  void phraseDoesNotSpanTwoTexts() {
    assertThat(SearchQuery.parse("\"a b\"", false).matches(List.of("a", "b"))).isFalse();
    assertThat(SearchQuery.parse("a b", false).matches(List.of("a", "b"))).isTrue();
  }

  @Test
  void datesAreWholeDaysInUtc() {
    long day = 86_400_000;
    SearchQuery between = SearchQuery.parse("after:1970-01-01 before:1970-01-03", true);
    for (SearchQuery query : List.of(between, SearchQuery.parse("during:1970-01-02", true))) {
      assertThat(List.of(query.sinceMs(), query.untilMs())).containsExactly(day, 2 * day - 1);
      assertThat(query.terms()).isEmpty();
    }
  }

  @Test
  void operatorsAreWordsUnlessAskedFor() {
    assertThat(SearchQuery.parse("from:me", false).terms()).containsExactly("FROM:ME");
    assertThat(SearchQuery.parse("\"from:me\"", true).terms()).containsExactly("FROM:ME");
    assertThat(SearchQuery.parse("from:me from:@bob@example.org", true).authors("ann"))
        .containsExactly("ann", "BOB");
  }

  @Test
  void findsPeople() {
    assertThat(SearchQuery.forNames("jose")).accepts("José").rejects("Jo Se");
    assertThat(SearchQuery.forNames("田中太郎")).accepts("田中\u3000太郎");
    assertThat(SearchQuery.forNames("@jm1")).accepts("jm1");
  }

  @Test
  void findsWhateverTheReleasedMatcherFinds() {
    Random random = new Random(1);
    int[] letters =
        "aiIİıéeßάαё東かが한 .?-'’(ﬁＡ😀\u0301\u0307\u3099\u200D\u064E\u0643".codePoints().toArray();
    for (int run = 0; run < 20_000; run++) {
      int[] text = random.ints(6, 0, letters.length).map(i -> letters[i]).toArray();
      String words = new String(text, random.nextInt(3), 1 + random.nextInt(4));
      String whole = new String(text, 0, text.length);
      if (new WordMatcher(words).test(whole)) {
        assertThat(finds(words, whole)).as("%s in %s", words, whole).isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "has:poll, true",
    "has:link, true",
    "is:reply, false",
    "is:sensitive, false",
    "has:media, false",
    "has:video, false",
    "has:quote, false",
    "language:en, true",
    "language:de, false",
    "before:1970-01-01, false",
    "after:1969-12-31, true",
    "during:1970-01-01, true"
  })
  void negationSelectsTheOtherPosts(String operator, boolean matches) {
    More english = new More(More.NONE.message().toBuilder().setLanguage("en-GB").build());
    Command.Post post =
        new Command.Post("ann", "Concert https://example.org", 0, 0, false)
            .with(english.withPoll(new Poll(List.of("Yes", "No"), false, false, 1)));

    for (String sign : List.of("", "+", "-")) {
      SearchQuery query = SearchQuery.parse("concert in:all -in:library " + sign + operator, true);
      assertThat(query.terms()).containsExactly("CONCERT");
      assertThat(query.matches(post)).as(sign).isEqualTo(matches != sign.equals("-"));
    }
  }

  @Test
  void hasQuoteFindsAQuote() {
    More quoting = new More(More.NONE.message().toBuilder().setQuoteOf(7).build());
    Command.Post post = new Command.Post("ann", "Concert", 0, 0, false).with(quoting);
    assertThat(SearchQuery.parse("concert has:quote", true).matches(post)).isTrue();
  }

  @Test
  void postWithoutALanguageFitsAny() {
    assertThat(
            SearchQuery.parse("language:en -language:de", true)
                .matches(new Command.Post("ann", "Concert", 0, 0, false)))
        .isTrue();
  }
}
