package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.frontend.v1.pages.PageSize;
import parley.proto.store.LookupReply;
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
  static ThreadReplies of(long post, LookupReply found, Map<Long, Post> shown, Set<Long> direct) {
    List<Long> order = found.getLists(0).getIndexesList();
    List<Post> posts = new ArrayList<>();
    int bytes = 0;
    boolean complete = order.size() < LOOKED_UP;
    // The position and the index of the last direct reply, which may be hidden.
    int begins = 0;
    long last = 0;
    int position = 0;
    for (; position < order.size(); position++) {
      long index = order.get(position);
      Post reply = shown.get(index);
      if (reply != null) {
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
      } else if (found.getCutBehind() != 0 && index > found.getCutBehind()) {
        complete = false;
        break;
      } else if (direct.contains(index) || found.getGapsMap().getOrDefault(index, 0L) == post) {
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
    boolean lacksFirst = found.getCutBehind() != 0 && first > found.getCutBehind();
    return new ThreadReplies(posts, lacksFirst ? first - 1 : first, position);
  }
}
