package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.log.More;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.Standing;

/** Reads, writes and deletes posts. */
final class StatusEndpoints {
  private static final int PAGE_MAX = 40;

  private static final int KEY_BYTES_MAX = 64;

  private static final int TAGS_MAX = 4;

  private StatusEndpoints() {}

  /** Lists the home timeline of the app's user. */
  static CompletionStage<Response> home(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    return request
        .call(
            ParleyGrpc.getListHomeTimelineMethod(),
            ListHomeTimelineRequest.newBuilder()
                .setUser(request.self())
                .setPageSize(pageLinks.limit())
                .setRange(pageLinks.range())
                .setWithBoosts(true)
                .setFewerReplies(true)
                .setWithOwn(true)
                .build())
        .thenCompose(
            found -> answer(pageLinks, found.getPostsList(), !found.getNextPageToken().isEmpty()));
  }

  static CompletionStage<Response> everybodys(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.flag("remote")) {
      return answer(pageLinks, List.of(), false);
    }
    return answer(
        pageLinks,
        (size, token) ->
            request
                .call(
                    ParleyGrpc.getListPublicTimelineMethod(),
                    ListPublicTimelineRequest.newBuilder()
                        .setPageSize(size)
                        .setPageToken(token)
                        .setRange(pageLinks.range(token))
                        .setViewer(request.viewer())
                        .build())
                .thenApply(
                    found -> new ForwardPage<>(found.getPostsList(), found.getNextPageToken())));
  }

  static CompletionStage<Response> ofOneUser(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.flag("pinned")) {
      return answer(pageLinks, List.of(), false);
    }
    return request
        .accountInPath()
        .thenCompose(
            author ->
                answer(
                    pageLinks,
                    !request.value("tagged").isEmpty()
                        ? list(
                            pageLinks,
                            SearchPostsRequest.newBuilder()
                                .setTag(request.value("tagged"))
                                .setAuthor(author.getName()))
                        : (size, token) ->
                            request
                                .call(
                                    ParleyGrpc.getListPostsMethod(),
                                    ListPostsRequest.newBuilder()
                                        .setAuthor(author.getName())
                                        .setPageSize(size)
                                        .setPageToken(token)
                                        .setRange(pageLinks.range(token))
                                        .setViewer(request.viewer())
                                        .setWithBoosts(!request.flag("exclude_reblogs"))
                                        .setWithoutReplies(request.flag("exclude_replies"))
                                        .build())
                                .thenApply(
                                    found ->
                                        new ForwardPage<>(
                                            found.getPostsList(), found.getNextPageToken()))));
  }

  /** Lists the posts with a tag, or with several. */
  static CompletionStage<Response> tagged(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.flag("remote")) {
      return answer(pageLinks, List.of(), false);
    }
    return answer(
        pageLinks,
        list(
            pageLinks,
            SearchPostsRequest.newBuilder()
                .setTag(request.http().part("tag"))
                .addAllOrTags(tags(request, "any"))
                .addAllAndTags(tags(request, "all"))
                .addAllNotTags(tags(request, "none"))));
  }

  /** Reads further tags. Like Mastodon, it ignores all after the fourth. */
  private static List<String> tags(AppRequest request, String field) {
    return request.all(field).stream().limit(TAGS_MAX).toList();
  }

  /** Answers with a page of a list. */
  private static CompletionStage<Response> answer(
      PageLinks pageLinks, ForwardPage.Source<Post> list) {
    boolean isAlbum = pageLinks.request().flag("only_media");
    boolean hasReplies = !pageLinks.request().flag("exclude_replies");
    return ForwardPage.find(
            (size, token) ->
                list.read(size, token)
                    .thenApply(
                        page ->
                            new ForwardPage<>(
                                page.items().stream()
                                    .filter(post -> !isAlbum || post.getPicturesCount() > 0)
                                    .filter(post -> hasReplies || !answersAnother(post))
                                    .toList(),
                                page.next())),
            pageLinks.limit(),
            "")
        .thenCompose(page -> answer(pageLinks, page.items(), !page.next().isEmpty()));
  }

  private static boolean answersAnother(Post post) {
    return !post.hasBoost() && !List.of("", post.getAuthor()).contains(post.getReplyToAuthor());
  }

  private static CompletionStage<Response> answer(
      PageLinks pageLinks, List<Post> posts, boolean more) {
    List<Long> indexes = posts.stream().map(Entities::index).toList();
    return pageLinks
        .request()
        .statuses(posts)
        .thenApply(statuses -> pageLinks.answer(indexes, statuses, more));
  }

  /** Finds the post to which the address in the query leads. */
  static CompletionStage<JsonArray> at(AppRequest request) {
    return PageAddress.of(request.value("q").strip())
        .map(address -> address.posts(request))
        .orElseGet(() -> CompletableFuture.completedStage(List.of()))
        .thenCompose(request::statuses);
  }

  /** Finds the newest posts with the words in the query, of everybody or of one account. */
  static CompletionStage<JsonArray> search(AppRequest request, PageLinks pageLinks) {
    String account = request.value("account_id");
    if (account.isEmpty()) {
      return search(request, pageLinks, "");
    }
    return request
        .users(BatchGetUsersRequest.newBuilder().addIds(AppRequest.id(account)))
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedStage(new JsonArray())
                    : search(request, pageLinks, found.get(0).getName()));
  }

  private static CompletionStage<JsonArray> search(
      AppRequest request, PageLinks pageLinks, String author) {
    return pageLinks
        .results(
            list(
                pageLinks,
                SearchPostsRequest.newBuilder().setQuery(request.value("q")).setAuthor(author)))
        .thenCompose(request::statuses);
  }

  /** Returns the list of posts that a search finds. */
  private static ForwardPage.Source<Post> list(
      PageLinks pageLinks, SearchPostsRequest.Builder search) {
    AppRequest request = pageLinks.request();
    return (size, token) ->
        request
            .call(
                ParleyGrpc.getSearchPostsMethod(),
                search
                    .setPageSize(size)
                    .setPageToken(token)
                    .setRange(pageLinks.range(token))
                    .setViewer(request.viewer())
                    .build())
            .thenApply(found -> new ForwardPage<>(found.getPostsList(), found.getNextPageToken()));
  }

  static CompletionStage<Response> one(AppRequest request) {
    return request.post(request.id()).thenCompose(post -> answer(request, post));
  }

  /** Reads some posts by their ids, and leaves out those that do not exist. */
  static CompletionStage<Response> some(AppRequest request) {
    List<Long> ids = request.ids("id");
    if (ids.size() > PAGE_MAX) {
      throw AppRequest.impossible("ask for %d posts at most".formatted(PAGE_MAX));
    }
    CompletionStage<List<Post>> all = CompletableFuture.completedStage(new ArrayList<>());
    for (long id : ids) {
      all =
          all.thenCombine(
              request.findPost(id),
              (posts, found) -> {
                posts.addAll(found);
                return posts;
              });
    }
    return all.thenCompose(request::statuses).thenApply(Response::json);
  }

  /** Reads the posts above a post, and the replies below it. */
  static CompletionStage<Response> thread(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getGetThreadMethod(),
            GetThreadRequest.newBuilder()
                .setIndex(request.id())
                .setViewer(request.viewer())
                .build())
        .thenCompose(
            thread ->
                request
                    .naming(
                        Stream.of(thread.getAncestorsList(), thread.getRepliesList())
                            .flatMap(Entities::names))
                    .thenApply(
                        entities ->
                            Response.json(
                                Json.object(
                                    "ancestors", entities.statuses(thread.getAncestorsList()),
                                    "descendants", entities.statuses(thread.getRepliesList())))));
  }

  /** Answers with one post. */
  static CompletionStage<Response> answer(AppRequest request, Post post) {
    return request
        .statuses(List.of(post))
        .thenApply(
            statuses -> {
              if (statuses.isEmpty()) {
                throw AppRequest.notFound("the account %s was deleted".formatted(post.getAuthor()));
              }
              return Response.json(statuses.get(0));
            });
  }

  /**
   * Refuses a visibility other than public and unlisted, because more people would see the post
   * than the user wants.
   */
  static void checkVisibility(AppRequest request) {
    String visibility = request.value("visibility");
    if (!List.of("", "public", "unlisted").contains(visibility)) {
      throw AppRequest.impossible("all posts are public here; a post cannot be " + visibility);
    }
  }

  /** Answers with the text of a post as its author has written it. */
  static CompletionStage<Response> source(AppRequest request) {
    return request
        .post(request.id())
        .thenApply(
            post ->
                Response.json(
                    Json.object(
                        "id", Long.toString(post.getIndex()),
                        "text", post.getText(),
                        "spoiler_text", post.getWarning())));
  }

  static CompletionStage<Response> edit(AppRequest request) {
    return CompletableFuture.failedFuture(
        AppRequest.impossible("to change a post, delete it and write it anew"));
  }

  static CompletionStage<Response> create(AppRequest request) {
    checkVisibility(request);
    MissingFeatures.refuseSettings(request);
    String text = request.value("status");
    String warning = request.value("spoiler_text");
    List<ShownPicture> pictures = pictures(request);
    if (isBlank(text) && pictures.isEmpty()) {
      text = warning;
      warning = "";
    }
    if (isBlank(text) && pictures.isEmpty()) {
      throw AppRequest.impossible("The post is empty. Write something, or add a picture.");
    }
    String replyTo = request.value("in_reply_to_id");
    return request
        .call(
            ParleyGrpc.getCreatePostMethod(),
            CreatePostRequest.newBuilder()
                .setAuthor(request.self())
                .setText(text)
                .setWarning(isBlank(warning) ? "" : warning)
                .setSensitive(request.flag("sensitive"))
                .setUnlisted(request.value("visibility").equals("unlisted"))
                .setLanguage(language(request))
                .setReplyTo(replyTo.isEmpty() ? 0 : AppRequest.id(replyTo))
                .setRequestId(requestId(request))
                .addAllPictures(pictures)
                .build())
        .thenCompose(post -> answer(request, post));
  }

  /** Reads the pictures of a post. An app may send their descriptions again. */
  private static List<ShownPicture> pictures(AppRequest request) {
    Map<String, String> descriptions = new HashMap<>();
    for (Map<String, String> attributes : request.objects("media_attributes")) {
      descriptions.put(attributes.get("id"), attributes.get("description"));
    }
    return request.all("media_ids").stream()
        .map(
            id -> {
              ShownPicture.Builder picture = ShownPicture.newBuilder().setId(AppRequest.id(id));
              Optional.ofNullable(descriptions.get(id)).ifPresent(picture::setDescription);
              return picture.build();
            })
        .toList();
  }

  /** Reads the language of a post. Apps send what the phone is set to, such as "en_US". */
  private static String language(AppRequest request) {
    String language = request.value("language").replace('_', '-');
    return More.isLanguage(language) ? language : "";
  }

  private static boolean isBlank(String text) {
    return text.codePoints().allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c));
  }

  /** Shortens the app's key, because {@code parley.v1} takes only short ones. */
  private static String requestId(AppRequest request) {
    String key = request.http().header("idempotency-key").orElse("");
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    return key.isEmpty()
        ? UUID.randomUUID().toString()
        : bytes.length > KEY_BYTES_MAX ? App.encode(App.digest(bytes)) : key;
  }

  /**
   * Deletes a post, or takes back the user's boost. Answers with the post, so that the app can
   * offer to write it anew, with the same pictures.
   */
  static CompletionStage<Response> remove(AppRequest request) {
    String self = request.self();
    return request
        .post(request.id())
        .thenCompose(
            post -> {
              boolean isOwnBoost = post.hasBoost() && Entities.bringer(post).equals(self);
              return answer(request, post)
                  .thenCompose(
                      status ->
                          (isOwnBoost
                                  ? ReactionEndpoints.remove(request, Reaction.BOOST, post)
                                  : delete(request, post))
                              .thenApply(done -> status));
            });
  }

  /**
   * Deletes a post of the app's user, or any post for an administrator. Other users find no such
   * post of their own. They must not name its author, who may have no password.
   */
  private static CompletionStage<?> delete(AppRequest request, Post post) {
    DeletePostRequest own =
        DeletePostRequest.newBuilder()
            .setAuthor(request.self())
            .setIndex(request.id())
            .setKeepPictures(!request.flag("delete_media"))
            .build();
    if (post.getAuthor().equals(request.self())) {
      return request.call(ParleyGrpc.getDeletePostMethod(), own);
    }
    DeletePostRequest moderated =
        own.toBuilder().setAuthor(post.getAuthor()).setKeepPictures(false).build();
    return request
        .community()
        .thenApply(community -> community.getStanding() == Standing.ADMINISTRATOR ? moderated : own)
        .thenCompose(deletion -> request.call(ParleyGrpc.getDeletePostMethod(), deletion));
  }
}
