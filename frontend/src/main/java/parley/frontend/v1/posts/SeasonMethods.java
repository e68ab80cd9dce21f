package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import parley.frontend.call.InvalidInput;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.steps.Rpc;
import parley.log.EntryCodec;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.log.TokenScope;
import parley.proto.records.StoredAbsences;
import parley.proto.store.Absence;
import parley.proto.store.PollResults;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.v1.ListSeriesAnswersRequest;
import parley.proto.v1.ListSeriesAnswersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Series;
import parley.proto.v1.SetAbsenceRequest;

/** Answers the calls about the people of a series: who is away, and who has answered what. */
public record SeasonMethods(RandomGenerator random) {
  public static final List<Rpc<SeasonMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSetAbsenceMethod(),
                  "POST /v1/users/{user}/series/{id}/absences",
                  SeasonMethods::setAbsence)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getListSeriesAnswersMethod(),
                  "GET /v1/users/{user}/series/{id}/answers",
                  SeasonMethods::listAnswers)
              .seesGroups()
              .needs(TokenScope.READ_STATUSES));

  private static final OwnRecords.Type<StoredAbsences> ABSENCES =
      new OwnRecords.Type<>(RecordKind.ABSENCES, StoredAbsences.parser(), "absences in series");

  /** A page token has the date's number in its lowest digits, and before them an answer's index. */
  private static final int NUMBERS = 100;

  private Series setAbsence(Call call, SetAbsenceRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NewAnswer.check("person", request.getPerson());
    LocalDate first = SeriesMethods.day("first_day", request.getFirstDay());
    LocalDate last = SeriesMethods.day("last_day", request.getLastDay());
    PlannedSeries series = SeriesDates.find(call, user, request.getId());
    LocalDate today = series.local(call.services().time().nowMs()).toLocalDate();
    if (last.isBefore(first) || last.isBefore(today)) {
      throw new InvalidInput(
          "last_day",
          "the last day %s lies before the first day, or in the past: choose a later one"
              .formatted(last));
    }
    Range<Integer> days =
        Range.closedOpen(
            (int) Math.max(first.toEpochDay(), today.toEpochDay()), (int) last.toEpochDay() + 1);
    AnswerNames names = new AnswerNames(call, user, random);
    List<Long> inUse = Lists.transform(series.stored().getAbsencesList(), Absence::getPerson);
    long person = NewAnswer.idOf("person", request.getPerson(), series.rules(), names, inUse);
    if (request.getAway()) {
      call.requireFormat(EntryCodec.TRANSACTION_FORMAT);
      names.keepFor(call.asOf());
    }
    if (request.getAway() || inUse.contains(person)) {
      ABSENCES
          .open(call, user)
          .update(
              request.getId(),
              "first_day",
              old ->
                  with(
                      old.orElse(StoredAbsences.getDefaultInstance()),
                      person,
                      days,
                      request.getAway()));
    }
    return SeriesMethods.current(call, user, request.getId()).build();
  }

  private static StoredAbsences with(
      StoredAbsences old, long person, Range<Integer> days, boolean isAway) {
    List<Absence> all = new ArrayList<>();
    RangeSet<Integer> own = TreeRangeSet.create();
    for (Absence absence : old.getAbsencesList()) {
      if (absence.getPerson() == person) {
        own.add(Range.closedOpen(absence.getFirstDay(), absence.getLastDay() + 1));
      } else {
        all.add(absence);
      }
    }
    if (isAway) {
      own.add(days);
    } else {
      own.remove(days);
    }
    for (Range<Integer> range : own.asRanges()) {
      all.add(
          Absence.newBuilder()
              .setPerson(person)
              .setFirstDay(range.lowerEndpoint())
              .setLastDay(range.upperEndpoint() - 1)
              .build());
    }
    all.sort(Comparator.comparingInt(Absence::getFirstDay).thenComparingLong(Absence::getPerson));
    return all.equals(old.getAbsencesList())
        ? old
        : StoredAbsences.newBuilder().addAllAbsences(all).setVersion(old.getVersion() + 1).build();
  }

  private ListSeriesAnswersResponse listAnswers(Call call, ListSeriesAnswersRequest request) {
    NamedUser user = call.user("user", request.getUser());
    long position = SheetMethods.position(request.getPageToken());
    SeriesDates all = SeriesDates.read(call, SeriesDates.find(call, user, request.getId()));
    SheetReply away = readAbsences(call, all.series());
    var page = ListSeriesAnswersResponse.newBuilder().setSeesNames(!away.getForbidden());
    long nowMs = call.services().time().nowMs();
    long from = position / NUMBERS;
    int bytes = 0;
    for (Occurrence date : all.dates().tailMap((int) (position % NUMBERS)).values()) {
      Tally post = all.posts().get(date.number());
      if (date.cutOff()
          || post == null && date.isOn() && all.series().millis(date.start()) <= nowMs) {
        continue;
      } else if (bytes > PageSize.BYTES_MAX) {
        return page.setNextPageToken(Integer.toString(date.number())).build();
      }
      var column = page.addColumnsBuilder().setDate(all.encode(call, date));
      for (SheetReply.Row row : from == 0 ? away.getRowsList() : List.<SheetReply.Row>of()) {
        List<Absence> people =
            SeriesRecords.on((int) date.start().toLocalDate().toEpochDay(), row.getAbsencesList());
        if (!people.isEmpty()) {
          column
              .addAwayBuilder()
              .setUser(row.getUser())
              .setDisplayName(row.getDisplayName())
              .addAllPeople(Lists.transform(people, SheetMapping::person));
        }
      }
      if (post != null && post.results().getVoters() > 0) {
        SheetReply answers = readAnswers(call, user, post, from, !away.getForbidden());
        var sheet = post.encode(call, user.name()).getSheet();
        answers.getRowsList().forEach(row -> column.addAnswers(SheetMapping.encode(row, sheet)));
        if (answers.getNext() != 0) {
          return page.setNextPageToken(Long.toString(answers.getNext() * NUMBERS + date.number()))
              .build();
        }
      }
      from = 0;
      bytes += column.build().getSerializedSize();
    }
    return page.build();
  }

  private static SheetReply readAbsences(Call call, PlannedSeries series) {
    call.requireFormat(EntryCodec.TRANSACTION_FORMAT);
    var which =
        SheetRequest.newBuilder()
            .setPart(SheetRequest.Part.ABSENCES)
            .setIndex(series.stored().getKey())
            .setGroup(series.group().id())
            .setLimit(PageSize.MAX);
    SheetReply.Builder all = SheetReply.newBuilder();
    do {
      all.clearNextName().mergeFrom(call.ask(Lookup.sheets(which)));
      which.setAfterName(all.getNextName());
    } while (!all.getNextName().isEmpty());
    return all.build();
  }

  /** A reader who may not see the names gets her own answer. */
  private static SheetReply readAnswers(
      Call call, NamedUser user, Tally post, long from, boolean seesNames) {
    PollResults results = post.results();
    if (seesNames) {
      return call.ask(
          Lookup.sheet(post.post().index(), SheetRequest.Part.ANSWERS, from, PageSize.MAX));
    }
    SheetReply.Builder own = SheetReply.newBuilder();
    if (results.getOwnAnswer() != 0) {
      own.addRowsBuilder()
          .setUser(user.name())
          .setIndex(results.getOwnAnswer())
          .setBy(results.getOwnAnswerBy())
          .setRevision(results.getOwnRevision())
          .addAllChoices(results.getOwnChoicesList())
          .addAllClaims(results.getOwnClaimsList());
    }
    return own.build();
  }
}
