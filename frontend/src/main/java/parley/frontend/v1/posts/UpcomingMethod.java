package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.EntryCodec;
import parley.log.TokenScope;
import parley.proto.store.PollResults;
import parley.proto.store.SheetReply;
import parley.proto.v1.ListUpcomingRequest;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Sheet;

/**
 * Answers ListUpcoming. Replicas know which sheets concern a member, and their posts have the
 * dates.
 */
public record UpcomingMethod() {
  public static final List<Rpc<UpcomingMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListUpcomingMethod(),
                  "GET /v1/users/{user}/upcoming",
                  UpcomingMethod::list)
              .needs(ListUpcomingRequest.class, UpcomingMethod::scopes));

  private static final int SHEETS_MAX = 500;

  /** How long a calendar keeps an event after its sheet was closed. */
  private static final Duration PAST = Duration.ofDays(60);

  /** This many posts of any length fit into one answer of a replica. */
  private static final int POSTS_AT_ONCE = 50;

  private static final int POSTS_FOR_ANY = 5;

  private static final Comparator<Entry> BY_DATE =
      Comparator.<Entry>comparingLong(
              it ->
                  SheetMapping.millis(
                      it.getEvent().hasStartTime()
                          ? it.getEvent().getStartTime()
                          : it.getEndTime()))
          .thenComparingLong(Entry::getIndex);

  private static List<TokenScope> scopes(ListUpcomingRequest request) {
    return List.of(request.getForCalendar() ? TokenScope.CALENDAR : TokenScope.READ_STATUSES);
  }

  private ListUpcomingResponse list(Call call, ListUpcomingRequest request) {
    NamedUser user = call.user("user", request.getUser());
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    return request.getForCalendar() ? calendar(call) : read(call, request.getAny(), false);
  }

  /** Copies field by field, so that a new field does not reach calendars' providers by accident. */
  private static ListUpcomingResponse calendar(Call call) {
    call.requireCalendars();
    ListUpcomingResponse all = read(call, false, true);
    var calendar =
        all.toBuilder().clearEntries().setCalendarName(call.services().settings().name());
    for (Entry entry : all.getEntriesList()) {
      if (entry.getEvent().hasStartTime()) {
        calendar
            .addEntriesBuilder()
            .setIndex(entry.getIndex())
            .setGroup(entry.getGroup())
            .setTitle(entry.getTitle())
            .setCreateTime(entry.getCreateTime())
            .setUpdateTime(entry.getUpdateTime())
            .setEvent(entry.getEvent())
            .setCancelled(entry.getCancelled())
            .setRevision(entry.getRevision())
            .setOwnAnswerVersion(entry.getOwnAnswerVersion())
            .addAllOwnChoices(entry.getOwnChoicesList());
      }
    }
    return calendar.build();
  }

  /** Reads the entries of a signed-in reader, or only one of them. Blocks. */
  private static ListUpcomingResponse read(Call call, boolean any, boolean withPast) {
    if (!call.knows(EntryCodec.ORGANIZER_FORMAT)) {
      return ListUpcomingResponse.getDefaultInstance();
    }
    long nowMs = call.services().time().nowMs();
    SheetReply sheets =
        call.ask(Lookup.upcoming(withPast ? nowMs - PAST.toMillis() : 0, SHEETS_MAX));
    List<Long> posts =
        Stream.concat(sheets.getIndexesList().stream(), sheets.getClosedList().stream())
            .distinct()
            .toList();
    List<Entry> entries = new ArrayList<>();
    for (List<Long> some : Lists.partition(posts, any ? POSTS_FOR_ANY : POSTS_AT_ONCE)) {
      Lookup lookup = new Lookup().commands(some);
      some.forEach(lookup::poll);
      Lookup.Found found = call.ask(lookup);
      found
          .reply()
          .getPollsMap()
          .forEach(
              (index, results) ->
                  found
                      .logged(index)
                      .flatMap(post -> entry(post, results, nowMs, withPast))
                      .ifPresent(entries::add));
      if (any && !entries.isEmpty()) {
        return ListUpcomingResponse.newBuilder().addEntries(entries.get(0)).build();
      }
    }
    entries.sort(BY_DATE);
    return ListUpcomingResponse.newBuilder()
        .addAllEntries(entries)
        .setIncomplete(
            sheets.getIndexesCount() == SHEETS_MAX || sheets.getClosedCount() == SHEETS_MAX)
        .build();
  }

  private static Optional<Entry> entry(
      LoggedPost found, PollResults results, long nowMs, boolean withPast) {
    Post post = PostMapping.encode(found);
    Poll poll = PollMapping.withResults(post.getPoll(), results, true, nowMs);
    Sheet sheet = poll.getSheet();
    if (sheet.getIsFinal() && !withPast || poll.getEnded() && !sheet.getEvent().hasStartTime()) {
      return Optional.empty();
    }
    Entry.Builder entry =
        describe(post)
            .setEnded(poll.getEnded())
            .setOwnAnswerOutdated(sheet.getOwnAnswerOutdated())
            .setOwnAnswerVersion(results.getOwnAnswerVersion());
    // The answer may be newer than the post, and have an option that was just added.
    poll.getOwnChoicesList().stream()
        .filter(choice -> choice < poll.getOptionsCount())
        .forEach(choice -> entry.addOwnChoices(poll.getOptions(choice).getText()));
    return Optional.of(entry.build());
  }

  /** Returns the part of a sheet's entry that is the same for all readers, at any time. */
  public static Entry.Builder describe(Post post) {
    Sheet sheet = post.getPoll().getSheet();
    return Entry.newBuilder()
        .setIndex(post.getIndex())
        .setAuthor(post.getAuthor())
        .setGroup(post.getGroup())
        .setTitle(SheetText.title(SheetNotice.written(post), post.getWarning()))
        .setCreateTime(post.getCreateTime())
        .setUpdateTime(post.hasEditTime() ? post.getEditTime() : post.getCreateTime())
        .setEvent(sheet.getEvent())
        .setEndTime(post.getPoll().getEndTime())
        .setCancelled(sheet.getCancelled())
        .setRevision(sheet.getRevision());
  }
}
