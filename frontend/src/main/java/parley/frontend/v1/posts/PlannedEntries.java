package parley.frontend.v1.posts;

import com.google.common.base.Suppliers;
import com.google.protobuf.Timestamp;
import java.time.LocalDate;
import java.util.List;
import parley.frontend.cache.Memo;
import parley.frontend.i18n.SheetText;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.posts.UpcomingList.Position;
import parley.frontend.v1.posts.UpcomingList.Row;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.SeriesRecords;
import parley.proto.store.SheetReply;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.SeriesDate;

/**
 * Builds the entries of Upcoming for dates that are not posted yet. A series rarely changes, and
 * most of its members get the same entries, so they are remembered. Thread-safe.
 */
final class PlannedEntries {
  /** Absences are deleted with their series, so their version then jumps to this maximum. */
  private static final int ABSENCES_GONE = 500;

  /** About what the entries of a year take, besides the texts of their record. */
  private static final int YEAR_BYTES = 80_000;

  /** For whom an entry is, whether its date is posted or not. */
  record Form(boolean isCalendar, boolean hasNames) {
    /**
     * Adds the absences and their version from the same read, so that the two agree. The series is
     * null once it is deleted.
     */
    void addSeason(Entry.Builder entry, PlannedSeries one, LocalDate day) {
      int version =
          one == null
              ? ABSENCES_GONE
              : Math.min(one.stored().getAbsencesVersion(), ABSENCES_GONE - 1);
      if (!isCalendar) {
        entry.setDay(day.toString()).setSeriesExists(one != null);
      }
      entry.setOwnAnswerVersion(entry.getOwnAnswerVersion() + version);
      if (one != null && one.stored().getAbsencesCount() > 0) {
        SeriesRecords.on((int) day.toEpochDay(), one.stored().getAbsencesList()).stream()
            .filter(it ->
                entry.getOwnPeopleList().stream().noneMatch(own -> own.getId() == it.getPerson()))
            .forEach(it -> entry.addOwnAway(SheetMapping.person(it)));
      }
    }

    Entry build(Entry.Builder entry) {
      if (!hasNames && entry.getOwnPeopleCount() + entry.getOwnAwayCount() > 0) {
        entry.getOwnPeopleBuilderList().forEach(it -> it.clearId().clearName());
        // A calendar must not say that she is away if only a child is.
        entry.getOwnAwayBuilderList().forEach(it -> it.setId(Long.signum(it.getId())).clearName());
      }
      return entry.build();
    }
  }

  private record Key(SheetReply.Series stored, Form form) {}

  private final Memo<Key, List<Row>> rows =
      new Memo<>((key, any) -> YEAR_BYTES + 4 * key.stored.getSerializedSize());

  /** Returns all dates without a post, also past ones. Each entry is built when it is needed. */
  List<Row> of(PlannedSeries one, Form form) {
    return rows.get(
        new Key(one.stored(), form),
        any ->
            one.planned()
                .filter(date -> !date.cutOff())
                .map(date ->
                    new Row(
                        new Position(one.startMs(date), one.stored().getKey(), date.number()),
                        Suppliers.memoize(() -> entry(one, date, form))))
                .toList());
  }

  private static Entry entry(PlannedSeries one, Occurrence date, Form form) {
    Timestamp created = PostMapping.time(one.value().getCreatedMs());
    Entry.Builder entry =
        Entry.newBuilder()
            .setGroup(one.value().getGroup().getName())
            .setTitle(SheetText.title(date.text(), one.more().warning()))
            .setCreateTime(created)
            .setUpdateTime(PostMapping.time(one.value().getChangedMs()))
            .setEvent(SheetMapping.encode(one.event(date)))
            .setRevision(one.value().getRevision())
            .setCancelled(date.skipped())
            .setSeries(
                SeriesDate.newBuilder()
                    .setId(one.stored().getKey())
                    .setNumber(date.number())
                    .setCreateTime(created)
                    .build());
    form.addSeason(entry, one, date.start().toLocalDate());
    if (form.isCalendar) {
      boolean isOnHold = one.isStopped() && !date.skipped();
      return form.build(entry.setOnHold(isOnHold).setCancelled(date.skipped() || isOnHold));
    } else if (!one.isStopped()) {
      entry.setPublishTime(PostMapping.time(one.publishMs(date)));
    }
    return entry
        .setAuthor(one.stored().getAuthor())
        .setEndTime(PostMapping.time(one.deadlineMs(date)))
        .setOrganizes(one.stored().getOrganizes())
        .build();
  }
}
