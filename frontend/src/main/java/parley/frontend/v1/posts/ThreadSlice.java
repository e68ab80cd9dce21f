package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Lookup.ThreadCursor;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.PostingKind;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Post;

/**
 * One page of a whole thread: first the ancestors, then the replies in reading order. Unlike {@link
 * ThreadReplies}, it may end anywhere, so no reply of a large branch is left out.
 *
 * @param next where the next page begins; empty on the last page
 */
record ThreadSlice(List<Post> ancestors, List<Post> replies, Optional<Position> next) {
  /** Replicas of release 1.0 and older know no cursor, and count at most so many replies. */
  static final int COUNTED_MAX = 4_096;

  /**
   * The beginning of a page.
   *
   * @param ancestor the page has the ancestors after this index; the post's index if none are left
   * @param reply the number of replies on earlier pages, for older replicas
   * @param asOf later replies are left out, because they would shift that number
   * @param cursor {@link ThreadCursor#NONE} at the start, and after an older replica's answer
   */
  record Position(long ancestor, int reply, long asOf, ThreadCursor cursor) {
    /** Parses a page token, and waits until this frontend can read that page. */
    static Position resume(Call call, String pageToken) {
      if (pageToken.isEmpty()) {
        call.sync();
        return new Position(0, 0, call.asOf(), ThreadCursor.NONE);
      }
      ResumeToken.Place token = ResumeToken.WHOLE_THREAD.read("page_token", pageToken);
      long[] numbers = token.numbers();
      call.syncTo(token.cluster(), numbers[2]);
      int reply = (int) Math.min(numbers[1], COUNTED_MAX);
      if (numbers[3] == 0) {
        return new Position(numbers[0], reply, numbers[2], ThreadCursor.NONE);
      }
      call.sync();
      return new Position(
          numbers[0], reply, call.asOf(), new ThreadCursor(numbers[3] / 2, numbers[3] % 2 == 1));
    }

    /** A token with a cursor omits {@link #asOf}, so its page also has replies that came since. */
    String token(long cluster) {
      return ResumeToken.WHOLE_THREAD.of(
          cluster,
          ancestor,
          reply,
          cursor.index() == 0 ? asOf : cursor.index(),
          2 * cursor.index() + (cursor.skipsReplies() ? 1 : 0));
    }

    private int end(int size) {
      return Math.min(COUNTED_MAX, reply + size);
    }
  }

  /** Adds the question for a page of up to {@code size} replies to a new lookup. */
  static Lookup ask(Lookup lookup, long post, Position from, int size) {
    lookup
        .list(PostingKind.REPLIES.key(post))
        .threadSlice(from.asOf, from.end(size) - size, from.end(size));
    if (from.reply == 0 || from.cursor.index() != 0) {
      lookup.threadAfter(from.cursor);
    }
    return from.ancestor < post ? lookup.command(post) : lookup;
  }

  /** Selects the posts of a page from the answer to {@link #ask}. */
  static ThreadSlice of(long post, Position from, int size, Lookup.Found found) {
    List<Post> ancestors = new ArrayList<>();
    int bytes = 0;
    // Replies have higher indexes than the post, so all lower ones are its ancestors.
    for (Map.Entry<Long, Command> above : found.commands().headMap(post).entrySet()) {
      if (above.getKey() > from.ancestor && above.getValue() instanceof Command.Post command) {
        if (bytes >= PageSize.BYTES_MAX) {
          Position next = new Position(above.getKey() - 1, 0, from.asOf, ThreadCursor.NONE);
          return new ThreadSlice(ancestors, List.of(), Optional.of(next));
        }
        Post ancestor =
            PostMapping.encode(
                new IndexedPost(above.getKey(), command, found.group(above.getKey())));
        ancestors.add(ancestor);
        bytes += ancestor.getSerializedSize();
      }
    }
    ThreadSlice below = replies(post, from, size, found, PageSize.BYTES_MAX - bytes);
    return new ThreadSlice(ancestors, below.replies, below.next);
  }

  /** Selects only the replies. The page ends with the one that reaches {@code bytesMax}. */
  static ThreadSlice replies(long post, Position from, int size, Lookup.Found found, int bytesMax) {
    List<Long> order = order(from, found);
    int bytes = 0;
    List<Post> replies = new ArrayList<>();
    int position = 0;
    for (; position < order.size() && bytes < bytesMax; position++) {
      long index = order.get(position);
      if (found.commands().get(index) instanceof Command.Post command) {
        Post reply = PostMapping.encode(new IndexedPost(index, command, found.group(index)));
        replies.add(reply);
        bytes += reply.getSerializedSize();
      } else if (found.cutBehind() != 0
          && index > found.cutBehind()
          && (bytes > 0 || from.ancestor < post)) {
        // The replica had no room for this reply. The next page asks for it again.
        break;
      }
    }
    int count = from.reply + position;
    ThreadCursor cursor =
        position == 0 ? from.cursor : new ThreadCursor(order.get(position - 1), false);
    boolean hasMore = position < order.size();
    if (found.threadNext().isEmpty()) {
      hasMore |= count == from.end(size);
      cursor = count < COUNTED_MAX ? ThreadCursor.NONE : cursor;
    } else if (!hasMore) {
      cursor = found.threadNext().get();
      hasMore = cursor.index() != 0;
    }
    return new ThreadSlice(
        List.of(),
        replies,
        hasMore ? Optional.of(new Position(post, count, from.asOf, cursor)) : Optional.empty());
  }

  /**
   * Returns the indexes from a position on. Without a cursor, a replica also lists earlier ones.
   */
  private static List<Long> order(Position from, Lookup.Found found) {
    List<Long> listed = found.lists().get(0);
    if (found.threadNext().isPresent()) {
      return listed;
    }
    if (from.reply >= COUNTED_MAX) {
      throw new ApiError(
          ErrorReason.UPGRADE_PENDING,
          "not all hosts run this release yet: until then the rest of this thread can't be read");
    }
    return listed.subList(Math.min(from.reply, listed.size()), listed.size());
  }
}
