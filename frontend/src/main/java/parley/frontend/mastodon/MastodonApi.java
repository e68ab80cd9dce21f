package parley.frontend.mastodon;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import parley.frontend.mastodon.endpoints.EndpointRoutes;
import parley.frontend.mastodon.request.ErrorResponses;
import parley.frontend.mastodon.request.Routes;
import parley.frontend.mastodon.streams.StreamRoutes;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.frontend.web.Router;
import parley.frontend.web.WebSettings;
import parley.proto.v1.User;

/** Serves Mastodon's client API. {@link EndpointRoutes} and {@link StreamRoutes} list its paths. */
public final class MastodonApi {

  private MastodonApi() {}

  /**
   * Adds the API to the HTTP port.
   *
   * @param clusterMs cluster time, in milliseconds since 1970
   * @param mayBeBlocked false only if the named reader has an open home timeline, and no block
   *     separates the two users; any thread may call it
   */
  public static void addTo(
      Router router,
      BlockingHandlers.Pools pools,
      LongSupplier clusterMs,
      WebSettings settings,
      BiPredicate<String, User> mayBeBlocked,
      StreamRoutes.AllNotices allNotices) {
    WebRedirects.addTo(router);
    Routes routes = new Routes(router, pools, clusterMs, settings);
    EndpointRoutes.addTo(routes, clusterMs);
    StreamRoutes.addTo(routes, mayBeBlocked, allNotices);
    // Programs may ask whether these paths exist, whatever the action is.
    router.add("POST /api/v1/accounts/{id}/{action}", MastodonApi::notFound);
    router.add("POST /api/v1/statuses/{id}/{action}", MastodonApi::notFound);
    router.addArea(Routes.API, MastodonApi::notFound);
  }

  private static CompletionStage<Response> notFound(Request request) {
    return CompletableFuture.completedStage(
        ErrorResponses.recordNotFound(
            "there is no %s %s".formatted(request.method(), request.path())));
  }
}
