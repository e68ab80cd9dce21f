package parley.frontend.v1.notifications;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.proto.v1.Notification.Summary;

/**
 * A page of notifications. It covers the timeline up to the first notification that did not fit, so
 * the next page skips the members of its groups until there.
 *
 * @param entries newest first
 * @param next the next page begins before this index; 0 if there is none
 */
record NotificationPage(List<Posting> entries, long next, Stretch covered) {

  /** Reads a page with a selection that applies this filter. Blocks. */
  static NotificationPage read(
      Call call,
      PostingPage.Selection selection,
      NotificationFilter filter,
      Stretch range,
      List<Posting> others) {
    return call.await(
        then ->
            new PostingPage(
                    call.services(),
                    call::isPending,
                    selection,
                    (entries, next) -> then.accept(of(entries, next, filter, range)))
                .with(others)
                .read(range));
  }

  private static NotificationPage of(
      List<Posting> entries, long next, NotificationFilter filter, Stretch range) {
    long last = filter.lastAdmitted();
    boolean overflows = last != 0 && entries.stream().noneMatch(one -> one.index() == last);
    if (!overflows || !filter.isGrouping()) {
      return new NotificationPage(entries, next, range.after(next - 1));
    }
    return range.oldest()
        ? new NotificationPage(entries, 0, range.before(last))
        : new NotificationPage(entries, last + 1, range.after(last));
  }

  /**
   * Reads the summaries of the groups, by the index of the entry that stands for each. Blocks.
   *
   * @return empty if a replica of release 1.0 or older has answered
   */
  Optional<Map<Long, Summary>> summaries(
      Call call, Reader reader, NotificationFilter filter, long clearedIndex) {
    Map<String, Posting> byKey = new HashMap<>();
    entries.forEach(one -> filter.group(one).ifPresent(group -> byKey.put(group.key(), one)));
    if (byKey.isEmpty()) {
      return Optional.of(Map.of());
    }
    Lookup lookup =
        new Lookup(call.asOf())
            .part(covered.behind(), covered.upTo(), false, 1)
            .summaries(byKey.keySet(), clearedIndex);
    Map<Long, Summary> summaries = new HashMap<>();
    call.lookUp(reader, lookup)
        .summaries()
        .forEach(
            (key, found) ->
                summaries.put(byKey.get(key).index(), encode(key, found, byKey.get(key))));
    return summaries.isEmpty() ? Optional.empty() : Optional.of(summaries);
  }

  /** The replica checks only some members. If all of these are hidden, the listed one stands in. */
  private static Summary encode(String key, Lookup.NoticeSummary found, Posting listed) {
    return Summary.newBuilder()
        .setKey(key)
        .setCount(Math.max(1, found.count()))
        .addAllUsers(found.users().isEmpty() ? List.of(listed.user()) : found.users())
        .setNewestIndex(Math.max(found.newestIndex(), listed.index()))
        .setPageOldestIndex(found.pageOldestIndex() == 0 ? listed.index() : found.pageOldestIndex())
        .setPageNewestIndex(Math.max(found.pageNewestIndex(), listed.index()))
        .setPageNewestTime(
            PostMapping.time(Math.max(found.pageNewestTimeMs(), listed.command().timeMs())))
        .build();
  }
}
