package parley.frontend.v1.posts;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.i18n.SheetText;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.posts.PlannedEntries.Form;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.Command;
import parley.log.More;
import parley.log.Poll;
import parley.log.SeriesRecords;
import parley.log.TokenScope;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.store.SheetClaim;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.v1.ListUpcomingRequest;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.Sheet.Person;

/**
 * Merges a member's sheets with the planned dates of her series. It orders them first, and builds
 * only the entries that it returns. For one attempt of one call.
 */
final class UpcomingList {
  private static final int SHEETS_MAX = 1_000;
  private static final int UNPAGED_MAX = 500;
  private static final int PAST_AT_ONCE = 100;

  /** A year of nearly 200 weekly series. */
  private static final int CALENDAR_DATES_MAX = 10_000;

  /** How long a calendar keeps an event after its sheet was closed. */
  private static final Duration PAST = Duration.ofDays(60);

  /** A member with many series fills a page with the dates of this time. */
  private static final Duration SOON = Duration.ofDays(14);

  /** This many posts of any length fit into one answer of a replica. */
  private static final int POSTS_AT_ONCE = 50;

  private static final int POSTS_FOR_ANY = 5;

  /**
   * The place of an entry in the list, and so a cursor. A date keeps it when it is posted.
   *
   * @param series 0 for a single sheet, whose number is its index
   */
  record Position(long ms, long series, long number) {
    static final Comparator<Position> ORDER =
        Comparator.comparingLong(Position::ms)
            .thenComparingLong(Position::series)
            .thenComparingLong(Position::number);

    static Optional<Position> parse(String token) {
      long[] parts = new long[3];
      String[] words = token.split("-", parts.length);
      for (int i = 0; i < words.length; i++) {
        parts[i] = SheetMethods.position(words[i]);
      }
      return Optional.of(new Position(parts[0], parts[1], parts[2])).filter(it -> !token.isEmpty());
    }

    String token() {
      return ms + "-" + series + "-" + number;
    }
  }

  /** An entry that is not built yet. */
  record Row(Position position, Supplier<Entry> entry) {}

  private final Call call;
  private final ListUpcomingRequest request;
  private final PlannedEntries plannedEntries;
  private final Form form;
  private final long nowMs;
  private final Comparator<Position> order;
  private final SheetRequest.Builder which = SheetRequest.newBuilder();

  /** The series whose planned dates the request asks for. */
  private final List<SheetReply.Series> planRecords;

  private final Supplier<Map<Long, PlannedSeries>> series;
  private final Set<Long> readPosts = new HashSet<>();
  private final List<Row> posted = new ArrayList<>();

  /** The dates that have a post, without their times. Their series may not know that yet. */
  private final Set<Position> postedDates = new HashSet<>();

  private final ListUpcomingResponse.Builder response = ListUpcomingResponse.newBuilder();

  UpcomingList(Call call, ListUpcomingRequest request, PlannedEntries plannedEntries) {
    this.plannedEntries = plannedEntries;
    form =
        new Form(
            request.getForCalendar(), call.caller().rights().allows(TokenScope.CALENDAR_NAMES));
    this.call = call;
    this.request = request;
    nowMs = call.services().time().nowMs();
    order = request.getPast() ? Position.ORDER.reversed() : Position.ORDER;
    if (!request.getGroup().isEmpty()) {
      which.setGroup(GroupAccess.find(call, request.getUser(), request.getGroup()).ref().id());
    }
    SheetRequest all = which.build();
    Supplier<SheetReply> records =
        Suppliers.memoize(() -> PlannedSeries.readEncoded(call, all.toBuilder()));
    // A date moves from its series to the sheets, so reading the series last could miss it.
    planRecords =
        request.getWithSeries() && !request.getPast() ? records.get().getSeriesList() : List.of();
    series =
        Suppliers.memoize(
            () -> Maps.uniqueIndex(PlannedSeries.in(records.get()), it -> it.stored().getKey()));
    which.setPart(SheetRequest.Part.UPCOMING).setClosedSinceMs(request.getPast() ? 1 : 0);
  }

  private Collection<PlannedSeries> plans() {
    return planRecords.isEmpty() ? List.of() : series.get().values();
  }

  ListUpcomingResponse any() {
    read(find(request.getPast() ? PAST_AT_ONCE : UNPAGED_MAX));
    return add(sorted(Stream.concat(posted.stream(), planned(Long.MAX_VALUE))), 1)
        .clearIncomplete()
        .build();
  }

