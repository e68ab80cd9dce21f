package parley.frontend.v1.pages;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.i18n.SheetNotice;
import parley.log.Command;
import parley.log.More;
import parley.log.Poll;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.v1.NewPoll;
import parley.proto.v1.NewSheet;
import parley.proto.v1.Sheet.Event;
import parley.proto.v1.Sheet.Names;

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
    if (sheet.getNames() != Names.AUTHOR && sheet.getNames() != Names.READERS) {
      throw PollMapping.invalid(field + ".names", "say who sees the names: AUTHOR or READERS");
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
    for (int places : sheet.getPlacesList()) {
      if (places < 0 || places > Command.Answer.PER_SHEET_MAX) {
        throw PollMapping.invalid(
            field + ".places",
            "an option can't have {} places: use 1 to {}, or 0 for any number",
            places,
            Command.Answer.PER_SHEET_MAX);
      }
    }
    check(field + ".event", sheet.getEvent());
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
    int chars = event.getLocation().codePointCount(0, event.getLocation().length());
    if (chars > Poll.LOCATION_CHARS_MAX) {
      throw PollMapping.invalid(
          field + ".location",
          "the location has {} characters: use at most {}",
          chars,
          Poll.LOCATION_CHARS_MAX);
    }
    InputRules.checkOneLine(field + ".location", event.getLocation());
  }

  private static long millis(Timestamp time) {
    return Timestamps.isValid(time) ? Timestamps.toMillis(time) : 0;
  }

  static Sheet start(NewPoll poll) {
    NewSheet sheet = poll.getSheet();
    return Sheet.newBuilder()
        .setNamesShared(sheet.getNames() == Names.READERS)
        .addAllPlaces(
            sheet.getPlacesCount() == 0
                ? Collections.nCopies(poll.getOptionsCount(), 0)
                : sheet.getPlacesList())
        .setEvent(decode(sheet.getEvent()))
        .build();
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
      poll.getOptionsBuilder(i).setPlaces(sheet.getPlaces(i));
    }
    poll.setEnded(sheet.getEndedEarly())
        .getSheetBuilder()
        .setNames(sheet.getNamesShared() ? Names.READERS : Names.AUTHOR)
        .setNotice(SheetNotice.of(sheet.getNamesShared(), language))
        .setRevision(sheet.getRevision());
    Sheet.Event event = sheet.getEvent();
    if (event.getSerializedSize() > 0) {
      Event.Builder encoded =
          poll.getSheetBuilder()
              .getEventBuilder()
              .setLocation(event.getLocation())
              .setTimeZone(event.getTimeZone());
      PostMapping.timeIfAny(event.getStartMs()).ifPresent(encoded::setStartTime);
      PostMapping.timeIfAny(event.getEndMs()).ifPresent(encoded::setEndTime);
    }
  }

  static void addResults(
      PollResults results, boolean withOwn, long nowMs, parley.proto.v1.Poll.Builder poll) {
    var sheet = poll.getSheetBuilder();
    // Hosts close only the sheets that they have in memory, and not always at once.
    boolean isOver =
        nowMs >= Poll.closesMs(millis(poll.getEndTime()), decode(sheet.getEvent())) + Poll.GRACE_MS;
    sheet
        .setIsFinal(results.getClosed() || isOver)
        .setOwnAnswer(withOwn ? results.getOwnAnswer() : 0);
    if (withOwn) {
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
