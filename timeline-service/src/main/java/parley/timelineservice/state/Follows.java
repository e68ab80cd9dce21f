package parley.timelineservice.state;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import parley.timelineservice.state.SocialGraph.Followees;

/**
 * Who follows whom, and since which index. A short list stays packed as storage has read it, until
 * it changes. {@link SocialGraph} guards it.
 */
final class Follows {
  // Approximate sizes in a JVM with compressed pointers: an empty list, and a follow in it.
  private static final int LIST_BYTES = 76;
  private static final int FOLLOW_BYTES = Integer.BYTES + Long.BYTES;

  /** Followees and the indexes at which their follows began, in that order. */
  private static final class FollowList {
    int[] ids;
    long[] since;
    int size;

    FollowList(Followees all) {
      ids = all.ids();
      since = all.since();
      size = ids.length;
    }
  }

  private final StateChecksum checksum;
  private final ByteArena arena = new ByteArena();

  /** The address of each follower's packed list, which {@link #unpacked} may hide. */
  private final LongArrayList packed = new LongArrayList();

  private final Int2ObjectHashMap<FollowList> unpacked = new Int2ObjectHashMap<>();
  private final ReverseIndex followers = new ReverseIndex();
  private long bytes;

  Follows(StateChecksum checksum) {
    this.checksum = checksum;
  }

  /** Returns the followers of each user. Restored ones need {@link #indexRestored} first. */
  ReverseIndex followers() {
    return followers;
  }

  int count(int follower) {
    FollowList list = unpacked.get(follower);
    return list == null ? count(packed(follower)) : list.size;
  }

  /** Returns the index at which a follow began; 0 if there is none. */
  long since(int follower, int followee) {
    FollowList list = list(follower);
    for (int i = 0; i < list.size; i++) {
      if (list.ids[i] == followee) {
        return list.since[i];
      }
    }
    return 0;
  }

  /** See {@link SocialGraph#followees(int, long, int)}. */
  Followees page(int follower, long afterIndex, int limit) {
    FollowList list = list(follower);
    int found = Arrays.binarySearch(list.since, 0, list.size, afterIndex);
    int from = found >= 0 ? found + 1 : ~found;
    int to = (int) Math.min((long) from + limit, list.size);
    return new Followees(
        Arrays.copyOfRange(list.ids, from, to), Arrays.copyOfRange(list.since, from, to));
  }

  long bytes() {
    return bytes;
  }

  void make(Change.Followed follow) {
    append(changeable(follow.follower()), follow.followee(), follow.sinceIndex());
    followers.add(follow.follower(), follow.followee());
    bytes += Integer.BYTES;
    checksum.add(follow);
  }

  void make(Change.Unfollowed unfollow) {
    FollowList list = changeable(unfollow.follower());
    int position = Arrays.binarySearch(list.since, 0, list.size, unfollow.sinceIndex());
    if (position < 0 || list.ids[position] != unfollow.followee()) {
      throw new IllegalStateException("unfollowed who was not followed: " + unfollow);
    }
    followers.remove(unfollow.follower(), unfollow.followee());
    int later = --list.size - position;
    System.arraycopy(list.ids, position + 1, list.ids, position, later);
    System.arraycopy(list.since, position + 1, list.since, position, later);
    bytes -= Integer.BYTES;
    checksum.removeFollow(unfollow.follower(), unfollow.followee(), unfollow.sinceIndex());
  }

  /** See {@link StateSink#restoreFollows}. */
  void restore(int follower, byte[] row) {
    // A list of several rows would take too long to decode for each read.
    FollowList list = follower < packed.size() ? changeable(follower) : null;
    while (packed.size() <= follower) {
      packed.addLong(packed.size() < follower ? ByteArena.EMPTY : arena.add(row, 0, row.length));
    }
    Followees more = decode(row);
    bytes += Long.BYTES + row.length + (long) Integer.BYTES * more.ids().length;
    checksum.addRestored(follower, more);
    for (int i = 0; i < more.ids().length; i++) {
      followers.expect(more.ids()[i]);
      if (list != null) {
        append(list, more.ids()[i], more.since()[i]);
      }
    }
  }

  void indexRestored() {
    followers.restore(packed.size(), this::forEachFollowee);
  }

  private void forEachFollowee(IntConsumer to, int follower) {
    FollowList list = unpacked.get(follower);
    if (list != null) {
      Arrays.stream(list.ids, 0, list.size).forEach(to);
      return;
    }
    for (Varints numbers = new Varints(packed(follower)); numbers.hasNext(); ) {
      numbers.next();
      to.accept((int) numbers.next());
    }
  }

  private void append(FollowList list, int followee, long since) {
    if (list.size == list.ids.length) {
      // Grow the arrays by a fifth only, since most users follow few others.
      int length = list.size + list.size / 5 + 1;
      bytes += (long) FOLLOW_BYTES * (length - list.size);
      list.ids = Arrays.copyOf(list.ids, length);
      list.since = Arrays.copyOf(list.since, length);
    }
    list.ids[list.size] = followee;
    list.since[list.size++] = since;
  }

  private FollowList changeable(int follower) {
    FollowList list = list(follower);
    if (!unpacked.containsKey(follower)) {
      unpacked.put(follower, list);
      bytes += LIST_BYTES + (long) FOLLOW_BYTES * list.size;
    }
    return list;
  }

  private FollowList list(int follower) {
    FollowList list = unpacked.get(follower);
    return list == null ? new FollowList(decode(packed(follower))) : list;
  }

  private byte[] packed(int follower) {
    return arena.get(follower < packed.size() ? packed.getLong(follower) : ByteArena.EMPTY);
  }

  private static int count(byte[] packed) {
    return new Varints(packed).countIn(packed.length) / 2;
  }

  static Followees decode(byte[] packed) {
    Varints numbers = new Varints(packed);
    int count = count(packed);
    int[] ids = new int[count];
    long[] since = new long[count];
    long index = 0;
    for (int i = 0; i < count; i++) {
      index += numbers.next();
      since[i] = index;
      ids[i] = (int) numbers.next();
    }
    return new Followees(ids, since);
  }
}
