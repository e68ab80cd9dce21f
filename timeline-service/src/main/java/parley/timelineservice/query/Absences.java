package parley.timelineservice.query;

import com.google.common.collect.Lists;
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

  /**
   * Returns whether a user has nobody left to answer for on the day of a sheet: she is away
   * herself, or all people are for whom she has a name.
   */
  static boolean coverAll(Community community, Sheet sheet, String user) {
    List<Long> away = Lists.transform(on(community, sheet, user), Absence::getPerson);
    return away.contains(0L)
        || !away.isEmpty()
            && community.records().of(user, RecordKind.ANSWER_NAME.number()).stream()
                .allMatch(name -> away.contains(name.put().key()));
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
