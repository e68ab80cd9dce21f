package parley.frontend.mastodon;

import com.google.gson.JsonObject;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.UserHandle;
import parley.frontend.web.Response;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.SignOutRequest;
import parley.proto.v1.User;

/**
 * Gives apps the token of a user, in exchange for name and password or for a code.
 *
 * <p>A code comes from a page where users sign in, so the app never sees their password:
 *
 * <ol>
 *   <li>The app opens the page. Alice enters her name and password there, and Parley signs her in.
 *   <li>Parley seals her token for the app. This is the code. The browser brings it to the app.
 *   <li>The app sends the code and its secret to any host, which opens the code and returns the
 *       token.
 * </ol>
 *
 * No host stores anything for this. An app may use a code twice, which gives it nothing new.
 */
final class OAuth {
  private static final long CODE_MS = TimeUnit.MINUTES.toMillis(10);

  /** The scopes of all tokens. */
  private static final List<String> SCOPES = List.of("read", "write", "follow", "push");

  /** The text in a code. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<until>\\d{1,18})\n(?<redirect>.*)\n(?<challenge>.*)\n(?<scope>.*)\n(?<token>.*)");

  private static final String NO_PASSWORD =
      "%s has no password yet, which apps need; ask an administrator to run 'parley account %s'";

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

  private final LongSupplier clusterMs;

  /**
   * @param clusterMs cluster time
   */
  OAuth(LongSupplier clusterMs) {
    this.clusterMs = clusterMs;
  }

  /** Registers an app. */
  CompletionStage<Response> register(AppRequest request) {
    List<String> redirects =
        request.all("redirect_uris").stream()
            .flatMap(uris -> Arrays.stream(uris.strip().split("\\s+")))
            .toList();
    App.Registration registration = App.register(request.value("client_name"), redirects);
    return request
        .community()
        .thenApply(
            community ->
                Response.json(
                    Json.object(
                        "id", "1",
                        "name", registration.app().name(),
                        "website", request.has("website") ? request.value("website") : null,
                        "scopes", List.of(scope(request).split(" ")),
                        "redirect_uri", String.join("\n", redirects),
                        "redirect_uris", redirects,
                        "client_id", registration.app().id(),
                        "client_secret", registration.secret(),
                        "vapid_key", community.getPushKey())));
  }

