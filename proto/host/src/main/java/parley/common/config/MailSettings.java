package parley.common.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code mail.*} settings of {@code parley.conf}.
 *
 * @param server mail.server: {@code smtp://HOST:PORT} or {@code smtps://HOST:PORT}; empty if email
 *     is off
 * @param from mail.from: {@code ADDRESS} or {@code NAME <ADDRESS>}
 * @param user mail.user: empty if the server needs no authentication
 * @param password mail.password: the user's password, or the OAuth client's secret
 * @param oauthEndpoint mail.oauth.endpoint: the token endpoint for XOAUTH2, or empty
 * @param oauthClient mail.oauth.client: the client's id at this endpoint, or empty
 * @param perHour mail.per.hour: the most mails that the cluster sends in an hour
 * @param delaySeconds mail.delay.seconds: how long a notification stays unread before it is mailed
 * @param origin the start of links, from web.address or https.name, without a slash at the end
 */
public record MailSettings(
    String server,
    String from,
    String user,
    Secret password,
    String oauthEndpoint,
    String oauthClient,
    int perHour,
    int delaySeconds,
    String origin) {
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
  private static final Pattern SERVER = Pattern.compile("smtps?://[^/?#]+:[1-9]\\d*");
  private static final Pattern NAMED =
      Pattern.compile("\"?(?<name>[^<>\\p{Cntrl}]*?)\"? *<(?<address>.*)>");

  static MailSettings read(Settings.Keys keys, String origin) throws ConfigException {
    return new MailSettings(
        keys.text("mail.server").toLowerCase(Locale.ROOT),
        keys.text("mail.from"),
        keys.text("mail.user"),
        new Secret(keys.text("mail.password")),
        keys.text("mail.oauth.endpoint"),
        keys.text("mail.oauth.client"),
        keys.number("mail.per.hour", 1_500, 1, 3_600_000),
        keys.number("mail.delay.seconds", 600, 0, 86_400),
        origin);
  }

  /** Returns whether a mail server is configured. */
  public boolean isOn() {
    return !server.isEmpty();
  }

  /** Returns whether the server is on this machine. Email must be on. */
  public boolean isLoopback() {
    return isLoopback(URI.create(server));
  }

  private static boolean isLoopback(URI uri) {
    return LOOPBACK.matcher(uri.getHost()).matches();
  }

  /** Returns the sender's address without the name. */
  public String fromAddress() {
    Matcher parts = NAMED.matcher(from);
    return parts.matches() ? parts.group("address") : from;
  }

  /** Returns the sender's name; empty if there is none. */
  public String fromName() {
    Matcher parts = NAMED.matcher(from);
    return parts.matches() ? parts.group("name") : "";
  }

  void refuseContradictions(KeyValueFile file) throws ConfigException {
    if (!isOn()) {
      return;
    }
    if (server.contains("@")) {
      // The value may contain a password, so the message omits it.
      throw new ConfigException(
          file.path() + ": mail.server contains a user; give it in mail.user and mail.password.");
    }
    if (!SERVER.matcher(server).matches() || parse(server).isEmpty()) {
      throw file.wrong(
          "mail.server", "is not a mail server; write smtps://HOST:465 or smtp://HOST:587.");
    }
    require(file, "mail.server", "mail.from");
    if (!fromAddress().matches("[\\w'+=-]+(\\.[\\w'+=-]+)*@[\\p{Alnum}-]+(\\.[\\p{Alnum}-]+)*")) {
      throw file.wrong(
          "mail.from", "is not a sender; write talk@example.org or School <talk@example.org>.");
    }
    if (origin.isEmpty()) {
      throw file.wrong(
          "mail.server", "needs the page's address for links; give web.address or https.name.");
    }
    require(file, "mail.user", "mail.password");
    require(file, "mail.password", "mail.user");
    require(file, "mail.oauth.client", "mail.oauth.endpoint");
    require(file, "mail.oauth.endpoint", "mail.oauth.client");
    require(file, "mail.oauth.endpoint", "mail.user");
    if (!oauthEndpoint.isEmpty() && parse(oauthEndpoint).filter(MailSettings::isSecure).isEmpty()) {
      throw file.wrong(
          "mail.oauth.endpoint",
          "is not a URL with HTTPS; write it like"
              + " https://login.microsoftonline.com/TENANT/oauth2/v2.0/token.");
    }
  }

  private static void require(KeyValueFile file, String key, String needed) throws ConfigException {
    if (!file.values().getOrDefault(key, "").isEmpty()
        && file.values().getOrDefault(needed, "").isEmpty()) {
      throw file.wrong(key, "also needs %s; give both, or none.".formatted(needed));
    }
  }

  private static boolean isSecure(URI uri) {
    return "https".equals(uri.getScheme()) || "http".equals(uri.getScheme()) && isLoopback(uri);
  }

  private static Optional<URI> parse(String url) {
    try {
      return Optional.of(new URI(url))
          .filter(uri -> uri.getHost() != null && uri.getUserInfo() == null)
          .filter(uri -> uri.getPort() <= 65_535);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }
}
