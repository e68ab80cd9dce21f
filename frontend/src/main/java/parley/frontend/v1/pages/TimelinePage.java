package parley.frontend.v1.pages;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * A page of posts with their {@link PostDetails}.
 *
 * @param posts newest first
 * @param asOf the index up to which the first page of this list was read
 * @param readIndex how far the viewer has read the home timeline
 * @param stoppedAt present if a search reached its limit before the page was full: the index after
 *     which a search for the oldest posts resumes, or else 0
 * @param isIndexBehind whether it has stopped because the search index is behind
 */
public record TimelinePage(
    List<Post> posts,
    List<Post> parents,
    Collection<User> users,
    String nextPageToken,
    long asOf,
    long readIndex,
    OptionalLong stoppedAt,
    boolean isIndexBehind) {}
