package parley.frontend.replicas;

import java.util.Optional;
import parley.log.Command;
import parley.log.GroupRef;

/**
 * A post with its index in the timeline.
 *
 * @param index the index of the post, or of its boost
 * @param boost the boost that brings the post here; empty if the post is here by itself
 */
public record IndexedPost(
    long index,
    Command.Post post,
    GroupRef group,
    Optional<Command.React> boost,
    PostCounts counts) {
  /** Creates a post at its own index. */
  public IndexedPost(long index, Command.Post post, GroupRef group) {
    this(index, post, group, Optional.empty(), PostCounts.NONE);
  }

  /** Returns the index of the post itself. */
  public long postIndex() {
    return boost.map(Command.React::index).orElse(index);
  }
}
