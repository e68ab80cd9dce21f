package parley.frontend.push;

import com.google.common.net.InternetDomainName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the contact that push services get with each notification: VAPID's {@code sub} claim (RFC
 * 8292). It is a {@code mailto:} or {@code https:} URI with a public domain name. Apple answers 403
 * to names such as {@code localhost}, and a private network's names should not leave it.
 */
final class PushContact {
  private static final String DOMAIN = "(?<domain>[a-z\\d-]+(\\.[a-z\\d-]+)+)";
  private static final String USER = "[\\w.+'-]+";

  private static final Pattern E_MAIL =
      Pattern.compile("(mailto:)?(?<user>" + USER + ")@" + DOMAIN, Pattern.CASE_INSENSITIVE);

  private static final Pattern URL =
      Pattern.compile(
          "https?://" + DOMAIN + "(?<rest>(:\\d{1,5})?(/[\\w./~%@-]*)?)", Pattern.CASE_INSENSITIVE);

  /** Matches a whole word with an at sign, so that no part of a non-ASCII address counts. */
  private static final Pattern WORD_WITH_AT =
      Pattern.compile(USER + "@[\\w.-]*\\w", Pattern.UNICODE_CHARACTER_CLASS);

  private PushContact() {}

  /** Converts an e-mail address or a URL. Returns empty unless its domain name is public. */
  static Optional<String> of(String address) {
    Matcher mail = E_MAIL.matcher(address);
    if (mail.matches()) {
      return publicDomain(mail).map(domain -> "mailto:" + mail.group("user") + "@" + domain);
    }
    Matcher url = URL.matcher(address);
    // RFC 8292 asks for https, even if the page has none.
    return url.matches()
        ? publicDomain(url).map(domain -> "https://" + domain + url.group("rest"))
        : Optional.empty();
  }

  /** Converts the first e-mail address with a public domain name in a text. */
  static Optional<String> ofEMailIn(String text) {
    return WORD_WITH_AT
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .flatMap(word -> of(word).stream())
        .findFirst();
  }

  private static Optional<String> publicDomain(Matcher address) {
    return Optional.of(address.group("domain").toLowerCase(Locale.ROOT))
        .filter(InternetDomainName::isValid)
        .filter(name -> InternetDomainName.from(name).isUnderRegistrySuffix())
        .filter(name -> !name.endsWith(".arpa"));
  }
}
