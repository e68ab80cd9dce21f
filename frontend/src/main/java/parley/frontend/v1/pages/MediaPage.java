package parley.frontend.v1.pages;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import parley.frontend.replicas.Query;
import parley.log.PostingKind;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.Post;

/**
 * Reads a page of posts with pictures or a clip from their own posting lists, so that other posts
 * cost nothing.
 */
public record MediaPage(Stretch stretch, int size, PostDetails details) {

  /** Reads an author's public and followers-only posts. */
  public Query<ListPostsResponse> ofAuthor(int id, boolean withoutReplies) {
    return read(
        List.of(PostingKind.MEDIA.key(id), PostingKind.GROUP_MEDIA.key(id)),
        post -> !withoutReplies || List.of("", post.getAuthor()).contains(post.getReplyToAuthor()));
  }

  /** Reads the posts of a group. */
  public Query<ListPostsResponse> ofGroup(int id) {
    return read(List.of(PostingKind.GROUP_MEDIA.key(id)), post -> true);
  }

  private Query<ListPostsResponse> read(List<Long> keys, Predicate<Post> isWanted) {
    // An edit may remove the pictures between the reads of a list and of its posts.
    Predicate<Post> isShown = isWanted.and(post -> post.getPicturesCount() > 0);
    return new PostingPage(keys, size)
        .where(posting -> posting.post().filter(isShown).isPresent())
        .with(details)
        .read(stretch)
        .flatMap(page -> respond(PostingPage.posts(page.entries()), page.next()));
  }

  private Query<ListPostsResponse> respond(List<Post> posts, long next) {
    List<Post> shown = new ArrayList<>(posts);
    shown.addAll(details.parents(posts));
    return details
        .finish(shown)
        .map(finished ->
            ListPostsResponse.newBuilder()
                .addAllPosts(finished.subList(0, posts.size()))
                .addAllParents(finished.subList(posts.size(), finished.size()))
                .addAllUsers(details.users())
                .setNextPageToken(stretch.token(next))
                .build());
  }
}
