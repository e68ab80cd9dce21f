package parley.timelineservice.query;

import java.util.List;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.log.StoredValues;
import parley.proto.records.StoredAbsences;
import parley.proto.store.Absence;
import parley.proto.store.Sheet;
import parley.timelineservice.state.community.Community;

/** Reads who is away in the series with a key. For any thread. */
record Absences(Community community, long series) {
  /** Returns a user's absences on the day of a sheet; none unless it is a date of a series. */
  static List<Absence> on(Community community, Sheet sheet, String user) {
    List<Absence> all =
        new Absences(community, sheet.getSeries().getId()).of(user).getAbsencesList();
    return all.isEmpty() ? all : SeriesRecords.on(SeriesRecords.dayOf(sheet.getEvent()), all);
  }

  /** Returns a user's absences, with the names of her people. */
  StoredAbsences of(String user) {
    StoredAbsences.Builder own =
        community
            .records()
            .find(user, RecordKind.ABSENCES, series)
            .map(it -> StoredValues.decode(StoredAbsences.parser(), it.put().value()))
            .orElse(StoredAbsences.getDefaultInstance())
            .toBuilder();
    own.getAbsencesBuilderList()
        .forEach(it -> it.setName(SheetClaims.name(community, user, it.getPerson())));
    return own.build();
  }
}
