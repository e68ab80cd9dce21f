package parley.timelineservice.query;

import java.util.Comparator;
import java.util.List;
import parley.proto.store.LookupRequest;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * The indexes above {@code low} and up to {@code high}, with a reading direction.
 *
 * @param ascending whether reading begins with the oldest index
 */
record IndexRange(long low, long high, boolean ascending) {
  static IndexRange of(LookupRequest request) {
    return new IndexRange(request.getBehindIndex(), request.getUpToIndex(), request.getOldest());
  }

  boolean isEmpty() {
    return high <= low;
  }

  boolean contains(long index) {
    return index > low && index <= high;
  }

  /** Returns the index that is read last. */
  long last() {
    return ascending ? high : low + 1;
  }

  /** Returns the part that is read after an index. */
  IndexRange after(long index) {
    return ascending ? within(index, high) : within(low, index - 1);
  }

  /** Returns the part that is read until an index, inclusive. */
  IndexRange through(long index) {
    return ascending ? within(low, index) : within(index - 1, high);
  }

  IndexRange within(long otherLow, long otherHigh) {
    return new IndexRange(Math.max(low, otherLow), Math.min(high, otherHigh), ascending);
  }

  IndexRange reversed() {
    return new IndexRange(low, high, !ascending);
  }

  Comparator<Long> order() {
    return ascending ? Comparator.naturalOrder() : Comparator.reverseOrder();
  }

  /** Reads the first indexes of a posting list in this range. */
  List<Long> list(TimelineReads reads, long key, int limit) {
    return lists(reads, new long[] {key}, limit).get(0);
  }

  List<List<Long>> lists(TimelineReads reads, long[] keys, int limit) {
    return reads.lists(new TimelineReads.Lists(keys, low, high, limit, ascending));
  }
}
