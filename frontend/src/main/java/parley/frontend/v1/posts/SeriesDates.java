package parley.frontend.v1.posts;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import parley.frontend.call.InputRules;
import parley.frontend.error.ApiError;
import parley.frontend.i18n.SheetText;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.Occurrence.Option;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.Command;
import parley.proto.store.Absence;
import parley.proto.store.Sheet;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Series;

/**
 * The one present state of each date of a series: its post if it has one, and else its plan. A date
 * whose post is deleted is gone. For one attempt of one call.
 *
 * @param posts by the number of their date
 */
record SeriesDates(
    PlannedSeries series, NavigableMap<Integer, Occurrence> dates, Map<Integer, Tally> posts) {
  /** Reads a series of the caller's groups after all acknowledged writes, or fails. */
  static PlannedSeries find(Call call, NamedUser user, long id) {
    InputRules.checkIndex("id", id);
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    return PlannedSeries.find(call, id)
        .orElseThrow(() ->
            new ApiError(
                    ErrorReason.SERIES_NOT_FOUND,
                    "there is no series {} in your groups: it may have ended",
                    id)
                .at("id"));
  }

  static SeriesDates read(Call call, PlannedSeries series) {
    SeriesDates all = new SeriesDates(series, new TreeMap<>(), new TreeMap<>());
    series.planned().forEach(date -> all.dates.put(date.number(), date));
    List<Long> indexes =
        series.value().getPostsMap().values().stream().filter(it -> it != 0).toList();
    for (Tally tally : Tally.readAll(call, indexes)) {
      int number = tally.sheet().getSeries().getNumber();
      all.posts.put(number, tally);
      all.dates.put(number, all.posted(number, tally));
    }
    return all;
  }

  /** Returns the last day. Before log format 39, a post could move past the stored one. */
  LocalDate lastDay() {
    return dates.values().stream()
        .filter(Occurrence::isOn)
        .map(date -> date.start().toLocalDate())
        .reduce(series.lastDay(), Comparators::max);
  }

  /** Fails if a post only seems to be deleted, because a change would leave it behind. */
  void requireAllPosts(Call call) {
    List<Long> missing =
        List.copyOf(
            Maps.filterKeys(series.value().getPostsMap(), it -> !dates.containsKey(it)).values());
    if (!missing.isEmpty()
        && call
            .ask(Reader.HOST.withGroups(), new Lookup().commands(missing))
            .commands()
            .values()
            .stream()
            .anyMatch(Command.Post.class::isInstance)) {
      throw new ApiError(
          ErrorReason.SHEET_AUTHOR_ONLY,
          "a block hides the posted dates from you: ask another organizer to change the series");
    }
  }

  private Occurrence posted(int number, Tally tally) {
    Sheet.Event event = tally.sheet().getEvent();
    return new Occurrence(
        number,
        tally.content().text(),
        series.local(event.getStartMs()),
        event.getEndMs() == 0
            ? 0
            : Math.max(1, series.minutes(event.getStartMs(), event.getEndMs())),
        series.minutes(tally.poll().endsMs(), event.getStartMs()),
        event.getLocation(),
        options(tally),
        tally.poll().isCancelled(),
        false);
  }

  /** A post from release 1.5 has no identities, so its options are matched by their wording. */
  private List<Option> options(Tally tally) {
    List<Integer> ids = tally.sheet().getSeries().getOptionIdsList();
    List<Option> alike = ids.isEmpty() ? series.regular().options() : List.of();
    List<Option> options = new ArrayList<>();
    for (String text : tally.poll().options()) {
      int at = options.size();
      int id =
          alike.stream().filter(it -> it.text().equals(text)).findAny().map(Option::id).orElse(0);
      options.add(new Option(Iterables.get(ids, at, id), text, tally.sheet().getPlaces(at)));
    }
    return options;
  }

  /** Returns a series with the dates that have not begun. */
  Series.Builder encode(Call call) {
    long nowMs = call.services().time().nowMs();
    Series.Builder encoded = describe(series).setLastDay(lastDay().toString());
    dates.values().stream()
        .filter(date -> !date.cutOff() && series.startMs(date) > nowMs)
        .forEach(date -> encoded.addDates(encode(call, date)));
    return encoded;
  }

  Series.Date encode(Call call, Occurrence date) {
    Tally tally = posts.get(date.number());
    var poll = tally == null ? PollMapping.encode(series.poll(date), "") : tally.encode(call, "");
    return Series.Date.newBuilder()
        .setNumber(date.number())
        .setText(date.text())
        .setEvent(poll.getSheet().getEvent())
        .addAllOptions(poll.getOptionsList())
        .setSkipped(date.skipped())
        .setDeadlineTime(poll.getEndTime())
        .setPublishTime(
            PostMapping.time(tally == null ? series.publishMs(date) : tally.content().timeMs()))
        .setIndex(tally == null ? 0 : tally.post().index())
        .build();
  }

  /** Returns a series without its dates. */
  static Series.Builder describe(PlannedSeries series) {
    return Series.newBuilder()
        .setId(series.stored().getKey())
        .setAuthor(series.stored().getAuthor())
        .setGroup(series.group().name())
        .setEveryWeeks(series.value().getEveryWeeks())
        .setDaysAhead(series.value().getDaysAhead())
        .setRevision(series.value().getRevision())
        .setStopped(series.isStopped())
        .setOrganizes(series.stored().getOrganizes())
        .setFirstDay(series.regularStart(0).toLocalDate().toString())
        .setLastDay(series.lastDay().toString())
        .setTimeZone(series.rules().getEvent().getTimeZone())
        .setTitle(SheetText.title(series.regular().text(), series.more().warning()))
        .setNames(SheetMapping.names(series.rules()))
        .setSeveralPeople(series.rules().getSeveralPeople())
        .addAllAbsences(Lists.transform(series.stored().getAbsencesList(), SeriesDates::encode));
  }

  private static Series.Absence encode(Absence absence) {
    return Series.Absence.newBuilder()
        .setPerson(SheetMapping.person(absence))
        .setFirstDay(LocalDate.ofEpochDay(absence.getFirstDay()).toString())
        .setLastDay(LocalDate.ofEpochDay(absence.getLastDay()).toString())
        .build();
  }
}