  /** Describes these calls, as RFC 8414 says. Some apps use {@code code_challenge} only then. */
  static CompletionStage<Response> describe(AppRequest request) {
    String origin = request.http().origin();
    return done(
        Response.json(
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
                SCOPES,
                "response_types_supported",
                List.of("code"),
                "response_modes_supported",
                List.of("query"),
                "grant_types_supported",
                List.of("authorization_code", "password", "client_credentials"),
                "token_endpoint_auth_methods_supported",
                List.of("client_secret_basic", "client_secret_post"),
                "code_challenge_methods_supported",
                List.of("S256"))));
  }

  /** Returns the scope of a token. It is always the whole account, so tell the app. */
  private static String granted(String asked) {
    return Stream.concat(Stream.of(asked.split(" ")), SCOPES.stream())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String scope(AppRequest request) {
    String asked = request.value("scope") + " " + String.join(" ", request.all("scopes"));
    return asked.isBlank() ? "read" : asked.strip().replaceAll("\\s+", " ");
  }

  /** Shows the page where users sign in. */
  CompletionStage<Response> ask(AppRequest request) {
    return inPage(request, title -> done(form(request, title, app(request), "")));
  }

  /** Handles the filled-in page. */
  CompletionStage<Response> grant(AppRequest request) {
    return inPage(
        request,
        title -> {
          App app = app(request);
          return signIn(request, app.name())
              .handle(
                  (token, why) ->
                      why == null
                          ? handOver(request, title, app, token)
                          : form(
                                  request,
                                  title,
                                  app,
                                  AppRequest.sentence(refusal(why).getDescription()))
                              .withStatus(403));
        });
  }

  /**
   * Checks the parameters of an app. It may only send users to addresses that it has registered.
   */
  private static App app(AppRequest request) {
    App app = App.of(request.value("client_id"));
    String redirect = request.value("redirect_uri");
    if (!app.redirects().contains(redirect)) {
      throw invalid("%s may not send its users to '%s'".formatted(app.name(), redirect));
    }
    if (!request.value("response_type").equals("code")) {
      throw invalid("the only response_type is code");
    }
    if (!request.value("code_challenge").isEmpty()
        && !request.value("code_challenge_method").equals("S256")) {
      throw invalid("the only code_challenge_method is S256");
    }
    return app;
  }

  private static RuntimeException invalid(String why) {
    return Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException();
  }

  private Response handOver(AppRequest request, String title, App app, String token) {
    String code =
        app.seal(
            String.join(
                "\n",
                Long.toString(clusterMs.getAsLong() + CODE_MS),
                request.value("redirect_uri"),
                request.value("code_challenge"),
                scope(request),
                token));
    String redirect = request.value("redirect_uri");
    if (redirect.equals(App.BY_HAND)) {
      return page(
          title,
          "<h1>Almost done</h1><p>Copy this code to %s:</p><p class=\"text\"><code translate=\"no\">%s</code></p>"
              .formatted(Html.escape(app.name()), code));
    }
    String state = request.value("state");
    return Response.redirect(
        redirect
            + (redirect.contains("?") ? "&" : "?")
            + "code="
            + code
            + (state.isEmpty()
                ? ""
                : "&state=" + URLEncoder.encode(state, StandardCharsets.UTF_8)));
  }

  /**
   * Shows errors as a page, because people read them.
   *
   * @param answer takes the name of the community
   */
  private static CompletionStage<Response> inPage(
      AppRequest request, Function<String, CompletionStage<Response>> answer) {
    return request
        .community()
        .thenApply(InstanceEndpoints::title)
        .thenCompose(
            title -> {
              try {
                return answer.apply(title);
              } catch (StatusRuntimeException e) {
                String why = Html.escape(AppRequest.sentence(e.getStatus().getDescription()));
                return done(page(title, PROBLEM.formatted(why)).withStatus(400));
              }
            });
  }

  private static Response form(AppRequest request, String title, App app, String problem) {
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

  /** The app that requests a token. It identifies itself in the form, or in a header instead. */
  private record Client(String id, String secret) {
    private static final String BASIC = "basic ";

    static Client of(AppRequest request) {
      String header = request.http().header("authorization").orElse("");
      if (!request.value("client_id").isEmpty()
          || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
        return new Client(request.value("client_id"), request.value("client_secret"));
      }
      try {
        byte[] pair = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
        // Neither part has a character that this header would escape.
        String[] parts = new String(pair, StandardCharsets.UTF_8).split(":", 2);
        return new Client(parts[0], parts.length > 1 ? parts[1] : "");
      } catch (IllegalArgumentException e) {
        throw invalid("the authorization is no 'Basic' in Base64: " + e.getMessage());
      }
    }

    /** Returns the app if the secret is its own. */
    Optional<App> app() {
      return App.find(id).filter(app -> App.open(app.seal(id), secret).isPresent());
    }
  }

  /** Gives a user's token for a password or a code, or a token without a user. */
  CompletionStage<Response> token(AppRequest request) {
    return switch (request.value("grant_type")) {
      case "password" ->
          signIn(request, device(Client.of(request)))
              .thenApply(token -> token(token, granted(scope(request))))
              .exceptionally(OAuth::refuse);
      case "authorization_code" -> done(redeem(request));
      case "client_credentials" -> done(introduce(request));
      default ->
          done(
              refuse(
                  "unsupported_grant_type",
                  "there is authorization_code, password and client_credentials"));
    };
  }

  /**
   * Gives a token for the name and the password with which a user has just signed up. The app named
   * its scopes for its own token, which does not keep them. Libraries check for all four.
   */
  CompletionStage<Response> welcome(AppRequest request, App app) {
    return signIn(request, app.name()).thenApply(token -> token(token, String.join(" ", SCOPES)));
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
        .map(app -> token(app.id(), scope(request)))
        .orElseGet(
            () ->
                refuse("invalid_client", "this is not the client_secret of this client_id")
                    .withStatus(401)
                    .with("www-authenticate", "Basic realm=\"Parley\""));
  }

  /** Tells an app whose token it has: its own, or a user's. */
  CompletionStage<Response> verify(AppRequest request) {
    return request
        .app()
        .map(app -> application(request, app.name(), app.redirects()))
        .orElseGet(
            () ->
                AccountEndpoints.token(request)
                    .thenCompose(token -> application(request, token.getDevice(), List.of())));
  }

  private static CompletionStage<Response> application(
      AppRequest request, String name, List<String> redirects) {
    return request
        .community()
        .thenApply(
            community ->
                Response.json(
                    Json.object(
                        "id",
                        "1",
                        "name",
                        name,
                        "website",
                        null,
                        "scopes",
                        SCOPES,
                        "redirect_uri",
                        String.join("\n", redirects),
                        "redirect_uris",
                        redirects,
                        "vapid_key",
                        community.getPushKey())));
  }

  private Response redeem(AppRequest request) {
    Matcher code =
        CODE.matcher(App.open(request.value("code"), Client.of(request).secret).orElse(""));
    if (!code.matches()) {
      return refuse("invalid_grant", "this code is not for who has this client_secret");
    }
    if (Long.parseLong(code.group("until")) < clusterMs.getAsLong()) {
      return refuse("invalid_grant", "this code is too old; sign in again");
    }
    if (!code.group("redirect").equals(request.value("redirect_uri"))) {
      return refuse("invalid_grant", "this code was given out for another redirect_uri");
    }
    if (!code.group("challenge").equals(challenge(request.value("code_verifier")))) {
      return refuse("invalid_grant", "the code_verifier does not fit this code");
    }
    return token(code.group("token"), granted(code.group("scope")));
  }

  private static String challenge(String verifier) {
    return verifier.isEmpty()
        ? ""
        : App.encode(App.digest(verifier.getBytes(StandardCharsets.UTF_8)));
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
   * Converts an error. For some, the app should forget the password, which would be refused again.
   */
  private static Response refuse(Throwable why) {
    Status refusal = refusal(why);
    return switch (refusal.getCode()) {
      case UNAUTHENTICATED, PERMISSION_DENIED, INVALID_ARGUMENT ->
          refuse("invalid_grant", refusal.getDescription());
      // The original error also says how long to wait.
      default -> throw why instanceof RuntimeException known ? known : new CompletionException(why);
    };
  }

  private static Response refuse(String code, String why) {
    return Response.json(Json.object("error", code, "error_description", AppRequest.sentence(why)))
        .withStatus(400);
  }

  /**
   * Signs a user in, and returns the token. It refuses users without a password, because anyone
   * could be them.
   */
  private static CompletionStage<String> signIn(AppRequest request, String device) {
    String name = UserHandle.name(request.value("username"));
    return request
        .call(
            ParleyGrpc.getSignInMethod(),
            SignInRequest.newBuilder()
                .setName(name)
                .setPassword(request.value("password"))
                .setDevice(device)
                .build())
        .thenApply(SignInResponse::getToken)
        .exceptionallyCompose(
            why ->
                refusal(why).getCode() == Status.Code.UNAUTHENTICATED
                    ? lacksPassword(request, name)
                        .thenApply(
                            lacks -> {
                              throw (lacks
                                      ? Status.UNAUTHENTICATED.withDescription(
                                          NO_PASSWORD.formatted(name, name))
                                      : refusal(why))
                                  .asRuntimeException();
                            })
                    : CompletableFuture.failedStage(why));
  }

  /** Returns whether a user has no password. Does not look where names are secret. */
  private static CompletionStage<Boolean> lacksPassword(AppRequest request, String name) {
    return request
        .community()
        .thenCompose(
            community ->
                AppRequest.isClosed(community)
                    ? CompletableFuture.completedStage(false)
                    : request
                        .users(BatchGetUsersRequest.newBuilder().addNames(name))
                        .thenApply(found -> !found.stream().allMatch(User::getHasPassword)));
  }

  private static Status refusal(Throwable why) {
    return Status.fromThrowable(why);
  }

  /** Ends a token. Succeeds even if the token is not valid. */
  CompletionStage<Response> revoke(AppRequest request) {
    AppRequest ending = request.with(request.value("token"));
    return ending
        .call(
            ParleyGrpc.getSignOutMethod(),
            SignOutRequest.newBuilder().setName(ending.user()).build())
        .handle((done, why) -> Response.json(new JsonObject()));
  }

  private static CompletionStage<Response> done(Response response) {
    return CompletableFuture.completedStage(response);
  }
}
