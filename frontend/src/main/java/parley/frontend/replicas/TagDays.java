package parley.frontend.replicas;

import java.util.List;
import parley.proto.store.TagWeekCounts;

/**
 * A hashtag's posts and authors on each of seven days, oldest first.
 *
 * @param incomplete whether the counts are not final
 * @param counting whether the replica continues to count if it is asked again
 */
public record TagDays(
    List<Integer> posts, List<Integer> authors, boolean incomplete, boolean counting) {
  static TagDays of(TagWeekCounts week) {
    return new TagDays(
        week.getPostsList(), week.getAuthorsList(), week.getIncomplete(), week.getCounting());
  }
}
