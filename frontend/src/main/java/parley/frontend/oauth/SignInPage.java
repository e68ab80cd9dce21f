package parley.frontend.oauth;

import com.google.common.html.HtmlEscapers;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.stream.Collectors;
import parley.frontend.error.ErrorTexts;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.web.PlainPage;
import parley.frontend.web.Response;
import parley.log.TokenRights;
import parley.proto.v1.Community;

/** Renders the sign-in pages outside the web UI. Their title is the community's name. */
public record SignInPage(Community community, Language language) {

  private static final String SIGN_ON =
      """
      <div class="sign-on narrow">
      <a class="button primary" href="%s">%s</a>
      <p class="muted">%s</p></div>
      """;

  /**
   * Only an error gives a field the focus, because a phone then scrolls past the app's name and
   * rights.
   */
  private static final String FORM =
      """
      <form method="post" action="/oauth/authorize" class="narrow">
        %s
        <label class="field"><span>%s</span>
          <input name="username" value="%s" autocomplete="username" autocapitalize="none" required></label>
        <label class="field"><span>%s</span>
          <input name="password" type="password" autocomplete="current-password" required%s></label>
        <p class="problem" role="alert">%s</p>
        <button class="primary">%s</button>
      </form>
      """;

  private static final String CODE_FORM =
      """
      <form method="post" action="/oauth/authorize" class="narrow">
        %s
        %s
        <button class="primary">%s</button>
      </form>
      """;
  private static final String CODE_FIELD =
      """
      %s
      <label class="field"><span>%s</span>
        <input name="code" dir="ltr" autocomplete="one-time-code" autocapitalize="none" spellcheck="false" required%s>
        <small>%s</small></label>
      <p class="problem" role="alert">%s</p>
      """;

  /** The script shows it where passkeys work. */
  private static final String PASSKEY_FORM =
      """
      <form method="post" action="/oauth/authorize" class="narrow passkey" data-passkey-domain="%s" hidden>
        %s<input type="hidden" name="passkey">
        <p class="problem" role="alert"></p>
        <div class="buttons"><button data-action="passkey">%s</button></div>
      </form>
      """;

  private static final String SCRIPT =
      "<script type=\"module\" src=\"/features/entrance/authorize.js\"></script>";
  private static final String LOGO =
      "<img class=\"logo\" src=\"%s\" alt=\"\" width=\"64\" height=\"64\">";
  private static final String SCRIPT_POLICY = "; script-src 'self'; connect-src 'self'";

  /** Shows the code to a user who must copy it to the app. */
  Response code(App app, String code) {
    return page(
        "",
        "<h1>%s</h1><p>%s</p><p class=\"text\" dir=\"ltr\"><code translate=\"no\">%s</code></p>"
            .formatted(
                html(Text.of("Almost done")),
                html(Text.of("Copy this code to {app}:", app.name())),
                code));
  }

  /** Shows why an app's request is invalid. */
  public Response refusal(StatusRuntimeException error) {
    String content =
        "<h1>%s</h1><p class=\"problem\" dir=\"auto\">%s</p>"
            .formatted(html(Text.of("This app can’t sign in")), escape(reason(error)));
    return page("", content).withStatus(400);
  }

  /** Returns an error as a sentence in plain text. */
  public String reason(StatusRuntimeException error) {
    return ErrorTexts.explain(error, language);
  }

  /** Translates a text into HTML. */
  public String html(Text text) {
    return text.html(language);
  }

  /** Asks for a name and a password. The username and the problem are plain text, or empty. */
  public Response form(AppAuthorization app, String username, String problem) {
    String hidden = hidden(app.parameters());
    String provider = community.getSignOnProvider();
    String signOn =
        provider.isEmpty()
            ? ""
            : SIGN_ON.formatted(
                escape(app.signOnAddress()),
                html(Text.of("Sign in with {provider}", provider)),
                html(Text.of("or")));
    return withPasskey(
        heading()
            + question(app)
            + signOn
            + FORM.formatted(
                hidden + choice(app),
                html(Text.of("Username")),
                escape(username),
                html(Text.of("Password")),
                problem.isEmpty() ? "" : " autofocus",
                escape(problem),
                html(Text.of("Sign in"))),
        hidden + hiddenChoice(app),
        Text.of("Sign in with a passkey"),
        denial(app) + resetLink());
  }

  /** Asks for a code or a passkey. The problem is plain text, or empty. */
  public Response form(AppAuthorization app, SecondStep step, String problem) {
    String hidden = hidden(app.parameters());
    String intro = heading() + question(app);
    String code =
        CODE_FORM.formatted(
            hidden + choice(app), codeField(step, problem), html(Text.of("Sign in")));
    if (!step.offers("passkey")) {
      return page("", intro + code + denial(app) + lostAdvice());
    }
    // A recovery code is the last resort, so the passkey comes before it.
    boolean hasApp = step.offers("authenticator");
    return withPasskey(
        hasApp ? intro + code : intro,
        hidden + hiddenChoice(app) + hidden(step.fields()),
        Text.of("Use a passkey or security key"),
        (hasApp ? "" : code) + denial(app) + lostAdvice());
  }

