package parley.frontend.mastodon.entities;

import java.util.Optional;
import java.util.function.Function;
import parley.log.TextLinks;

/** Converts users' texts into HTML. The result can only have text, line breaks and links. */
public final class Html {
  private Html() {}

  /**
   * Converts a text, and makes links of its addresses, hashtags and mentions.
   *
   * @param origin the address of the page to which mentions lead
   * @param user returns the user for a name in the text, if there is one; never asked for names of
   *     other servers
   */
  public static String of(String text, String origin, Function<String, Optional<String>> user) {
    if (text.isEmpty()) {
      return "";
    }
    StringBuilder html = new StringBuilder("<p>");
    int end = 0;
    String host = origin.substring(origin.indexOf("//") + 2);
    for (TextLinks.Link link :
        TextLinks.shown(text, name -> TextLinks.local(name, host).flatMap(user))) {
      html.append(escape(text.substring(end, link.start()))).append(anchor(link, origin));
      end = link.start() + link.text().length();
    }
    return html.append(escape(text.substring(end)))
        .append("</p>")
        .toString()
        .replace("\r\n", "\n")
        .replace('\r', '\n')
        .replace("\n", "<br />");
  }

  /** Converts one line of a profile, without a paragraph around it. */
  static String ofLine(String line, String origin) {
    return of(line, origin, Optional::of).replace("<p>", "").replace("</p>", "");
  }

  /**
   * Makes a link. Apps open links to users and hashtags, which have these classes, themselves, and
   * others in a browser.
   */
  private static String anchor(TextLinks.Link link, String origin) {
    if (link.isName()) {
      return anchor(origin + "/@" + link.user(), "class=\"u-url mention\"", link.text());
    }
    if (link.isTag()) {
      return anchor(
          origin + "/tags/" + link.text().substring(1),
          "class=\"mention hashtag\" rel=\"tag\"",
          link.text());
    }
    return link(link.url(), link.text());
  }

  private static String anchor(String url, String attributes, String label) {
    return "<a href=\""
        + escape(url)
        + "\" "
        + attributes
        + " translate=\"no\">"
        + escape(label)
        + "</a>";
  }

  /** Makes a link that apps open in a browser. */
  static String link(String url, String label) {
    return anchor(url, "rel=\"nofollow noopener noreferrer\" target=\"_blank\"", label);
  }

  /** Escapes a text for HTML, also for the value of an attribute in quotes. */
  public static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