  ListUpcomingResponse unpaged() {
    read(find(request.getPast() ? PAST_AT_ONCE : UNPAGED_MAX));
    return add(
            withPosted(sorted(planned(Long.MAX_VALUE)), UNPAGED_MAX),
            request.getPast() ? PAST_AT_ONCE : Integer.MAX_VALUE)
        .build();
  }

  /**
   * Past events come from the replica in the order of their closing, which follows their start. So
   * an unread one starts before the last that was read has closed.
   */
  ListUpcomingResponse page(Optional<Position> after, int size) {
    for (int limit = request.getPast() ? PAST_AT_ONCE : SHEETS_MAX; ; limit *= 2) {
      SheetReply sheets = find(Math.min(limit, SHEETS_MAX));
      read(sheets);
      long soonMs = Math.max(nowMs, after.map(Position::ms).orElse(0L)) + SOON.toMillis();
      List<Row> rows = rowsAfter(after, soonMs);
      if (rows.size() <= size || rows.get(size).position.ms > soonMs) {
        rows = rowsAfter(after, Long.MAX_VALUE);
      }
      boolean isCertain =
          !response.getIncomplete()
              || sheets.getIndexesCount() < limit
                  && rows.size() > size
                  && sheets.getOldestClosedMs() != 0
                  && rows.get(size - 1).position.ms > sheets.getOldestClosedMs();
      if (isCertain || limit >= SHEETS_MAX) {
        return add(rows, size)
            .setIncomplete(!isCertain)
            .setNextPageToken(rows.size() > size ? rows.get(size - 1).position.token() : "")
            .build();
      }
    }
  }

  private List<Row> rowsAfter(Optional<Position> after, long untilMs) {
    return sorted(
        Stream.concat(posted.stream(), planned(untilMs))
            .filter(row -> after.isEmpty() || order.compare(row.position, after.get()) > 0));
  }

  /**
   * Decodes nothing if the known version is current. A version is a hash of all inputs, followed by
   * the time at which the first planned date begins, and so leaves the calendar.
   */
  ListUpcomingResponse calendar(String knownVersion) {
    which.setClosedSinceMs(nowMs - PAST.toMillis()).setWithVersion(true);
    SheetReply sheets = find(SHEETS_MAX);
    String name = call.services().settings().name();
    Hasher hash =
        Hashing.murmur3_128().newHasher().putUnencodedChars(name).putLong(sheets.getVersion());
    planRecords.forEach(it -> hash.putLong(it.getIndex()).putInt(it.getAbsencesVersion()));
    String prefix = hash.hash() + "_";
    Long untilMs =
        knownVersion.startsWith(prefix)
            ? Longs.tryParse(knownVersion.substring(prefix.length()))
            : null;
    if (untilMs != null && nowMs < untilMs) {
      return response.setCalendarName(name).setVersion(knownVersion).build();
    }
    call.sync(); // Otherwise a slower replica could give this version older posts.
    read(sheets);
    List<Row> planned = sorted(planned(Long.MAX_VALUE));
    add(withPosted(planned, CALENDAR_DATES_MAX), Integer.MAX_VALUE);
    // Without the series, the hash would lack the absences.
    if (sheets.getVersion() != 0 && request.getWithSeries() && !response.getIncomplete()) {
      response.setVersion(
          prefix + (planned.isEmpty() ? Long.MAX_VALUE : planned.get(0).position.ms));
    }
    return response.setCalendarName(name).build();
  }

  private SheetReply find(int limit) {
    SheetReply sheets = call.ask(Lookup.sheets(which.setLimit(limit)));
    response.setIncomplete(sheets.getIndexesCount() == limit || sheets.getClosedCount() == limit);
    return sheets;
  }

  private List<Row> sorted(Stream<Row> rows) {
    return rows.sorted(Comparator.comparing(Row::position, order)).toList();
  }

  private List<Row> withPosted(List<Row> planned, int limit) {
    response.setIncomplete(response.getIncomplete() || planned.size() > limit);
    return sorted(Stream.concat(posted.stream(), planned.stream().limit(limit)));
  }

  private ListUpcomingResponse.Builder add(List<Row> rows, int limit) {
    rows.stream().limit(limit).forEach(row -> response.addEntries(row.entry.get()));
    return response.setIncomplete(response.getIncomplete() || rows.size() > limit);
  }

