package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.PostMapping;
import parley.log.Command;
import parley.proto.v1.Post;

/**
 * The replies below a post on one page of its thread. A direct reply appears together with all
 * replies below it, or else on the next page. If the first one has too many, further pages are
 * {@link ThreadSlice}s.
 *
 * @param next the next page has direct replies behind this index; -1 if there are none
 * @param cutAfter how many of the listed replies the page covers, if it ends within a branch; else
 *     0
 */
record ThreadReplies(List<Post> posts, long next, int cutAfter) {
  private static final int POSTS_MAX = PageSize.MAX;

  /** One more than a page shows, to know whether further replies follow. */
  static final int LOOKED_UP = POSTS_MAX + 1;

  /**
   * @param post the index of the post
   * @param found its only list has the replies, in reading order
   * @param direct the direct replies, or at least those that are hidden from the reader
   */
  static ThreadReplies of(long post, Lookup.Found found, Set<Long> direct) {
    List<Long> order = found.lists().get(0);
    List<Post> posts = new ArrayList<>();
    int bytes = 0;
    boolean complete = order.size() < LOOKED_UP;
    // The position and the index of the last direct reply, which may be hidden.
    int begins = 0;
    long last = 0;
    int position = 0;
    for (; position < order.size(); position++) {
      long index = order.get(position);
      if (found.commands().get(index) instanceof Command.Post command) {
        Post reply = PostMapping.encode(new IndexedPost(index, command, found.group(index)));
        if (reply.getReplyTo() == post) {
          begins = posts.size();
          last = index;
        }
        if (posts.size() == POSTS_MAX || bytes >= PageSize.BYTES_MAX) {
          complete = false;
          break;
        }
        posts.add(reply);
        bytes += reply.getSerializedSize();
      } else if (found.cutBehind() != 0 && index > found.cutBehind()) {
        complete = false;
        break;
      } else if (direct.contains(index) || found.gaps().getOrDefault(index, 0L) == post) {
        begins = posts.size();
        last = index;
      }
    }
    if (complete) {
      return new ThreadReplies(posts, -1, 0);
    }
    // Example: replies 10 and 50 are direct, and 50 has more replies than the page has room for.
    //   The page ends before 50. The next page begins behind index 49, with 50 and all its replies.
    // If 10 alone has too many, the page shows as many as fit, and the next one continues there.
    // If the answer lacked even 10, the next page begins with it again.
    long first = order.get(0);
    if (last > first) {
      return new ThreadReplies(posts.subList(0, begins), last - 1, 0);
    }
    boolean lacksFirst = found.cutBehind() != 0 && first > found.cutBehind();
    return new ThreadReplies(posts, lacksFirst ? first - 1 : first, position);
  }
}
