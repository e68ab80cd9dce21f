package parley.frontend.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageSummaryTest {
  private static PageSummary of(String html) {
    return PageSummary.of(html.getBytes(UTF_8), "text/html");
  }

  @Test
  void openGraphComesFirst() {
    String plain = "<title>Tea | Shop</title><meta name=Description content='All about tea'>";
    assertThat(of(plain)).isEqualTo(new PageSummary("Tea | Shop", "All about tea", ""));
    assertThat(
            of(
                plain
                    + "<meta property=og:title content=Tea><meta property=og:description content='"
                    + " '><body><meta name=twitter:image content=/tea.jpg>"))
        .isEqualTo(new PageSummary("Tea", "All about tea", "/tea.jpg"));
  }

  @Test
  void titleOfAnIconIsNotThePages() {
    assertThat(of("<body><svg><title>Menu</title></svg>").title()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Grüße, UTF-8, charset=iso-8859-1, ''",
    "„Grüße“, windows-1252, charset=utf-8, <meta charset=utf-8>",
    "„Grüße“, windows-1252, charset=iso-8859-1, ''",
    "Привет, KOI8-R, charset=nonsense, <meta charset=koi8-r>",
    "Привет, windows-1251, charset=utf-8, <meta http-equiv=Content-Type content=charset=cp1251>",
    "日本語, Shift_JIS, charset=\"Shift_JIS\", <meta charset=euc-jp>",
    "Grüße, UTF-16, charset=utf-8, ''"
  })
  void titleSurvivesAWrongCharset(String title, Charset actual, String header, String meta) {
    byte[] page = (meta + "<title>" + title + "</title>").getBytes(actual);
    assertThat(PageSummary.of(page, "text/html; " + header).title()).isEqualTo(title);
  }

  @Test
  void textIsOneLineWithoutControlsOrDirectionMarks() {
    String title =
        "\n a\u202Egpj.exe\u2066\u0007\u2028 &lt;b&gt; می\u200Cرود e" + "\u0301".repeat(50);
    assertThat(of("<title>" + title + "</title>").title())
        .isEqualTo("agpj.exe <b> می\u200Cرود e" + "\u0301".repeat(4));
  }

  @Test
  void longTextEndsBetweenCharacters() {
    assertThat(of("<title>" + "🍵".repeat(100_000)).title()).isEqualTo("🍵".repeat(199) + "…");
  }

  @Test
  void misnestedTagsAreNotExpandedToTheEnd() {
    String open = IntStream.range(0, 500).mapToObj(i -> "<b id=" + i + ">").collect(joining());
    String page = "<title>Tea</title><p>" + open + "<p>x".repeat(200_000);
    assertThat(of(page + "<meta property=og:title content=Late>").title()).isEqualTo("Tea");
    assertThat(of("<title>Tea</title>" + "<div>".repeat(200_000)).title()).isEqualTo("Tea");
  }
}
