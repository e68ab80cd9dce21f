package parley.frontend.v1.steps;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.frontend.cache.Memo;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.steps.Occurrence.Option;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.proto.records.StoredSeries;
import parley.proto.store.RecordsReply;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;

/**
 * One version of the record of a series, which plans the dates that are not posted yet. Its
 * commands take effect only if that version is still current. Immutable.
 */
public final class PlannedSeries {
  /** The most series that one read examines. */
  public static final int READ_MAX = 50;

  /** The most days from the first date to the last day. */
  public static final int DAYS_MAX = 366;

  /** Each member's Upcoming reads the same records. */
  private static final Memo<ByteString, Optional<StoredSeries>> DECODED =
      new Memo<>((bytes, value) -> 20 * bytes.size());

  private final SheetReply.Series stored;
  private final StoredSeries value;
  private final More more;
  private final Poll template;
  private final ZoneId zone;
  private final LocalDateTime first;

  /** The same as {@code value}, unless that is from release 1.5. */
  private final StoredSeries plan;

  /** Takes a record whose value is decoded. Its index is 0 if it is new. */
  public PlannedSeries(SheetReply.Series stored, StoredSeries value) {
    this.stored = stored;
    this.value = value;
    more = More.decode(value.getMore());
    template = more.poll().orElseThrow();
    zone = ZoneId.of(rules().getEvent().getTimeZone());
    first = local(rules().getEvent().getStartMs());
    plan = value.getCount() > 0 ? upgraded() : value;
  }

  /** Decodes a record, unless it is erased. */
  public static Optional<PlannedSeries> of(SheetReply.Series stored) {
    return DECODED
        .get(stored.getValue(), SeriesRecords::decode)
        .map(it -> new PlannedSeries(stored, it));
  }

  /** Decodes an author's own records, including deleted series. */
  public static List<PlannedSeries> of(String author, List<RecordsReply.Record> records) {
    var stored = SheetReply.Series.newBuilder().setAuthor(author).setOrganizes(true);
    return records.stream()
        .map(it -> stored.setKey(it.getKey()).setIndex(it.getIndex()).setValue(it.getValue()))
        .flatMap(it -> of(it.build()).stream())
        .toList();
  }

  /** Decodes the series of a reply, except deleted ones. */
  public static List<PlannedSeries> in(SheetReply reply) {
    return reply.getSeriesList().stream()
        .flatMap(it -> of(it).stream())
        .filter(it -> !it.value.getDeleted())
        .toList();
  }

  /** Reads all series of the caller's groups that a request selects. */
  public static List<PlannedSeries> read(Call call, SheetRequest.Builder which) {
    return in(readEncoded(call, which));
  }

  /** Does the same, but leaves the decoding to {@link #in}. */
  public static SheetReply readEncoded(Call call, SheetRequest.Builder which) {
    SheetReply.Builder all = SheetReply.newBuilder();
    which.setPart(SheetRequest.Part.SERIES).setLimit(READ_MAX);
    do {
      all.clearNext().mergeFrom(call.ask(Lookup.sheets(which)));
    } while (which.setFrom(all.getNext()).getFrom() != 0);
    return all.build();
  }

  /** Reads one series of the caller's groups. */
  public static Optional<PlannedSeries> find(Call call, long key) {
    var which = SheetRequest.newBuilder().setIndex(key).setGroup(SeriesRecords.groupOf(key));
    return read(call, which).stream().findFirst();
  }

  /** Returns the record's author, key and index, and what depends on its reader. */
  public SheetReply.Series stored() {
    return stored;
  }

  public StoredSeries value() {
    return value;
  }

  /** Returns what the posts of all dates share. */
  public More more() {
    return more;
  }

  /** Returns the rules that the sheets of all dates share. */
  public Sheet rules() {
    return template.sheet().orElseThrow();
  }

  public GroupRef group() {
    return new GroupRef(value.getGroup().getId(), value.getGroup().getName());
  }

  public boolean isStopped() {
    return value.getStoppedMs() != 0;
  }

