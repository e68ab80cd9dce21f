package parley.timelineservice.state.follows;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import parley.timelineservice.state.collections.ByteArena;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.collections.ReverseIndex;
import parley.timelineservice.state.collections.Varints;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.core.StateSink;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Followees;

/**
 * Who follows whom, and since which index. A short list stays packed as storage has read it, until
 * it changes. The replica's loop changes it, and any thread may read it meanwhile.
 */
public final class Follows {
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

  public Follows(StateChecksum checksum) {
    this.checksum = checksum;
  }

  /** Returns a view of a user's followers. */
  public IdSet followers(int followee) {
    return from -> {
      synchronized (this) {
        return followers.ceiling(followee, from);
      }
    };
  }

  public synchronized int followerCount(int followee) {
    return followers.count(followee);
  }

  public synchronized int followeeCount(int follower) {
    FollowList list = unpacked.get(follower);
    return list == null ? Followees.countIn(packed(follower)) : list.size;
  }

  /** Returns whether one user follows another; false if either is unknown. */
  public synchronized boolean has(int follower, int followee) {
    return follower >= 0 && followee >= 0 && followers.contains(follower, followee);
  }

  /** Returns the index at which a follow began; 0 if there is none. */
  public synchronized long since(int follower, int followee) {
    if (!has(follower, followee)) {
      return 0;
    }
    FollowList list = list(follower);
    for (int i = 0; i < list.size; i++) {
      if (list.ids[i] == followee) {
        return list.since[i];
      }
    }
    return 0;
  }

  /**
   * Returns the users whom a user follows, in the order of following.
   *
   * @param afterIndex only follows that began after this index
   * @param limit the first so many of them
   */
  public synchronized Followees followees(int follower, long afterIndex, int limit) {
    FollowList list = list(follower);
    int found = Arrays.binarySearch(list.since, 0, list.size, afterIndex);
    int from = found >= 0 ? found + 1 : ~found;
    int to = (int) Math.min((long) from + limit, list.size);
    return new Followees(
        Arrays.copyOfRange(list.ids, from, to), Arrays.copyOfRange(list.since, from, to));
  }

  /** Returns the same of only those users whose id passes. The test runs without the lock. */
  public Followees followees(int follower, long afterIndex, int limit, IntPredicate among) {
    IntArrayList ids = new IntArrayList();
    LongArrayList since = new LongArrayList();
    long after = afterIndex;
    Followees some;
    do {
      some = followees(follower, after, limit);
      for (int i = 0; i < some.ids().length && ids.size() < limit; i++) {
        after = some.since()[i];
        if (among.test(some.ids()[i])) {
          ids.addInt(some.ids()[i]);
          since.addLong(after);
        }
      }
    } while (ids.size() < limit && some.ids().length == limit);
    return new Followees(ids.toIntArray(), since.toLongArray());
  }

  /** Returns the changes that end all follows of a user by others. */
  public synchronized List<Change> withoutFollowersOf(int user) {
    return Arrays.stream(followers.all(user))
        .<Change>mapToObj(follower -> new Change.Unfollowed(follower, user, since(follower, user)))
        .toList();
  }

  /** Does the same for those by a user, newest first, so that ending one moves no others. */
  public List<Change> withoutFolloweesOf(int user) {
    Followees all = followees(user, 0, Integer.MAX_VALUE);
    return IntStream.iterate(all.ids().length - 1, i -> i >= 0, i -> i - 1)
        .<Change>mapToObj(i -> new Change.Unfollowed(user, all.ids()[i], all.since()[i]))
        .toList();
  }

  public synchronized long bytes() {
    return bytes;
  }

  public synchronized void make(Change.Followed follow) {
    append(changeable(follow.follower()), follow.followee(), follow.sinceIndex());
    followers.add(follow.follower(), follow.followee());
    bytes += Integer.BYTES;
    checksum.add(follow);
  }

  public synchronized void make(Change.Unfollowed unfollow) {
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

  /** See {@link StateSink#restoreFollows}. Nobody may read before {@link #indexRestored}. */
  public void restore(int follower, byte[] row) {
    // A list of several rows would take too long to decode for each read.
    FollowList list = follower < packed.size() ? changeable(follower) : null;
    while (packed.size() <= follower) {
      packed.addLong(packed.size() < follower ? ByteArena.EMPTY : arena.add(row, 0, row.length));
    }
    Followees more = Followees.decode(row);
    bytes += Long.BYTES + row.length + (long) Integer.BYTES * more.ids().length;
    checksum.addRestored(follower, more);
    for (int i = 0; i < more.ids().length; i++) {
      followers.expect(more.ids()[i]);
      if (list != null) {
        append(list, more.ids()[i], more.since()[i]);
      }
    }
  }

  public void indexRestored() {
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
    return list == null ? new FollowList(Followees.decode(packed(follower))) : list;
  }

  private byte[] packed(int follower) {
    return arena.get(follower < packed.size() ? packed.getLong(follower) : ByteArena.EMPTY);
  }
}
