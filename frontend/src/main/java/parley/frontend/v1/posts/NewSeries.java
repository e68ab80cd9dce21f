package parley.frontend.v1.posts;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.writing.Draft;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.log.SeriesRecords;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateSeriesRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.NewSheet;

/** Validates a CreateSeries request, and plans its dates. Stateless. */
final class NewSeries {
  private static final int DAYS_AHEAD = 6;
  private static final int DAYS_AHEAD_MAX = 28;
  private static final int OFFSETS_MAX = 54;

  private NewSeries() {}

  /** Returns the first date's post. */
  static Draft draft(CreateSeriesRequest request) {
    CreatePostRequest.Builder post = request.getPost().toBuilder();
    if (post.getPicturesCount() + post.getDocumentsCount() > 0
        || post.getReplyTo() != 0
        || post.getQuoteOf() != 0
        || post.getAnnounce()) {
      throw new InvalidInput(
          "post", "a series has no files, and is no reply, quote or announcement: leave that out");
    }
    var event = post.getPoll().getSheet().getEvent();
    if (!event.hasStartTime() || event.getTimeZone().isEmpty()) {
      throw PollMapping.invalid(
          "poll.sheet.event", "a series needs a sign-up with a start time and a time zone");
    }
    InputRules.checkCount(
        "utc_offsets_minutes",
        request.getUtcOffsetsMinutesCount(),
        OFFSETS_MAX,
        "offsets",
        "per series");
    if (!hasZone(SheetMapping.decode(event), request.getUtcOffsetsMinutesList())) {
      throw new InvalidInput(
          "poll.sheet.event.time_zone",
          ErrorReason.TIME_ZONE_MISMATCH,
          "this server lacks the time zone '{zone}', or has other rules for it: ask an operator to"
              + " update Java, or update your own device",
          event.getTimeZone());
    }
    post.getPollBuilder().setDurationSeconds((int) Poll.DURATION_MIN.toSeconds());
    return Draft.of(post.build(), request.getGroup(), false);
  }

  private static boolean hasZone(Sheet.Event event, List<Integer> offsetsMinutes) {
    Instant start = Instant.ofEpochMilli(event.getStartMs());
    return !event.getTimeZone().isEmpty()
        && IntStream.range(0, offsetsMinutes.size())
            .mapToObj(week -> start.plus(Duration.ofDays(7L * week)))
            .map(time -> ZoneId.of(event.getTimeZone()).getRules().getOffset(time))
            .map(offset -> offset.getTotalSeconds() / 60)
            .toList()
            .equals(offsetsMinutes);
  }

  /** Plans the dates that repeat the first post. */
  static PlannedSeries plan(
      Call call, CreateSeriesRequest request, Command.Post first, GroupRef group, long key) {
    long nowMs = call.services().time().nowMs();
    More more = More.decode(first.more());
    Poll poll = more.poll().orElseThrow();
    Sheet.Event event = poll.sheet().orElseThrow().getEvent();
    int daysAhead = request.getDaysAhead() == 0 ? DAYS_AHEAD : request.getDaysAhead();
    if (event.getStartMs() <= nowMs) {
      throw new InvalidInput(
          "poll.sheet.event.start_time",
          ErrorReason.DATE_IN_PAST,
          "a series must start in the future");
    } else if (daysAhead < 1 || daysAhead > DAYS_AHEAD_MAX) {
      throw new InvalidInput(
          "days_ahead",
          "a date can't be posted %d days ahead: use 1 to %d".formatted(daysAhead, DAYS_AHEAD_MAX));
    } else if (request.getEveryWeeks() != 1 && request.getEveryWeeks() != 2) {
      throw new InvalidInput(
          "every_weeks",
          "a series can't repeat every %d weeks: use 1 or 2".formatted(request.getEveryWeeks()));
    }
    // Only the dates have these texts, so that a change erases them.
    Poll bare =
        poll.withOptions(List.of("-"), List.of(0))
            .withEvent(event.toBuilder().clearLocation().build());
    PlannedSeries series =
        new PlannedSeries(
            SheetReply.Series.newBuilder()
                .setAuthor(first.author())
                .setKey(key)
                .setOrganizes(true)
                .build(),
            SeriesRecords.to(group)
                .setMore(more.withPoll(bare).encode())
                .setHost(call.unary().host())
                .setEveryWeeks(request.getEveryWeeks())
                .setDaysAhead(daysAhead)
                .setCreatedMs(nowMs)
                .setChangedMs(nowMs)
                .build());
    NewSheet wanted = request.getPost().getPoll().getSheet();
    long endsMs =
        wanted.hasEndTime() ? SheetMapping.millis(wanted.getEndTime()) : event.getStartMs();
    int lead =
        DateChange.checkLead(
            "poll.sheet.end_time", series.minutes(endsMs, event.getStartMs()), daysAhead);
    int duration =
        DateChange.checkDuration(
            "poll.sheet.event.end_time",
            series.minutes(event.getStartMs(), Math.max(event.getStartMs(), event.getEndMs())));
    List<Occurrence.Option> options = new ArrayList<>();
    for (int places : poll.sheet().orElseThrow().getPlacesList()) {
      options.add(
          new Occurrence.Option(options.size() + 1, poll.options().get(options.size()), places));
    }
    LocalDate day = series.regularStart(0).toLocalDate();
    LocalDate lastDay =
        SeriesMethods.lastDay(request.getLastDay(), day, day.plusDays(PlannedSeries.DAYS_MAX));
    List<Occurrence> dates = new ArrayList<>();
    String location = event.getLocation();
    for (int at = 0; at < series.size(); at++) {
      LocalDateTime start = series.regularStart(at);
      boolean isAfter = start.toLocalDate().isAfter(lastDay);
      dates.add(
          new Occurrence(
              at, first.text(), start, duration, lead, location, options, false, isAfter));
    }
    return series.withPlan(dates, lastDay);
  }
}
