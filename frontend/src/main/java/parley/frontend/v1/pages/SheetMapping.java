package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.log.Command;
import parley.log.More;
import parley.log.Poll;
import parley.proto.store.Absence;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.store.SheetClaim;
import parley.proto.store.SheetReply;
import parley.proto.v1.ListSheetAnswersResponse.Answer;
import parley.proto.v1.NewPoll;
import parley.proto.v1.NewSheet;
import parley.proto.v1.SeriesDate;
import parley.proto.v1.Sheet.Change;
import parley.proto.v1.Sheet.Event;
import parley.proto.v1.Sheet.Names;
import parley.proto.v1.Sheet.Person;
import parley.proto.v1.SheetOrBuilder;

/**
 * Converts what a sign-up sheet adds to a poll between {@code parley.v1} and the log. Stateless.
 */
public final class SheetMapping {
  /** The least cluster time between two reminders. */
  public static final Duration REMINDER_PAUSE = Duration.ofDays(1);

  private static final Set<String> ZONES = ZoneId.getAvailableZoneIds();

  private SheetMapping() {}

  static void check(String field, NewPoll poll) {
    NewSheet sheet = poll.getSheet();
    if (sheet.getNames() == Names.NAMES_UNSPECIFIED || sheet.getNames() == Names.UNRECOGNIZED) {
      throw PollMapping.invalid(
          field + ".names", "say who sees the names: AUTHOR, ORGANIZERS or READERS");
    }
    if (poll.getHideTotals()) {
      throw PollMapping.invalid(field, "a sheet shows its totals: leave out 'hide_totals'");
    }
    if (sheet.getPlacesCount() != 0 && sheet.getPlacesCount() != poll.getOptionsCount()) {
      throw PollMapping.invalid(
          field + ".places",
          "{} options have {} numbers of places: give one for each",
          poll.getOptionsCount(),
          sheet.getPlacesCount());
    }
    if (sheet.hasEndTime() && millis(sheet.getEndTime()) <= 0) {
      throw PollMapping.invalid(field + ".end_time", "the sign-up must end between 1970 and 9999");
    }
    checkPlaces(field + ".places", sheet.getPlacesList());
    check(field + ".event", sheet.getEvent());
  }

  /** Validates the places of all options, or throws {@link InvalidInput}. */
  public static void checkPlaces(String field, List<Integer> all) {
    for (int places : all) {
      if (places < 0 || places > Command.Answer.PER_SHEET_MAX) {
        throw PollMapping.invalid(
            field,
            "an option can't have {} places: use 1 to {}, or 0 for any number",
            places,
            Command.Answer.PER_SHEET_MAX);
      }
    }
  }

  /** Validates the event at a path of a request, or throws {@link InvalidInput}. */
  public static void check(String field, Event event) {
    long startMs = millis(event.getStartTime());
    if (event.hasStartTime() && startMs <= 0) {
      throw PollMapping.invalid(
          field + ".start_time", "the event must start between 1970 and 9999");
    }
    if (event.hasEndTime() && (startMs == 0 || millis(event.getEndTime()) <= startMs)) {
      throw PollMapping.invalid(field + ".end_time", "the event's end needs an earlier start");
    }
    checkLocation(field + ".location", event.getLocation());
  }

  /** Validates the location of an event, or throws {@link InvalidInput}. */
  public static void checkLocation(String field, String location) {
    int chars = location.codePointCount(0, location.length());
    int charsMax =
        SheetText.isWebAddress(location.strip()) ? Poll.ADDRESS_CHARS_MAX : Poll.LOCATION_CHARS_MAX;
    if (chars > charsMax) {
      throw PollMapping.invalid(
          field, "the location has {} characters: use at most {}", chars, charsMax);
    }
    InputRules.checkOneLine(field, location);
  }

  /** Returns a time in milliseconds since 1970; 0 if it is absent or invalid. */
  public static long millis(Timestamp time) {
    return Timestamps.isValid(time) ? Timestamps.toMillis(time) : 0;
  }

  static Sheet start(NewPoll poll) {
    NewSheet sheet = poll.getSheet();
    return Sheet.newBuilder()
        .setNamesShared(sheet.getNames() == Names.READERS)
        .setManagersSeeNames(sheet.getNames() == Names.ORGANIZERS)
        .addAllPlaces(
            sheet.getPlacesCount() == 0
                ? Collections.nCopies(poll.getOptionsCount(), 0)
                : sheet.getPlacesList())
        .setEvent(decode(sheet.getEvent()))
        .build();
  }

