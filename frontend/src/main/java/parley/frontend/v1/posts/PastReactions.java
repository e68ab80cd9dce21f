package parley.frontend.v1.posts;

import java.util.List;
import parley.frontend.replicas.PostPlace;
import parley.log.Command.React;
import parley.log.Hash64;

/**
 * The reactions of one kind that a user has had to one post. They decide how the next one begins or
 * ends.
 *
 * @param userId the user's id
 * @param post {@link PostPlace#isNone} if it was removed
 * @param lasting the indexes of reactions that have not ended; almost always at most one
 * @param begun how many have begun, including ended ones
 */
record PastReactions(
    String user, int userId, React.Kind kind, PostPlace post, List<Long> lasting, int begun) {

  /**
   * Returns the command that begins the next reaction. Its key depends only on earlier reactions.
   * Example: Alice likes a post on two devices at once, through two frontends. Both find the same
   * past, and send the same key. So she likes it once.
   */
  React next() {
    long key = Hash64.mix(kind.mine().mine(userId, post.index()) + begun);
    return react(0, key == 0 ? 1 : key);
  }

  /** Returns the commands that end all lasting reactions. */
  List<React> ends() {
    return lasting.stream().map(index -> react(index, 0)).toList();
  }

  private React react(long ends, long writer) {
    return new React(user, post.author(), post.index(), kind, ends, writer, 0);
  }
}
