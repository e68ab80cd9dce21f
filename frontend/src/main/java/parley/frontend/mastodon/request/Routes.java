package parley.frontend.mastodon.request;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import parley.frontend.mastodon.entities.StatusRenderer;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Response;
import parley.frontend.web.Router;
import parley.frontend.web.WebSettings;
import parley.log.TokenScope;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.Picture;

/**
 * Adds routes to the HTTP port. Decides on which thread each handler runs, and converts its errors.
 */
public final class Routes {
  /** The prefix of all paths, except those for sign-in and discovery. */
  public static final String API = "/api/";

  private final Router router;
  private final BlockingHandlers.Pools pools;
  private final LongSupplier clusterMs;
  private final WebSettings settings;
  private final StatusRenderer renderer = new StatusRenderer();

  /** Answers a request, or throws an error with a gRPC status. */
  public interface Handler {
    Response answer(AppRequest request);
  }

  public Routes(
      Router router, BlockingHandlers.Pools pools, LongSupplier clusterMs, WebSettings settings) {
    this.router = router;
    this.pools = pools;
    this.clusterMs = clusterMs;
    this.settings = settings;
  }

  /** Adds a handler that may block. This is the usual kind. */
  public void add(String route, Handler handler) {
    BlockingHandlers pool = poolFor(route);
    Handler scoped = RouteScopes.orAsVisitor(route, handler);
    addAsync(route, request -> run(pool, request, scoped));
  }

  private BlockingHandlers poolFor(String route) {
    if (!route.startsWith("GET ")) {
      return pools.writes();
    }
    return switch (route.substring(route.lastIndexOf('/') + 1)) {
      case "search", "directory", "suggestions", "trends", "tags" -> pools.searches();
      case "context", "notifications" -> pools.largeReads();
      default -> pools.reads();
    };
  }

  /** Adds a handler that may block while a password is hashed. */
  public void addSignIn(String route, Handler handler) {
    addAsync(route, request -> run(pools.passwords(), request, handler));
  }

  /** Adds a handler for programs to a route of the page. It may block. */
  public void addForJson(String route, Handler handler) {
    router.addForJson(route, serve(route, request -> run(pools.reads(), request, handler)));
  }

  /**
   * Adds a route whose form may have pictures in some fields. The handler gets a thread only after
   * the upload, so slow clients hold none.
   */
  public void addUpload(
      String route,
      List<String> fields,
      BiFunction<AppRequest, Map<String, Picture>, Response> handler) {
    Function<AppRequest, CompletionStage<Response>> upload =
        request ->
            uploadAsync(request, fields, false)
                .thenCompose(
                    pictures -> run(pools.writes(), request, own -> handler.apply(own, pictures)));
    router.addStreamed(route, "multipart/form-data", serve(route, upload));
  }

  /**
   * Does the same for a form with fields that must take effect even if a picture is refused.
   *
   * @param despiteRefusal runs before the refusal is sent, with the whole form. It may block
   */
  public void addUpload(
      String route,
      List<String> fields,
      BiFunction<AppRequest, Map<String, Picture>, Response> handler,
      Consumer<AppRequest> despiteRefusal) {
    Function<AppRequest, CompletionStage<Response>> upload =
        request ->
            uploadAsync(request, fields, true)
                .<Handler>thenApply(pictures -> own -> handler.apply(own, pictures))
                .exceptionally(why ->
                    own -> {
                      despiteRefusal.accept(own);
                      return ErrorResponses.of(own, why, clusterMs.getAsLong());
                    })
                .thenCompose(next -> run(pools.writes(), request, next));
    router.addStreamed(route, "multipart/form-data", serve(route, upload));
  }

  /** Adds a handler that makes no call, and so needs no thread. */
  public void addImmediate(String route, Handler handler) {
    addAsync(route, request -> CompletableFuture.completedStage(handler.answer(request)));
  }

  /** Adds a handler that runs on the connection's thread, such as a timeline page's. */
  public void addAsync(String route, Function<AppRequest, CompletionStage<Response>> handler) {
    router.add(route, serve(route, handler));
  }

  /** Does the same for a live stream. */
  public void addLive(String route, Function<AppRequest, CompletionStage<Response>> handler) {
    router.addLive(route, serve(route, handler));
  }

  private static CompletionStage<Response> run(
      BlockingHandlers pool, AppRequest request, Handler handler) {
    return pool.run(request.http(), waiter -> handler.answer(request.blocking(waiter)));
  }

  private Router.Handler serve(
      String route, Function<AppRequest, CompletionStage<Response>> handler) {
    TokenScope needed = RouteScopes.of(route);
    return http -> {
      AppRequest request = AppRequest.of(http.withScope(needed), settings, renderer);
      return CompletableFuture.completedStage(request)
          .thenCompose(handler)
          .thenApply(answer -> RouteScopes.redact(route, http.rights(), answer))
          .exceptionally(why -> ErrorResponses.of(request, why, clusterMs.getAsLong()));
    };
  }

  /** Uploads the pictures in some fields of the form, and returns them by field. */
  private static CompletionStage<Map<String, Picture>> uploadAsync(
      AppRequest request, List<String> fields, boolean readsAll) {
    String self = request.self();
    return request
        .http()
        .upload(
            fields,
            readsAll,
            () ->
                Opening.newBuilder()
                    .setUser(self)
                    .setDescription(request.form().value("description"))
                    .build());
  }
}
