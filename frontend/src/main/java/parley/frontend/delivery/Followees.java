package parley.frontend.delivery;

import java.util.List;
import java.util.Map;
import org.roaringbitmap.RoaringBitmap;

/**
 * The ids of the users whom one user follows, in the order of following.
 *
 * @param index all follows up to this index are included, and perhaps some behind it
 * @param since the index of each follow
 * @param mutedUntilMs the users whom this user has muted, followed or not, and the cluster's time
 *     at which each mute ends; 0 for never
 * @param blocked the users whom this user blocks
 * @param blockers the users who block this user
 */
public record Followees(
    int user,
    long index,
    int[] ids,
    long[] since,
    Map<Integer, Long> mutedUntilMs,
    List<Integer> blocked,
    List<Integer> blockers) {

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
}
