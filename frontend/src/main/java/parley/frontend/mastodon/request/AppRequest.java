package parley.frontend.mastodon.request;

import com.google.rpc.ResourceInfo;
import io.grpc.MethodDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Language;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.StatusRenderer;
import parley.frontend.oauth.App;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Request;
import parley.frontend.web.WebSettings;
import parley.proto.v1.User;

/**
 * A request of an app, and the user in whose name it acts. Methods that call {@code parley.v1}
 * block. Streams and timeline pages run on the connection's thread, and use the methods that end in
 * {@code Async}.
 *
 * @param user the user whose token the app has sent; each call that needs the token checks it.
 *     Empty if there is none
 * @param waiter empty for a handler on the connection's thread
 */
public record AppRequest(
    Request http,
    WebSettings settings,
    StatusRenderer renderer,
    String user,
    Optional<BlockingHandlers.Waiter> waiter) {
  private static final Pattern NAME = Pattern.compile("[\\w.-]+");

  /**
   * Ice Cubes rejects a whole page of posts if one matches a filter with the action "blur". Apple's
   * HTTP client begins the User-Agent with the app's name.
   */
  private static final Pattern ICE_CUBES = Pattern.compile("Ice(%20| )?Cubes");

  private static final String BEARER = "bearer ";

  /** Creates a request for a handler on the connection's thread, which must not block. */
  static AppRequest of(Request http, WebSettings settings, StatusRenderer renderer) {
    return new AppRequest(
        http, settings, renderer, bearer(http).map(AppRequest::user).orElse(""), Optional.empty());
  }

  /** Returns the same request for a handler that may block. */
  AppRequest blocking(BlockingHandlers.Waiter own) {
    return new AppRequest(http, settings, renderer, user, Optional.of(own));
  }

  /** Returns the same request with another token. */
  public AppRequest with(String token) {
    return new AppRequest(
        http.withAuthorization("Bearer " + token), settings, renderer, user(token), waiter);
  }

  private static Optional<String> bearer(Request http) {
    return http.authorization()
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(header -> header.substring(BEARER.length()).strip());
  }

  /** Returns the user's name, with which a token begins. */
  private static String user(String token) {
    return token.substring(0, Math.max(0, token.lastIndexOf('.')));
  }

  /** Returns the app that has sent its own token; empty if the token is a user's, or missing. */
  public Optional<App> app() {
    return bearer(http).filter(token -> user(token).isEmpty()).flatMap(App::find);
  }

  /** Returns the user in whose name the app acts. Refuses an app without a user's token. */
  public String self() {
    if (user.isEmpty()) {
      throw AppErrors.unauthenticated("sign in to do this");
    }
    return user;
  }

  /** Returns the token that the app has sent, which proves nothing yet; empty for none. */
  public String token() {
    return bearer(http).orElse("");
  }

  /**
   * Returns the user for whom public posts are shown. Returns nobody if no user can have the name.
   */
  public String viewer() {
    return mayBeName(user) ? user : "";
  }

  /** Returns whether the call failed because the token's user was removed. */
  public boolean isFromNobody(Throwable notFound) {
    return ApiError.detail(notFound, ResourceInfo.class)
        .filter(missing -> missing.getResourceName().equals(user))
        .isPresent();
  }

  public Language language() {
    return http.language();
  }

  public Form form() {
    return new Form(http);
  }

  public Lookups read() {
    return new Lookups(this);
  }

  public GroupLookup groups() {
    return new GroupLookup(this);
  }

  /** Returns whether the app accepts the filter action "blur". */
  public boolean knowsBlur() {
    return !ICE_CUBES.matcher(http.header("user-agent").orElse("")).lookingAt();
  }

  public Entities entities() {
    return new Entities(http.origin(), Map.of(), knowsBlur(), renderer);
  }

  public Entities entities(List<User> users) {
    Map<String, User> byName = new HashMap<>();
    users.forEach(each -> byName.put(each.getName(), each));
    return new Entities(http.origin(), byName, knowsBlur(), renderer);
  }

  /**
   * Returns whether a user can have this name. {@code parley.v1} refuses questions for other names.
   */
  public boolean mayBeName(String name) {
    return NAME.matcher(name).matches() && name.length() <= settings.nameBytesMax();
  }

  /** Returns the id in the path. */
  public long id() {
    return Form.id(http.part("id"));
  }

  /** Starts an asynchronous step on the connection's thread, and blocks until it ends. */
  public <T> T await(Supplier<CompletionStage<T>> step) {
    return waiter
        .orElseThrow(() ->
            new IllegalStateException(
                http.path() + " has no thread that may block: use Routes.add"))
        .await(step);
  }

  /**
   * Calls {@code parley.v1} with the app's token, and blocks until it answers.
   *
   * @throws io.grpc.StatusRuntimeException if the call fails, or the app has left
   */
  public <Q, R> R call(MethodDescriptor<Q, R> method, Q question) {
    return await(() -> callAsync(method, question));
  }

  public <Q, R> CompletionStage<R> callAsync(MethodDescriptor<Q, R> method, Q question) {
    return http.call(method, question);
  }
}
