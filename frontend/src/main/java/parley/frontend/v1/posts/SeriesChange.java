package parley.frontend.v1.posts;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.Occurrence.Option;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.writing.PostChange;
import parley.log.Command;
import parley.proto.store.Sheet;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Series.Effect;
import parley.proto.v1.UpdateSeriesRequest;
import parley.proto.v1.UpdateSheetRequest;

/**
 * Computes all that an UpdateSeries request does to the dates as they were read: a new plan, and an
 * edit for each post. It writes nothing, so a refusal leaves nothing. For one attempt of one call.
 */
final class SeriesChange {
  private final Call call;
  private final NamedUser user;
  private final SeriesDates before;
  private final PlannedSeries series;
  private final UpdateSeriesRequest request;
  private final long nowMs;
  private final NavigableMap<Integer, Occurrence> after;
  private final List<Effect> effects = new ArrayList<>();
  private final List<Command> edits = new ArrayList<>();
  private LocalDate lastDay;

  /** Computes the change, or throws its refusal. */
  SeriesChange(Call call, NamedUser user, SeriesDates before, UpdateSeriesRequest request) {
    this.call = call;
    this.user = user;
    this.before = before;
    this.request = request;
    series = before.series();
    nowMs = call.services().time().nowMs();
    after = new TreeMap<>(before.dates());
    LocalDate first = series.regularStart(0).toLocalDate();
    // A date that was moved can lie before the first day, or more than a year after it.
    LocalDate earliest = first.minusDays(DateChange.SHIFT_DAYS_MAX + 1);
    LocalDate latest = Comparators.max(before.lastDay(), first.plusDays(PlannedSeries.DAYS_MAX));
    lastDay =
        request.hasLastDay()
            ? SeriesMethods.lastDay(request.getLastDay(), earliest, latest)
            : before.lastDay();
    if (namesFields()) {
      changeFields();
    }
    if (request.hasLastDay() || request.getFollowing() && request.hasStartTime()) {
      after
          .tailMap(request.hasLastDay() ? 0 : request.getNumber())
          .replaceAll((number, date) -> cut(date));
    }
    after.forEach(
        (number, date) -> onDate(number, () -> compare(before.dates().get(number), date)));
  }

  private boolean namesFields() {
    return request.hasSkipped()
        || request.hasText()
        || request.hasStartTime()
        || request.hasDurationMinutes()
        || request.hasDeadlineTime()
        || request.hasLocation()
        || request.getOptionsCount() > 0;
  }

  private void changeFields() {
    int first = request.getNumber();
    Occurrence named = after.get(first);
    if (named == null || named.cutOff()) {
      throw new InvalidInput(
          "number",
          named == null ? ErrorReason.INVALID_FIELD : ErrorReason.DATE_AFTER_LAST_DAY,
          "the series has no date {}: it is deleted, or after the last day",
          first);
    }
    DateChange change = new DateChange(series, named, request);
    onDate(first, () -> change.check(nowMs));
    for (Occurrence date : before.dates().values()) {
      Tally post = before.posts().get(date.number());
      boolean isOver = hasBegun(date) || post != null && date.skipped();
      // The named date is refused later if it is over, unless it only marks where a change begins.
      boolean isNamed =
          date == named
              && (!request.getFollowing() || request.hasSkipped() || request.hasStartTime());
      if (isNamed || request.getFollowing() && follows(date, named) && !isOver) {
        onDate(date.number(), () -> after.put(date.number(), change.applyTo(date)));
      }
    }
    if (request.hasStartTime() && !request.hasLastDay()) {
      lastDay = Comparators.max(lastDay, after.get(first).start().toLocalDate());
    }
  }

  /**
   * Dates that were moved past each other count in their present order. A new start shifts regular
   * starts, so it also spares a date whose regular start is earlier.
   */
  private boolean follows(Occurrence date, Occurrence named) {
    return !date.start().isBefore(named.start())
        && !(request.hasStartTime() && date.number() < named.number());
  }

  /** A later last day adds no date in the past, and brings back no cancelled one. */
  private Occurrence cut(Occurrence date) {
    boolean isAfter = date.start().toLocalDate().isAfter(lastDay);
    boolean isPosted = before.posts().containsKey(date.number());
    if (isPosted && date.skipped()) {
      return date;
    }
    boolean isNamed = request.hasStartTime() && date.number() == request.getNumber();
    if (isAfter && (isNamed || isPosted && hasBegun(date))) {
      throw about(
          date.number(),
          new InvalidInput(
              "last_day",
              ErrorReason.DATE_AFTER_LAST_DAY,
              "it would lie after {last_day}: choose a later last day",
              lastDay));
    }
    return date.withCutOff(
        isAfter || date.cutOff() && (hasBegun(date) || date.number() == series.size() - 1));
  }

