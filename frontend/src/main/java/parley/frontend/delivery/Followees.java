package parley.frontend.delivery;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;
import parley.log.GroupRole;
import parley.log.TimelineSettings;

/**
 * The ids of the users whom one user follows, in the order of following.
 *
 * @param index all follows up to this index are included, and perhaps some behind it
 * @param since the index of each follow
 * @param mutedUntilMs the users whom this user has muted, followed or not, and the cluster's time
 *     at which each mute ends; 0 for never
 * @param blocked the users whom this user blocks
 * @param blockers the users who block this user
 * @param settings the records that shape the user's timelines
 * @param groups the user's memberships; empty unless the reader has asked for groups
 * @param approved the followed users who have approved the follow; empty likewise
 */
public record Followees(
    int user,
    long index,
    int[] ids,
    long[] since,
    Map<Integer, Long> mutedUntilMs,
    List<Integer> blocked,
    List<Integer> blockers,
    List<TimelineSettings.Update> settings,
    List<Membership> groups,
    List<Integer> approved) {

  /**
   * A group that the user may read.
   *
   * @param since the index at which the user joined
   * @param hidden whether the role does not count, because the group's deletion is pending
   */
  public record Membership(int group, GroupRole role, long since, boolean hidden) {}

  /** Returns the users who were followed at this index already. */
  RoaringBitmap asOf(long upTo) {
    RoaringBitmap followed = new RoaringBitmap();
    for (int i = 0; i < ids.length; i++) {
      if (since[i] <= upTo) {
        followed.add(ids[i]);
      }
    }
    return followed;
  }

  /** See {@link parley.log.ListRule.Follows}. */
  public IntPredicate followedSince(long upTo) {
    return asOf(upTo)::contains;
  }
}
