package parley.frontend.v1.steps;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import parley.frontend.replicas.Lookup;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.proto.records.StoredSeries;
import parley.proto.records.StoredSeries.Change;
import parley.proto.records.StoredSeries.Fields;
import parley.proto.store.Sheet;
import parley.proto.store.SheetRequest;

/**
 * One version of the record of a series, from which its dates follow. Its commands take effect only
 * if that version is still current. Immutable.
 *
 * @param index the index of the version's Put; 0 for a new record
 * @param organizes whether the reader may change it
 */
public record PlannedSeries(
    String author, long key, long index, StoredSeries value, boolean organizes) {
  /** The most series that one read returns. */
  public static final int READ_MAX = 50;

  /**
   * One date as it is planned.
   *
   * @param poll its sheet, which ends at a cluster time
   * @param publishMs when it is due to be posted
   */
  public record Date(int number, String text, Poll poll, long publishMs, boolean skipped) {
    public Sheet.Event event() {
      return poll.sheet().orElseThrow().getEvent();
    }
  }

  /** Reads the series of the caller's groups. */
  public static List<PlannedSeries> read(Call call, SheetRequest.Builder which) {
    return call
        .ask(Lookup.sheets(which.setPart(SheetRequest.Part.SERIES).setLimit(READ_MAX)))
        .getSeriesList()
        .stream()
        .flatMap(
            it ->
                SeriesRecords.decode(it.getValue())
                    .map(
                        value ->
                            new PlannedSeries(
                                it.getAuthor(),
                                it.getKey(),
                                it.getIndex(),
                                value,
                                it.getOrganizes()))
                    .stream())
        .toList();
  }

  public GroupRef group() {
    return new GroupRef(value.getGroup().getId(), value.getGroup().getName());
  }

  public boolean isStopped() {
    return value.getStoppedMs() != 0;
  }

  /** Returns the index of a date's post: 0 while it is being posted, and empty before. */
  public Optional<Long> postOf(int number) {
    return Optional.ofNullable(value.getPostsMap().get(number));
  }

  /** Returns the dates that start after a cluster time, by number. */
  public List<Date> datesAfter(long nowMs) {
    return IntStream.range(0, value.getCount())
        .mapToObj(this::date)
        .filter(it -> it.event().getStartMs() > nowMs)
        .toList();
  }

  /** Computes a date in local time, so that a change of the clocks does not move it. */
  public Date date(int number) {
    Fields.Builder fields = Fields.newBuilder();
    value.getChangesList().stream()
        .filter(it -> covers(it, number))
        .forEach(it -> it.getFields().getAllFields().forEach(fields::setField));
    Poll first = More.decode(value.getMore()).poll().orElseThrow();
    LocalDateTime start = regularStart(number).plusMinutes(fields.getShiftMinutes());
    long durationMs = TimeUnit.MINUTES.toMillis(fields.getDurationMinutes());
    Sheet.Event event =
        firstEvent().toBuilder()
            .setStartMs(millis(start))
            .setEndMs(durationMs == 0 ? 0 : millis(start) + durationMs)
            .setLocation(fields.getLocation())
            .build();
    var identity =
        Sheet.SeriesDate.newBuilder()
            .setId(key)
            .setNumber(number)
            .setCreatedMs(value.getCreatedMs());
    Poll poll =
        first
            .delayedBy(millis(start.minusMinutes(value.getLeadMinutes())) - first.endsMs())
            .withEvent(event)
            .withOptions(fields.getOptions().getTextsList(), fields.getOptions().getPlacesList())
            .with(sheet -> sheet.setSeries(identity));
    return new Date(
        number,
        fields.getText(),
        poll,
        millis(start.minusDays(value.getDaysAhead())),
        fields.getSkipped());
  }

  /** Returns by how many minutes of local time a cluster time lies after a date's regular start. */
  public long shiftMinutes(int number, long startMs) {
    return ChronoUnit.MINUTES.between(regularStart(number), local(startMs));
  }

  private LocalDateTime regularStart(int number) {
    return local(firstEvent().getStartMs()).plusWeeks((long) number * value.getEveryWeeks());
  }

  private Sheet.Event firstEvent() {
    return More.decode(value.getMore()).message().getPoll().getSheet().getEvent();
  }

  private LocalDateTime local(long ms) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(ms), zone())
        .truncatedTo(ChronoUnit.MINUTES);
  }

  private long millis(LocalDateTime local) {
    return local.atZone(zone()).toInstant().toEpochMilli();
  }

  private ZoneId zone() {
    return ZoneId.of(firstEvent().getTimeZone());
  }

  /** Returns whether a change applies to a date. */
  public static boolean covers(Change change, int number) {
    return change.getFollowing() ? number >= change.getNumber() : number == change.getNumber();
  }

  /** Adds a change, and forgets all that it overrides. */
  public PlannedSeries with(Change added) {
    List<Change> changes = new ArrayList<>();
    for (Change old : value.getChangesList()) {
      Fields.Builder left = old.getFields().toBuilder();
      if (covers(added, old.getNumber()) && (added.getFollowing() || !old.getFollowing())) {
        added.getFields().getAllFields().keySet().forEach(left::clearField);
      }
      changes.add(old.toBuilder().setFields(left).build());
    }
    changes.add(added);
    changes.removeIf(it -> it.getFields().getSerializedSize() == 0);
    return with(it -> it.clearChanges().addAllChanges(changes));
  }

  /** Changes the record. Only the version that stops a series notifies anybody. */
  public PlannedSeries with(UnaryOperator<StoredSeries.Builder> change) {
    return new PlannedSeries(
        author, key, index, change.apply(value.toBuilder().clearTold()).build(), organizes);
  }

  /**
   * Returns a date's post. Its key is the same for every attempt, so the log takes it once. If it
   * is late, its answers still last the minimum.
   */
  public Command.Post post(Date date, long nowMs) {
    long writer =
        RequestIds.writer("\0series\0%d %d %d".formatted(key, value.getCreatedMs(), date.number()));
    long lateMs = Math.max(0, nowMs + Poll.DURATION_MIN.toMillis() - date.poll().endsMs());
    return new Command.Post(author, date.text(), 0, 0, false, new Command.PostKey(writer, 1))
        .with(More.decode(value.getMore()).withPoll(date.poll().delayedBy(lateMs)));
  }

  public Command.Put put() {
    return RecordKind.SERIES.put(author, key, value.toByteString(), index);
  }

  public Command.Drop drop() {
    return RecordKind.SERIES.drop(author, key, index);
  }
}
