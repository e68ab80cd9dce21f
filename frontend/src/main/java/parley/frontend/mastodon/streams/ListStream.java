package parley.frontend.mastodon.streams;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.GroupLookup;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.UserListRequest;

/**
 * Knows which posts the timeline of one list has had, because the home timeline reports the
 * deletions and edits of all posts. On the connection's thread only.
 */
final class ListStream {
  /** An app's first page. */
  private static final int EARLIER_POSTS = 20;

  private final RecentPosts recent = new RecentPosts();
  private boolean isOpen;

  /** Notes the newest posts, which the app may have loaded. Fails if the user has no such list. */
  CompletionStage<?> open(AppRequest request, String id) {
    if (GroupLookup.isListId(id)) {
      ListGroupPostsRequest.Builder newest =
          ListGroupPostsRequest.newBuilder().setViewer(request.self()).setPageSize(EARLIER_POSTS);
      return request
          .groups()
          .ofListAsync(id)
          .thenCompose(group ->
              request.callAsync(
                  ParleyGrpc.getListGroupPostsMethod(), newest.setGroup(group.getName()).build()))
          .thenAccept(page -> begin(page.getPostsList(), page.getNextPageToken()));
    }
    return request
        .callAsync(
            ParleyGrpc.getGetUserListMethod(),
            UserListRequest.newBuilder().setUser(request.self()).setId(id).build())
        .thenCompose(list ->
            request.callAsync(
                ParleyGrpc.getListHomeTimelineMethod(),
                ListHomeTimelineRequest.newBuilder()
                    .setUser(request.self())
                    .setList(id)
                    .setPageSize(EARLIER_POSTS)
                    .setWithBoosts(true)
                    .setFewerReplies(true)
                    .setWithOwn(true)
                    .build()))
        .thenAccept(page -> begin(page.getPostsList(), page.getNextPageToken()));
  }

  private void begin(List<Post> newestFirst, String nextToken) {
    newestFirst.forEach(this::add);
    if (!nextToken.isEmpty()) {
      // A page of hidden posts does not tell where it has ended.
      recent.skipBelow(
          newestFirst.stream().mapToLong(Entities::index).min().orElse(Long.MAX_VALUE));
    }
    isOpen = true;
  }

  /** Notes a post, or a boost and its post. */
  void add(Post post) {
    recent.add(LongStream.of(post.getIndex(), Entities.index(post)));
  }

  boolean mayHave(long index) {
    return !isOpen || recent.mayHave(index);
  }
}
