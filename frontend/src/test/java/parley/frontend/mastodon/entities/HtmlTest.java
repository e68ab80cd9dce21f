package parley.frontend.mastodon.entities;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A user's text becomes HTML with links, and never any other markup. */
class HtmlTest {
  private static final String LINK =
      "<a href=\"%s\" rel=\"nofollow noopener noreferrer\" target=\"_blank\""
          + " translate=\"no\">%s</a>";

  @Test
  void textIsTextWhateverItSays() {
    assertThat(of("<script>alert('&amp;')</script>\r\n\"two\"\n\nfour"))
        .isEqualTo(
            "<p>&lt;script&gt;alert(&#39;&amp;amp;&#39;)&lt;/script&gt;<br />&quot;two&quot;"
                + "<br /><br />four</p>");
    assertThat(of("")).isEmpty();
  }

  @Test
  void addressesAndNamesAreLinks() {
    String address = "https://a.example/?b=1&amp;c=(2)/&#39;x";
    assertThat(of("see (https://a.example/?b=1&c=(2)/'x), @al.ice-1. or mail b@c.example"))
        .isEqualTo(
            "<p>see ("
                + LINK.formatted(address, address)
                + "), <a href=\"http://host1:8055/@al.ice-1\" class=\"u-url mention\""
                + " translate=\"no\">@al.ice-1</a>. or mail b@c.example</p>");
  }

  @Test
  void anAddressWithoutASchemeIsALink() {
    assertThat(of("www.a.example!"))
        .isEqualTo("<p>" + LINK.formatted("https://www.a.example", "www.a.example") + "!</p>");
  }

  @Test
  void tagsAreLinks() {
    assertThat(of("more #Tea"))
        .isEqualTo(
            "<p>more <a href=\"http://host1:8055/tags/Tea\" class=\"mention hashtag\""
                + " rel=\"tag\" translate=\"no\">#Tea</a></p>");
  }

  @Test
  void aNameThatNobodyHasIsText() {
    assertThat(of("ask @nobody")).isEqualTo("<p>ask @nobody</p>");
  }

  @Test
  void noAddressBreaksOutOfItsLink() {
    assertThat(of("http://a\"onclick=\"alert(1) javascript:x http://b'><i>"))
        .isEqualTo(
            "<p>"
                + LINK.formatted("http://a", "http://a")
                + "&quot;onclick=&quot;alert(1) javascript:x "
                + LINK.formatted("http://b", "http://b")
                + "&#39;&gt;&lt;i&gt;</p>");
  }

  private static String of(String text) {
    return Html.of(
        text,
        "http://host1:8055",
        name -> Optional.of(name).filter(user -> !user.equals("nobody")));
  }
}