  private void compare(Occurrence old, Occurrence date) {
    if (date.equals(old) || old.cutOff() && date.cutOff()) {
      return;
    }
    Tally post = before.posts().get(date.number());
    boolean isPosted = series.postOf(date.number()).isPresent();
    if (isPosted && request.getIfNotPosted()) {
      throw CallError.stateChanged("if_not_posted", "it was posted in the meantime");
    } else if (isPosted && post == null) {
      throw SeriesMethods.conflict(); // A host is posting it right now.
    }
    boolean isMoved = !old.start().equals(date.start());
    if (date.isOn() && (isMoved || !old.isOn())) {
      requireFree(series, after.values(), date.number(), series.startMs(date));
    }
    if (post != null) {
      if (old.skipped()) {
        throw post.ended();
      }
      Optional<PostChange> change =
          new SheetCorrection(call, user.name(), post)
              .identifying(Lists.transform(date.options(), Option::id))
              .apply(correction(post, old, date));
      if (change.isEmpty()) {
        return;
      }
      edits.addAll(post.write(call, user, change.get()).commands());
    }
    Effect.Builder effect = Effect.newBuilder().setNumber(date.number()).setPosted(isPosted);
    if (old.isOn() && (isPosted || !hasBegun(old))) {
      effect.setOldStartTime(PostMapping.time(series.startMs(old)));
    }
    if (date.isOn() && (isPosted || !hasBegun(date))) {
      effect.setStartTime(PostMapping.time(series.startMs(date)));
    }
    if (effect.hasOldStartTime() != effect.hasStartTime()) {
      effects.add(
          effect.setKind(effect.hasStartTime() ? Effect.Kind.ADDED : Effect.Kind.REMOVED).build());
    } else if (effect.hasStartTime()) {
      effects.add(effect.setKind(isMoved ? Effect.Kind.MOVED : Effect.Kind.CHANGED).build());
    }
  }

  /** Fails if a date other than the one with this number starts at a cluster time. */
  static void requireFree(
      PlannedSeries series, Collection<Occurrence> dates, int number, long startMs) {
    if (dates.stream()
        .anyMatch(it -> it.number() != number && it.isOn() && series.startMs(it) == startMs)) {
      throw new InvalidInput(
          "start_time",
          ErrorReason.DATE_TAKEN,
          "another date starts at {} too: choose another time, or skip that date first",
          series.local(startMs));
    }
  }

  /** Names only the fields that differ, so that the post keeps all others to the second. */
  private UpdateSheetRequest correction(Tally post, Occurrence old, Occurrence date) {
    var correction = UpdateSheetRequest.newBuilder().setIndex(post.post().index());
    if (!date.isOn()) {
      return correction.setCancel(true).build();
    }
    boolean isMoved = !date.start().equals(old.start());
    Sheet.Event.Builder event = post.sheet().getEvent().toBuilder().setLocation(date.location());
    if (isMoved || date.durationMinutes() != old.durationMinutes()) {
      event.setStartMs(series.event(date).getStartMs()).setEndMs(series.event(date).getEndMs());
    }
    if (date.leadMinutes() != old.leadMinutes()
            && !(post.poll().endedEarly() && request.getFollowing())
        || isMoved && !post.poll().endedEarly() && series.deadlineMs(date) > nowMs) {
      correction.setEndTime(PostMapping.time(series.deadlineMs(date)));
    }
    for (Option option : date.options()) {
      correction
          .addOptionsBuilder()
          .setPosition(correction.getOptionsCount() - 1)
          .setText(option.text())
          .setPlaces(option.places());
    }
    return correction.setText(date.text()).setEvent(SheetMapping.encode(event.build())).build();
  }

  private boolean hasBegun(Occurrence date) {
    return series.startMs(date) <= nowMs;
  }

  private void onDate(int number, Runnable work) {
    try {
      work.run();
    } catch (ApiError e) {
      throw about(number, e);
    }
  }

  /** Lets a refusal name the date, by its start before the change. */
  private ApiError about(int number, ApiError refusal) {
    Occurrence date = before.dates().get(number);
    return refusal.about(date.start(), Instant.ofEpochMilli(series.startMs(date)));
  }

  List<Effect> effects() {
    return effects;
  }

  /** Returns the edits of the posted dates. */
  List<Command> edits() {
    return edits;
  }

  /** Returns the next version of the record; empty if the request changes nothing. */
  Optional<PlannedSeries> next() {
    boolean resumes = request.getResume() && series.isStopped();
    if (!resumes && after.equals(before.dates()) && lastDay.equals(before.lastDay())) {
      return Optional.empty();
    }
    PlannedSeries next = series.withPlan(after.values(), lastDay);
    next = resumes ? next.with(it -> it.clearStoppedMs()) : next;
    return Optional.of(next.revising(series, user.name(), nowMs));
  }
}
