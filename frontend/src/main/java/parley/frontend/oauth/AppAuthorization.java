package parley.frontend.oauth;

import com.google.common.collect.Maps;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import parley.frontend.error.AppErrors;
import parley.frontend.web.Request;
import parley.frontend.web.Response;

/**
 * An app's validated request that a user signs in for it, by password or single sign-on. Immutable.
 */
public final class AppAuthorization {
  /** The field with the member's choice. Its values are {@link #ASKED} and {@link #ACCOUNT}. */
  static final String ACCESS = "access";

  static final String ASKED = "asked";
  static final String ACCOUNT = "account";

  private static final long CODE_MS = TimeUnit.MINUTES.toMillis(10);
  private static final List<String> PARAMETERS =
      List.of(
          "client_id",
          "redirect_uri",
          "response_type",
          "scope",
          "state",
          "code_challenge",
          "code_challenge_method",
          "force_login");

  private final Map<String, String> parameters;
  private final App app;

  /** Empty until a form with the member's choice has come. */
  private final String access;

  /**
   * Checks the {@link #parameters}. An app may only send users to addresses that it has registered.
   *
   * @throws io.grpc.StatusRuntimeException if they are invalid
   */
  public AppAuthorization(Map<String, String> sent) {
    this(sent, "");
  }

  private AppAuthorization(Map<String, String> sent, String access) {
    this.access = access;
    parameters = Maps.toMap(PARAMETERS, name -> sent.getOrDefault(name, ""));
    app = App.of(parameters.get("client_id"));
    String redirect = parameters.get("redirect_uri");
    if (!app.redirects().contains(redirect)) {
      throw AppErrors.impossible(
          "%s may not send its users to '%s'".formatted(app.name(), redirect));
    }
    if (!parameters.get("response_type").equals("code")) {
      throw AppErrors.impossible("the only response_type is code");
    }
    if (!parameters.get("code_challenge").isEmpty()
        && !parameters.get("code_challenge_method").equals("S256")) {
      throw AppErrors.impossible("the only code_challenge_method is S256");
    }
  }

  /** Reads and checks the parameters of a request. */
  public static AppAuthorization of(Request request) {
    return new AppAuthorization(
        Maps.toMap(
            PARAMETERS, name -> AppErrors.requireNoNul(name, request.value(name).orElse(""))));
  }

  /** Adds the choice from a form that the member has sent. A link cannot choose. */
  public AppAuthorization withChoice(Request form) {
    return form.method().equals("POST")
        ? new AppAuthorization(parameters, form.value(ACCESS).orElse(""))
        : this;
  }

  /**
   * Returns the {@code scope} of the token; blank for the whole account. Programs that fill in the
   * form themselves send no choice, and rely on the whole account.
   */
  public String allowedScope() {
    return access.isEmpty() || access.equals(ACCOUNT) ? "" : parameters.get("scope");
  }

  /** Returns the choice that the next form preselects. */
  String selected() {
    return access.equals(ACCOUNT) ? ACCOUNT : ASKED;
  }

  /** Returns the parameters that must accompany the user until the sign-in ends. */
  public Map<String, String> parameters() {
    return parameters;
  }

  /** Returns the name that the app has chosen, which nobody has checked. */
  public String appName() {
    return app.name();
  }

  /** Returns whether the app wants the user to choose an account, even if one is signed in. */
  public boolean forcesLogin() {
    return !parameters.get("force_login").matches("(?i)|0|f|false|off");
  }

  /** Returns the address at which single sign-on begins for this request. */
  public String signOnAddress() {
    return parameters.entrySet().stream()
        .map(each ->
            each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&", "/oidc/start?", ""));
  }

  /**
   * Sends the user back to the app with a code. The user must have accepted {@link
   * SignInPage#consent}.
   */
  public Response handOver(SignInPage page, String token, long nowMs) {
    String asked = Scopes.normalize(parameters.get("scope"));
    String code =
        new AuthorizationCode(
                nowMs + CODE_MS,
                parameters.get("redirect_uri"),
                parameters.get("code_challenge"),
                allowedScope().isBlank() ? Scopes.granted(asked) : Scopes.known(asked),
                token)
            .sealFor(app);
    return isByHand() ? page.code(app, code) : Response.redirect(returnAddress("code=" + code));
  }

  /** Returns where a user goes who refuses: to the app, or to the web UI if it has no address. */
  String denialAddress() {
    return isByHand() ? "/" : returnAddress("error=access_denied");
  }

  private boolean isByHand() {
    return parameters.get("redirect_uri").equals(App.BY_HAND);
  }

  private String returnAddress(String result) {
    String redirect = parameters.get("redirect_uri");
    String state = parameters.get("state");
    return redirect
        + (redirect.contains("?") ? "&" : "?")
        + result
        + (state.isEmpty() ? "" : "&state=" + URLEncoder.encode(state, StandardCharsets.UTF_8));
  }
}
