package parley.frontend.web;

import java.net.InetAddress;
import java.util.Set;
import java.util.regex.Matcher;
import parley.frontend.call.PlaintextRule;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;

/**
 * An operator's settings for HTTP.
 *
 * @param takesPlaintext whether clients may send passwords and tokens unencrypted over the network
 * @param proxies the other machines whose {@code X-Forwarded-*} headers count
 * @param nameBytesMax the longest user name, in bytes of UTF-8
 * @param textBytesMax the longest text of a post, in bytes of UTF-8
 * @param isTrial whether each page says that this is a copy of a community
 */
public record WebSettings(
    boolean takesPlaintext,
    Set<InetAddress> proxies,
    int nameBytesMax,
    int textBytesMax,
    boolean isTrial) {
  /** Returns whether a request's client may send and receive passwords and tokens. */
  public boolean takesSecrets(Request request) {
    return plaintextRule().permits(request.isSecret());
  }

  PlaintextRule plaintextRule() {
    return new PlaintextRule(takesPlaintext, proxies);
  }

  /** Adds the notice of a trial to a page. */
  String mark(String html, Language language) {
    Text notice = Text.of("This is a trial copy. Nothing here reaches the real community.");
    return isTrial
        ? html.replaceFirst(
            "<body[^>]*>(?!<aside class=\"trial\")",
            "$0<aside class=\"trial\">"
                + Matcher.quoteReplacement(notice.html(language))
                + "</aside>")
        : html;
  }
}
