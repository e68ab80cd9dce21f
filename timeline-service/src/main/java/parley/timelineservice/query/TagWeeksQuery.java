package parley.timelineservice.query;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.TagWeekCounts;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TagWeek;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/** Answers a lookup with {@code counted_tags}. For one thread and one request. */
record TagWeeksQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
  private static final int TAGS_MAX = 100;

  LookupReply answer() {
    List<String> tags = request.getCountedTagsList();
    if (tags.size() > TAGS_MAX) {
      throw QueryException.invalid(
          "the number of counted_tags is %d; it must be %d at most"
              .formatted(tags.size(), TAGS_MAX));
    }
    LookupReply.Builder reply = LookupReply.newBuilder();
    for (TagWeek week : reads.tagWeeks(tags, request.getFirstDay(), hiddenAuthors())) {
      TagWeekCounts.Builder counts =
          reply
              .addTagWeeksBuilder()
              .setIncomplete(week.progress() != TagWeek.Progress.COMPLETE)
              .setCounting(week.progress() == TagWeek.Progress.COUNTING);
      week.days().forEach(day -> counts.addPosts(day.posts()).addAuthors(day.authors()));
    }
    return reply.build();
  }

  /** Only blocks and mutes hide public posts. */
  private Set<Integer> hiddenAuthors() {
    Community community = reads.community();
    Stream<Integer> blocks =
        Stream.of(request.getCaller(), request.getViewer())
            .flatMap(user ->
                Stream.concat(
                    community.blocks().blockedBy(user).stream(),
                    community.blocks().blockersOf(user).stream()))
            .map(community.users()::idEver);
    Stream<Integer> mutes =
        Arrays.stream(community.mutes().of(community.users().id(request.getViewer())).ids())
            .boxed();
    return Stream.concat(blocks, mutes)
        .filter(user -> !visibility.shows(user))
        .collect(Collectors.toSet());
  }
}
