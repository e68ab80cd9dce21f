package parley.frontend.v1.groups;

import com.google.protobuf.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.UpdateSeriesRequest;
import parley.proto.v1.UpdateSheetRequest;
import parley.proto.v1.UpdateSheetRequest.OptionChange;

/**
 * Says what the comments of the API promise for one series, as plainly as possible: a list of
 * dates, without records, transactions or a timer. Each call changes a copy, which a refusal
 * discards. {@link SeriesPropertyTest} compares a cluster with it.
 */
final class SeriesModel {
  static final String AUTHOR = "bob";
  static final String DONE = "done";

  private static final Duration ANSWERS_MIN = Duration.ofMinutes(5);

  /** Each wording begins with a word for its meaning, which no organizer of the test changes. */
  record Option(int identity, String text, int places) {
    static String meaning(String text) {
      return text.substring(0, text.indexOf(' '));
    }
  }

  /** What a member chose, and what that meant at the time. */
  record Answer(int position, String meaning) {}

  /** The state after a call, and the replies that are right. Several refusals can be. */
  record Outcome(SeriesModel model, Set<String> replies) {}

  /** One date. A plan has times on the local clock, and a post has instants too. */
  static final class Date implements Cloneable {
    int number;
    String text = "Training";
    String location = "Gym";
    List<Option> options = List.of(new Option(1, "yes 0", 2), new Option(2, "maybe 0", 0));
    Map<String, Answer> answers = Map.of();
    LocalDateTime start;
    Duration length;
    Duration lead;
    Instant begins;
    Instant ends;
    Instant deadline;
    boolean exists;
    boolean isOff;
    boolean isPosted;
    boolean isDeleted;
    boolean isClosed;

    @Override
    public Date clone() {
      try {
        return (Date) super.clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }

    boolean isOn() {
      return exists && !isOff && !isDeleted;
    }

    int taken(int position) {
      return (int) answers.values().stream().filter(it -> it.position() == position).count();
    }

    /** An event without an end ends when it begins. */
    String describe() {
      List<String> texts = options.stream().map(it -> it.text() + "/" + it.places()).toList();
      return "%s %s %s".formatted(describeEvent(), text, texts);
    }

    String describeEvent() {
      return SeriesModel.describeEvent(number, begins, ends, deadline, location, isOff, isPosted);
    }
  }

  final ZoneId zone;
  final LocalDateTime first;
  final int everyWeeks;
  final int daysAhead;
  final List<Date> dates = new ArrayList<>();
  LocalDate lastDay;
  Instant now;
  private int identities = 2;
  private final Set<String> refusals = new TreeSet<>();
  private final List<String> effects = new ArrayList<>();

  SeriesModel(ZoneId zone, LocalDateTime first, int everyWeeks, int daysAhead) {
    this.zone = zone;
    this.first = first;
    this.everyWeeks = everyWeeks;
    this.daysAhead = daysAhead;
  }

  static String describeEvent(
      int number,
      Instant begins,
      Instant ends,
      Instant deadline,
      String location,
      boolean isOff,
      boolean isPosted) {
    return "#%d %s to %s, answers until %s, %s%s%s"
        .formatted(
            number, begins, ends, deadline, location, isOff ? " off" : "", isPosted ? " post" : "");
  }

