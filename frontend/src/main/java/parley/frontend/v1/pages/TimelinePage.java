package parley.frontend.v1.pages;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * A page of posts with their counts and reactions.
 *
 * @param posts newest first
 * @param next see {@link PostPage.Receiver}
 * @param users the users whom the posts name; empty if replicas did not send all of them
 * @param readIndex how far the viewer has read the home timeline; empty if a replica did not tell
 * @param stoppedAt present if a search reached its limit before the page was full: the index after
 *     which a search for the oldest posts resumes, or else 0
 */
public record TimelinePage(
    List<Post> posts,
    long next,
    Collection<User> users,
    OptionalLong readIndex,
    OptionalLong stoppedAt) {
  TimelinePage map(UnaryOperator<Post> change) {
    List<Post> changed = new ArrayList<>(posts);
    changed.replaceAll(change);
    return new TimelinePage(changed, next, users, readIndex, stoppedAt);
  }
}
