package parley.frontend.v1.notifications;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.proto.store.NoticeSummary;
import parley.proto.v1.Notification.Summary;

/**
 * A page of notifications. It covers the timeline up to the first notification that did not fit, so
 * the next page skips the members of its groups until there.
 *
 * @param entries newest first
 * @param next the next page begins before this index; 0 if there is none
 */
record NotificationPage(
    List<Posting> entries, long next, Stretch covered, NotificationFilter filter) {

  /** Creates the page that a selection with this filter has found in a range. */
  static NotificationPage of(Slice<Posting> found, NotificationFilter filter, Stretch range) {
    List<Posting> entries = found.entries();
    long last = filter.lastAdmitted();
    boolean overflows = last != 0 && entries.stream().noneMatch(one -> one.index() == last);
    if (!overflows || !filter.isGrouping()) {
      return new NotificationPage(entries, found.next(), range.after(found.next() - 1), filter);
    }
    return range.oldest()
        ? new NotificationPage(entries, 0, range.before(last), filter)
        : new NotificationPage(entries, last + 1, range.after(last), filter);
  }

  /** Returns whether the page would be the same without the notifications up to an index. */
  boolean staysAfter(long index) {
    return next > index + 1 && filter.lastAdmitted() > index;
  }

  /** Returns summaries that have only their keys, by the index of the entry for each group. */
  Map<Long, Summary> keys() {
    Map<Long, Summary> keys = new HashMap<>();
    byKey().forEach((key, one) -> keys.put(one.index(), Summary.newBuilder().setKey(key).build()));
    return keys;
  }

  private Map<String, Posting> byKey() {
    Map<String, Posting> byKey = new HashMap<>();
    entries.forEach(one -> filter.group(one).ifPresent(group -> byKey.put(group.key(), one)));
    return byKey;
  }

  /** Reads the summaries of the groups, by the index of the entry that stands for each. Blocks. */
  Map<Long, Summary> summaries(Call call, Reader reader, long clearedIndex) {
    Map<String, Posting> byKey = byKey();
    Map<Long, Summary> summaries = new HashMap<>();
    if (!byKey.isEmpty()) {
      Lookup lookup =
          new Lookup()
              .part(covered.behind(), covered.upTo(), false, 1)
              .summaries(byKey.keySet(), clearedIndex);
      call.ask(reader, lookup)
          .reply()
          .getNoticeSummariesMap()
          .forEach((key, found) ->
              summaries.put(byKey.get(key).index(), encode(key, found, byKey.get(key))));
    }
    return summaries;
  }

  /** The replica checks only some members. If all of these are hidden, the listed one stands in. */
  private static Summary encode(String key, NoticeSummary found, Posting listed) {
    return Summary.newBuilder()
        .setKey(key)
        .setCount(Math.max(1, found.getCount()))
        .addAllUsers(found.getUsersList().isEmpty() ? List.of(listed.user()) : found.getUsersList())
        .setNewestIndex(Math.max(found.getNewestIndex(), listed.index()))
        .setPageOldestIndex(
            found.getPageOldestIndex() == 0 ? listed.index() : found.getPageOldestIndex())
        .setPageNewestIndex(Math.max(found.getPageNewestIndex(), listed.index()))
        .setPageNewestTime(
            PostMapping.time(Math.max(found.getPageNewestTimeMs(), listed.command().timeMs())))
        .build();
  }
}
