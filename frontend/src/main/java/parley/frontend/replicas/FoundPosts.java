package parley.frontend.replicas;

import java.util.List;
import java.util.Optional;

/**
 * The posts that a replica has found for a {@link PostQuery}, oldest first.
 *
 * @param complete false if further posts were found, but did not fit into one answer
 * @param goOnAt where the next query continues, with {@link PostQuery#from}; 0 if the replica has
 *     looked at everything
 * @param hasPassword whether the author or reader has a password
 * @param details empty if none were asked for, or the replica is too old to add them
 */
public record FoundPosts(
    List<IndexedPost> posts,
    boolean complete,
    long goOnAt,
    boolean hasPassword,
    Optional<Details> details) {
  /**
   * The rest of a page, besides the counts that the posts then have.
   *
   * @param profiles of the users whom the posts name; empty if not asked for, or if they are too
   *     many
   * @param readIndex how far the viewer has read the home timeline
   */
  public record Details(List<PublicProfile> profiles, long readIndex) {}
}
