package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.log.PostingKind;
import parley.proto.store.LookupReply;
import parley.proto.store.ThreadCursor;
import parley.proto.v1.Post;

/**
 * One page of a whole thread: first the ancestors, then the replies in reading order. Unlike {@link
 * ThreadReplies}, it may end anywhere, so no reply of a large branch is left out.
 *
 * @param next where the next page begins; empty on the last page
 */
record ThreadSlice(List<Post> ancestors, List<Post> replies, Optional<Position> next) {
  private static final ThreadCursor START = ThreadCursor.getDefaultInstance();

  /**
   * The beginning of a page.
   *
   * @param ancestor the page has the ancestors after this index; the post's index if none are left
   * @param cursor has the index 0 at the first reply
   */
  record Position(long ancestor, ThreadCursor cursor) {
    /** Parses a page token, and waits until this frontend can read that page. */
    static Position resume(Call call, String pageToken) {
      if (pageToken.isEmpty()) {
        call.sync();
        return new Position(0, START);
      }
      ResumeToken.Place token = ResumeToken.WHOLE_THREAD.read("page_token", pageToken);
      long[] numbers = token.numbers();
      call.syncTo(token.cluster(), numbers[2]);
      call.sync();
      return new Position(
          numbers[0],
          ThreadCursor.newBuilder()
              .setIndex(numbers[3] / 2)
              .setSkipsReplies(numbers[3] % 2 == 1)
              .build());
    }

    String token(Call call) {
      long place = 2 * cursor.getIndex() + (cursor.getSkipsReplies() ? 1 : 0);
      return ResumeToken.WHOLE_THREAD.of(call.cluster(), ancestor, 0, call.asOf(), place);
    }
  }

  static ThreadCursor after(long reply) {
    return ThreadCursor.newBuilder().setIndex(reply).build();
  }

  /** Returns the question for a page of up to {@code size} replies. */
  static Lookup ask(long post, Position from, int size, long asOf) {
    Lookup lookup =
        new Lookup().list(PostingKind.REPLIES.key(post)).threadSlice(asOf, from.cursor, size);
    return from.ancestor < post ? lookup.command(post) : lookup;
  }

  /** Selects the posts of a page from the answer to {@link #ask}. */
  static ThreadSlice of(
      long post, Position from, LookupReply found, NavigableMap<Long, Post> posts) {
    List<Post> ancestors = new ArrayList<>();
    int bytes = 0;
    // Replies have higher indexes than the post, so all lower ones are its ancestors.
    for (Post ancestor : posts.headMap(post).values()) {
      if (ancestor.getIndex() > from.ancestor) {
        if (bytes >= PageSize.BYTES_MAX) {
          Position next = new Position(ancestor.getIndex() - 1, START);
          return new ThreadSlice(ancestors, List.of(), Optional.of(next));
        }
        ancestors.add(ancestor);
        bytes += ancestor.getSerializedSize();
      }
    }
    ThreadSlice below = replies(post, from, found, posts, PageSize.BYTES_MAX - bytes);
    return new ThreadSlice(ancestors, below.replies, below.next);
  }

  /** Selects only the replies. The page ends with the one that reaches {@code bytesMax}. */
  static ThreadSlice replies(
      long post, Position from, LookupReply found, NavigableMap<Long, Post> posts, int bytesMax) {
    List<Long> order = found.getLists(0).getIndexesList();
    int bytes = 0;
    List<Post> replies = new ArrayList<>();
    int position = 0;
    for (; position < order.size() && bytes < bytesMax; position++) {
      long index = order.get(position);
      Post reply = posts.get(index);
      if (reply != null) {
        replies.add(reply);
        bytes += reply.getSerializedSize();
      } else if (found.getCutBehind() != 0
          && index > found.getCutBehind()
          && (bytes > 0 || from.ancestor < post)) {
        // The replica had no room for this reply. The next page asks for it again.
        break;
      }
    }

    ThreadCursor cursor = position == 0 ? from.cursor : after(order.get(position - 1));
    boolean hasMore = position < order.size();
    if (!hasMore) {
      cursor = found.getThreadNext();
      hasMore = cursor.getIndex() != 0;
    }
    return new ThreadSlice(
        List.of(), replies, hasMore ? Optional.of(new Position(post, cursor)) : Optional.empty());
  }
}
