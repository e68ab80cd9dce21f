package parley.frontend.v1.posts;

import com.google.common.collect.Iterables;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.InvalidInput;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.Occurrence.Option;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.Poll;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.UpdateSeriesRequest;
import parley.proto.v1.UpdateSheetRequest.OptionChange;

/**
 * The fields that an UpdateSeries request names, as a function from a date to the changed date. It
 * reads nothing else, so it treats plans and posts alike. Immutable.
 *
 * @param named the date whose times and positions of options the request uses
 */
record DateChange(PlannedSeries series, Occurrence named, UpdateSeriesRequest request) {
  static final long SHIFT_DAYS_MAX = 28;
  private static final long DURATION_DAYS_MAX = 7;

  /** Validates the fields that are the same for all dates, at this cluster time. */
  void check(long nowMs) {
    if (request.hasStartTime() && series.millis(start(named)) <= nowMs) {
      throw inPast("start_time");
    }
    if (Math.abs(shiftMinutes()) > SHIFT_DAYS_MAX * 24 * 60) {
      throw new InvalidInput(
          "start_time",
          ErrorReason.DATE_TOO_FAR,
          "a date can move at most {limit} days from its regular start, which is {}",
          SHIFT_DAYS_MAX,
          series.regularStart(named.number()));
    }
    checkDuration("duration_minutes", request.getDurationMinutes());
    SheetMapping.checkLocation("location", request.getLocation());
    if (request.hasDeadlineTime()) {
      checkLead("deadline_time", leadMinutes(), series.value().getDaysAhead());
    }
    SheetCorrection.withOptions(series.poll(named), request.getOptionsList());
  }

  static InvalidInput inPast(String field) {
    return new InvalidInput(
        field, ErrorReason.DATE_IN_PAST, "the new start has passed: choose a later one");
  }

  static int checkDuration(String field, long minutes) {
    if (minutes < 0 || minutes > DURATION_DAYS_MAX * 24 * 60) {
      throw PollMapping.invalid(
          field, "a date can't last {} minutes: use at most {} days", minutes, DURATION_DAYS_MAX);
    }
    return (int) minutes;
  }

  static int checkLead(String field, long minutes, int daysAhead) {
    if (minutes < 0) {
      throw new InvalidInput(
          field,
          ErrorReason.DEADLINE_AFTER_START,
          "the answers would end after the start: choose an earlier deadline");
    } else if (minutes >= daysAhead * 24L * 60) {
      throw new InvalidInput(
          field,
          ErrorReason.DEADLINE_BEFORE_POST,
          "a date is posted {days} days ahead, and its answers would end before that: choose a"
              + " later deadline",
          daysAhead);
    }
    return (int) minutes;
  }

  private long shiftMinutes() {
    return request.hasStartTime()
        ? ChronoUnit.MINUTES.between(
            series.regularStart(named.number()),
            series.local(SheetMapping.millis(request.getStartTime())))
        : 0;
  }

  private long leadMinutes() {
    return ChronoUnit.MINUTES.between(
        series.local(SheetMapping.millis(request.getDeadlineTime())), start(named));
  }

  /** A post has no start that the clocks skip, so two local times can mean the same. */
  private LocalDateTime start(Occurrence date) {
    LocalDateTime start = series.regularStart(date.number()).plusMinutes(shiftMinutes());
    boolean moves = request.hasStartTime() && series.millis(start) != series.startMs(date);
    return moves ? start : date.start();
  }

  /** Returns a changed date, or throws if its options would not be valid. */
  Occurrence applyTo(Occurrence date) {
    return new Occurrence(
        date.number(),
        request.hasText()
            ? SheetMapping.withoutNotice(request.getText(), series.more())
            : date.text(),
        start(date),
        request.hasDurationMinutes() ? request.getDurationMinutes() : date.durationMinutes(),
        request.hasDeadlineTime() ? (int) leadMinutes() : date.leadMinutes(),
        request.hasLocation() ? request.getLocation().strip() : date.location(),
        options(date),
        request.hasSkipped() ? request.getSkipped() : date.skipped(),
        date.cutOff());
  }

  /**
   * An option keeps its position and its identity, and changes only on the dates that have it. A
   * new one is appended, unless the date has one with its wording.
   */
  private List<Option> options(Occurrence date) {
    List<Option> options = new ArrayList<>(date.options());
    int known = named.options().size();
    for (OptionChange change : request.getOptionsList()) {
      int id = change.getPosition() < known ? named.options().get(change.getPosition()).id() : 0;
      int at =
          date.number() == named.number()
              ? change.getPosition()
              : Iterables.indexOf(options, it -> id != 0 && it.id() == id);
      if (at >= 0 && at < options.size()) {
        String text = change.hasText() ? change.getText().strip() : options.get(at).text();
        int places = change.hasPlaces() ? change.getPlaces() : options.get(at).places();
        options.set(at, new Option(id, text, places));
      }
    }
    Poll wanted = SheetCorrection.withOptions(series.poll(named), request.getOptionsList());
    for (int at = known; at < wanted.options().size(); at++) {
      String text = wanted.options().get(at);
      if (options.stream().noneMatch(it -> it.text().equals(text))) {
        int places = wanted.sheet().orElseThrow().getPlaces(at);
        options.add(new Option(series.lastOptionId() + 1 + at - known, text, places));
      }
    }
    if (options.size() > Poll.SHEET_OPTIONS_MAX) {
      throw PollMapping.invalid(
          "options", "a sign-up can have at most {} options", Poll.SHEET_OPTIONS_MAX);
    }
    PollMapping.checkOptions("options.text", options.stream().map(Option::text).toList());
    return options;
  }
}