  /** Adds the rules of a new sheet. */
  public static Sheet.Builder addRules(Sheet.Builder sheet, NewSheet wanted, boolean isInGroup) {
    return sheet
        .setWaitingList(true)
        .setSeveralPeople(wanted.getSeveralPeople())
        .setReminds(isInGroup && !wanted.getNoReminder());
  }

  /** Converts a valid event. A browser may know a newer zone than this JDK, so that is no error. */
  public static Sheet.Event decode(Event event) {
    boolean hasZone = event.hasStartTime() && ZONES.contains(event.getTimeZone());
    return Sheet.Event.newBuilder()
        .setStartMs(millis(event.getStartTime()))
        .setEndMs(millis(event.getEndTime()))
        .setLocation(event.getLocation().strip())
        .setTimeZone(hasZone ? event.getTimeZone() : "")
        .build();
  }

  static void encode(Sheet sheet, String language, parley.proto.v1.Poll.Builder poll) {
    for (int i = 0; i < sheet.getPlacesCount(); i++) {
      poll.getOptionsBuilder(i)
          .setPlaces(sheet.getPlaces(i))
          .setDeclines(SheetText.declines(poll.getOptions(i).getText()));
    }
    poll.setEnded(sheet.getEndedEarly())
        .getSheetBuilder()
        .setNames(names(sheet))
        .setCancelled(sheet.getCancelled())
        .setEndedEarly(sheet.getEndedEarly())
        .addAllChanges(Lists.transform(sheet.getChangesList(), SheetMapping::encode))
        .setNotice(SheetNotice.of(names(sheet), language))
        .setWaitingList(sheet.getWaitingList())
        .setSeveralPeople(sheet.getSeveralPeople())
        .setReminds(sheet.getReminds())
        .setRevision(sheet.getRevision());
    if (sheet.hasSeries()) {
      poll.getSheetBuilder().setSeries(encode(sheet.getSeries()));
    }
    if (sheet.getEvent().getSerializedSize() > 0) {
      poll.getSheetBuilder().setEvent(encode(sheet.getEvent()));
    }
  }

  public static SeriesDate encode(Sheet.SeriesDate date) {
    return SeriesDate.newBuilder()
        .setId(date.getId())
        .setNumber(date.getNumber())
        .setCreateTime(PostMapping.time(date.getCreatedMs()))
        .build();
  }

  /** Groups the choices of an answer by person, in the order in which each first appears. */
  public static List<Person> people(List<SheetClaim> claims) {
    Map<Long, Person.Builder> people = new LinkedHashMap<>();
    for (SheetClaim claim : claims) {
      Person.Builder person =
          people.computeIfAbsent(
              claim.getPerson(), id -> Person.newBuilder().setId(id).setName(claim.getName()));
      if (claim.getWaits()) {
        person.addWaitingBuilder().setOption(claim.getOption()).setPosition(claim.getPosition());
      } else {
        person.addChoices(claim.getOption());
      }
    }
    return people.values().stream().map(Person.Builder::build).toList();
  }

  /** Returns who is away. */
  public static Person person(Absence absence) {
    return Person.newBuilder().setId(absence.getPerson()).setName(absence.getName()).build();
  }

  /** Converts a row of names. */
  public static Answer.Builder encode(SheetReply.Row row, SheetOrBuilder sheet) {
    Answer.Builder answer =
        Answer.newBuilder()
            .setUser(row.getUser())
            .setDisplayName(row.getDisplayName())
            .addAllChoices(row.getChoicesList())
            .setIndex(row.getIndex())
            .setBy(row.getBy())
            .addAllPeople(people(row.getClaimsList()))
            .addAllAway(Lists.transform(row.getAbsencesList(), SheetMapping::person))
            .setOutdated(isOutdated(sheet, row.getRevision(), options(row.getClaimsList())));
    PostMapping.timeIfAny(row.getTimeMs()).ifPresent(answer::setTime);
    return answer;
  }

  /** Returns the options of these choices, including those that wait. */
  public static List<Integer> options(List<SheetClaim> claims) {
    return claims.stream().map(SheetClaim::getOption).distinct().sorted().toList();
  }

  public static Event encode(Sheet.Event event) {
    Event.Builder encoded =
        Event.newBuilder().setLocation(event.getLocation()).setTimeZone(event.getTimeZone());
    PostMapping.timeIfAny(event.getStartMs()).ifPresent(encoded::setStartTime);
    PostMapping.timeIfAny(event.getEndMs()).ifPresent(encoded::setEndTime);
    return encoded.build();
  }

