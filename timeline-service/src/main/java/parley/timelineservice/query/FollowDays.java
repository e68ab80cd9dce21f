package parley.timelineservice.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import parley.log.Entry;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Finds the days in the list of a user's followers by binary search. The cluster's time rarely
 * steps back; a follow that is out of order counts for a neighboring day. For one thread and one
 * request.
 */
final class FollowDays {
  private final TimelineReads reads;
  private final long key;
  private final long appliedIndex;
  private final Map<Long, Long> dayByIndex = new HashMap<>();
  private final Map<Long, Long> endByDay = new HashMap<>();

  FollowDays(TimelineReads reads, int user, long appliedIndex) {
    this.reads = reads;
    this.key = PostingKind.FOLLOW_NOTICES.key(user);
    this.appliedIndex = appliedIndex;
  }

  /** Returns the part of a range that has the follows of a day. */
  IndexRange narrow(IndexRange range, long day) {
    return range.within(
        endByDay.computeIfAbsent(day - 1, this::end), endByDay.computeIfAbsent(day, this::end));
  }

  /** Returns an index that separates the follows up to this day from later ones. */
  private long end(long day) {
    long low = 0;
    long high = appliedIndex;
    while (low < high) {
      long middle = (low + high) / 2;
      List<Long> near = new IndexRange(middle, high, true).list(reads, key, 1);
      if (near.isEmpty()) {
        near = new IndexRange(low, middle, false).list(reads, key, 1);
      }
      if (near.isEmpty()) {
        break;
      }
      long follow = near.get(0);
      if (dayByIndex.computeIfAbsent(follow, this::day) <= day) {
        low = follow;
      } else {
        high = Math.min(middle, follow - 1);
      }
    }
    return low;
  }

  private long day(long follow) {
    // Only an ended follow needs the slower read of its whole slot.
    List<TimelineReads.IndexedEntry> lasting = reads.commands(new TreeSet<>(List.of(follow)));
    Entry entry = lasting.isEmpty() ? reads.withoutTexts(follow) : lasting.get(0).entry();
    return NoticeGroup.ofFollowAt(entry.command().timeMs()).subject();
  }
}
