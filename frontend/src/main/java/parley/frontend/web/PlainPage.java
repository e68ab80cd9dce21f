package parley.frontend.web;

import com.google.common.html.HtmlEscapers;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;

/** A page outside the web UI, with its style sheet and without scripts. */
public final class PlainPage {
  /** It does not limit form-action. Browsers would apply that to the redirect to an app, too. */
  public static final String POLICY =
      "default-src 'none'; style-src 'self'; base-uri 'none'; frame-ancestors 'none'";

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html %s>
      <head>
        <meta charset="utf-8">
        <title>%s</title>
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <link rel="stylesheet" href="/style.css">%s
      </head>
      <body><main>%s</main></body>
      </html>
      """;

  private PlainPage() {}

  /** Creates a page that is never cached or framed. The head and the content are HTML. */
  public static Response of(Language language, Text title, String head, String content) {
    return Response.html(
            PAGE.formatted(
                language.htmlAttributes(),
                HtmlEscapers.htmlEscaper().escape(title.in(language)),
                head,
                content))
        .with("content-security-policy", POLICY)
        .with("cache-control", "no-store");
  }
}
