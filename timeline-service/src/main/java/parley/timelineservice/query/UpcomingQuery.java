package parley.timelineservice.query;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.PostingKind;
import parley.log.SheetCommands.SheetStep;
import parley.proto.store.LookupRequest;
import parley.proto.store.SheetReply;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/**
 * Finds the sign-up sheets of the caller's groups, and those that she has written or answered. For
 * one thread and one request.
 */
record UpcomingQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
  /** Reads the memory first, because a sheet leaves it only after the index has its closing. */
  SheetReply answer() {
    List<Integer> groups =
        visibility.groupsOf(visibility.callerId()).stream().map(own -> own.group().id()).toList();
    SheetReply.Builder reply =
        SheetReply.newBuilder()
            .addAllIndexes(
                reads.community().sheets().concerning(request.getCaller(), groups, limit()));
    if (request.getSheet().getClosedSinceMs() != 0 && visibility.callerId() != Users.UNKNOWN) {
      reply.addAllClosed(closed(groups));
    }
    return reply.build();
  }

  private List<Long> closed(List<Integer> groups) {
    IndexRange all = new IndexRange(0, reads.appliedIndex(), false);
    long[] keys =
        LongStream.concat(
                Stream.concat(Stream.of(visibility.callerId()), groups.stream())
                    .mapToLong(PostingKind.CLOSED_SHEETS::key),
                answeredOutsideGroups(all).map(PostingKind.SHEET_TOTALS::key))
            .toArray();
    return all.lists(reads, keys, limit()).stream()
        .flatMap(List::stream)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .limit(limit())
        .map(index -> (SheetStep) reads.withoutTexts(index).command())
        .takeWhile(closing -> closing.timeMs() >= request.getSheet().getClosedSinceMs())
        .map(SheetStep::index)
        .toList();
  }

  private LongStream answeredOutsideGroups(IndexRange range) {
    List<Long> answers =
        range.list(reads, PostingKind.ANSWERED.key(visibility.callerId()), limit());
    return reads.commands(new TreeSet<>(answers)).stream()
        .mapToLong(found -> ((Command.Answer) found.entry().command()).index());
  }

  private int limit() {
    return request.getSheet().getLimit();
  }
}
