package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.FoundPosts;
import parley.frontend.replicas.PostQuery;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Reads one page of posts. It often needs several answers of a replica, because posts are long, or
 * few of them match. Use it once, on the loop.
 */
public final class PostPage {
  private static final int FIRST_POSTS = 128;

  /** After this many answers, a filtered page ends early. The next page continues there. */
  private static final int SEARCHES_MAX = 12;

  /** The same for a search for the oldest matches, which has no token to continue with. */
  private static final int OLDEST_SEARCHES_MAX = 100 * SEARCHES_MAX;

  /** After this time, a search with a token ends at its next answer, so that others get a turn. */
  private static final int SEARCH_TURN_MS = 300;

  /** After this time, a search ends even if its question is still queued or unanswered. */
  private static final int SEARCH_TIMEOUT_MS = 1_500;

  /** A boosted post is left out if it is among the last 40 posts already. */
  private static final int NEAR = 40;

  /** Reads posts for a page. */
  interface Source {
    void read(PostQuery query, int limit, BooleanSupplier isWanted, Consumer<FoundPosts> page);
  }

  /** Takes the finished page. */
  public interface Receiver {
    /**
     * @param posts newest first
     * @param next the index before which the next page continues; 0 if there are no older posts, or
     *     if the oldest were requested
     */
    void accept(List<Post> posts, long next);
  }

  private final int size;
  private final Source source;
  private final PageDecoder decoder;
  private final boolean leavesOut;
  private final Consumer<TimelinePage> then;

  /** In the order of the search. */
  private final List<Post> posts = new ArrayList<>();

  private final Map<String, User> users = new LinkedHashMap<>();
  private boolean lacksUsers;
  private boolean lacksDetails;
  private long readIndex;
  private PostQuery rest;

  /** The index of the last post that was looked at, or of its boost. */
  private long last;

  private int bytes;
  private int asked = FIRST_POSTS / 2;
  private int answers;
  private boolean hasBoosts;
  private boolean isTurnOver;
  private boolean hasEnded;

  /**
   * @param leavesOut whether a replica may have to read many posts to find a few
   */
  PostPage(
      int size,
      boolean leavesOut,
      Source source,
      PageDecoder decoder,
      Consumer<TimelinePage> then) {
    this.decoder = decoder;
    this.size = size;
    this.leavesOut = leavesOut;
    this.source = source;
    this.then = then;
  }

  /** Reads the page. A search for words may have a time limit. */
  void start(PostQuery query, FrontendLoop loop) {
    if (!query.filter().words().isEmpty() && query.filter().timeLimited()) {
      loop.after(SEARCH_TURN_MS, () -> isTurnOver = !query.oldest());
      loop.after(
          SEARCH_TIMEOUT_MS, () -> stopAt(rest.oldest() ? rest.behindIndex() : rest.upToIndex()));
    }
    read(query);
  }

  /** Reads on, until it is known whether further posts follow. */
  private void read(PostQuery query) {
    rest = query;
    asked = isFull() ? 1 : Math.min(2 * asked, size + 1 - posts.size());
    source.read(query, asked, () -> !hasEnded, this::add);
  }

  private void add(FoundPosts found) {
    answers++;
    lacksDetails |= found.details().isEmpty();
    found
        .details()
        .ifPresent(
            details -> {
              readIndex = details.readIndex();
              lacksUsers |= details.profiles().isEmpty() && !details.posts().isEmpty();
              for (ByteString profile : details.profiles()) {
                User user = decoder.user(profile);
                // An author of one answer may be only mentioned in another.
                users.merge(
                    user.getName(),
                    user,
                    (earlier, later) -> earlier.hasLastPostTime() ? earlier : later);
              }
            });
    List<Post> oldestFirst = decoder.posts(found);
    List<Post> inOrder = rest.oldest() ? oldestFirst : Lists.reverse(oldestFirst);
    int taken = 0;
    while (taken < inOrder.size() && !isFull()) {
      add(inOrder.get(taken++));
    }
    if (taken < inOrder.size() || !found.complete() || rest.oldest() && isFull()) {
      // The page is full, or the answer was too large. The next page continues after this post.
      end(last);
    } else if (taken == asked) {
      // The replica found as many as it was asked for, so there may be more.
      read(rest.from(rest.oldest() ? last : last - 1));
    } else if (found.goOnAt() == 0) {
      // The replica has looked at everything.
      end(0);
    } else if (isFull() || isTurnOver || leavesOut && answers >= answersMax()) {
      // The replica has stopped early, and this page has waited long enough.
      stopAt(found.goOnAt());
    } else {
      read(rest.from(found.goOnAt()));
    }
  }

  /** Adds a post. If it appears twice, only the oldest appearance stays. */
  private void add(Post post) {
    last = post.hasBoost() ? post.getBoost().getIndex() : post.getIndex();
    hasBoosts |= post.hasBoost();
    bytes += post.getSerializedSize();
    for (int i = Math.max(0, posts.size() - NEAR); hasBoosts && i < posts.size(); i++) {
      if (posts.get(i).getIndex() == post.getIndex()) {
        if (rest.oldest()) {
          return;
        }
        posts.remove(i--);
      }
    }
    posts.add(post);
  }

  private int answersMax() {
    return rest.oldest() && !rest.filter().words().isEmpty() ? OLDEST_SEARCHES_MAX : SEARCHES_MAX;
  }

  private boolean isFull() {
    return posts.size() == size || bytes >= PageSize.BYTES_MAX;
  }

  /** Ends the page where the replica would continue, unless it has ended. */
  private void stopAt(long index) {
    if (!hasEnded) {
      boolean isIncomplete = !isFull() && !rest.filter().words().isEmpty();
      end(
          index + 1,
          isIncomplete ? OptionalLong.of(rest.oldest() ? index : 0) : OptionalLong.empty());
    }
  }

  private void end(long next) {
    end(next, OptionalLong.empty());
  }

  private void end(long next, OptionalLong stoppedAt) {
    hasEnded = true;
    then.accept(
        new TimelinePage(
            rest.oldest() ? Lists.reverse(posts) : posts,
            rest.oldest() ? 0 : next,
            lacksDetails || lacksUsers ? List.of() : users.values(),
            lacksDetails ? OptionalLong.empty() : OptionalLong.of(readIndex),
            stoppedAt));
  }
}
