package parley.frontend.v1.posts;

import java.util.List;
import parley.frontend.replicas.PostPlace;
import parley.log.Hash64;
import parley.log.PostCommands.React;

/**
 * The reactions of one kind that a user has had to one post. They decide how the next one begins.
 *
 * @param userId the user's id
 * @param post {@link PostPlace#isNone} if it was removed, or the user may not read it
 * @param lasting the commands that would end the lasting reactions; almost always at most one
 * @param begun how many have begun, including ended ones
 */
record PastReactions(
    String user, int userId, React.Kind kind, PostPlace post, List<React> lasting, int begun) {

  /**
   * Returns the command that begins the next reaction. Its key depends only on earlier reactions.
   * Example: Alice likes a post on two devices at once, through two frontends. Both find the same
   * past, and send the same key. So she likes it once.
   */
  React next() {
    long key = Hash64.mix(kind.mine().mine(userId, post.index()) + begun);
    return new React(user, post.author(), post.index(), kind, 0, key == 0 ? 1 : key, 0);
  }
}
