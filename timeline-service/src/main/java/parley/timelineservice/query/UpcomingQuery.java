package parley.timelineservice.query;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import parley.log.Command;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.proto.store.LookupRequest;
import parley.proto.store.SheetReply;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.sheets.Sheets;

/**
 * Finds the sign-up sheets of the caller's groups, and those that she has written or answered. For
 * one thread and one request.
 */
record UpcomingQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
  /** Reads the memory first, because a sheet leaves it only after the index has its closing. */
  SheetReply answer() {
    List<Integer> groups = groups();
    Sheets sheets = reads.community().sheets();
    SheetReply.Builder reply = SheetReply.newBuilder();
    if (request.getSheet().hasGroup()) {
      groups.forEach(group -> reply.addAllIndexes(sheets.inGroup(group, limit())));
    } else {
      reply.addAllIndexes(sheets.concerning(request.getCaller(), groups, limit()));
    }
    if (request.getSheet().getClosedSinceMs() != 0 && visibility.callerId() != Users.UNKNOWN) {
      closings(groups).forEach(it -> reply.addClosed(it.index()).setOldestClosedMs(it.timeMs()));
    }
    return (request.getSheet().getWithVersion() ? reply.setVersion(version(reply)) : reply).build();
  }

  /**
   * Hashes all that a calendar shows of these sheets. Each edit changes a post's additions. An
   * answer on a closed sheet never changes, except for its names.
   */
  private long version(SheetReply.Builder sheets) {
    Hasher hash = Hashing.farmHashFingerprint64().newHasher();
    TreeSet<Long> posts = new TreeSet<>(sheets.getIndexesList());
    posts.addAll(sheets.getClosedList());
    for (TimelineReads.IndexedEntry found : reads.commands(posts)) {
      if (found.entry().command() instanceof Command.Post post
          && visibility.mayRead(found.index(), found.entry())) {
        hash.putLong(found.index()).putInt(post.more().hashCode());
      }
    }
    new PollQuery(reads, visibility, request.getAppliedIndex())
        .results(sheets.getIndexesList())
        .forEach((post, results) -> hash.putLong(post).putInt(results.getOwnAnswerVersion()));
    reads
        .community()
        .records()
        .of(request.getCaller(), RecordKind.ANSWER_NAME.number())
        .forEach(name -> hash.putLong(name.put().key()));
    return hash.hash().asLong();
  }

  /** Returns the caller's groups that the request is about. */
  List<Integer> groups() {
    return visibility.groupsOf(visibility.callerId()).stream()
        .map(own -> own.group().id())
        .filter(id -> !request.getSheet().hasGroup() || id == request.getSheet().getGroup())
        .toList();
  }

  private List<Command.Step> closings(List<Integer> groups) {
    IndexRange all = new IndexRange(0, reads.appliedIndex(), false);
    long[] keys =
        LongStream.concat(
                groups.stream().mapToLong(PostingKind.CLOSED_SHEETS::key),
                request.getSheet().hasGroup()
                    ? LongStream.empty()
                    : LongStream.concat(
                        LongStream.of(PostingKind.CLOSED_SHEETS.key(visibility.callerId())),
                        answeredOutsideGroups(all).map(PostingKind.SHEET_TOTALS::key)))
            .toArray();
    return all.lists(reads, keys, limit()).stream()
        .flatMap(List::stream)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .limit(limit())
        .map(index -> (Command.Step) reads.withoutTexts(index).command())
        .takeWhile(closing -> closing.timeMs() >= request.getSheet().getClosedSinceMs())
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
