package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.frontend.web.Response;
import parley.proto.v1.AddReactionRequest;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactorsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.RemoveReactionRequest;

/** Adds, removes and lists favourites, boosts and bookmarks. */
final class ReactionEndpoints {
  private static final int PAGE_MAX = 40;

  private ReactionEndpoints() {}

  /** Answers with the post, or with the new boost. */
  static CompletionStage<Response> add(AppRequest request, Reaction reaction) {
    StatusEndpoints.checkVisibility(request);
    AddReactionRequest wanted =
        AddReactionRequest.newBuilder()
            .setUser(request.self())
            .setReaction(reaction)
            .setIndex(request.id())
            .build();
    return MessageEndpoints.orMessage(
            request,
            request.id(),
            request.call(ParleyGrpc.getAddReactionMethod(), wanted),
            message -> {
              throw AppRequest.impossible("Messages can't be liked, boosted or bookmarked.");
            })
        .thenCompose(
            added ->
                request.post(
                    reaction == Reaction.BOOST && added.getIndex() > 0
                        ? added.getIndex()
                        : request.id()))
        .thenCompose(post -> StatusEndpoints.answer(request, post));
  }

  /** Answers with the post, even if the app names the boost that this ends. */
  static CompletionStage<Response> remove(AppRequest request, Reaction reaction) {
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        removeFromPost(request, reaction),
        found -> MessageEndpoints.status(request, found.message()).thenApply(Response::json));
  }

  private static CompletionStage<Response> removeFromPost(AppRequest request, Reaction reaction) {
    return request
        .post(request.id())
        .thenCompose(
            post ->
                remove(request, reaction, post).thenCompose(done -> request.post(post.getIndex())))
        .thenCompose(post -> StatusEndpoints.answer(request, post));
  }

  static CompletionStage<?> remove(AppRequest request, Reaction reaction, Post post) {
    return request.call(
        ParleyGrpc.getRemoveReactionMethod(),
        RemoveReactionRequest.newBuilder()
            .setUser(request.self())
            .setReaction(reaction)
            .setIndex(post.getIndex())
            .build());
  }

  /** Lists the posts to which the app's user has reacted. */
  static CompletionStage<Response> posts(AppRequest request, Reaction reaction) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    String self = request.self();
    return ForwardPage.read(
            pageLinks,
            Post::getIndex,
            (size, token) ->
                request
                    .call(
                        ParleyGrpc.getListReactedPostsMethod(),
                        ListReactedPostsRequest.newBuilder()
                            .setUser(self)
                            .setReaction(reaction)
                            .setPageSize(size)
                            .setPageToken(token)
                            .setViewer(self)
                            .build())
                    .thenApply(
                        found -> new ForwardPage<>(found.getPostsList(), found.getNextPageToken())))
        .thenCompose(
            found ->
                request
                    .statuses(found.items())
                    .thenApply(statuses -> pageLinks.answer(found, Post::getIndex, statuses)));
  }

  /** Lists the users who have reacted to a post. A message has none. */
  static CompletionStage<Response> users(AppRequest request, Reaction reaction) {
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        reactors(request, reaction),
        message -> CompletableFuture.completedStage(Response.json(new JsonArray())));
  }

  private static CompletionStage<Response> reactors(AppRequest request, Reaction reaction) {
    return request
        .post(request.id())
        .thenCompose(
            post ->
                AccountEndpoints.list(
                    request,
                    (size, token) ->
                        request
                            .call(
                                ParleyGrpc.getListReactorsMethod(),
                                ListReactorsRequest.newBuilder()
                                    .setIndex(post.getIndex())
                                    .setReaction(reaction)
                                    .setPageSize(size)
                                    .setPageToken(token)
                                    .build())
                            .thenApply(
                                found ->
                                    new ForwardPage<>(
                                        found.getUsersList(), found.getNextPageToken()))));
  }
}
