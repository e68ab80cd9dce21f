package parley.frontend.mastodon;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import parley.frontend.web.Response;

/** Renders the pages on which a user signs in for an app. Their title is the community's name. */
final class SignInPage {
  /** The page gets these parameters, and sends them again with name and password. */
  private static final List<String> HANDED_ON =
      List.of(
          "client_id",
          "redirect_uri",
          "response_type",
          "scope",
          "state",
          "code_challenge",
          "code_challenge_method");

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
        <meta charset="utf-8">
        <title>Sign in to %s</title>
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <link rel="stylesheet" href="/style.css">
      </head>
      <body><main>%s</main></body>
      </html>
      """;

  private static final String FORM =
      """
      <h1>Sign in to <bdi translate="no">%s</bdi></h1>
      <p><b><bdi translate="no">%s</bdi></b> wants to access your account: it can read your timeline, post and follow people as you. %s</p>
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
  static Response code(String title, App app, String code) {
    return page(
        title,
        "<h1>Almost done</h1><p>Copy this code to %s:</p><p class=\"text\"><code translate=\"no\">%s</code></p>"
            .formatted(Html.escape(app.name()), code));
  }

  /**
   * Shows errors as a page, because people read them.
   *
   * @param answer takes the name of the community
   */
  static Response showingErrors(AppRequest request, Function<String, Response> answer) {
    String title = InstanceEndpoints.title(request.community());
    try {
      return answer.apply(title);
    } catch (StatusRuntimeException e) {
      String why = Html.escape(AppErrors.sentence(e.getStatus().getDescription()));
      return page(title, PROBLEM.formatted(why)).withStatus(400);
    }
  }

  static Response form(AppRequest request, String title, App app, String problem) {
    String hidden =
        HANDED_ON.stream()
            .map(
                name ->
                    "<input type=\"hidden\" name=\"%s\" value=\"%s\">"
                        .formatted(name, Html.escape(request.value(name))))
            .collect(Collectors.joining());
    return page(
        title,
        FORM.formatted(
            Html.escape(title),
            Html.escape(app.name()),
            Html.escape(destination(request.value("redirect_uri"))),
            hidden,
            Html.escape(request.value("username")),
            Html.escape(problem)));
  }

  /**
   * Names the address to which users will return. An app can choose its name freely, but not this.
   */
  private static String destination(String redirect) {
    return redirect.equals(App.BY_HAND)
        ? "You will get a code to enter there."
        : "You will return to %s.".formatted(redirect.replaceFirst("(^[^:]+:(//[^/?]*)?).*", "$1"));
  }

  private static Response page(String title, String content) {
    // Do not limit form-action. Browsers would apply it to the redirect to the app, too.
    return Response.html(PAGE.formatted(Html.escape(title), content))
        .with(
            "content-security-policy",
            "default-src 'none'; style-src 'self'; base-uri 'none'; frame-ancestors 'none'")
        .with("cache-control", "no-store");
  }
}
