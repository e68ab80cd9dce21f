package parley.frontend.oidc;

import com.google.common.html.HtmlEscapers;
import java.util.Optional;
import parley.frontend.mastodon.AppAuthorization;
import parley.frontend.mastodon.SignInPage;
import parley.frontend.web.Response;
import parley.proto.v1.Community;

/**
 * Renders the pages of one sign-in.
 *
 * @param app empty for the web UI
 */
record SignOnPages(Community community, Optional<AppAuthorization> app) {
  private static final String FORM =
      """
      <form method="post" action="/oidc/finish" class="narrow">
      <input type="hidden" name="ticket" value="%s">
      %s
      <div class="buttons start"><button class="primary">%s</button> <a href="/">Cancel</a></div>
      </form>
      """;
  private static final String NEW_PERSON =
      """
      <p>Choose your username. If you already have an account here, enter its username and password to keep it.</p>
      <label class="field"><span>Username</span>
      <input name="username" value="%s" autocomplete="off" autocapitalize="none" required autofocus></label>
      <label class="field"><span>Password (only for an existing account)</span>
      <input name="password" type="password" autocomplete="off">
      <small>Leave this empty if you are new here. Single sign-on replaces this password, and signs out your other devices.</small></label>
      <p class="problem" role="alert">%s</p>
      """;
  private static final String KNOWN_PERSON =
      "<p>You are signing in as <b><bdi translate=\"no\">%s</bdi></b>.</p>";
  private static final String TOKEN =
      """
      <meta name="parley-token" content="%s">
      <meta name="parley-user" content="%s">
      <script type="module" src="/sign-on/finish.js"></script>
      """;
  private static final String FAILURE =
      """
      <h1>Couldn’t sign you in</h1>
      <p class="problem" role="alert">%s</p>
      <div class="buttons start"><a class="button" href="%s">Try again</a> <a href="/">Cancel</a></div>
      """;

  /** Why a sign-in ends without a token. */
  enum Failure {
    INSECURE(
        403,
        "This connection is not encrypted. Ask the operator to set up HTTPS, or to set"
            + " web.plaintext=yes for a trusted network."),
    NOT_YET(503, "Single sign-on is not available until all hosts are upgraded."),
    BAD_ADDRESS(400, "Single sign-on does not work at this address."),
    TOO_LONG(400, "This app’s request is too long for single sign-on."),
    EXPIRED(
        400,
        "This sign-in has expired, or began in another browser or tab. Allow cookies for this site,"
            + " and try again."),

    NOT_MEMBER(
        403, "Your account at {provider} has no access to this community. Ask an administrator."),
    INVALID(
        400,
        "The response from {provider} is not valid. If this happens again, tell an administrator."),
    UNAVAILABLE(
        503,
        "Signing in with {provider} does not work right now. Try again later, or tell an"
            + " administrator.");

    private final int status;
    private final String text;

    Failure(int status, String text) {
      this.status = status;
      this.text = text;
    }
  }

  Response askForName(String ticket, String name, String problem) {
    return form(ticket, NEW_PERSON.formatted(escape(name), escape(problem)));
  }

  Response askForConsent(String ticket, String user) {
    return form(ticket, KNOWN_PERSON.formatted(escape(user)));
  }

  private Response form(String ticket, String fields) {
    return SignInPage.page(
        community,
        "",
        SignInPage.heading(community)
            + app.map(SignInPage::consent).orElse("")
            + FORM.formatted(ticket, fields, app.isPresent() ? "Allow" : "Continue"));
  }

  /** Gives a token to the web UI, whose script stores it. */
  Response signedIn(String user, String token) {
    return SignInPage.page(
            community,
            TOKEN.formatted(escape(token), escape(user)),
            "<p role=\"status\">Signing you in…</p>")
        .with(
            "content-security-policy",
            "default-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'");
  }

  /**
   * Shows the provider's error code, such as {@code invalid_scope}, but no other text from a URL.
   */
  Response denial(String error) {
    return failure(
        403,
        "{provider} did not sign you in ({error})."
            .replace("{provider}", community.getSignOnProvider())
            .replace("{error}", error.matches("[a-z_]{1,40}") ? error : "access_denied"));
  }

  Response failure(Failure why) {
    return failure(why.status, why.text.replace("{provider}", community.getSignOnProvider()));
  }

  Response failure(int status, String text) {
    String again = app.map(AppAuthorization::signOnAddress).orElse("/oidc/start");
    return SignInPage.page(community, "", FAILURE.formatted(escape(text), escape(again)))
        .withStatus(status);
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}
