package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import parley.common.host.UserHandle;
import parley.frontend.error.AppErrors;
import parley.frontend.error.ErrorTexts;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.oauth.App;
import parley.frontend.oauth.AppAuthorization;
import parley.frontend.oauth.AuthorizationCode;
import parley.frontend.oauth.Scopes;
import parley.frontend.oauth.SecondStep;
import parley.frontend.oauth.SignInPage;
import parley.frontend.web.Response;
import parley.log.TokenScope;
import parley.proto.v1.Community;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.SignOutRequest;
import parley.proto.v1.User;

/**
 * Gives apps the token of a user, in exchange for name and password or for a code.
 *
 * <p>A code comes from a page where users sign in, so the app never sees their password:
 *
 * <ol>
 *   <li>The app opens the page. Alice enters her name, password and any second factor there, or
 *       uses a passkey. Parley signs her in.
 *   <li>Parley seals her token for the app. This is the code. The browser brings it to the app.
 *   <li>The app sends the code and its secret to any host, which opens the code and returns the
 *       token.
 * </ol>
 *
 * No host stores anything for this. An app may use a code twice, which gives it nothing new.
 */
final class OAuthEndpoints {

  private static final Set<Status.Code> TRANSIENT =
      Set.of(
          Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.RESOURCE_EXHAUSTED);

  private final LongSupplier clusterMs;

  /**
   * @param clusterMs cluster time
   */
  OAuthEndpoints(LongSupplier clusterMs) {
    this.clusterMs = clusterMs;
  }

  /** Registers an app. */
  Response register(AppRequest request) {
    List<String> redirects =
        request.form().all("redirect_uris").stream()
            .flatMap(uris -> Arrays.stream(uris.strip().split("\\s+")))
            .toList();
    App.Registration registration = App.register(request.form().value("client_name"), redirects);
    return Response.json(
        Json.object(
            "id", "1",
            "name", registration.app().name(),
            "website", request.form().has("website") ? request.form().value("website") : null,
            "scopes", List.of(scope(request).split(" ")),
            "redirect_uri", String.join("\n", redirects),
            "redirect_uris", redirects,
            "client_id", registration.app().id(),
            "client_secret", registration.secret(),
            "vapid_key", request.read().community().getPushKey()));
  }

  /** Describes these calls, as RFC 8414 says. Some apps use {@code code_challenge} only then. */
  static Response describe(AppRequest request) {
    String origin = request.http().origin();
    return Response.json(
        Json.object(
            "issuer",
            origin + "/",
            "authorization_endpoint",
            origin + "/oauth/authorize",
            "token_endpoint",
            origin + "/oauth/token",
            "revocation_endpoint",
            origin + "/oauth/revoke",
            "app_registration_endpoint",
            origin + "/api/v1/apps",
            "scopes_supported",
            TokenScope.OF_APPS.stream().map(TokenScope::word).toList(),
            "response_types_supported",
            List.of("code"),
            "response_modes_supported",
            List.of("query"),
            "grant_types_supported",
            List.of("authorization_code", "password", "client_credentials"),
            "token_endpoint_auth_methods_supported",
            List.of("client_secret_basic", "client_secret_post"),
            "code_challenge_methods_supported",
            List.of("S256")));
  }

  private static String scope(AppRequest request) {
    return Scopes.normalize(
        request.form().value("scope") + " " + String.join(" ", request.form().all("scopes")));
  }

  /** Shows the page where users sign in. */
  Response ask(AppRequest request) {
    return showingErrors(
        request,
        community ->
            new SignInPage(community, request.language())
                .form(AppAuthorization.of(request.http()), request.form().value("username"), ""));
  }

  /** Handles the filled-in page. */
  Response grant(AppRequest request) {
    return showingErrors(request, community -> grant(request, community));
  }

