package parley.frontend.mastodon.streams;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.request.AppRequest;
import parley.log.TextLinks;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ListPublicTimelineResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SearchPostsResponse;

/**
 * Reads the new posts of one public stream, because {@code parley.v1} has no live timeline of
 * everybody. {@link LiveTimelines} asks it again and again. On the connection's thread only.
 */
final class PublicStream {
  private static final List<String> TAGGED = List.of("hashtag", "hashtag:local");
  private static final List<String> ALBUMS = List.of("public:media", "public:local:media");
  private static final List<String> WHOLE = List.of("public", "public:local");

  /** People cannot read more posts at once. They see the newest. */
  private static final int POSTS_AT_ONCE = 20;

  private static final long UNKNOWN = -1;

  private final AppRequest request;
  private final boolean isAlbum;

  /** Empty for the posts with any tag or none. */
  private final String tag;

  /** The app needs no post up to this index. */
  private long known = UNKNOWN;

  private boolean reading;

  /**
   * @param name one that {@link #has} knows
   * @param tag only for the streams of a hashtag
   */
  PublicStream(AppRequest request, String name, String tag) {
    this.request = request;
    this.isAlbum = ALBUMS.contains(name) || request.flag("only_media");
    this.tag = TAGGED.contains(name) ? tag(tag) : "";
  }

  /** Returns whether Mastodon has a public stream of this name. */
  static boolean has(String name) {
    return WHOLE.contains(name) || ALBUMS.contains(name) || TAGGED.contains(name);
  }

  private static String tag(String written) {
    return TextLinks.asTag(written)
        .orElseThrow(() -> AppErrors.impossible("name the hashtag of the stream in 'tag'"));
  }

  /**
   * Reads new posts. The first time, it only finds the newest index.
   *
   * @param then takes the posts, the oldest first
   */
  void read(Consumer<JsonElement> then) {
    if (reading) {
      return;
    }
    reading = true;
    boolean begins = known == UNKNOWN;
    posts(begins ? 1 : POSTS_AT_ONCE, Range.newBuilder().setAfter(begins ? 0 : known).build())
        .thenCompose(
            found ->
                request
                    .statusesAsync(
                        begins ? List.of() : found.stream().filter(this::isWanted).toList())
                    .thenAccept(
                        statuses -> {
                          known = found.isEmpty() ? Math.max(0, known) : found.get(0).getIndex();
                          for (int i = statuses.size() - 1; i >= 0; i--) {
                            then.accept(statuses.get(i));
                          }
                        }))
        // After a failure, the next call reads the same posts again.
        .whenComplete((done, why) -> reading = false);
  }

  /** Returns whether this stream would bring a post, apart from mutes. */
  boolean brings(Post post) {
    return !post.getUnlisted()
        && post.getFollowersOf().isEmpty()
        && (post.getGroup().isEmpty() || !tag.isEmpty())
        && isWanted(post)
        && (tag.isEmpty() || post.getTagsList().contains(tag));
  }

  private boolean isWanted(Post post) {
    return !isAlbum || post.getPicturesCount() > 0;
  }

  private CompletionStage<List<Post>> posts(int size, Range range) {
    return tag.isEmpty()
        ? request
            .callAsync(
                ParleyGrpc.getListPublicTimelineMethod(),
                ListPublicTimelineRequest.newBuilder()
                    .setPageSize(size)
                    .setRange(range)
                    .setViewer(request.viewer())
                    .build())
            .thenApply(ListPublicTimelineResponse::getPostsList)
        : request
            .callAsync(
                ParleyGrpc.getSearchPostsMethod(),
                SearchPostsRequest.newBuilder()
                    .setTag(tag)
                    .setPageSize(size)
                    .setRange(range)
                    .setViewer(request.viewer())
                    .build())
            .thenApply(SearchPostsResponse::getPostsList);
  }
}
