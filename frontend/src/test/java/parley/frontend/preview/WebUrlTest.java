package parley.frontend.preview;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebUrlTest {
  private static WebUrl url(String text) {
    return WebUrl.parse(text).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "HTTPS://Example.ORG., https://example.org/",
    "https://example.org/Straße?a=b|c#ü, https://example.org/Stra%C3%9Fe?a=b%7Cc#%C3%BC",
    "http://example.org/100%/a%20b, http://example.org/100%25/a%20b",
    "https://\u0430pple.example/, https://xn--pple-43d.example/",
    "https://MÜLLER.example/, https://xn--mller-kva.example/",
    "https://mu\u0308ller.example/, https://xn--mller-kva.example/",
    "https://xn--strae-oqa.müller.example/, https://xn--strae-oqa.xn--mller-kva.example/",
    "https://class_5b.example:8443/, https://class_5b.example:8443/",
    "https://example.org/@bank.example, https://example.org/@bank.example"
  })
  void urlBecomesAsciiAndShowsItsTrueHost(String written, String normal) {
    assertThat(url(written)).hasToString(normal);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://bank.example@evil.example/",
        "https://bank.example\uFF20evil.example/",
        "https://evil.example\\.bank.example/",
        "https://evil.example\uFF0F.bank.example/",
        "https://evil.example%2f.bank.example/",
        "https://straße.example/",
        "https://STRA\u1E9EE.example/",
        "https://βόλος.example/",
        "https://نامه\u200Cای.example/",
        "https://a\u17B4b.example/",
        "http://010.010.010.010/",
        "http://0x7f.1/",
        "http://2130706433/",
        "http://example.org:65536/",
        "ftp://example.org/",
        "javascript:alert(1)",
        "https://example.org/\uD800"
      })
  void ambiguousUrlIsRefused(String written) {
    assertThat(WebUrl.parse(written)).isEmpty();
  }

  @Test
  void lengthCountsAfterEscaping() {
    assertThat(WebUrl.parse("https://example.org/" + "ü".repeat(400))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "?page=2, https://example.org/a/b?page=2#top",
    "../c d, https://example.org/c%20d#top",
    "..\\c?d\\e, https://example.org/c?d%5Ce#top",
    "\\\\other.example\\c, https://other.example/c#top",
    "//other.example/#end, https://other.example/#end"
  })
  void redirectIsResolvedAsInABrowser(String location, String target) {
    assertThat(url("https://example.org/a/b#top").redirect(location)).contains(url(target));
  }

  @Test
  void subdomainsAreOneSite() {
    assertThat(url("https://a.b.example.co.uk/").site()).isEqualTo("example.co.uk");
  }
}
