package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonArray;
import java.util.function.LongFunction;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.AddReactionRequest;
import parley.proto.v1.AddReactionResponse;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactedPostsResponse;
import parley.proto.v1.ListReactorsRequest;
import parley.proto.v1.ListReactorsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.RemoveReactionRequest;
import parley.proto.v1.User;

/** Adds, removes and lists favourites, boosts and bookmarks. */
final class ReactionEndpoints {
  private static final int PAGE_MAX = 40;

  private ReactionEndpoints() {}

  /** Answers with the post, or with the new boost. */
  static Response add(AppRequest request, Reaction reaction) {
    if (reaction == Reaction.BOOST) {
      StatusAudience.of(request.form()).checkBoost(request);
    }
    AddReactionRequest wanted =
        AddReactionRequest.newBuilder()
            .setUser(request.self())
            .setReaction(reaction)
            .setIndex(request.id())
            .build();
    AddReactionResponse added =
        MessageEndpoints.refusingMessage(
            request,
            () -> request.call(ParleyGrpc.getAddReactionMethod(), wanted),
            Text.of("Messages can't be liked, boosted or bookmarked."));
    boolean hasBoost = reaction == Reaction.BOOST && added.getIndex() > 0;
    return StatusEndpoints.answer(
        request, request.read().post(hasBoost ? added.getIndex() : request.id()));
  }

  /** Answers with the post, even if the app names the boost that this ends. */
  static Response remove(AppRequest request, Reaction reaction) {
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        () -> removeFromPost(request, reaction),
        found -> MessageEndpoints.status(request, found.message()).response());
  }

  private static Response removeFromPost(AppRequest request, Reaction reaction) {
    Lookups read = request.read();
    long index = read.findPost(request.id()).map(Post::getIndex).orElse(request.id());
    boolean changed = remove(request, reaction, index);
    Post post =
        read.findPost(index)
            .orElseGet(() -> changed ? placeholder(request, index) : read.post(index));
    return StatusEndpoints.answer(request, post);
  }

  /**
   * Stands for a post that the user can no longer read. After an error, apps would show the
   * reaction again.
   */
  private static Post placeholder(AppRequest request, long index) {
    return Post.newBuilder().setIndex(index).setAuthor(request.self()).build();
  }

  static boolean remove(AppRequest request, Reaction reaction, long index) {
    return request
        .call(
            ParleyGrpc.getRemoveReactionMethod(),
            RemoveReactionRequest.newBuilder()
                .setUser(request.self())
                .setReaction(reaction)
                .setIndex(index)
                .build())
        .getChanged();
  }

  /** Lists the posts to which the app's user has reacted. */
  static Response posts(AppRequest request, Reaction reaction) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    String self = request.self();
    ForwardPage.Source<Post> reacted =
        ForwardPage.source(
            request,
            ParleyGrpc.getListReactedPostsMethod(),
            ListReactedPostsRequest.newBuilder()
                .setUser(self)
                .setReaction(reaction)
                .setViewer(self)
                .setWithUsers(true)
                .build(),
            ListReactedPostsResponse::getPostsList,
            ListReactedPostsResponse::getUsersList);
    ForwardPage<Post> page = ForwardPage.read(pageLinks, Post::getIndex, reacted);
    return pageLinks.answer(
        page, Post::getIndex, request.read().statuses(page.items(), page.users()));
  }

  /** Lists the users who have reacted to a post. A message has none. */
  static Response users(AppRequest request, Reaction reaction) {
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        () -> reactors(request, reaction),
        message -> Response.json(new JsonArray()));
  }

  private static Response reactors(AppRequest request, Reaction reaction) {
    ListReactorsRequest.Builder question =
        ListReactorsRequest.newBuilder().setReaction(reaction).setWithLastPosts(true);
    LongFunction<ForwardPage.Source<User>> reactors =
        post ->
            ForwardPage.source(
                request,
                ParleyGrpc.getListReactorsMethod(),
                question.setIndex(post).build(),
                ListReactorsResponse::getUsersList);
    return AccountEndpoints.list(request, StatusEndpoints.listOf(request, reactors));
  }
}