  private Response grant(AppRequest request, Community community) {
    AppAuthorization app = AppAuthorization.of(request.http()).withChoice(request.http());
    SignInPage page = new SignInPage(community, request.language());
    SignInRequest credentials =
        credentials(request, app.appName()).toBuilder()
            .setScope(app.allowedScope())
            .setTicket(request.form().value(SecondStep.TICKET))
            .setCode(request.form().value("code"))
            .setPasskey(request.form().value("passkey"))
            .build();
    String token;
    try {
      token = signIn(request, credentials);
    } catch (StatusRuntimeException e) {
      return SecondStep.after(e, request.http())
          .map(step -> page.form(app, step, SecondStep.problem(e, page)))
          .orElseGet(() -> page.form(app, request.form().value("username"), page.reason(e)))
          .withStatus(403);
    }
    return app.handOver(page, token, clusterMs.getAsLong());
  }

  /** Shows errors as a page, because people read them. */
  private static Response showingErrors(AppRequest request, Function<Community, Response> answer) {
    Community community = request.read().community();
    try {
      return answer.apply(community);
    } catch (StatusRuntimeException e) {
      return new SignInPage(community, request.language()).refusal(e);
    }
  }

  /** The app that requests a token. It identifies itself in the form, or in a header instead. */
  private record Client(String id, String secret) {
    private static final String BASIC = "basic ";

    static Client of(AppRequest request) {
      String header = request.http().header("authorization").orElse("");
      if (!request.form().value("client_id").isEmpty()
          || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
        return new Client(request.form().value("client_id"), request.form().value("client_secret"));
      }
      try {
        byte[] pair = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
        // Neither part has a character that this header would escape.
        String[] parts = new String(pair, StandardCharsets.UTF_8).split(":", 2);
        return new Client(parts[0], parts.length > 1 ? parts[1] : "");
      } catch (IllegalArgumentException e) {
        throw AppErrors.impossible("the authorization is no 'Basic' in Base64: " + e.getMessage());
      }
    }

    /** Returns the app if the secret is its own. */
    Optional<App> app() {
      return App.find(id).filter(app -> app.hasSecret(secret));
    }
  }

  /** Gives a user's token for a password or a code, or a token without a user. */
  Response token(AppRequest request) {
    return switch (request.form().value("grant_type")) {
      case "password" -> passwordGrant(request);
      case "authorization_code" -> redeem(request);
      case "client_credentials" -> introduce(request);
      default ->
          refuse(
              "unsupported_grant_type",
              "there is authorization_code, password and client_credentials");
    };
  }

  /**
   * Gives a token for the name and the password with which a user has just signed up. The app named
   * its scopes for its own token, which does not keep them. Libraries check for all four.
   */
  Response welcome(AppRequest request, App app) {
    return token(signIn(request, credentials(request, app.name())), String.join(" ", Scopes.ALL));
  }

  private static String device(Client client) {
    return client.id.isEmpty() ? "an app" : App.of(client.id).name();
  }

  /**
   * Gives an app a token without a user. It permits no more than calls without a token. It is the
   * {@code client_id}, so that every host knows the app.
   */
  private Response introduce(AppRequest request) {
    return Client.of(request)
        .app()
        .map(app -> token(app.id(), Scopes.known(scope(request))))
        .orElseGet(() ->
            refuse("invalid_client", "this is not the client_secret of this client_id")
                .withStatus(401)
                .with("www-authenticate", "Basic realm=\"Parley\""));
  }

  /** Tells an app whose token it has: its own, or a user's. */
  Response verify(AppRequest request) {
    return request
        .app()
        .map(app -> application(request, app.name(), app.redirects(), Scopes.ALL))
        .orElseGet(() -> application(request, AccountEndpoints.token(request)));
  }

  private static Response application(AppRequest request, ListTokensResponse.Token token) {
    return application(
        request,
        token.getDevice(),
        List.of(),
        token.getScoped() ? token.getScopesList() : Scopes.ALL);
  }

  private static Response application(
      AppRequest request, String name, List<String> redirects, List<String> scopes) {
    return Response.json(
        Json.object(
            "id",
            "1",
            "name",
            name,
            "website",
            null,
            "scopes",
            scopes,
            "redirect_uri",
            String.join("\n", redirects),
            "redirect_uris",
            redirects,
            "vapid_key",
            request.read().community().getPushKey()));
  }

