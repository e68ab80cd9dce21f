package parley.frontend.replicas;

import java.util.List;
import parley.proto.store.LookupReply;

/**
 * A replica's answer to {@link Lookup#postFor}.
 *
 * @param views in the order of the readers; empty if the replica runs release 0.4 or older
 */
public record PostViews(Lookup.Found found, List<View> views) {
  /**
   * The fields of a post that depend on its reader.
   *
   * @param isShown whether the post exists, and the reader may read it and has not muted its author
   * @param reactions see {@link PostCounts#viewerReactions}
   * @param ownChoices see {@link PollResults}
   */
  public record View(
      boolean isShown, boolean followsAuthor, int reactions, List<Integer> ownChoices) {}

  static PostViews of(LookupReply reply, Lookup.Found found) {
    return new PostViews(
        found,
        reply.getPostViewsList().stream()
            .map(
                one ->
                    new View(
                        one.getShown(),
                        one.getFollowsAuthor(),
                        one.getReactions(),
                        one.getOwnChoicesList()))
            .toList());
  }
}