  /** Returns whether hosts of release 1.5 understand the record, and may still change it. */
  public boolean isOld() {
    return value.getDatesCount() == 0;
  }

  public LocalDate lastDay() {
    return LocalDate.ofEpochDay(plan.getLastDay());
  }

  /** Returns the cluster time at which the last day ends. */
  public long overMs() {
    return millis(lastDay().plusDays(1).atStartOfDay());
  }

  public int lastOptionId() {
    return plan.getLastOptionId();
  }

  /** Returns how many dates a year has room for, and one more, which is never posted. */
  public int size() {
    return DAYS_MAX / (7 * value.getEveryWeeks()) + 2;
  }

  /** Returns the index of a date's post: 0 while it is being posted, and empty before. */
  public Optional<Long> postOf(int number) {
    return Optional.ofNullable(value.getPostsMap().get(number));
  }

  /** Returns the dates that have no post yet, by number, including those that are cut off. */
  public Stream<Occurrence> planned() {
    return IntStream.range(0, size())
        .filter(number -> value.getPostsOrDefault(number, 0) == 0)
        .mapToObj(this::planned);
  }

  /** Returns the indexes of as many of the last posts as can be due at once; none after the end. */
  public List<Long> newestPosts(long nowMs) {
    return value.getPostsMap().values().stream()
        .filter(index -> index != 0)
        .collect(
            Comparators.greatest(
                overMs() > nowMs ? value.getDaysAhead() / 7 + 1 : 0, Long::compare));
  }

  /** Returns the start of a date that has no post yet. */
  public LocalDateTime start(int number) {
    return regularStart(number).plusMinutes(plan.getDates(number).getShiftMinutes());
  }

  /** Returns the date that is never posted. It has all changes to following dates. */
  public Occurrence regular() {
    return planned(size() - 1);
  }

  /** Returns a date that has no post yet. */
  public Occurrence planned(int number) {
    StoredSeries.Date date = plan.getDates(number);
    List<Option> options = new ArrayList<>(date.getPlacesCount());
    for (int i = 0; i < date.getPlacesCount(); i++) {
      options.add(
          new Option(
              date.getOptionIds(i), plan.getTexts(date.getOptionTexts(i)), date.getPlaces(i)));
    }
    return new Occurrence(
        number,
        plan.getTexts(date.getText()),
        start(number),
        date.getDurationMinutes(),
        date.getLeadMinutes(),
        plan.getTexts(date.getLocation()),
        options,
        date.getSkipped(),
        date.getCutOff());
  }

  /** Returns the start that a date has if nobody moves it. */
  public LocalDateTime regularStart(int number) {
    return first.plusWeeks((long) number * value.getEveryWeeks());
  }

