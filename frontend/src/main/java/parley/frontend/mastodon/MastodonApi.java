package parley.frontend.mastodon;

import static parley.frontend.mastodon.Json.object;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.grpc.Status;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.frontend.web.Router;
import parley.frontend.web.WebSettings;
import parley.proto.v1.Community;
import parley.proto.v1.Reaction;
import parley.proto.v1.User;

/** Connects each path of Mastodon's client API with the method that answers it. */
public final class MastodonApi {
  private static final String API = "/api/";
  private static final int PAGE_MAX = 40;

  private static final Pattern LINK = Pattern.compile("^\\s*https?://", Pattern.CASE_INSENSITIVE);

  private static final List<String> STREAM_PATHS =
      List.of(
          "user",
          "user/notification",
          "public",
          "public/local",
          "public/remote",
          "hashtag",
          "hashtag/local",
          "direct");

  /** Errors that tell people what to do differently. */
  private static final Set<Status.Code> FOR_PEOPLE =
      Set.of(
          Status.Code.INVALID_ARGUMENT,
          Status.Code.ALREADY_EXISTS,
          Status.Code.FAILED_PRECONDITION);

  private static final Set<Status.Code> NOT_LET_IN =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);

  private final Router router;
  private final LongSupplier clusterMs;
  private final WebSettings settings;
  private final StatusRenderer renderer = new StatusRenderer();

  private MastodonApi(Router router, LongSupplier clusterMs, WebSettings settings) {
    this.router = router;
    this.clusterMs = clusterMs;
    this.settings = settings;
  }

  /**
   * Adds the API to the HTTP port.
   *
   * @param clusterMs cluster time, in milliseconds since 1970
   * @param mayBeBlocked false only if the named reader has an open home timeline, and no block
   *     separates the two users; any thread may call it
   */
  public static void addTo(
      Router router,
      LongSupplier clusterMs,
      WebSettings settings,
      BiPredicate<String, User> mayBeBlocked) {
    new MastodonApi(router, clusterMs, settings)
        .addAll(
            new OAuth(clusterMs),
            new NotificationEndpoints(clusterMs),
            new SharedStatuses(mayBeBlocked));
  }

  private void addAll(
      OAuth oauth, NotificationEndpoints notificationEndpoints, SharedStatuses statuses) {
    add("GET /api/v1/instance", InstanceEndpoints::first);
    add("GET /api/v2/instance", InstanceEndpoints::second);
    add("GET /api/v1/instance/rules", InstanceEndpoints::rules);
    add("GET /api/v1/instance/extended_description", InstanceEndpoints::extendedDescription);
    add("GET /api/v1/instance/languages", InstanceEndpoints::languages);
    WebRedirects.addTo(router);

    add("GET /.well-known/nodeinfo", DiscoveryEndpoints::nodeInfos);
    add("GET /nodeinfo/2.0", DiscoveryEndpoints::nodeInfo);
    add("GET /.well-known/host-meta", DiscoveryEndpoints::hostMeta);
    add("GET /.well-known/webfinger", DiscoveryEndpoints::webFinger);
    add("GET /.well-known/oauth-authorization-server", OAuth::describe);

    add("POST /api/v1/apps", oauth::register);
    add("GET /api/v1/apps/verify_credentials", oauth::verify);
    add("GET /oauth/authorize", oauth::ask);
    add("GET /oauth/authorize/", oauth::ask);
    add("POST /oauth/authorize", oauth::grant);
    add("POST /oauth/token", oauth::token);
    add("POST /oauth/revoke", oauth::revoke);

    add("POST /api/v1/accounts", request -> SignUpEndpoints.create(request, oauth));
    router.addForJson("GET /invite/{code}", http -> answer(http, SignUpEndpoints::invitation));

    MissingFeatures.addTo(this::add);
    add("GET /api/v1/preferences", request -> done(preferences()));

    add("GET /api/v1/accounts/verify_credentials", AccountEndpoints::self);
    addUpload("PATCH /api/v1/accounts/update_credentials", AccountEndpoints::update);
    add("DELETE /api/v1/profile/avatar", AccountEndpoints::removeAvatar);
    add("DELETE /api/v1/profile/header", AccountEndpoints::self);
    add("GET /api/v1/accounts/relationships", AccountEndpoints::relationships);
    add("GET /api/v1/accounts/lookup", AccountEndpoints::named);
    add("GET /api/v1/accounts/search", AccountEndpoints::search);
    add("GET /api/v1/directory", DirectoryEndpoint::list);
    add("GET /api/v1/accounts/{id}", AccountEndpoints::one);
    add("GET /api/v1/accounts/{id}/statuses", StatusEndpoints::ofOneUser);
    add("GET /api/v1/accounts/{id}/following", AccountEndpoints::followees);
    add("GET /api/v1/accounts/{id}/followers", AccountEndpoints::followers);
    add("POST /api/v1/accounts/{id}/follow", AccountEndpoints::follow);
    add("POST /api/v1/accounts/{id}/unfollow", AccountEndpoints::unfollow);
    add("POST /api/v1/accounts/{id}/remove_from_followers", AccountEndpoints::removeFollower);
    add("POST /api/v1/accounts/{id}/mute", AccountEndpoints::mute);
    add("POST /api/v1/accounts/{id}/unmute", AccountEndpoints::unmute);
    add("GET /api/v1/mutes", AccountEndpoints::muted);
    add("POST /api/v1/accounts/{id}/block", AccountEndpoints::block);
    add("POST /api/v1/accounts/{id}/unblock", AccountEndpoints::unblock);
    addOwnList("GET /api/v1/blocks", AccountEndpoints::blocked);
    add("POST /api/v1/reports", ReportEndpoints::create);

    add("GET /api/v1/timelines/home", StatusEndpoints::home);
    add("GET /api/v1/timelines/public", StatusEndpoints::everybodys);
    add("GET /api/v1/timelines/tag/{tag}", StatusEndpoints::tagged);
    add("GET /api/v1/statuses", StatusEndpoints::some);
    add("POST /api/v1/statuses", StatusEndpoints::create);
    add("GET /api/v1/statuses/{id}", StatusEndpoints::one);
    add("PUT /api/v1/statuses/{id}", StatusEndpoints::edit);
    add("DELETE /api/v1/statuses/{id}", StatusEndpoints::remove);
    add("GET /api/v1/statuses/{id}/source", StatusEndpoints::source);
    add("GET /api/v1/statuses/{id}/context", ContextEndpoint::answer);
    add("GET /api/v1/statuses/{id}/history", StatusEndpoints::history);
    addUpload("POST /api/v1/media", MediaEndpoints::create);
    addUpload("POST /api/v2/media", MediaEndpoints::create);
    add("GET /api/v1/media/{id}", MediaEndpoints::one);
    add("PUT /api/v1/media/{id}", MediaEndpoints::update);
    add("DELETE /api/v1/media/{id}", MediaEndpoints::remove);
    addReaction("favourite", Reaction.LIKE);
    addReaction("bookmark", Reaction.BOOKMARK);
    addReaction("reblog", Reaction.BOOST);
    add("GET /api/v1/statuses/{id}/favourited_by", r -> ReactionEndpoints.users(r, Reaction.LIKE));
    add("GET /api/v1/statuses/{id}/reblogged_by", r -> ReactionEndpoints.users(r, Reaction.BOOST));
    add("GET /api/v1/favourites", request -> ReactionEndpoints.posts(request, Reaction.LIKE));
    add("GET /api/v1/bookmarks", request -> ReactionEndpoints.posts(request, Reaction.BOOKMARK));
    add("GET /api/v1/tags/{tag}", TagEndpoints::one);

    addOwnList("GET /api/v1/conversations", TalkEndpoints::list);
    // Mastodon.py ends this path with a slash.
    addOwnList("GET /api/v1/conversations/", TalkEndpoints::list);
    add("POST /api/v1/conversations/{id}/read", TalkEndpoints::markRead);
    add("DELETE /api/v1/conversations/{id}", TalkEndpoints::remove);

    add("POST /api/v1/push/subscription", PushEndpoints::create);
    add("GET /api/v1/push/subscription", PushEndpoints::one);
    add("PUT /api/v1/push/subscription", PushEndpoints::update);
    add("DELETE /api/v1/push/subscription", PushEndpoints::remove);
    add("GET /api/v1/announcements", AnnouncementEndpoints::list);
    add("POST /api/v1/announcements/{id}/dismiss", AnnouncementEndpoints::dismiss);

    add("GET /api/v1/notifications", NotificationEndpoints::list);
    add("GET /api/v1/notifications/unread_count", NotificationEndpoints::countUnread);
    add("POST /api/v1/notifications/clear", NotificationEndpoints::clear);
    add("GET /api/v1/notifications/{id}", NotificationEndpoints::one);
    add("POST /api/v1/notifications/{id}/dismiss", r -> NotificationEndpoints.dismiss(r, r.id()));
    add("GET /api/v2/notifications", NotificationGroups::list);
    add("GET /api/v2/notifications/unread_count", NotificationEndpoints::countUnread);
    add("POST /api/v2/notifications/clear", NotificationEndpoints::clear);
    add("GET /api/v2/notifications/{id}", NotificationGroups::one);
    add("GET /api/v2/notifications/{id}/accounts", NotificationGroups::accounts);
    add("POST /api/v2/notifications/{id}/dismiss", NotificationGroups::dismiss);
    add("GET /api/v1/markers", notificationEndpoints::markers);
    add("POST /api/v1/markers", notificationEndpoints::mark);
    add("GET /api/v2/search", MastodonApi::search);

    add(
        "GET /api/v1/streaming",
        request -> LiveTimelines.open(request, statuses, request.value("stream")));
    STREAM_PATHS.forEach(
        path ->
            add(
                "GET /api/v1/streaming/" + path,
                request -> LiveTimelines.open(request, statuses, path.replace('/', ':'))));
    add(
        "GET /api/v1/streaming/health",
        request -> CompletableFuture.completedStage(Response.text("text/plain", "OK")));
    // Programs may ask whether these paths exist, whatever the action is.
    router.add("POST /api/v1/accounts/{id}/{action}", MastodonApi::notFound);
    router.add("POST /api/v1/statuses/{id}/{action}", MastodonApi::notFound);
    router.addArea(API, MastodonApi::notFound);
  }

  private static CompletionStage<Response> notFound(Request request) {
    return CompletableFuture.completedStage(
        recordNotFound("there is no %s %s".formatted(request.method(), request.path())));
  }

  /** Creates a 404 with Mastodon's words, by which apps tell an absent record from a failure. */
  private static Response recordNotFound(String reason) {
    return Response.json(
            object(
                "error",
                "Record not found",
                "error_description",
                reason,
                "code",
                Status.Code.NOT_FOUND.name()))
        .withStatus(404);
  }

  private void addReaction(String action, Reaction reaction) {
    String path = "POST /api/v1/statuses/{id}/";
    add(path + action, request -> ReactionEndpoints.add(request, reaction));
    add(path + "un" + action, request -> ReactionEndpoints.remove(request, reaction));
  }

  private void add(String route, Function<AppRequest, CompletionStage<Response>> handler) {
    router.add(route, http -> answer(http, handler));
  }

  /**
   * Adds a list of the app's user, which programs may also read without a token. It is empty then,
   * although Mastodon answers 401. A closed community refuses them.
   */
  private void addOwnList(String route, Function<AppRequest, CompletionStage<Response>> list) {
    add(
        route,
        request ->
            request.user().isEmpty()
                ? request
                    .community()
                    .thenCompose(
                        community ->
                            community.getReaders() == Community.Who.MEMBERS
                                ? list.apply(request)
                                : done(new JsonArray()))
                : list.apply(request));
  }

  /** Adds a route whose requests may contain a picture in a form. */
  private void addUpload(String route, Function<AppRequest, CompletionStage<Response>> handler) {
    router.addStreamed(route, "multipart/form-data", http -> answer(http, handler));
  }

  private CompletionStage<Response> answer(
      Request http, Function<AppRequest, CompletionStage<Response>> handler) {
    AppRequest request = AppRequest.of(http, settings, renderer);
    try {
      return handler.apply(request).exceptionally(why -> refusal(request, why));
    } catch (RuntimeException e) {
      return CompletableFuture.completedStage(refusal(request, e));
    }
  }

  /**
   * Converts an error for apps. They show its text with status 422 or 403, and offer to sign in
   * only with 401.
   */
  private Response refusal(AppRequest request, Throwable why) {
    Status status = Status.fromThrowable(why);
    if (FOR_PEOPLE.contains(status.getCode())) {
      return Response.error(
          422, status.getCode().name(), AppRequest.sentence(status.getDescription()), "");
    }
    if (status.getCode() == Status.Code.NOT_FOUND && request.isFromNobody(why)) {
      return Response.refusal(
          Status.UNAUTHENTICATED.withDescription(status.getDescription()).asRuntimeException());
    }
    if (status.getCode() == Status.Code.NOT_FOUND && request.http().path().startsWith(API)) {
      return recordNotFound(status.getDescription());
    }
    if (NOT_LET_IN.contains(status.getCode())) {
      return Response.refusal(
          status
              .withDescription(AppRequest.sentence(status.getDescription()))
              .asRuntimeException());
    }
    Response refusal = Response.refusal(why);
    return refusal.status() == 429 ? limited(refusal) : refusal;
  }

  /**
   * Adds Mastodon's rate limit headers, without which programs end instead of waiting. Parley has
   * no quota for a period. After the pause, one request will succeed. Apps subtract the time of the
   * answer from that of the reset, so their own clocks do not matter.
   */
  private Response limited(Response refusal) {
    long nowMs = clusterMs.getAsLong();
    long pauseS = Long.parseLong(refusal.headers().get("retry-after"));
    return refusal
        .with("x-ratelimit-limit", "1")
        .with("x-ratelimit-remaining", "0")
        .with("x-ratelimit-reset", Entities.time(nowMs + TimeUnit.SECONDS.toMillis(pauseS)))
        .sentAt(nowMs);
  }

  private static CompletionStage<Response> done(JsonElement answer) {
    return CompletableFuture.completedStage(Response.json(answer));
  }

  private static CompletionStage<Response> search(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    String type = request.value("type");
    boolean isLink = request.flag("resolve") && LINK.matcher(request.value("q")).find();
    CompletionStage<JsonArray> accounts =
        List.of("", "accounts").contains(type)
            ? isLink ? AccountEndpoints.at(request) : AccountEndpoints.search(request, pageLinks)
            : CompletableFuture.completedStage(new JsonArray());
    CompletionStage<JsonArray> statuses =
        List.of("", "statuses").contains(type)
            ? isLink ? StatusEndpoints.at(request) : StatusEndpoints.search(request, pageLinks)
            : CompletableFuture.completedStage(new JsonArray());
    CompletionStage<JsonArray> tags =
        List.of("", "hashtags").contains(type) && !isLink
            ? TagEndpoints.search(request, pageLinks)
            : CompletableFuture.completedStage(new JsonArray());
    JsonObject found = new JsonObject();
    return accounts
        .thenAccept(users -> found.add("accounts", users))
        .thenCompose(done -> statuses)
        .thenAccept(posts -> found.add("statuses", posts))
        .thenCompose(done -> tags)
        .thenApply(
            hashtags -> {
              found.add("hashtags", hashtags);
              return Response.json(found);
            });
  }

  private static JsonObject preferences() {
    return object(
        "posting:default:visibility",
        "public",
        "posting:default:sensitive",
        false,
        "posting:default:language",
        null,
        "reading:expand:media",
        "default",
        "reading:expand:spoilers",
        false);
  }
}
