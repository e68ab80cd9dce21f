package parley.frontend.delivery;

import java.util.List;
import java.util.Optional;
import org.roaringbitmap.RoaringBitmap;
import parley.log.TimelineSettings;

/**
 * A ring with the newest events of the timeline, for subscriptions that are a little behind. Its
 * number of events and of bytes is limited.
 *
 * <p>An edit changes its post here, too, and a deletion takes its message out. So a subscription
 * finds the same texts here as in the log.
 *
 * <p>It has exactly the indexes {@code firstIndex() <= i <= lastIndex()}. Owned by the loop.
 */
final class RecentEvents {
  private static final int OVERHEAD_BYTES = 32;

  /** Memory for each person of a message, beside the letters of the name. */
  private static final int NAME_BYTES = 48;

  private final int mask;
  private final long bytesMax;

  /** The subjects of {@link #events}. A scan reads only these, which is cheap. */
  private final int[] subjects;

  private final TimelineEvent[] events;
  private long firstIndex = 1;
  private long lastIndex;
  private long bytes;

  /**
   * @param count the limit for events; a power of two
   * @param bytesMax the limit for their memory
   */
  RecentEvents(int count, long bytesMax) {
    if (Integer.bitCount(count) != 1) {
      throw new IllegalArgumentException("not a power of two: " + count);
    }
    this.mask = count - 1;
    this.bytesMax = bytesMax;
    this.subjects = new int[count];
    this.events = new TimelineEvent[count];
  }

  /** Empties the ring, and starts behind this index. */
  void restart(long index) {
    while (firstIndex <= lastIndex) {
      dropFirst();
    }
    firstIndex = index + 1;
    lastIndex = index;
  }

  long firstIndex() {
    return firstIndex;
  }

  long lastIndex() {
    return lastIndex;
  }

  /**
   * Returns the hashtags of a post; empty if it is too old, or may have had others before an edit.
   */
  Optional<List<String>> tagsOf(long post) {
    return post >= firstIndex
            && event(post) instanceof TimelineEvent.Posted posted
            && !posted.edited()
        ? Optional.of(posted.tags())
        : Optional.empty();
  }

  /** Adds the event at the next index. */
  void add(TimelineEvent event) {
    revise(event);
    append(event instanceof TimelineEvent.Edited edited ? edited.withoutText() : event);
  }

  /** Replaces the earlier events that a new one outdates. */
  private void revise(TimelineEvent event) {
    if (event instanceof TimelineEvent.Edited edited
        && edited.post() >= firstIndex
        && event(edited.post()) instanceof TimelineEvent.Posted post) {
      edited.correction().ifPresent(correction -> replace(edited.post(), correction.apply(post)));
    } else if (event instanceof TimelineEvent.Messaged deletion
        && deletion.kind() == TimelineEvent.Messaged.Kind.DELETED
        && deletion.message() >= firstIndex) {
      replace(deletion.message(), new TimelineEvent.Other());
    } else if (event instanceof TimelineEvent.Removed removed && removed.withAuthor()) {
      dropMessagesOf(removed.author());
    }
  }

  private void dropMessagesOf(int author) {
    for (long index = firstIndex; index <= lastIndex; index++) {
      if (subjects[(int) index & mask] == TimelineEvent.EVERYBODY
          && event(index) instanceof TimelineEvent.Messaged message
          && message.kind() == TimelineEvent.Messaged.Kind.TEXT
          && message.author() == author) {
        replace(index, new TimelineEvent.Other());
      }
    }
  }

  private void replace(long index, TimelineEvent event) {
    bytes -= size(event(index));
    put(index, event);
  }

  private void put(long index, TimelineEvent event) {
    int slot = (int) index & mask;
    subjects[slot] = event.subject();
    events[slot] = event;
    bytes += size(event);
  }

  private void append(TimelineEvent event) {
    if (lastIndex - firstIndex == mask) {
      dropFirst();
    }
    put(++lastIndex, event);
    while (bytes > bytesMax && firstIndex < lastIndex) {
      dropFirst();
    }
  }

  /**
   * Returns the first index, between {@code from} and {@code last}, whose event may concern a user
   * who follows {@code follows}; {@code last + 1} if there is none.
   */
  long nextFor(int user, RoaringBitmap follows, long from, long last) {
    int userAlone = TimelineEvent.alone(user);
    long index = from;
    for (; index <= last; index++) {
      int subject = subjects[(int) index & mask];
      if (subject >= 0
          ? follows.contains(subject)
          : subject == userAlone || subject == TimelineEvent.EVERYBODY) {
        break;
      }
    }
    return index;
  }

  TimelineEvent event(long index) {
    return events[(int) index & mask];
  }

  private void dropFirst() {
    int slot = (int) firstIndex++ & mask;
    bytes -= size(events[slot]);
    events[slot] = null;
  }

  static int size(TimelineEvent event) {
    int encoded = 0;
    if (event instanceof TimelineEvent.Posted post) {
      encoded = post.bytes();
    } else if (event instanceof TimelineEvent.Notice notice) {
      encoded = notice.notice().length;
    } else if (event instanceof TimelineEvent.RecordChanged changed) {
      encoded = changed.update().map(TimelineSettings.Update::bytes).orElse(0);
    } else if (event instanceof TimelineEvent.Messaged message) {
      encoded =
          message.encoded().length
              + message.names().stream().mapToInt(name -> NAME_BYTES + name.length()).sum();
    }
    return OVERHEAD_BYTES + encoded;
  }
}