  private Response redeem(AppRequest request) {
    Optional<AuthorizationCode> opened =
        AuthorizationCode.open(request.form().value("code"), Client.of(request).secret);
    if (opened.isEmpty()) {
      return refuse("invalid_grant", "this code is not for who has this client_secret");
    }
    AuthorizationCode code = opened.get();
    if (code.untilMs() < clusterMs.getAsLong()) {
      return refuse("invalid_grant", "this code is too old; sign in again");
    }
    if (!code.redirect().equals(request.form().value("redirect_uri"))) {
      return refuse("invalid_grant", "this code was given out for another redirect_uri");
    }
    if (!code.accepts(request.form().value("code_verifier"))) {
      return refuse("invalid_grant", "the code_verifier does not fit this code");
    }
    return token(code.token(), code.scope());
  }

  private Response token(String token, String scope) {
    long createdS = TimeUnit.MILLISECONDS.toSeconds(clusterMs.getAsLong());
    return Response.json(
            Json.object(
                "access_token",
                token,
                "token_type",
                "Bearer",
                "scope",
                scope,
                "created_at",
                createdS))
        .with("cache-control", "no-store");
  }

  /**
   * Gives a token for a password. After {@code invalid_grant}, the app should forget the password.
   */
  private Response passwordGrant(AppRequest request) {
    SignInRequest credentials = credentials(request, device(Client.of(request)));
    try {
      return token(signIn(request, credentials), Scopes.granted(scope(request)));
    } catch (StatusRuntimeException e) {
      if (AppErrors.reason(e) == ErrorReason.SECOND_FACTOR_REQUIRED) {
        return refuse(
            "invalid_grant",
            "this account has a second factor, so a password is not enough: authorize the app in"
                + " the browser (grant_type authorization_code)");
      }
      return switch (e.getStatus().getCode()) {
        case UNAUTHENTICATED, PERMISSION_DENIED, INVALID_ARGUMENT ->
            refuse("invalid_grant", e.getStatus().getDescription());
        // The original error also says how long to wait.
        default -> throw e;
      };
    }
  }

  private static Response refuse(String code, String why) {
    return Response.json(Json.object("error", code, "error_description", AppErrors.sentence(why)))
        .withStatus(400);
  }

  /**
   * Signs a user in, and returns the token. It refuses users without a password, because anyone
   * could be them.
   */
  private static String signIn(AppRequest request, SignInRequest credentials) {
    try {
      return request.call(ParleyGrpc.getSignInMethod(), credentials).getToken();
    } catch (StatusRuntimeException e) {
      String name = credentials.getName();
      boolean hasNone =
          AppErrors.reason(e) == ErrorReason.WRONG_NAME_OR_PASSWORD && lacksPassword(request, name);
      throw hasNone
          ? new ErrorTexts.Translatable(
              Status.UNAUTHENTICATED,
              Text.of(
                  "{name} has no password yet, which apps need; ask an administrator to run"
                      + " {command}",
                  name,
                  "'parley account " + name + "'"))
          : e;
    }
  }

  private static SignInRequest credentials(AppRequest request, String device) {
    return SignInRequest.newBuilder()
        .setName(UserHandle.name(request.form().value("username")))
        .setPassword(request.form().value("password"))
        .setDevice(device)
        .build();
  }

  /** Returns whether a user has no password. Does not look where names are secret. */
  private static boolean lacksPassword(AppRequest request, String name) {
    return !Lookups.isClosed(request.read().community())
        && !request.read().findUser(name).stream().allMatch(User::getHasPassword);
  }

  /** Ends a token. Succeeds if the token is not valid, but not if it may still work (RFC 7009). */
  Response revoke(AppRequest request) {
    AppRequest ending = request.with(request.form().value("token"));
    try {
      ending.call(
          ParleyGrpc.getSignOutMethod(),
          SignOutRequest.newBuilder().setName(ending.user()).build());
    } catch (StatusRuntimeException e) {
      if (TRANSIENT.contains(e.getStatus().getCode())) {
        throw e;
      }
    }
    return Response.json(new JsonObject());
  }
}
