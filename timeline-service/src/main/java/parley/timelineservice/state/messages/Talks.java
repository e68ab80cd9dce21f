package parley.timelineservice.state.messages;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.values.Change;

/**
 * Knows who has a seat in each talk, and how far this person has read. The seat decides who may
 * read, who may write, and what is unread. A talk's id is the index of its first message. The
 * replica's loop changes it, and any thread may read it meanwhile.
 */
public final class Talks {
  /** The read index of a user who has no seat in a talk. */
  public static final long NO_SEAT = -1;

  // Approximate sizes in a JVM with compressed pointers.
  private static final int TALK_BYTES = 45;
  private static final int SEAT_BYTES = 40;
  private static final int USER_BYTES = 200;

  private static final int[] NOBODY = {};

  /** The ids of the people of each talk, ascending. */
  private final Long2ObjectHashMap<int[]> people = new Long2ObjectHashMap<>();

  /** The read index of each seat, by user and then by talk. */
  private final Int2ObjectHashMap<Long2LongHashMap> seats = new Int2ObjectHashMap<>();

  private final StateChecksum checksum;
  private long seatCount;

  public Talks(StateChecksum checksum) {
    this.checksum = checksum;
  }

  /** Returns the index up to which a user has read a talk, or {@link #NO_SEAT}. */
  public synchronized long readIndex(int user, long talk) {
    Long2LongHashMap own = seats.get(user);
    return own == null ? NO_SEAT : own.get(talk);
  }

  /** Returns whether a user has a seat in a talk. */
  public boolean hasSeat(int user, long talk) {
    return readIndex(user, talk) != NO_SEAT;
  }

  /** Returns the ids of all who have a seat in a talk but one, ascending. */
  public synchronized List<Integer> others(int user, long talk) {
    return Arrays.stream(people.getOrDefault(talk, NOBODY))
        .filter(id -> id != user)
        .boxed()
        .toList();
  }

  /** Returns the talks in which a user has a seat, ascending. */
  public synchronized List<Long> of(int user) {
    Long2LongHashMap own = seats.get(user);
    return own == null ? List.of() : own.keySet().stream().sorted().toList();
  }

  /** Returns the changes that end all seats of a user. */
  public List<Change> leaveAll(int user) {
    return of(user).stream().<Change>map(talk -> new Change.SeatEnded(user, talk)).toList();
  }

  /** Returns in how many talks a user has a seat. */
  public synchronized int count(int user) {
    Long2LongHashMap own = seats.get(user);
    return own == null ? 0 : own.size();
  }

  /** Returns whether a user has written or read in at least so many talks, and not left them. */
  synchronized boolean hasOpened(int user, int talks) {
    Long2LongHashMap own = seats.get(user);
    return own != null
        && own.size() >= talks
        && own.values().stream().filter(readIndex -> readIndex > 0).count() >= talks;
  }

  /** Returns about how much memory the talks take. */
  public synchronized long bytes() {
    return (long) TALK_BYTES * people.size()
        + SEAT_BYTES * seatCount
        + (long) USER_BYTES * seats.size();
  }

  public synchronized void make(Change.SeatStands seat) {
    long before =
        seats
            .computeIfAbsent(seat.user(), first -> new Long2LongHashMap(NO_SEAT))
            .put(seat.talk(), seat.readIndex());
    if (before == NO_SEAT) {
      IntStream others = Arrays.stream(people.getOrDefault(seat.talk(), NOBODY));
      people.put(
          seat.talk(), IntStream.concat(others, IntStream.of(seat.user())).sorted().toArray());
      seatCount++;
    } else {
      checksum.remove(new Change.SeatStands(seat.user(), seat.talk(), before));
    }
    checksum.add(seat);
  }

  public synchronized void make(Change.SeatEnded seat) {
    Long2LongHashMap own = seats.get(seat.user());
    checksum.remove(new Change.SeatStands(seat.user(), seat.talk(), own.remove(seat.talk())));
    seatCount--;
    if (own.isEmpty()) {
      seats.remove(seat.user());
    }
    int[] left =
        Arrays.stream(people.remove(seat.talk())).filter(id -> id != seat.user()).toArray();
    if (left.length > 0) {
      people.put(seat.talk(), left);
    }
  }
}