  /** Drops the seconds, in which the cluster's clock runs on. */
  static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds() / 60 * 60);
  }

  static Timestamp time(Instant instant) {
    return Timestamp.newBuilder().setSeconds(instant.getEpochSecond()).build();
  }

  Instant at(LocalDateTime local) {
    return local.atZone(zone).toInstant();
  }

  LocalDateTime local(Instant instant) {
    return LocalDateTime.ofInstant(instant, zone);
  }

  LocalDateTime regular(int number) {
    return first.plusWeeks((long) number * everyWeeks);
  }

  Instant due(Date date) {
    return at(date.start.minusDays(daysAhead));
  }

  boolean hasBegun(Date date) {
    return !date.begins.isAfter(now);
  }

  boolean isFinal(Date date) {
    return now.isAfter(date.deadline) && now.isAfter(date.ends.plus(Duration.ofDays(1)));
  }

  boolean isOpen(Date date) {
    return !date.isClosed && now.isBefore(date.deadline);
  }

  List<Date> posts() {
    return dates.stream().filter(it -> it.isPosted && !it.isDeleted).toList();
  }

  /** Plans the dates of a year, of which those up to the last day exist. */
  void create(Duration length, Duration lead) {
    while (!regular(dates.size()).isAfter(first.plusDays(366))) {
      Date date = new Date();
      date.number = dates.size();
      date.start = regular(date.number);
      date.length = length;
      date.lead = lead;
      date.exists = !date.start.toLocalDate().isAfter(lastDay);
      dates.add(withInstants(date));
    }
  }

  private Date withInstants(Date date) {
    date.begins = at(date.start);
    date.ends = at(date.start.plus(date.length));
    date.ends = date.ends.isAfter(date.begins) ? date.ends : date.begins.plus(date.length);
    date.deadline = at(date.start.minus(date.lead));
    if (!date.lead.isNegative() && date.deadline.isAfter(date.begins)) {
      date.deadline = date.begins;
    }
    return date;
  }

  private void readClock(Date post) {
    post.start = local(post.begins);
    post.length = Duration.between(post.start, local(post.ends));
    if (post.ends.isAfter(post.begins) && post.length.toMinutes() < 1) {
      post.length = Duration.ofMinutes(1);
    }
    post.lead = Duration.between(local(post.deadline), post.start);
  }

  /** Plays a call on a copy. */
  Outcome call(Consumer<SeriesModel> call) {
    SeriesModel next = new SeriesModel(zone, first, everyWeeks, daysAhead);
    dates.forEach(date -> next.dates.add(date.clone()));
    next.lastDay = lastDay;
    next.now = now;
    next.identities = identities;
    call.accept(next);
    return next.refusals.isEmpty()
        ? new Outcome(next, Set.of(DONE + next.effects))
        : new Outcome(this, next.refusals);
  }

  private void refuseIf(boolean isWrong, ErrorReason reason, Object date) {
    if (isWrong) {
      refusals.add(reason + " " + date);
    }
  }

  void postDueDates() {
    for (Date date : dates) {
      if (!date.isPosted && date.isOn() && !hasBegun(date) && due(date).isBefore(now)) {
        date.isPosted = true;
        date.deadline = Collections.max(List.of(date.deadline, now.plus(ANSWERS_MIN)));
        readClock(date);
      }
    }
  }

  /** A negative position withdraws the answer. */
  void answer(String user, int number, int position) {
    Date post = dates.get(number);
    Map<String, Answer> answers = new TreeMap<>(post.answers);
    Answer old = answers.remove(user);
    if ((old == null ? -1 : old.position()) == position) {
      return;
    }
    boolean mayWithdraw = position < 0 && !post.isOff && !hasBegun(post);
    refuseIf(!isOpen(post) && !mayWithdraw, ErrorReason.POLL_ENDED, "");
    if (position >= 0) {
      Option option = post.options.get(position);
      refuseIf(
          option.places() != 0 && post.taken(position) >= option.places(),
          ErrorReason.OPTION_FULL,
          "");
      answers.put(user, new Answer(position, Option.meaning(option.text())));
    }
    post.answers = answers;
  }

  void updateSheet(int number, UpdateSheetRequest request) {
    Date old = dates.get(number);
    Date date = old.clone();
    if (request.hasEvent()) {
      var event = request.getEvent();
      date.begins = instant(event.getStartTime());
      date.ends = event.hasEndTime() ? instant(event.getEndTime()) : date.begins;
      date.location = event.getLocation();
      refuseIf(
          !date.begins.equals(old.begins) && !date.begins.isAfter(now),
          ErrorReason.DATE_IN_PAST,
          "");
    }
    date.deadline = request.hasEndTime() ? instant(request.getEndTime()) : old.deadline;
    date.text = request.hasText() ? request.getText() : old.text;
    changeOptions(date, old, request.getOptionsList(), "");
    identities += request.getOptionsCount();
    date.isOff |= request.getCancel();
    correct(old, date, request.hasEndTime(), "");
    if (request.getEnd() && isOpen(date)) {
      close(date);
    }
    if (!date.begins.equals(old.begins)) {
      refuseIf(
          dates.stream().anyMatch(it -> it != date && it.isOn() && it.begins.equals(date.begins)),
          ErrorReason.DATE_TAKEN,
          "");
      lastDay = Collections.max(List.of(lastDay, date.start.toLocalDate()));
    }
  }

  /** Replaces a post. Its refusals name this date. */
  private void correct(Date old, Date date, boolean namesDeadline, Object name) {
    if (!namesDeadline
        && isOpen(old)
        && !old.deadline.isAfter(old.begins)
        && date.begins.isAfter(now)
        && date.begins.isBefore(old.deadline)) {
      Instant along = old.deadline.plus(Duration.between(old.begins, date.begins));
      date.deadline = along.isAfter(now.plus(ANSWERS_MIN)) ? along : date.begins;
    }
    if (!date.deadline.equals(old.deadline)) {
      refuseIf(old.isClosed, ErrorReason.POLL_ENDED, name);
      refuseIf(!date.deadline.isAfter(now), ErrorReason.INVALID_POLL, name);
    }
    for (int at = 0; at < old.options.size(); at++) {
      int places = date.options.get(at).places();
      refuseIf(places != 0 && places < old.taken(at), ErrorReason.PLACES_TAKEN, name);
    }
    boolean differs = !date.describe().equals(old.describe());
    refuseIf(differs && (old.isOff || isFinal(old)), ErrorReason.POLL_ENDED, name);
    if (date.isOff && !old.isOff) {
      close(date);
    }
    readClock(date);
    dates.set(date.number, date);
  }

  private void close(Date post) {
    post.isClosed = true;
    post.deadline = Collections.min(List.of(post.deadline, now));
    readClock(post);
  }

  private void changeOptions(Date date, Date named, List<OptionChange> changes, Object name) {
    List<Option> options = new ArrayList<>(date.options);
    for (OptionChange change : changes) {
      int added = change.getPosition() - named.options.size();
      if (added < 0) {
        int identity = named.options.get(change.getPosition()).identity();
        options.replaceAll(it ->
            it.identity() != identity
                ? it
                : new Option(
                    identity,
                    change.hasText() ? change.getText() : it.text(),
                    change.hasPlaces() ? change.getPlaces() : it.places()));
      } else if (date.number == named.number
          || options.stream().noneMatch(it -> it.text().equals(change.getText()))) {
        options.add(new Option(identities + 1 + added, change.getText(), change.getPlaces()));
      }
    }
    refuseIf(
        options.stream().map(Option::text).distinct().count() < options.size(),
        ErrorReason.INVALID_POLL,
        name);
    date.options = options;
  }

  void updateSeries(UpdateSeriesRequest request) {
    refuseIf(
        request.hasText() && !request.getUser().equals(AUTHOR), ErrorReason.SHEET_AUTHOR_ONLY, "");
    List<Date> before = dates.stream().map(Date::clone).toList();
    if (request.hasNumber()) {
      changeFields(before, request);
    }
    lastDay = request.hasLastDay() ? LocalDate.parse(request.getLastDay()) : lastDay;
    for (Date old : before) {
      Date date = dates.get(old.number);
      boolean isMoved = request.hasStartTime() && old.number == request.getNumber();
      boolean follows =
          request.hasStartTime() && request.getFollowing() && old.number >= request.getNumber();
      if (!old.isDeleted && !(old.isPosted && date.isOff) && (request.hasLastDay() || follows)) {
        boolean isAfter = date.start.toLocalDate().isAfter(lastDay);
        refuseIf(
            isAfter && (isMoved || date.isPosted && hasBegun(date)),
            ErrorReason.DATE_AFTER_LAST_DAY,
            old.begins);
        date.exists = !isAfter && (date.exists || !hasBegun(date));
      }
    }
    for (Date old : before) {
      Date date = dates.get(old.number);
      refuseIf(
          date.isOn()
              && !(old.isOn() && old.begins.equals(date.begins))
              && dates.stream().filter(it -> it.isOn() && it.begins.equals(date.begins)).count()
                  > 1,
          ErrorReason.DATE_TAKEN,
          old.begins);
    }
    for (Date old : before) {
      if (old.isPosted && !old.isDeleted) {
        changePost(old, dates.get(old.number), request.getFollowing());
      }
      addEffect(old, dates.get(old.number));
    }
  }

  private void changeFields(List<Date> before, UpdateSeriesRequest request) {
    Date named = before.get(request.getNumber());
    if (!named.exists || named.isDeleted) {
      refuseIf(
          true, named.isDeleted ? ErrorReason.INVALID_FIELD : ErrorReason.DATE_AFTER_LAST_DAY, "");
      return;
    }
    LocalDateTime start =
        request.hasStartTime() ? local(instant(request.getStartTime())) : named.start;
    Duration shift = Duration.between(regular(named.number), start);
    start = at(start).equals(named.begins) ? named.start : start;
    Duration lead = Duration.between(local(instant(request.getDeadlineTime())), start);
    if (request.hasStartTime()) {
      refuseIf(!at(start).isAfter(now), ErrorReason.DATE_IN_PAST, named.begins);
      refuseIf(shift.abs().toMinutes() > 28 * 24 * 60, ErrorReason.DATE_TOO_FAR, named.begins);
      lastDay = Collections.max(List.of(lastDay, start.toLocalDate()));
    }
    if (request.hasDeadlineTime()) {
      refuseIf(lead.isNegative(), ErrorReason.DEADLINE_AFTER_START, named.begins);
      refuseIf(lead.toDays() >= daysAhead, ErrorReason.DEADLINE_BEFORE_POST, named.begins);
    }
    changeOptions(named.clone(), named, request.getOptionsList(), named.begins);
    int begin = request.getFollowing() && !request.hasStartTime() ? 0 : named.number;
    int end = request.getFollowing() ? dates.size() : named.number + 1;
    for (Date date : dates.subList(begin, end)) {
      boolean isOver = date.isDeleted || hasBegun(date) || date.isPosted && date.isOff;
      boolean isMeant =
          date.number == named.number
              && (!request.getFollowing() || request.hasStartTime() || request.hasSkipped());
      if (isOver && !isMeant || date.start.isBefore(named.start)) {
        continue;
      }
      changeOptions(date, named, request.getOptionsList(), date.begins);
      LocalDateTime moved = regular(date.number).plus(shift);
      date.start = request.hasStartTime() && !at(moved).equals(at(date.start)) ? moved : date.start;
      date.length =
          request.hasDurationMinutes()
              ? Duration.ofMinutes(request.getDurationMinutes())
              : date.length;
      date.lead = request.hasDeadlineTime() ? lead : date.lead;
      date.text = request.hasText() ? request.getText() : date.text;
      date.location = request.hasLocation() ? request.getLocation() : date.location;
      date.isOff = request.hasSkipped() ? request.getSkipped() : date.isOff;
      withInstants(date);
    }
    identities += request.getOptionsCount();
  }

  /** A post that is removed is only cancelled. A deadline moves along if it can. */
  private void changePost(Date old, Date date, boolean isFollowing) {
    boolean isMoved = !date.start.equals(old.start);
    boolean hasNewLead = !date.lead.equals(old.lead);
    if (!isMoved && date.length.equals(old.length)) {
      date.begins = old.begins;
      date.ends = old.ends;
    }
    boolean namesDeadline =
        (hasNewLead && !(old.isClosed && isFollowing))
            || (isMoved && !old.isClosed && date.deadline.isAfter(now));
    date.deadline = namesDeadline ? date.deadline : old.deadline;
    if (old.isOn() && !date.isOn()) {
      Date cancelled = old.clone();
      cancelled.isOff = true;
      correct(old, cancelled, false, old.begins);
    } else {
      refuseIf(old.isOff && hasNewLead, ErrorReason.POLL_ENDED, old.begins);
      correct(old, date, namesDeadline, old.begins);
    }
  }

  private void addEffect(Date old, Date date) {
    boolean was = old.isOn() && (old.isPosted || !hasBegun(old));
    boolean is = date.isOn() && (date.isPosted || !hasBegun(date));
    boolean isSame =
        old.describe().equals(date.describe())
            && List.of(old.length, old.lead).equals(List.of(date.length, date.lead));
    if (was != is || (is && !isSame)) {
      String kind =
          !was ? "ADDED" : !is ? "REMOVED" : old.begins.equals(date.begins) ? "CHANGED" : "MOVED";
      effects.add(
          describeEffect(
              date.number, kind, was ? old.begins : "", is ? date.begins : "", date.isPosted));
    }
  }

  static String describeEffect(int number, Object kind, Object from, Object to, boolean isPosted) {
    return "#%d %s %s>%s%s".formatted(number, kind, from, to, isPosted ? " post" : "");
  }
}
