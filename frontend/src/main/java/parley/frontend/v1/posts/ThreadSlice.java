package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.PostMapping;
import parley.log.Command;
import parley.log.PostingKind;
import parley.proto.v1.Post;

/**
 * One page of a whole thread: first the ancestors, then the replies in reading order. Unlike {@link
 * ThreadReplies}, it may end anywhere, so no reply of a large branch is left out.
 *
 * @param next where the next page begins; empty on the last page
 */
record ThreadSlice(List<Post> ancestors, List<Post> replies, Optional<Position> next) {
  /** The most replies on all pages together, including those that the reader does not see. */
  static final int REPLIES_MAX = 4_096;

  /** The most replies on one page. The replica sends them even if the page has no room. */
  private static final int PAGE_MAX = 256;

  /**
   * The beginning of a page.
   *
   * @param ancestor the page has the ancestors after this index; the post's index if none are left
   * @param reply the number of replies on earlier pages
   * @param asOf later replies are left out, because they would shift the positions
   */
  record Position(long ancestor, int reply, long asOf) {
    private int end() {
      return Math.min(REPLIES_MAX, reply + PAGE_MAX);
    }
  }

  /** Adds the question for a page to a new lookup. */
  static Lookup ask(Lookup lookup, long post, Position from) {
    lookup.list(PostingKind.REPLIES.key(post)).threadSlice(from.asOf, from.reply, from.end());
    return from.ancestor < post ? lookup.command(post) : lookup;
  }

  /** Selects the posts of a page from the answer to {@link #ask}. */
  static ThreadSlice of(long post, Position from, Lookup.Found found) {
    List<Post> ancestors = new ArrayList<>();
    int bytes = 0;
    // Replies have higher indexes than the post, so all lower ones are its ancestors.
    for (Map.Entry<Long, Command> above : found.commands().headMap(post).entrySet()) {
      if (above.getKey() > from.ancestor && above.getValue() instanceof Command.Post command) {
        if (bytes >= PageSize.BYTES_MAX) {
          Position next = new Position(above.getKey() - 1, 0, from.asOf);
          return new ThreadSlice(ancestors, List.of(), Optional.of(next));
        }
        Post ancestor =
            PostMapping.encode(
                new IndexedPost(above.getKey(), command, found.group(above.getKey())));
        ancestors.add(ancestor);
        bytes += ancestor.getSerializedSize();
      }
    }
    List<Long> order = found.lists().get(0);
    List<Post> replies = new ArrayList<>();
    int position = from.reply;
    for (; position < order.size() && bytes < PageSize.BYTES_MAX; position++) {
      long index = order.get(position);
      if (found.commands().get(index) instanceof Command.Post command) {
        Post reply = PostMapping.encode(new IndexedPost(index, command, found.group(index)));
        replies.add(reply);
        bytes += reply.getSerializedSize();
      } else if (found.cutBehind() != 0 && index > found.cutBehind() && bytes > 0) {
        // The replica had no room for this reply. The next page asks for it again.
        break;
      }
    }
    boolean hasMore = position < order.size() || position == from.end() && position < REPLIES_MAX;
    return new ThreadSlice(
        ancestors,
        replies,
        hasMore ? Optional.of(new Position(post, position, from.asOf)) : Optional.empty());
  }
}
