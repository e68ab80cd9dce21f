package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member quotes on the page, is quoted, and detaches her post. */
@Tag("system")
class QuotesIT extends SingleHost {
  private static final String DRAFT = "dialog .draft-quote .quote";

  /** A synthetic paste event inserts no text. */
  private static final String PASTE =
      """
      const field = document.querySelector('dialog [name=text]');
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', location.origin + arguments[0]);
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
      field.value += location.origin + arguments[0];
      """;

  private static String article(String index) {
    return "[data-post='%s'] ".formatted(index);
  }

  @Test
  void aMemberQuotesAndDetaches() throws Exception {
    createUsers("bob", "carol");
    String tea = post("bob", "'text': 'Green tea needs water at 80 °C, and two minutes at most.'");
    String coffee = post("bob", "'text': 'Coffee is overrated.'");
    Phone ann = member("ann");
    ann.call("PUT", "/v1/users/ann/followees/bob", "{}");

    ann.open("/@bob/" + tea).act("quote").shows(DRAFT, "Green tea");
    ann.fill("dialog [name=text]", "This changed my mornings.")
        .lacks(".quote-note")
        .checkBothWidths("quote-draft");
    ann.load("/").act("write").shows(DRAFT, "Green tea").act("post").lacks("dialog");
    ann.shows(".post[data-post] .quote[data-state=SHOWN]", "Green tea");

    ann.write("Disagree. ").lacks(DRAFT).reader().run(PASTE, "/@bob/" + coffee);
    ann.shows(DRAFT, "Coffee")
        .until("document.querySelector('dialog [name=text]').value === 'Disagree. '");
    ann.act("remove-quote")
        .lacks(DRAFT)
        .until("/^Disagree. http.*bob/.test(document.querySelector('dialog [name=text]').value)");
    ann.fill("dialog [name=text]", "").act("close");

    operate("PUT", "/v1/users/bob/posts/" + tea, "{'text': 'Green tea needs water at 70 °C.'}");
    ann.shows(".post .quote", "70 °C").tap(".post .quote .text").shows(".large .facts", "1 quote");
    ann.tap(".facts a[href$=quotes]").shows("main .post", "my mornings").checkDocument("quotes");
    String own = ann.strings("[document.querySelector('main [data-post]').dataset.post]").get(0);

    String reaction = post("carol", "'text': 'Mine too!', 'quoteOf': '%s'".formatted(own));
    ann.open("/notifications").shows(article(reaction) + ".why", "quoted your post");
    ann.shows(article(reaction) + ".quote", "Quotes another post")
        .checkBothWidths("quote-notification");
    ann.act("detach").confirm().has(article(reaction) + ".quote[data-state=DETACHED]");

    ann.open("/").shows(article(own) + ".quote", "70 °C");
    operate("DELETE", "/v1/users/bob/posts/" + tea, "");
    ann.shows(article(own) + ".quote", "This post isn’t available.");
    ann.load("/public").has(".quote", 2);
    ann.checkBothWidths("quote-placeholders");
    ann.load("/posts/" + coffee).shows(".large", "Coffee is overrated.");
  }
}
