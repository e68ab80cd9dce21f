package parley.frontend.oidc;

import com.google.common.html.HtmlEscapers;
import java.util.Optional;
import parley.frontend.i18n.Text;
import parley.frontend.oauth.AppAuthorization;
import parley.frontend.oauth.SecondStep;
import parley.frontend.oauth.SignInPage;
import parley.frontend.web.Response;

/**
 * Renders the pages of one sign-in.
 *
 * @param app empty for the web UI
 */
record SignOnPages(SignInPage page, Optional<AppAuthorization> app) {
  private static final String FORM =
      """
      <form method="post" action="/oidc/finish" class="narrow">
      <input type="hidden" name="ticket" value="%s">
      %s
      <div class="buttons start"><button class="primary">%s</button> <a href="/">%s</a></div>
      </form>
      """;
  private static final String NEW_PERSON =
      """
      <p>%s</p>
      <label class="field"><span>%s</span>
      <input name="username" value="%s" autocomplete="off" autocapitalize="none" required%s></label>
      <label class="field"><span>%s</span>
      <input name="password" type="password" autocomplete="off">
      <small>%s</small></label>
      <p class="problem" role="alert">%s</p>
      """;

  private static final String TOKEN =
      """
      <meta name="parley-token" content="%s">
      <meta name="parley-user" content="%s">
      <script type="module" src="/features/entrance/sign-on-finish.js"></script>
      """;
  private static final String FAILURE =
      """
      <h1>%s</h1>
      <p class="problem" role="alert">%s</p>
      <div class="buttons start"><a class="button" href="%s">%s</a> <a href="/">%s</a></div>
      """;

  /** Why a sign-in ends without a token. */
  enum Failure {
    INSECURE,

    BAD_ADDRESS,
    TOO_LONG,
    EXPIRED,
    NOT_MEMBER,
    NO_OFFLINE_ACCESS,
    INVALID,
    UNAVAILABLE
  }

  Response askForName(String ticket, String name, String problem) {
    return form(
        ticket,
        NEW_PERSON.formatted(
            page.html(
                Text.of(
                    "Choose your username. If you already have an account here, enter its username"
                        + " and password to keep it.")),
            page.html(Text.of("Username")),
            escape(name),
            app.isEmpty() ? " autofocus" : "", // A phone would scroll past the app's rights.
            page.html(Text.of("Password (only for an existing account)")),
            page.html(
                Text.of(
                    "Leave this empty if you are new here. Single sign-on replaces this password,"
                        + " and signs out your other devices.")),
            escape(problem)));
  }

  /** The link ends the account's second factors, so it needs one of them. */
  Response askForCode(String ticket, SecondStep step, String problem) {
    Text notice =
        Text.of(
            "<b>{user}</b> has a second factor. From now on, {provider} decides how you sign in, so"
                + " your passkeys and codes for this community end.",
            step.username(),
            page.community().getSignOnProvider());
    return form(
        ticket,
        "<p>" + page.html(notice) + "</p>" + page.codeField(step, problem) + page.lostAdvice());
  }

  Response askForConsent(String ticket, String user) {
    return form(
        ticket, "<p>" + page.html(Text.of("You are signing in as <b>{user}</b>.", user)) + "</p>");
  }

  private Response form(String ticket, String fields) {
    return page.page(
        "",
        page.heading()
            + app.map(page::consent).orElse("")
            + FORM.formatted(
                ticket,
                app.map(page::choice).orElse("") + fields,
                page.html(app.isPresent() ? Text.of("Allow") : Text.of("Continue")),
                page.html(Text.of("Cancel")))
            + otherAccount());
  }

  private String otherAccount() {
    String address =
        app.map(it -> it.signOnAddress() + "&").orElse("/oidc/start?") + "prompt=login";
    return "<p><a href=\"%s\">%s</a></p>"
        .formatted(escape(address), page.html(Text.of("Use another account")));
  }

  String nameTaken(String name) {
    return Text.of(
            "The username {name} is taken. If it was yours, ask an administrator to restore your"
                + " access.",
            name)
        .in(page.language());
  }

  /** Stands in for the logout of a provider that offers none. */
  Response signOutByHand() {
    Text advice =
        Text.of(
            "Open {provider} and sign out there before somebody else uses this browser.",
            page.community().getSignOnProvider());
    return page.page(
        "", "<h1>%s</h1><p>%s</p>".formatted(page.html(Text.of("Sign out")), page.html(advice)));
  }

  /** Gives a token to the web UI, whose script stores it. */
  Response signedIn(String user, String token) {
    return page.page(
            page.language().scriptElement() + TOKEN.formatted(escape(token), escape(user)),
            "<p role=\"status\">" + page.html(Text.of("Signing you in…")) + "</p>")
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
        Text.of(
            "{provider} did not sign you in ({error}).",
            page.community().getSignOnProvider(),
            error.matches("[a-z_]{1,40}") ? error : "access_denied"));
  }

  Response failure(Failure why) {
    String provider = page.community().getSignOnProvider();
    return switch (why) {
      case INSECURE ->
          failure(
              403,
              Text.of(
                  "This connection is not encrypted. Ask the operator to set up HTTPS, or to set"
                      + " web.plaintext=yes for a trusted network."));

      case BAD_ADDRESS -> failure(400, Text.of("Single sign-on does not work at this address."));
      case TOO_LONG -> failure(400, Text.of("This app’s request is too long for single sign-on."));
      case EXPIRED ->
          failure(
              400,
              Text.of(
                  "This sign-in has expired, or began in another browser or tab. Allow cookies for"
                      + " this site, and try again."));
      case NOT_MEMBER ->
          failure(
              403,
              Text.of(
                  "Your account at {provider} has no access to this community. Ask an"
                      + " administrator.",
                  provider));
      case NO_OFFLINE_ACCESS ->
          failure(
              403,
              Text.of(
                  "{provider} doesn’t let you stay signed in. Ask an administrator to allow offline"
                      + " access.",
                  provider));
      case INVALID ->
          failure(
              400,
              Text.of(
                  "The response from {provider} is not valid. If this happens again, tell an"
                      + " administrator.",
                  provider));
      case UNAVAILABLE ->
          failure(
              503,
              Text.of(
                  "Signing in with {provider} does not work right now. Try again later, or tell an"
                      + " administrator.",
                  provider));
    };
  }

  private Response failure(int status, Text text) {
    return failure(status, text.in(page.language()));
  }

  Response failure(int status, String text) {
    String again = app.map(AppAuthorization::signOnAddress).orElse("/oidc/start");
    return page.page(
            "",
            FAILURE.formatted(
                    page.html(Text.of("Couldn’t sign you in")),
                    escape(text),
                    escape(again),
                    page.html(Text.of("Try again")),
                    page.html(Text.of("Cancel")))
                + (status == 403 ? otherAccount() : ""))
        .withStatus(status);
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}
