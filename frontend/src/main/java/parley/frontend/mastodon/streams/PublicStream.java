package parley.frontend.mastodon.streams;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.log.TextLinks;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.SearchPostsRequest;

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

  private long startIndex = Long.MAX_VALUE;
  private final RecentPosts recent = new RecentPosts();

  /** The newest read. It never fails. */
  private CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

  private record Page(List<Post> posts, String nextToken) {}

  /**
   * @param name one that {@link #has} knows
   * @param tag only for the streams of a hashtag
   */
  PublicStream(AppRequest request, String name, String tag) {
    this.request = request;
    this.isAlbum = ALBUMS.contains(name) || request.form().flag("only_media");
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
   * Reads new posts. The first time, it only notes the newest ones, which the app may have loaded.
   *
   * @param then takes the posts, the oldest first
   * @param onFailure takes the failure, after which the next call reads the same posts again
   */
  void read(Consumer<JsonText> then, Consumer<Throwable> onFailure) {
    if (!reading.isDone()) {
      return;
    }
    reading =
        posts(Range.newBuilder().setAfter(Math.max(0, known)).build())
            .thenCompose(page ->
                request
                    .read()
                    .namingAsync(Entities.names(unseen(page)))
                    .thenApply(entities -> entities.statuses(unseen(page)))
                    .thenAccept(statuses -> {
                      remember(page);
                      for (int i = statuses.size() - 1; i >= 0; i--) {
                        then.accept(statuses.get(i));
                      }
                    }))
            .exceptionally(why -> {
              onFailure.accept(why);
              return null;
            })
            .toCompletableFuture();
  }

  /** Makes the first read pass on the posts after this index, too. */
  void startAfter(long index) {
    startIndex = index;
  }

  private List<Post> unseen(Page page) {
    long after = known == UNKNOWN ? startIndex : known;
    return wanted(page).stream().filter(post -> post.getIndex() > after).toList();
  }

  private List<Post> wanted(Page page) {
    return page.posts().stream().filter(this::isWanted).toList();
  }

  private void remember(Page page) {
    List<Post> posts = page.posts();
    known = posts.isEmpty() ? Math.max(0, known) : posts.get(0).getIndex();
    recent.add(wanted(page).stream().mapToLong(Post::getIndex));
    if (!posts.isEmpty() && !page.nextToken().isEmpty()) {
      recent.skipBelow(posts.get(posts.size() - 1).getIndex());
    }
  }

  /**
   * Runs a task if the timeline may have had a post that is now deleted. It waits for a read under
   * way, which may still bring that post.
   */
  CompletableFuture<?> ifItMayHaveHad(long index, Runnable then) {
    boolean isUnknown = known == UNKNOWN;
    return reading.thenRun(() -> {
      if (isUnknown || recent.mayHave(index)) {
        then.run();
      }
    });
  }

  /**
   * Returns whether the timeline had a post before its edit, or has it now. If so, it remembers the
   * post.
   */
  boolean takeEdit(Post post) {
    long index = post.getIndex();
    // Otherwise the replica's choice stands: while posts are reserved, it omits most replies.
    boolean mayBeNew = isAlbum || !tag.isEmpty() || index > known;
    if (brings(post) && (mayBeNew || recent.mayHave(index))) {
      recent.add(LongStream.of(index));
      return true;
    }
    return recent.has(index);
  }

  /** Returns whether this stream would bring a post, apart from mutes. */
  private boolean brings(Post post) {
    return !post.getUnlisted()
        && post.getFollowersOf().isEmpty()
        && (post.getGroup().isEmpty() || !tag.isEmpty())
        && isWanted(post)
        && (tag.isEmpty() || post.getTagsList().contains(tag));
  }

  private boolean isWanted(Post post) {
    return !isAlbum || post.getPicturesCount() > 0;
  }

  private CompletionStage<Page> posts(Range range) {
    return tag.isEmpty()
        ? request
            .callAsync(
                ParleyGrpc.getListPublicTimelineMethod(),
                ListPublicTimelineRequest.newBuilder()
                    .setPageSize(POSTS_AT_ONCE)
                    .setRange(range)
                    .setViewer(request.viewer())
                    .build())
            .thenApply(page -> new Page(page.getPostsList(), page.getNextPageToken()))
        : request
            .callAsync(
                ParleyGrpc.getSearchPostsMethod(),
                SearchPostsRequest.newBuilder()
                    .setTag(tag)
                    .setPageSize(POSTS_AT_ONCE)
                    .setRange(range)
                    .setViewer(request.viewer())
                    .build())
            .thenApply(page -> new Page(page.getPostsList(), page.getNextPageToken()));
  }
}
