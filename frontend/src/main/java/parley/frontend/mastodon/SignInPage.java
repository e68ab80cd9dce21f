package parley.frontend.mastodon;

import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import parley.frontend.web.Response;
import parley.proto.v1.Community;

/** Renders the sign-in pages outside the web UI. Their title is the community's name. */
public final class SignInPage {

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
        <meta charset="utf-8">
        <title>Sign in to %s</title>
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <link rel="stylesheet" href="/style.css">%s
      </head>
      <body><main>%s</main></body>
      </html>
      """;

  private static final String CONSENT =
      """
      <p><b><bdi translate="no">%s</bdi></b> wants to access your account: it can read your timeline, post and follow people as you. %s</p>
      """;
  private static final String SIGN_ON =
      """
      <div class="sign-on narrow">
      <a class="button primary" href="%s">Sign in with <bdi translate="no">%s</bdi></a>
      <p class="muted">or</p></div>
      """;
  private static final String FORM =
      """
      <form method="post" action="/oauth/authorize" class="narrow">
        %s
        <label class="field"><span>Username</span>
          <input name="username" value="%s" autocomplete="username" autocapitalize="none" required autofocus></label>
        <label class="field"><span>Password</span>
          <input name="password" type="password" autocomplete="current-password" required></label>
        <p class="problem" role="alert">%s</p>
        <button class="primary">Sign in</button>
      </form>
      """;

  private static final String PROBLEM =
      "<h1>This app can’t sign in</h1><p class=\"problem\">%s</p>";

  private SignInPage() {}

  /** Shows the code to a user who must copy it to the app. */
  static Response code(Community community, App app, String code) {
    return page(
        community,
        "",
        "<h1>Almost done</h1><p>Copy this code to %s:</p><p class=\"text\"><code translate=\"no\">%s</code></p>"
            .formatted(Html.escape(app.name()), code));
  }

  /** Shows errors as a page, because people read them. */
  static Response showingErrors(AppRequest request, Function<Community, Response> answer) {
    Community community = request.community();
    try {
      return answer.apply(community);
    } catch (StatusRuntimeException e) {

      return page(community, "", PROBLEM.formatted(Html.escape(reason(e)))).withStatus(400);
    }
  }

  /** Returns an error as a sentence in plain text. */
  public static String reason(StatusRuntimeException error) {
    return AppErrors.sentence(
        Objects.requireNonNullElse(error.getStatus().getDescription(), "try again"));
  }

  static Response form(
      AppRequest request, Community community, AppAuthorization app, String problem) {
    String hidden =
        app.parameters().entrySet().stream()
            .map(
                each ->
                    "<input type=\"hidden\" name=\"%s\" value=\"%s\">"
                        .formatted(each.getKey(), Html.escape(each.getValue())))
            .collect(Collectors.joining());
    String provider = community.getSignOnProvider();
    String signOn =
        provider.isEmpty()
            ? ""
            : SIGN_ON.formatted(Html.escape(app.signOnAddress()), Html.escape(provider));
    return page(
        community,
        "",
        heading(community)
            + consent(app)
            + signOn
            + FORM.formatted(hidden, Html.escape(request.value("username")), Html.escape(problem)));
  }

  /** Returns the heading of a form as HTML. */
  public static String heading(Community community) {
    return "<h1>Sign in to <bdi translate=\"no\">%s</bdi></h1>\n"
        .formatted(Html.escape(InstanceEndpoints.title(community)));
  }

  /** Returns HTML that tells a user which app gets access, and to what. */
  public static String consent(AppAuthorization app) {
    return CONSENT.formatted(
        Html.escape(app.appName()), Html.escape(destination(app.parameters().get("redirect_uri"))));
  }

  /**
   * Names the address to which users will return. An app can choose its name freely, but not this.
   */
  private static String destination(String redirect) {
    return redirect.equals(App.BY_HAND)
        ? "You will get a code to enter there."
        : "You will return to %s.".formatted(redirect.replaceFirst("(^[^:]+:(//[^/?]*)?).*", "$1"));
  }

  /** Creates a page that is never cached or framed. Both texts are HTML. */
  public static Response page(Community community, String head, String content) {
    // Do not limit form-action. Browsers would apply it to the redirect to the app, too.
    return Response.html(
            PAGE.formatted(Html.escape(InstanceEndpoints.title(community)), head, content))
        .with(
            "content-security-policy",
            "default-src 'none'; style-src 'self'; base-uri 'none'; frame-ancestors 'none'")
        .with("cache-control", "no-store");
  }
}