  /** Reads the posts. A new one reaches the replica's list a moment after its series has it. */
  private void read(SheetReply sheets) {
    Set<Long> posts = new LinkedHashSet<>(sheets.getIndexesList());
    posts.addAll(sheets.getClosedList());
    plans().forEach(one -> posts.addAll(one.newestPosts(nowMs)));
    posts.removeIf(post -> !readPosts.add(post));
    for (List<Long> some :
        Lists.partition(List.copyOf(posts), request.getAny() ? POSTS_FOR_ANY : POSTS_AT_ONCE)) {
      Lookup lookup = new Lookup().commands(some);
      some.forEach(lookup::poll);
      Lookup.Found found = call.ask(lookup);
      found
          .reply()
          .getPollsMap()
          .forEach((index, results) -> found.logged(index).ifPresent(post -> offer(post, results)));
      if (request.getAny() && !posted.isEmpty()) {
        break;
      }
    }
  }

  private void offer(LoggedPost post, PollResults results) {
    Poll poll = Poll.in(post.post()).orElseThrow();
    Sheet sheet = poll.sheet().orElseThrow();
    long startMs = sheet.getEvent().getStartMs();
    long id = sheet.getSeries().getId();
    long number = sheet.hasSeries() ? sheet.getSeries().getNumber() : post.index();
    postedDates.add(new Position(0, id, number));
    boolean isFinal = SheetMapping.isFinal(results, poll.endsMs(), sheet.getEvent(), nowMs);
    boolean isOpen = !isFinal && !poll.endedEarly() && nowMs < poll.endsMs();
    if (request.getForCalendar()
        ? startMs != 0
        : isFinal == request.getPast() && (startMs != 0 || isOpen)) {
      Position position = new Position(startMs == 0 ? poll.endsMs() : startMs, id, number);
      posted.add(new Row(position, () -> entry(post, poll, results)));
    }
  }

  /** Only organizers and calendars get the dates of a stopped series. */
  private Stream<Row> planned(long untilMs) {
    return plans().stream()
        .filter(one -> !one.isStopped() || one.stored().getOrganizes() || request.getForCalendar())
        .filter(one -> one.overMs() > nowMs)
        .flatMap(one -> plannedEntries.of(one, form).stream())
        .filter(row -> nowMs < row.position.ms && row.position.ms <= untilMs)
        .filter(row ->
            !postedDates.contains(new Position(0, row.position.series, row.position.number)));
  }

  /** Calendars' providers read an entry, so they get only the fields that a calendar needs. */
  private Entry entry(LoggedPost found, Poll poll, PollResults results) {
    Sheet sheet = poll.sheet().orElseThrow();
    Command.Post post = found.post();
    More more = More.decode(post.more());
    List<SheetClaim> claims = results.getOwnClaimsList();
    Entry.Builder entry =
        Entry.newBuilder()
            .setIndex(found.index())
            .setGroup(found.group().name())
            .setTitle(SheetText.title(post.text(), more.warning()))
            .setCreateTime(PostMapping.time(post.timeMs()))
            .setUpdateTime(PostMapping.time(post.editedMs() == 0 ? post.timeMs() : post.editedMs()))
            .setEvent(SheetMapping.encode(sheet.getEvent()))
            .setCancelled(sheet.getCancelled())
            .setRevision(sheet.getRevision())
            .setWaits(claims.stream().anyMatch(SheetClaim::getWaits))
            .setOwnAnswerVersion(results.getOwnAnswerVersion())
            .addAllOwnChoices(texts(poll, claims));
    for (Person person : SheetMapping.people(claims)) {
      entry
          .addOwnPeopleBuilder()
          .setId(person.getId())
          .setName(person.getName())
          .addAllChoices(
              texts(poll, claims.stream().filter(it -> it.getPerson() == person.getId()).toList()))
          .setWaits(person.getWaitingCount() > 0);
    }
    if (sheet.hasSeries()) {
      entry.setSeries(SheetMapping.encode(sheet.getSeries()));
      form.addSeason(
          entry,
          series.get().get(sheet.getSeries().getId()),
          LocalDate.ofEpochDay(SeriesRecords.dayOf(sheet.getEvent())));
    }
    if (request.getForCalendar()) {
      return form.build(entry);
    }
    var counted =
        PollMapping.withResults(PollMapping.encode(poll, more.language()), results, true, nowMs);
    entry
        .setAuthor(post.author())
        .setEndTime(counted.getEndTime())
        .setEnded(counted.getEnded())
        .setOrganizes(counted.getSheet().getOrganizes())
        .setOwnAnswerOutdated(counted.getSheet().getOwnAnswerOutdated());
    return (request.getWithPolls() ? entry.setPoll(counted) : entry).build();
  }

  /** The answer may be newer than the post, and have an option that was just added. */
  private static List<String> texts(Poll poll, List<SheetClaim> claims) {
    return SheetMapping.options(claims).stream()
        .filter(choice -> choice < poll.options().size())
        .map(poll.options()::get)
        .toList();
  }
}
