package parley.frontend.newsmail;

import java.util.List;
import java.util.stream.Collectors;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.v1.push.NewsItem;

/**
 * Words one notification mail.
 *
 * @param origin the beginning of links, such as {@code https://talk.example.org}
 * @param items at least one, the most important first
 */
record NewsMailText(
    String origin, String community, String user, Language language, List<NewsItem> items) {

  String subject() {
    String more = items.size() == 1 ? "" : " (+" + (items.size() - 1) + ")";
    return oneLine("[" + community + "] " + line(items.get(0).title()) + more);
  }

  /** The footer names the account, because a family may share the address. */
  String body(String unsubscribeUrl) {
    return String.join(
        "\n",
        items.stream().map(this::paragraph).collect(Collectors.joining("\n")),
        "-- ",
        line(Text.of("These notifications are for {user} at {community}.", user, community)),
        line(Text.of("Choose which emails you get:")),
        origin + "/settings?show=email",
        line(Text.of("Unsubscribe:")),
        unsubscribeUrl,
        "");
  }

  /** Quotes the author's text, so that it cannot pass for another item or for the footer. */
  private String paragraph(NewsItem item) {
    String quote =
        item.text().isBlank() ? "" : "> " + item.text().strip().replaceAll("\\R", "\n> ") + "\n";
    return line(item.title()) + "\n" + quote + origin + item.path() + "\n";
  }

  private String line(Text text) {
    return oneLine(text.in(language));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\v]+", " ");
  }
}