  /** Returns the HTML fields of a form that asks for a one-time code or a recovery code. */
  public String codeField(SecondStep step, String problem) {
    boolean hasApp = step.offers("authenticator");
    return CODE_FIELD.formatted(
        hidden(step.fields()),
        html(hasApp ? Text.of("One-time code") : Text.of("Recovery code")),
        hasApp || !problem.isEmpty() ? " autofocus" : "",
        html(
            hasApp
                ? Text.of("Enter the six digits from your authenticator app, or a recovery code.")
                : Text.of("Enter one of the codes that you saved. Each works once.")),
        escape(problem));
  }

  /** Returns HTML for a user who has lost all second factors. */
  public String lostAdvice() {
    return "<details class=\"narrow lost-factors\"><summary>%s</summary><p>%s</p></details>"
        .formatted(
            html(Text.of("Lost access?")),
            html(
                Text.of(
                    "Ask an administrator to remove your second factors. If you are or were an"
                        + " administrator, ask the person who runs the server.")));
  }

  /** Creates a page with a button for passkeys between its parts, if the community has them. */
  private Response withPasskey(String before, String hidden, Text button, String after) {
    String domain = community.getPasskeyDomain();
    if (domain.isEmpty()) {
      return page("", before + after);
    }
    String form = PASSKEY_FORM.formatted(escape(domain), hidden, html(button));
    return page(language.scriptElement() + SCRIPT, before + form + after)
        .with("content-security-policy", policy() + SCRIPT_POLICY);
  }

  private static String hidden(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(each ->
            "<input type=\"hidden\" name=\"%s\" value=\"%s\">"
                .formatted(each.getKey(), escape(each.getValue())))
        .collect(Collectors.joining());
  }

  private String resetLink() {
    return community.getSendsEmail()
        ? "<div class=\"narrow\"><p class=\"muted\"><a href=\"/forgot-password\">%s</a></p></div>"
            .formatted(html(Text.of("Forgot your password?")))
        : "";
  }

  /** Returns the heading of a form as HTML. */
  public String heading() {
    String logo = community.getLogoPath();
    return (logo.isEmpty() ? "" : LOGO.formatted(escape(logo)))
        + "<h1>"
        + html(title())
        + "</h1>\n";
  }

  private Text title() {
    return Text.of("Sign in to {community}", communityName(community));
  }

  /** Returns HTML that tells a user which app gets access to what, and lets the user refuse. */
  public String consent(AppAuthorization app) {
    return question(app) + denial(app);
  }

  private String question(AppAuthorization app) {
    Text destination = destination(app.parameters().get("redirect_uri"));
    // Mastodon's API has no place for this notice, except in the announcement's own text.
    Text receipts = Text.of("If the app marks an announcement as read, its author can see that.");
    return new Consent(offered(app), language).summary(app.appName())
        + "<p>%s %s</p>".formatted(escape(destination.in(language)), html(receipts));
  }

  private String denial(AppAuthorization app) {
    return "<p><a class=\"button\" data-action=\"deny\" href=\"%s\">%s</a></p>"
        .formatted(escape(app.denialAddress()), html(Text.of("Deny")));
  }

  /** Returns the HTML fields that belong into each form below the {@link #consent}. */
  public String choice(AppAuthorization app) {
    TokenRights rights = offered(app);
    return rights.isWhole() ? "" : new Consent(rights, language).choice(app.selected());
  }

  /** The passkey's form has no visible fields. Its script copies the choice into this one. */
  private String hiddenChoice(AppAuthorization app) {
    return offered(app).isWhole() ? "" : hidden(Map.of(AppAuthorization.ACCESS, app.selected()));
  }

  private static TokenRights offered(AppAuthorization app) {
    return TokenRights.parse(app.parameters().get("scope"));
  }

  /**
   * Names the address to which users will return. An app can choose its name freely, but not this.
   */
  private static Text destination(String redirect) {
    return redirect.equals(App.BY_HAND)
        ? Text.of("You will get a code to enter there.")
        : Text.of(
            "You will return to {address}.", redirect.replaceFirst("(^[^:]+:(//[^/?]*)?).*", "$1"));
  }

  /** Creates a {@link PlainPage} with the title of all sign-in pages. Both texts are HTML. */
  public Response page(String head, String content) {
    return PlainPage.of(language, title(), head, content + noticeLinks())
        .with("content-security-policy", policy());
  }

  private String policy() {
    return PlainPage.POLICY + (community.getLogoPath().isEmpty() ? "" : "; img-src 'self'");
  }

  private String noticeLinks() {
    String links =
        (community.getHasPrivacyNotice() ? link("/privacy", Text.of("Privacy notice")) : "")
            + (community.getHasLegalNotice() ? link("/legal", Text.of("Legal notice")) : "");
    return links.isEmpty() ? "" : "<p class=\"notice-links\">" + links + "</p>";
  }

  /** Opens a new tab, because a step of a sign-in cannot be loaded again. */
  private String link(String path, Text text) {
    return "<a href=\"%s\" target=\"_blank\">%s</a>".formatted(path, html(text));
  }

  /** Returns the name by which apps and these pages call a community. */
  public static String communityName(Community community) {
    return community.getName().isEmpty() ? "Parley" : community.getName();
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}
