package parley.timelineservice.query;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.proto.store.LookupRequest;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.sheets.Sheets;

/** Gathers what {@link SheetPlanner} needs to know. For one thread and one request. */
record SheetStepQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
  SheetReply.Builder answer() {
    SheetRequest wanted = request.getSheet();
    if (wanted.getPart() == SheetRequest.Part.STEP) {
      return plan(wanted);
    }
    Sheets sheets = reads.community().sheets();
    int limit = wanted.getLimit();
    List<Long> posts =
        wanted.getPart() == SheetRequest.Part.INDEXES
            ? sheets.posts(wanted.getFrom(), limit)
            : sheets.vacancies(wanted.getFrom(), limit);
    return SheetReply.newBuilder()
        .addAllIndexes(posts)
        .setNext(posts.size() == limit ? posts.get(limit - 1) + 1 : 0);
  }

  private SheetReply.Builder plan(SheetRequest wanted) {
    long post = wanted.getIndex();
    Community community = reads.community();
    Sheets.Snapshot sheet = community.sheets().at(post, "");
    SheetPlanner.Status status = status(post, sheet);
    Optional<Entry> entry = status == SheetPlanner.Status.PRESENT ? read(post) : Optional.empty();
    GroupRef group = entry.map(it -> it.group().at(post)).orElse(sheet.group());
    SheetPlanner.Plan plan =
        new SheetPlanner(
                post,
                sheet,
                new StoredRoster(community, post, group),
                new SheetPlanner.Time(
                    request.getNowMs(), wanted.getClockWaitMs(), request.getAppliedIndex()),
                wanted.getLimit())
            .next(status, entry.map(Entry::command));
    SheetReply.Builder reply = SheetReply.newBuilder().setDueMs(plan.dueMs());
    plan.step()
        .map(step -> new Entry(0, 0, false, Deed.NONE, group, step))
        .ifPresent(step -> reply.setStep(EntryCodec.message(step)));
    return reply;
  }

  private Optional<Entry> read(long post) {
    return reads.commands(new TreeSet<>(List.of(post))).stream()
        .findFirst()
        .map(TimelineReads.IndexedEntry::entry);
  }

  private SheetPlanner.Status status(long post, Sheets.Snapshot sheet) {
    if (!sheet.exists()) {
      return new PollQuery(reads, visibility, reads.appliedIndex()).closing(post).isPresent()
          ? SheetPlanner.Status.OVER
          : SheetPlanner.Status.PRESENT;
    } else if (sheet.isClosed() || reads.community().users().id(sheet.author()) == Users.UNKNOWN) {
      return SheetPlanner.Status.OVER;
    }
    return reads.community().posts().isRemoved(post, sheet.author())
        ? SheetPlanner.Status.DELETED
        : SheetPlanner.Status.PRESENT;
  }

  private record StoredRoster(Community community, long post, GroupRef group)
      implements SheetPlanner.Roster {
    @Override
    public List<Sheets.Held> answers(long fromIndex, int limit) {
      return community.sheets().answers(post, fromIndex, limit);
    }

    @Override
    public List<Sheets.Queued> queued(int option, int fromRank, int toRank) {
      return community.sheets().queued(post, option, fromRank, toRank);
    }

    @Override
    public int rank(int option, long ticket) {
      return community.sheets().rank(post, option, ticket);
    }

    @Override
    public List<Integer> freed() {
      return community.sheets().freed(post);
    }

    @Override
    public Stream<SheetPlanner.Member> unanswered(long fromId) {
      return community
          .groups()
          .users(group.id(), GroupRole.MEMBER, (int) fromId)
          .mapToObj(id -> new SheetPlanner.Member(id, community.users().name(id)))
          .filter(it -> community.sheets().answerOf(it.name(), post).isEmpty());
    }

    @Override
    public boolean isAway(String user, Sheet sheet) {
      return Absences.coverAll(community, sheet, user);
    }
  }
}
