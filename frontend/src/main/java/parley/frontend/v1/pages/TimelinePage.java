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
 */
public record TimelinePage(
    List<Post> posts, long next, Collection<User> users, OptionalLong readIndex) {
  TimelinePage map(UnaryOperator<Post> change) {
    List<Post> changed = new ArrayList<>(posts);
    changed.replaceAll(change);
    return new TimelinePage(changed, next, users, readIndex);
  }
}
