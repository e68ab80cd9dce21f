package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import parley.frontend.web.Response;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.Standing;

/** Reads, writes, edits and deletes posts. It hands messages on to {@link MessageEndpoints}. */
final class StatusEndpoints {
  private static final int PAGE_MAX = 40;

  private static final int TAGS_MAX = 4;

  /** Without a search index, this many pages cover 12 million commands. */
  private static final int SEARCH_PAGES_MAX = 100;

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
                .setWithUsers(true)
                .build())
        .thenCompose(
            found ->
                answer(
                    pageLinks,
                    new ForwardPage<>(
                        found.getPostsList(), found.getUsersList(), found.getNextPageToken())));
  }

  static CompletionStage<Response> everybodys(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.flag("remote")) {
      return answer(pageLinks, new ForwardPage<>(List.of(), ""));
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
                        .setWithUsers(true)
                        .build())
                .thenApply(
                    found ->
                        new ForwardPage<>(
                            found.getPostsList(), found.getUsersList(), found.getNextPageToken())));
  }

  static CompletionStage<Response> ofOneUser(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.flag("pinned")) {
      return answer(pageLinks, new ForwardPage<>(List.of(), ""));
    }
    return request
        .nameInPath()
        .thenCompose(
            author ->
                answer(
                    pageLinks,
                    !request.value("tagged").isEmpty()
                        ? list(
                            pageLinks,
                            SearchPostsRequest.newBuilder()
                                .setTag(request.value("tagged"))
                                .setAuthor(author))
                        : (size, token) ->
                            request
                                .call(
                                    ParleyGrpc.getListPostsMethod(),
                                    ListPostsRequest.newBuilder()
                                        .setAuthor(author)
                                        .setPageSize(size)
                                        .setPageToken(token)
                                        .setRange(pageLinks.range(token))
                                        .setViewer(request.viewer())
                                        .setWithBoosts(!request.flag("exclude_reblogs"))
                                        .setWithoutReplies(request.flag("exclude_replies"))
                                        .setWithUsers(true)
                                        .build())
                                .thenApply(
                                    found ->
                                        new ForwardPage<>(
                                            found.getPostsList(),
                                            found.getUsersList(),
                                            found.getNextPageToken()))));
  }

  /** Lists the posts with a tag, or with several. */
  static CompletionStage<Response> tagged(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.flag("remote")) {
      return answer(pageLinks, new ForwardPage<>(List.of(), ""));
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
                                page.users(),
                                page.next())),
            pageLinks.limit(),
            "")
        .thenCompose(page -> answer(pageLinks, page));
  }

  private static boolean answersAnother(Post post) {
    return !post.hasBoost() && !List.of("", post.getAuthor()).contains(post.getReplyToAuthor());
  }

  private static CompletionStage<Response> answer(PageLinks pageLinks, ForwardPage<Post> page) {
    AppRequest request = pageLinks.request();
    CompletionStage<Entities> users =
        page.users().isEmpty()
            ? request.naming(Entities.names(page.items()))
            : CompletableFuture.completedStage(request.entities(page.users()));
    List<Long> indexes = Lists.transform(page.items(), Entities::index);
    return users.thenApply(
        entities ->
            pageLinks.answer(
                indexes,
                Response.json(request.renderer().render(entities, page.items())),
                !page.next().isEmpty()));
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
                    SearchPostsRequest.newBuilder()
                        .setQuery(request.value("q"))
                        .setOperators(true)
                        .setAuthor(author))
                .limitedTo(SEARCH_PAGES_MAX))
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
    return inPath(request, Response::json);
  }

  /** Answers with something of the post or the message whose id is in the path. */
  private static CompletionStage<Response> inPath(
      AppRequest request, Function<JsonObject, Response> answer) {
    return MessageEndpoints.orMessage(
            request,
            request.id(),
            request.post(request.id()).thenCompose(post -> status(request, post)),
            found -> MessageEndpoints.status(request, found.message()))
        .thenApply(answer);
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

  /** Answers with one post. */
  static CompletionStage<Response> answer(AppRequest request, Post post) {
    return status(request, post).thenApply(Response::json);
  }

  private static CompletionStage<JsonObject> status(AppRequest request, Post post) {
    return request.statuses(List.of(post)).thenApply(one -> only(one, post.getAuthor()));
  }

  /** Returns the status in a list of one. The list is empty if its author was removed meanwhile. */
  static JsonObject only(JsonArray statuses, String author) {
    if (statuses.isEmpty()) {
      throw AppRequest.notFound("the account %s was deleted".formatted(author));
    }
    return statuses.get(0).getAsJsonObject();
  }

  /**
   * Refuses a visibility other than public and unlisted, because more people would see the post
   * than the user wants.
   */
  static void checkVisibility(AppRequest request) {
    String visibility = request.value("visibility");
    if (!List.of("", "public", "unlisted").contains(visibility)) {
      throw AppRequest.impossible(
          "everybody who can read here sees all posts; a post cannot be " + visibility);
    }
  }

  /** Refuses an edit with another visibility, because a post keeps its place in all lists. */
  private static void checkSameVisibility(AppRequest request, Post old) {
    checkVisibility(request);
    String present = old.getUnlisted() ? "unlisted" : "public";
    if (!List.of("", present).contains(request.value("visibility"))) {
      throw AppRequest.impossible(
          "This post is %s, and an edit can't change that. Delete it, and post it again."
              .formatted(present));
    }
  }

  /** Answers with the text as its author has written it. */
  static CompletionStage<Response> source(AppRequest request) {
    return inPath(
        request,
        status ->
            Response.json(Json.part(Entities.unboosted(status), "id", "text", "spoiler_text")));
  }

  /**
   * Answers with the present version. Hosts erase all others, so an edited post has a placeholder
   * before it. Apps call the first version the original.
   */
  static CompletionStage<Response> history(AppRequest request) {
    return inPath(
        request,
        found -> {
          JsonObject status = Entities.unboosted(found);
          JsonObject present = Entities.version(status);
          return Response.json(
              Json.array(
                  status.get("edited_at").isJsonNull()
                      ? List.of(present)
                      : List.of(erasedVersion(status), present)));
        });
  }

  private static JsonObject erasedVersion(JsonObject status) {
    return Json.object(
        "content", "<p>The earlier text was erased when this post was edited.</p>",
        "spoiler_text", "",
        "sensitive", false,
        "created_at", status.get("created_at"),
        "account", status.get("account"),
        "media_attachments", List.of(),
        "emojis", List.of());
  }

  /** Edits a post of the app's user. Other users find no such post of their own. */
  static CompletionStage<Response> edit(AppRequest request) {
    request.self();
    MissingFeatures.refuseSettings(request);
    long index = request.id();
    return MessageEndpoints.orMessage(
            request,
            index,
            request.post(index),
            message -> {
              throw AppRequest.impossible(
                  "Messages can't be edited. You can delete yours, and write it anew.");
            })
        .thenApply(
            old -> {
              checkSameVisibility(request, old);
              return Draft.edit(request, old).setIndex(index).build();
            })
        .thenCompose(edit -> request.call(ParleyGrpc.getUpdatePostMethod(), edit))
        // Only a post that is read has its numbers, and the user's own reactions.
        .thenCompose(edited -> request.post(index))
        .thenCompose(post -> answer(request, post));
  }

  /**
   * Writes a post or a message. An answer can only become a post after the answered post was read.
   * So no failure makes an answer to a message public.
   */
  static CompletionStage<Response> create(AppRequest request) {
    request.self();
    MissingFeatures.refuseSettings(request);
    String answered = request.value("in_reply_to_id");
    if (answered.isEmpty()) {
      return write(request, 0);
    }
    long index = AppRequest.id(answered);
    return MessageEndpoints.orMessage(
        request,
        index,
        request.post(index).thenCompose(post -> write(request, post.getIndex())),
        found -> MessageEndpoints.answer(request, found));
  }

  /**
   * @param replyTo the index of a post; 0 for none
   */
  private static CompletionStage<Response> write(AppRequest request, long replyTo) {
    if (request.value("visibility").equals(Entities.DIRECT)) {
      return MessageEndpoints.write(request, replyTo);
    }
    checkVisibility(request);
    CreatePostRequest draft = Draft.post(request).setReplyTo(replyTo).build();
    return AllowedMentions.forPost(
        request,
        draft.getText(),
        () ->
            request
                .call(ParleyGrpc.getCreatePostMethod(), draft)
                .thenCompose(post -> answer(request, post)));
  }

  static CompletionStage<Response> remove(AppRequest request) {
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        removePost(request),
        found -> MessageEndpoints.remove(request, found.message()));
  }

  /**
   * Deletes a post, or takes back the user's boost. Answers with the post, so that the app can
   * offer to write it anew, with the same pictures.
   */
  private static CompletionStage<Response> removePost(AppRequest request) {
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
