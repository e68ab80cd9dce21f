package parley.timelineservice.state.values;

import java.util.Arrays;

/**
 * The users whom one user has muted. Immutable. An ended mute stays here until another command
 * replaces it. So the state needs no clock: each question brings the time that decides.
 *
 * @param ids of the muted users, ascending
 * @param untilMs when each mute ends, by the cluster's clock since 1970; 0 for never
 */
public record Mutes(int[] ids, long[] untilMs) {
  public static final int NOT_MUTED = -1;

  /** Nobody is muted. */
  public static final Mutes NONE = new Mutes(new int[0], new long[0]);

  private static final int OBJECTS_BYTES = 56;
  private static final int MUTE_BYTES = 2 * Integer.BYTES + Long.BYTES;

  /**
   * Returns whether a user is muted.
   *
   * @param atMs the time of the question; 0 if unknown, so that no mute has ended
   */
  public boolean include(int user, long atMs) {
    int position = Arrays.binarySearch(ids, user);
    return position >= 0 && (untilMs[position] == 0 || atMs < untilMs[position]);
  }

  /** Returns when the mute of a user ends; 0 for never, and {@link #NOT_MUTED} if there is none. */
  public long end(int user) {
    int position = Arrays.binarySearch(ids, user);
    return position < 0 ? NOT_MUTED : untilMs[position];
  }

  /** Returns the same mutes and one more. */
  public Mutes with(int user, long untilMs) {
    int at = -1 - Arrays.binarySearch(ids, user);
    int[] moreIds = Arrays.copyOf(ids, ids.length + 1);
    long[] moreEnds = Arrays.copyOf(this.untilMs, ids.length + 1);
    System.arraycopy(ids, at, moreIds, at + 1, ids.length - at);
    System.arraycopy(this.untilMs, at, moreEnds, at + 1, ids.length - at);
    moreIds[at] = user;
    moreEnds[at] = untilMs;
    return new Mutes(moreIds, moreEnds);
  }

  /** Returns the same mutes without that of this user. */
  public Mutes without(int user) {
    int at = Arrays.binarySearch(ids, user);
    int[] fewerIds = Arrays.copyOf(ids, ids.length - 1);
    long[] fewerEnds = Arrays.copyOf(untilMs, ids.length - 1);
    System.arraycopy(ids, at + 1, fewerIds, at, fewerIds.length - at);
    System.arraycopy(untilMs, at + 1, fewerEnds, at, fewerIds.length - at);
    return new Mutes(fewerIds, fewerEnds);
  }

  /** Returns about how much memory the mutes take. */
  public long bytes() {
    return ids.length == 0 ? 0 : OBJECTS_BYTES + (long) MUTE_BYTES * ids.length;
  }
}