  private static Change encode(Sheet.Change change) {
    Change.Builder encoded =
        Change.newBuilder()
            .setKindValue(change.getKindValue())
            .setOption(change.getOption())
            .setRevision(change.getRevision())
            .setBy(change.getBy())
            .setTime(PostMapping.time(change.getTimeMs()))
            .setOldText(change.getOldText())
            .setOldPlaces(change.getOldPlaces());
    PostMapping.timeIfAny(change.getOldEndsMs()).ifPresent(encoded::setOldEndTime);
    return (change.hasOldEvent() ? encoded.setOldEvent(encode(change.getOldEvent())) : encoded)
        .build();
  }

  public static Names names(Sheet sheet) {
    if (sheet.getNamesShared()) {
      return Names.READERS;
    }
    return sheet.getManagersSeeNames() ? Names.ORGANIZERS : Names.AUTHOR;
  }

  /**
   * Returns whether an answer to this revision predates a move of the event, or a new wording of
   * the text or of its choices.
   */
  public static boolean isOutdated(SheetOrBuilder sheet, int revision, List<Integer> choices) {
    return !choices.isEmpty()
        && sheet.getChangesList().stream()
            .filter(change -> change.getRevision() > revision)
            .anyMatch(change ->
                isMove(change)
                    || change.getKind() == Change.Kind.TEXT_REWORDED
                    || change.getKind() == Change.Kind.OPTION_REWORDED
                        && choices.contains(change.getOption()));
  }

  /** Returns whether a change gives the event another time or location. */
  public static boolean isMove(Change change) {
    return change.getKind() == Change.Kind.TIME || change.getKind() == Change.Kind.LOCATION;
  }

  /** Also asks the clock, because hosts close only the sheets in memory, and not always at once. */
  public static boolean isFinal(PollResults results, long endsMs, Sheet.Event event, long nowMs) {
    return results.getClosed() || nowMs >= Poll.closesMs(endsMs, event) + Poll.GRACE_MS;
  }

  static void addResults(
      PollResults results, boolean withOwn, long nowMs, parley.proto.v1.Poll.Builder poll) {
    for (int i = 0; i < Math.min(poll.getOptionsCount(), results.getWaitingCount()); i++) {
      poll.getOptionsBuilder(i).setWaitingCount(results.getWaiting(i));
    }
    var sheet = poll.getSheetBuilder();
    sheet
        .setIsFinal(isFinal(results, millis(poll.getEndTime()), decode(sheet.getEvent()), nowMs))
        .setCorrectable(true);
    if (withOwn) {
      boolean isBeforeEvent =
          !sheet.getIsFinal()
              && !sheet.getCancelled()
              && nowMs < millis(sheet.getEvent().getStartTime());
      sheet
          .setOwnAnswer(results.getOwnAnswer())
          .setOwnAnswerBy(results.getOwnAnswerBy())
          .setOwnRevision(results.getOwnRevision())
          .setOwnAnswerOutdated(
              isOutdated(sheet, results.getOwnRevision(), options(results.getOwnClaimsList())))
          .addAllOwnPeople(people(results.getOwnClaimsList()))
          .setMayWithdraw(results.getOwnAnswer() != 0 && (!poll.getEnded() || isBeforeEvent))
          .setOrganizes(results.getOrganizes())
          .setManagesAnswers(results.getManagesAnswers());
      results.getOwnAbsencesList().stream()
          .filter(it ->
              sheet.getOwnPeopleList().stream().noneMatch(one -> one.getId() == it.getPerson()))
          .forEach(it -> sheet.addOwnAway(person(it)));
      nextReminderMs(results, nowMs).map(PostMapping::time).ifPresent(sheet::setNextReminderTime);
    }
  }

  /** Returns the cluster time from which the author may remind again; empty if she may now. */
  public static Optional<Long> nextReminderMs(PollResults results, long nowMs) {
    return Optional.of(results.getRemindedMs() + REMINDER_PAUSE.toMillis())
        .filter(nextMs -> results.getReminder() != 0 && nextMs > nowMs);
  }

  /** Returns the new text for a post with these additions, without its notice. */
  public static String withoutNotice(String text, More more) {
    return more.poll()
        .map(poll -> SheetNotice.removeFromDraft(text, PollMapping.encode(poll, more.language())))
        .orElse(text);
  }
}
