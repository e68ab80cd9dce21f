package parley.frontend.v1.posts;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import parley.frontend.call.InvalidInput;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.store.PollResults;
import parley.proto.store.SheetClaim;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.v1.ListUpcomingRequest;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.SeriesDate;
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
              .seesGroups()
              .needs(ListUpcomingRequest.class, UpcomingMethod::scopes));

  private static final int SHEETS_MAX = 500;
  private static final int PAST_MAX = 100;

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
    call.rules().checkAskedIfAny("group", request.getGroup());
    if (request.getPast() && request.getGroup().isEmpty()) {
      throw new InvalidInput("past", "past events are listed by group: name one");
    }
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    return request.getForCalendar() ? calendar(call, request) : read(call, request);
  }

  /** Copies field by field, so that a new field does not reach calendars' providers by accident. */
  private static ListUpcomingResponse calendar(Call call, ListUpcomingRequest request) {
    call.requireCalendars();
    ListUpcomingResponse all =
        read(
            call,
            ListUpcomingRequest.newBuilder()
                .setForCalendar(true)
                .setWithSeries(request.getWithSeries())
                .build());
    var calendar =
        all.toBuilder().clearEntries().setCalendarName(call.services().settings().name());
    for (Entry entry : all.getEntriesList()) {
      if (entry.getEvent().hasStartTime()) {
        Entry.Builder copy =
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
                .setWaits(entry.getWaits())
                .addAllOwnChoices(entry.getOwnChoicesList());
        if (entry.hasSeries()) {
          copy.setSeries(entry.getSeries());
        }
      }
    }
    return calendar.build();
  }

  /** Reads the entries of a signed-in reader. Blocks. */
  private static ListUpcomingResponse read(Call call, ListUpcomingRequest request) {
    long nowMs = call.services().time().nowMs();
    SheetRequest.Builder which = SheetRequest.newBuilder();
    if (!request.getGroup().isEmpty()) {
      which.setGroup(GroupAccess.find(call, request.getUser(), request.getGroup()).ref().id());
    }
    // A date moves from its series to the sheets, so the opposite order could miss it.
    List<PlannedSeries> series =
        request.getWithSeries() && !request.getPast()
            ? PlannedSeries.read(call, which.clone())
            : List.of();
    int limit = request.getPast() ? PAST_MAX : SHEETS_MAX;
    which.setClosedSinceMs(
        request.getForCalendar() ? nowMs - PAST.toMillis() : request.getPast() ? 1 : 0);
    SheetReply sheets =
        call.ask(Lookup.sheets(which.setPart(SheetRequest.Part.UPCOMING).setLimit(limit)));
    Set<Long> posts = new LinkedHashSet<>(sheets.getIndexesList());
    posts.addAll(sheets.getClosedList());
    List<Entry> planned = new ArrayList<>();
    for (PlannedSeries one : series) {
      one.planned()
          .filter(date -> !date.cutOff() && one.millis(date.start()) > nowMs)
          .forEach(date -> planned(one, date, request).ifPresent(planned::add));
      one.value().getPostsMap().values().stream()
          .filter(index -> index != 0)
          .max(Long::compare)
          .ifPresent(posts::add);
    }
    List<Entry> entries = posted(call, List.copyOf(posts), request);
    Set<SeriesDate> posted = entries.stream().map(Entry::getSeries).collect(Collectors.toSet());
    planned.stream()
        .filter(it -> !posted.contains(it.getSeries()))
        .sorted(BY_DATE)
        .limit(SHEETS_MAX)
        .forEach(entries::add);
    entries.sort(request.getPast() ? BY_DATE.reversed() : BY_DATE);
    if (request.getAny() && !entries.isEmpty()) {
      return ListUpcomingResponse.newBuilder().addEntries(entries.get(0)).build();
    }
    return ListUpcomingResponse.newBuilder()
        .addAllEntries(request.getPast() ? Iterables.limit(entries, PAST_MAX) : entries)
        .setIncomplete(
            sheets.getIndexesCount() == limit
                || sheets.getClosedCount() == limit
                || planned.size() > SHEETS_MAX)
        .build();
  }

  private static List<Entry> posted(Call call, List<Long> posts, ListUpcomingRequest request) {
    long nowMs = call.services().time().nowMs();
    List<Entry> entries = new ArrayList<>();
    for (List<Long> some :
        Lists.partition(posts, request.getAny() ? POSTS_FOR_ANY : POSTS_AT_ONCE)) {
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
                      .flatMap(post -> entry(post, results, nowMs, request))
                      .ifPresent(entries::add));
      if (request.getAny() && !entries.isEmpty()) {
        break;
      }
    }
    return entries;
  }

  private static Optional<Entry> entry(
      LoggedPost found, PollResults results, long nowMs, ListUpcomingRequest request) {
    Post post = PostMapping.encode(found);
    Poll poll = PollMapping.withResults(post.getPoll(), results, true, nowMs);
    Sheet sheet = poll.getSheet();
    if (sheet.getIsFinal() != request.getPast() && !request.getForCalendar()
        || poll.getEnded() && !sheet.getEvent().hasStartTime()) {
      return Optional.empty();
    }
    List<SheetClaim> claims = results.getOwnClaimsList();
    Entry.Builder entry =
        describe(post)
            .setEnded(poll.getEnded())
            .setOrganizes(sheet.getOrganizes())
            .setWaits(claims.stream().anyMatch(SheetClaim::getWaits))
            .setOwnAnswerOutdated(sheet.getOwnAnswerOutdated())
            .setOwnAnswerVersion(results.getOwnAnswerVersion());
    // The answer may be newer than the post, and have an option that was just added.
    SheetMapping.options(claims).stream()
        .filter(choice -> choice < poll.getOptionsCount())
        .forEach(choice -> entry.addOwnChoices(poll.getOptions(choice).getText()));
    return Optional.of((request.getWithPolls() ? entry.setPoll(poll) : entry).build());
  }

  /** Only organizers see the dates of a stopped series, so that they can resume or end it. */
  private static Optional<Entry> planned(
      PlannedSeries series, Occurrence date, ListUpcomingRequest request) {
    Entry.Builder entry =
        describe(PostMapping.encode(new LoggedPost(0, series.post(date, 0), series.group())))
            .setCreateTime(PostMapping.time(series.value().getCreatedMs()))
            .setUpdateTime(PostMapping.time(series.value().getChangedMs()))
            .setRevision(series.value().getRevision())
            .setCancelled(date.skipped())
            .setOrganizes(series.stored().getOrganizes());
    return series.isStopped()
        ? Optional.of(entry.build())
            .filter(any -> series.stored().getOrganizes() && !request.getForCalendar())
        : Optional.of(entry.setPublishTime(PostMapping.time(series.publishMs(date))).build());
  }

  /** Returns the part of a sheet's entry that is the same for all readers, at any time. */
  public static Entry.Builder describe(Post post) {
    Sheet sheet = post.getPoll().getSheet();
    return (sheet.hasSeries()
            ? Entry.newBuilder().setSeries(sheet.getSeries())
            : Entry.newBuilder())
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