  /** Converts a cluster time to the local clock, without seconds. */
  public LocalDateTime local(long ms) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(ms), zone).truncatedTo(ChronoUnit.MINUTES);
  }

  /**
   * Converts a local time to cluster time. One that the clocks skip comes later by as much, and one
   * that they show twice is the first.
   */
  public long millis(LocalDateTime local) {
    return local.atZone(zone).toInstant().toEpochMilli();
  }

  /** Returns the minutes on the local clock from one cluster time to another. */
  public int minutes(long fromMs, long toMs) {
    return Ints.saturatedCast(ChronoUnit.MINUTES.between(local(fromMs), local(toMs)));
  }

  public long startMs(Occurrence date) {
    return millis(date.start());
  }

  /** Returns the cluster time at which a date is due to be posted. */
  public long publishMs(Occurrence date) {
    return millis(date.start().minusDays(value.getDaysAhead()));
  }

  /** Returns the cluster time at which a date's answers end. */
  public long deadlineMs(Occurrence date) {
    long endsMs = millis(date.start().minusMinutes(date.leadMinutes()));
    return date.leadMinutes() < 0 ? endsMs : Math.min(endsMs, startMs(date));
  }

  public Sheet.Event event(Occurrence date) {
    long startMs = startMs(date);
    long endMs = millis(date.start().plusMinutes(date.durationMinutes()));
    // A start that the clocks skip can come after the local end.
    long realEndMs = startMs + TimeUnit.MINUTES.toMillis(date.durationMinutes());
    return rules().getEvent().toBuilder()
        .setStartMs(startMs)
        .setEndMs(date.durationMinutes() == 0 ? 0 : endMs > startMs ? endMs : realEndMs)
        .setLocation(date.location())
        .build();
  }

  /** Returns the sheet of a date, as it would be posted. */
  public Poll poll(Occurrence date) {
    var identity =
        Sheet.SeriesDate.newBuilder()
            .setId(stored.getKey())
            .setNumber(date.number())
            .setCreatedMs(value.getCreatedMs())
            .addAllOptionIds(isOld() ? List.of() : Lists.transform(date.options(), Option::id));
    return template
        .delayedBy(deadlineMs(date) - template.endsMs())
        .withOptions(
            Lists.transform(date.options(), Option::text),
            Lists.transform(date.options(), Option::places))
        .with(sheet -> sheet.setEvent(event(date)).setSeries(identity));
  }

  /**
   * Returns a date's post. Its key is the same for every attempt, so the log takes it once. If it
   * is late, its answers still last the minimum.
   */
  public Command.Post post(Occurrence date, long nowMs) {
    long writer =
        RequestIds.writer(
            "\0series\0%d %d %d".formatted(stored.getKey(), value.getCreatedMs(), date.number()));
    long lateMs = Math.max(0, nowMs + Poll.DURATION_MIN.toMillis() - deadlineMs(date));
    return new Command.Post(
            stored.getAuthor(), date.text(), 0, 0, false, new Command.PostKey(writer, 1))
        .with(more.withPoll(poll(date).delayedBy(lateMs)));
  }

  /** Changes the record. Only the version that stops a series notifies the managers. */
  public PlannedSeries with(UnaryOperator<StoredSeries.Builder> change) {
    return new PlannedSeries(stored, change.apply(value.toBuilder().clearTold()).build());
  }

  /**
   * Replaces the plan, which erases all other texts. Of a posted date, it keeps only that the
   * identities of its options are taken. The record then needs log format 39.
   */
  public PlannedSeries withPlan(Collection<Occurrence> dates, LocalDate lastDay) {
    return with(it -> encode(it.setLastOptionId(lastOptionId()), dates, lastDay));
  }

  /**
   * Makes this the next revision after another version. If members now see other planned dates, a
   * host tells them all, also of the changes that it has not finished telling.
   */
  public PlannedSeries revising(PlannedSeries old, String organizer, long nowMs) {
    var notice = value.getTelling().getNotice().toBuilder();
    for (int number = 0; number < size(); number++) {
      long fromMs = old.shownMs(number, nowMs);
      long toMs = shownMs(number, nowMs);
      if (fromMs != toMs) {
        long atMs = fromMs == 0 ? toMs : fromMs;
        notice
            .setAdded(notice.getAdded() + (fromMs == 0 ? 1 : 0))
            .setRemoved(notice.getRemoved() + (toMs == 0 ? 1 : 0))
            .setMoved(notice.getMoved() + (fromMs != 0 && toMs != 0 ? 1 : 0))
            .setFirstMs(notice.getFirstMs() == 0 ? atMs : Math.min(notice.getFirstMs(), atMs));
      }
    }
    var telling = StoredSeries.Telling.newBuilder().setNotice(notice).setBy(organizer);
    boolean isNews = !notice.build().equals(value.getTelling().getNotice());
    return with(it ->
        (isNews ? it.setTelling(telling) : it)
            .setRevision(it.getRevision() + 1)
            .setChangedMs(Math.max(nowMs, it.getChangedMs())));
  }

  /** Returns the start of a coming date that members see before its post; 0 for any other. */
  private long shownMs(int number, long nowMs) {
    if (isStopped() || value.getDeleted() || value.getPostsOrDefault(number, 0) != 0) {
      return 0;
    }
    Occurrence date = planned(number);
    return date.isOn() && startMs(date) > nowMs ? startMs(date) : 0;
  }

  /** Confirms a date's post, which takes the place of its plan. */
  public PlannedSeries withPost(int number, long index) {
    PlannedSeries posted = with(it -> it.putPosts(number, index));
    return isOld() ? posted : posted.withLastDay(lastDay());
  }

  /** Does the same as {@link #withPlan} for the present dates. It adds and removes none. */
  public PlannedSeries withLastDay(LocalDate lastDay) {
    return withPlan(planned().toList(), lastDay);
  }

  private StoredSeries.Builder encode(
      StoredSeries.Builder record, Collection<Occurrence> dates, LocalDate lastDay) {
    Map<String, Integer> texts = new LinkedHashMap<>();
    ToIntFunction<String> position = text -> texts.computeIfAbsent(text, any -> texts.size());
    record.clearCount().clearLeadMinutes().clearChanges().clearDates().clearTexts();
    IntStream.range(0, size()).forEach(any -> record.addDatesBuilder());
    for (Occurrence date : dates) {
      date.options()
          .forEach(it -> record.setLastOptionId(Math.max(record.getLastOptionId(), it.id())));
      if (record.getPostsOrDefault(date.number(), 0) != 0) {
        continue;
      }
      StoredSeries.Date.Builder encoded =
          record
              .getDatesBuilder(date.number())
              .setText(position.applyAsInt(date.text()))
              .setLocation(position.applyAsInt(date.location()))
              .setShiftMinutes(
                  (int) ChronoUnit.MINUTES.between(regularStart(date.number()), date.start()))
              .setDurationMinutes(date.durationMinutes())
              .setLeadMinutes(date.leadMinutes())
              .setSkipped(date.skipped())
              .setCutOff(date.cutOff() || date.number() == size() - 1);
      for (Option option : date.options()) {
        encoded
            .addOptionIds(option.id())
            .addOptionTexts(position.applyAsInt(option.text()))
            .addPlaces(option.places());
      }
    }
    return record.addAllTexts(texts.keySet()).setLastDay((int) lastDay.toEpochDay());
  }

  /** Plays the changes of release 1.5. Options with the same wording get the same identity. */
  private StoredSeries upgraded() {
    Map<String, Integer> ids = new LinkedHashMap<>();
    List<Occurrence> dates = new ArrayList<>();
    LocalDate lastDay = LocalDate.MIN;
    for (int number = 0; number < size(); number++) {
      StoredSeries.Fields.Builder fields = StoredSeries.Fields.newBuilder();
      for (StoredSeries.Change change : value.getChangesList()) {
        if (change.getFollowing() ? number >= change.getNumber() : number == change.getNumber()) {
          (change.getFields().hasOptions() ? fields.clearOptions() : fields)
              .mergeFrom(change.getFields());
        }
      }
      List<Option> options = new ArrayList<>();
      for (String text : fields.getOptions().getTextsList()) {
        int id = ids.computeIfAbsent(text, any -> ids.size() + 1);
        options.add(new Option(id, text, fields.getOptions().getPlaces(options.size())));
      }
      LocalDateTime start = regularStart(number).plusMinutes(fields.getShiftMinutes());
      boolean isCutOff = number >= value.getCount();
      lastDay = isCutOff ? lastDay : Comparators.max(lastDay, start.toLocalDate());
      dates.add(
          new Occurrence(
              number,
              fields.getText(),
              start,
              fields.getDurationMinutes(),
              value.getLeadMinutes(),
              fields.getLocation(),
              options,
              fields.getSkipped(),
              isCutOff));
    }
    return encode(value.toBuilder(), dates, lastDay).build();
  }

  public Command.Put put() {
    return RecordKind.SERIES.put(
        stored.getAuthor(), stored.getKey(), value.toByteString(), stored.getIndex());
  }

  public Command.Drop drop() {
    return RecordKind.SERIES.drop(stored.getAuthor(), stored.getKey(), stored.getIndex());
  }
}
