package parley.frontend.preview;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageSummaryTest {
  private static final WebUrl PAGE = url("https://tea.test/shop/green");

  private static WebUrl url(String text) {
    return WebUrl.parse(text).orElseThrow();
  }

  private static PageSummary of(String html) throws IOException {
    return PageSummary.of(PAGE, html.getBytes(UTF_8), "text/html");
  }

  @Test
  void openGraphComesFirst() throws IOException {
    String plain = "<title>Tea | Shop</title><meta name=Description content='All about tea'>";
    assertThat(of(plain)).isEqualTo(new PageSummary("Tea | Shop", "All about tea", List.of()));
    assertThat(
            of(
                plain
                    + "<meta property=og:title content=Tea><meta property=og:description content='"
                    + " '><body><meta name=twitter:image content=/tea.jpg>"))
        .isEqualTo(
            new PageSummary("Tea", "All about tea", List.of(url("https://tea.test/tea.jpg"))));
  }

  @Test
  void titleOfAnIconIsNotThePages() throws IOException {
    assertThat(of("<body><svg><title>Menu</title></svg>").title()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Grüße, UTF-8, '', ''",
    "„Grüße“, windows-1252, '', <meta charset=windows-1252>",
    "„Grüße“, windows-1252, charset=windows-1252, <meta charset=utf-8>",
    "Привет, KOI8-R, charset=nonsense, <meta charset=koi8-r>",
    "Привет, windows-1251, '', <meta http-equiv=Content-Type content=charset=cp1251>",
    "日本語, Shift_JIS, charset=\"Shift_JIS\", <meta charset=euc-jp>",
    "Café, windows-1252, charset=latin1, ''",
    "Grüße, UTF-16, charset=utf-8, ''"
  })
  void markComesBeforeTheHeaderAndThatBeforeMetaTags(
      String title, Charset actual, String header, String meta) throws IOException {
    byte[] page = (meta + "<title>" + title + "</title>").getBytes(actual);
    assertThat(PageSummary.of(PAGE, page, "text/html; " + header).title()).isEqualTo(title);
  }

  @ParameterizedTest
  @ValueSource(strings = {"utf-8", "iso-8859-14", "nonsense"})
  void charsetThatCannotBeDecodedGivesNoGarbage(String label) {
    byte[] page = "<title>Grüße</title>".getBytes(ISO_8859_1);
    assertThatIOException()
        .isThrownBy(() -> PageSummary.of(PAGE, page, "text/html; charset=" + label))
        .withMessageContaining("cannot decode");
  }

  @ParameterizedTest
  @ValueSource(strings = {"charset=a b", "charset=", "charset", "charset=\"", "charset=ü;;=", ""})
  void malformedHeaderIsIgnored(String header) throws IOException {
    byte[] page = "<title>Grüße</title>".getBytes(UTF_8);
    assertThat(PageSummary.of(PAGE, page, "text/html; " + header).title()).isEqualTo("Grüße");
  }

  /** Each character of {@code bytes} stands for one byte. */
  @ParameterizedTest
  @CsvSource({
    "Schulfest für alle, Kuchen f\u00C3, '', Kuchen f",
    "Schulfest für alle, Kuchen f\u00C3..., charset=utf-8, Kuchen f...",
    "Schulfest, Kuchen \u00E2\u0082, charset=utf-8, Kuchen",
    "Schulfest für alle, K\u00E4se, charset=utf-8, Kse",
    "Schulfest für alle, K\u00EF\u00BF\u00BDse, '', Kse"
  })
  void damagedDescriptionLeavesTheRestIntact(
      String title, String bytes, String header, String shown) throws IOException {
    byte[] page =
        Bytes.concat(
            ("<title>" + title + "</title>").getBytes(UTF_8),
            ("<meta name=description content='" + bytes + "'>").getBytes(ISO_8859_1));
    assertThat(PageSummary.of(PAGE, page, "text/html; " + header))
        .isEqualTo(new PageSummary(title, shown, List.of()));
  }

  @Test
  void tagsAtTheEndOfALongBodyCount() throws IOException {
    String body = "<body>" + "<div><a href=/x>Tea</a></div>".repeat(10_000);
    assertThat(of(body + "<title>Tea</title>").title()).isEqualTo("Tea");
  }

  @Test
  void picturesAreResolvedAgainstTheBaseAndLimited() throws IOException {
    String page =
        """
        <meta name=twitter:image content=//cdn.test/bird.png>
        <meta name=twitter:image:src content=fifth.png>
        <meta property=og:image content=logo.svg>
        <meta property=og:image content=data:image/png,x>
        <meta property=og:image content=" logo.png ">
        <meta property=og:image:url content=logo.png>
        <meta property=og:image:secure_url content=/secure.png>
        <base target=_top><base href=../files/><base href=/second/>
        """;
    assertThat(of(page).pictures())
        .map(WebUrl::toString)
        .containsExactly(
            "https://tea.test/secure.png",
            "https://tea.test/files/logo.svg",
            "https://tea.test/files/logo.png",
            "https://cdn.test/bird.png");
  }

  @Test
  void textIsOneLineWithoutControlsOrDirectionMarks() throws IOException {
    String title =
        "\n a\u202Egpj.exe\u2066\u0007\u2028 &lt;b&gt; می\u200Cرود e" + "\u0301".repeat(50);
    assertThat(of("<title>" + title + "</title>").title())
        .isEqualTo("agpj.exe <b> می\u200Cرود e" + "\u0301".repeat(4));
  }

  @Test
  void longTextEndsBetweenCharacters() throws IOException {
    assertThat(of("<title>" + "🍵".repeat(100_000)).title()).isEqualTo("🍵".repeat(199) + "…");
  }

  @Test
  void copiedAttributesCountAgainstALimit() throws IOException {
    String attributes = IntStream.range(0, 500).mapToObj(i -> " a" + i).collect(joining());
    String open =
        IntStream.range(0, 12).mapToObj(i -> "<b id=" + i + attributes + ">").collect(joining());
    String page = "<title>Tea</title><p>" + open + "x</p>" + "<p>x</p>".repeat(100);
    assertThat(of(page + "<meta property=og:title content=Late>").title()).isEqualTo("Tea");
  }

  @Test
  void misnestedTagsAreNotExpandedToTheEnd() throws IOException {
    String open = IntStream.range(0, 500).mapToObj(i -> "<b id=" + i + ">").collect(joining());
    String page = "<title>Tea</title><p>" + open + "<p>x".repeat(200_000);
    assertThat(of(page + "<meta property=og:title content=Late>").title()).isEqualTo("Tea");
    assertThat(of("<title>Tea</title>" + "<div>".repeat(200_000)).title()).isEqualTo("Tea");
  }
}
