package parley.frontend.web;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Ints;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import parley.frontend.cache.Memo;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ListUpcomingResponse.OwnPerson;
import parley.proto.v1.SeriesDate;

/**
 * Writes the events of sign-up sheets as iCalendar (RFC 5545). It reads no clock, so the same
 * events give the same bytes.
 */
final class CalendarFile {
  private static final int LINE_BYTES_MAX = 75;
  private static final Pattern LINE_BREAK = Pattern.compile("\\R");
  private static final CharMatcher CONTROL = CharMatcher.javaIsoControl();
  private static final CharMatcher SPECIAL =
      CharMatcher.anyOf("\\;,\u2028\u2029").or(CONTROL).precomputed();

  /** Leaves room for a member's answers between two revisions. */
  private static final long SEQUENCES_PER_REVISION = 1_000;

  private final StringBuilder file = new StringBuilder();
  private final String origin;
  private final Language language;
  private boolean hasEvents;

  CalendarFile(String origin, Language language) {
    this.origin = origin;
    this.language = language;
    line("BEGIN:VCALENDAR");
    line("VERSION:2.0");
    line("PRODID:-//Parley//Sign-up//EN");
  }

  /** Names a calendar to which apps subscribe, and asks them to read it hourly. Call it first. */
  CalendarFile subscribedAs(String name) {
    text("X-WR-CALNAME", name.isEmpty() ? "Parley" : name);
    line("REFRESH-INTERVAL;VALUE=DURATION:PT1H");
    line("X-PUBLISHED-TTL:PT1H");
    return this;
  }

  /** Returns the address of an event's post, or of the list that has it until it is posted. */
  String link(Entry entry) {
    return origin + (isPlanned(entry) ? "/upcoming" : "/posts/" + entry.getIndex());
  }

  private static boolean isPlanned(Entry entry) {
    return entry.hasSeries() && entry.getIndex() == 0;
  }

  /** All that the lines of an event in a member's calendar depend on. */
  record EventKey(Entry entry, String origin, Language language) {}

  /** Adds an event that links to its post, because some apps do not show an event's URL. */
  void addLinked(Entry entry, Memo<EventKey, String> known) {
    hasEvents = true;
    int start = file.length();
    String lines =
        known.get(
            new EventKey(entry, origin, language),
            any -> add(entry, link(entry)).file.substring(start));
    if (file.length() == start) {
      file.append(lines);
    }
  }

  /** Adds an event that has a start time. */
  CalendarFile add(Entry entry, String description) {
    // Each host may have another address, so the time tells communities apart.
    SeriesDate date = entry.getSeries();
    beginEvent(
        entry.hasSeries()
            ? date.getId()
                + "."
                + date.getNumber()
                + "-"
                + instant(date.getCreateTime()).toEpochMilli()
            : entry.getIndex() + "-" + instant(entry.getCreateTime()).toEpochMilli());
    version(entry);
    Timestamp start = entry.getEvent().getStartTime();
    Timestamp end = entry.getEvent().getEndTime();
    time("DTSTART", instant(start));
    // The format has no fractions of a second, and forbids an end that equals the start.
    if (end.getSeconds() > start.getSeconds()) {
      time("DTEND", instant(end));
    }
    if (entry.getCancelled()) {
      // Some apps hide a cancelled event.
      line(entry.getOnHold() ? "STATUS:TENTATIVE" : "STATUS:CANCELLED");
    }
    if (entry.getCancelled() || isDeclined(entry)) {
      line("TRANSP:TRANSPARENT");
    }
    text("SUMMARY", summary(entry));
    text("DESCRIPTION", description);
    text("LOCATION", entry.getEvent().getLocation());
    line("URL:" + link(entry));
    line("END:VEVENT");
    return this;
  }

  /**
   * Writes an event's version, which must grow whenever its text changes, or apps keep their copy.
   * So the text may depend only on what this counts, the sheet's revision and the member's answer
   * with her absences, and on what never changes, such as a group's name but not its display name.
   * Both counts come from the log, so all hosts agree. An example ({@code CalendarsTest}):
   *
   * <ol>
   *   <li>A new event has the sequence 1000. Calendars may still hold a lower revision.
   *   <li>Bob answers, which gives 1001 in his calendar, and withdraws, which gives 1002.
   *   <li>The event moves, which gives 2002. Its single file has no answer, and 2000, so it too
   *       replaces every copy with the old time.
   * </ol>
   *
   * <p>No index has the time of a withdrawal, and two changes can fall into one second. So each
   * change adds a second to the time of the post's last edit.
   */
  private void version(Entry entry) {
    long revisions = entry.getRevision() + 1L;
    long answers = entry.getOwnAnswerVersion();
    Instant changed = instant(entry.getUpdateTime()).plusSeconds(revisions + answers);
    long sequence = revisions * SEQUENCES_PER_REVISION + answers;
    if (isPlanned(entry)) {
      // A date of a series stays below the first version of its post.
      sequence = Math.min(entry.getRevision() + answers, SEQUENCES_PER_REVISION - 1);
      changed = instant(entry.getUpdateTime()).minusSeconds(SEQUENCES_PER_REVISION - sequence);
    }
    line("SEQUENCE:" + Ints.saturatedCast(sequence));
    time("DTSTAMP", changed);
    time("LAST-MODIFIED", changed);
  }

  /**
   * Options are free text, so only a "No" has a known meaning. A child may have a sibling who
   * comes.
   */
  private static boolean isDeclined(Entry entry) {
    return (entry.getOwnChoicesCount() > 0
            || entry.getOwnAwayList().stream().anyMatch(it -> it.getId() == 0))
        && entry.getOwnChoicesList().stream().allMatch(SheetText::declines);
  }

  /**
   * Adds an event for today and tomorrow that says that the address has ended. After an HTTP error,
   * apps would silently keep showing outdated times.
   */
  CalendarFile addEndNotice(long nowMs, boolean isTurnedOff) {
    String link = origin + "/upcoming";
    return isTurnedOff
        ? addNotice(
            "off-",
            nowMs,
            "Parley: " + Text.of("Calendar addresses are turned off.").in(language),
            link)
        : addNotice(
            "ended-",
            nowMs,
            Text.of("Your Parley calendar address has ended").in(language),
            Text.of("Remove this calendar. Your events are at {link}", link).in(language));
  }

  /** Does the same to say that a limit has left out events. */
  CalendarFile addLimitNotice(long nowMs) {
    return addNotice(
        "full-",
        nowMs,
        "Parley: " + Text.of("This calendar is too large to show all events.").in(language),
        origin + "/upcoming");
  }

  private CalendarFile addNotice(String id, long nowMs, String summary, String description) {
    LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(nowMs), ZoneOffset.UTC);
    beginEvent(id + today);
    time("DTSTAMP", today.atStartOfDay().toInstant(ZoneOffset.UTC));
    line("DTSTART;VALUE=DATE:" + today.format(DateTimeFormatter.BASIC_ISO_DATE));
    line("DTEND;VALUE=DATE:" + today.plusDays(2).format(DateTimeFormatter.BASIC_ISO_DATE));
    line("TRANSP:TRANSPARENT");
    text("SUMMARY", summary);
    text("DESCRIPTION", description);
    line("END:VEVENT");
    return this;
  }

  /** Ends the file. Call it once. */
  Response toResponse() {
    // A calendar needs a component (RFC 5545, 3.6), and apps do not show a time zone.
    if (!hasEvents) {
      line("BEGIN:VTIMEZONE");
      line("TZID:UTC");
      line("BEGIN:STANDARD");
      line("DTSTART:19700101T000000");
      line("TZOFFSETFROM:+0000");
      line("TZOFFSETTO:+0000");
      line("END:STANDARD");
      line("END:VTIMEZONE");
    }
    return Response.text("text/calendar; charset=utf-8", file + "END:VCALENDAR\r\n")
        .with(Web.POLICY, PictureRoutes.NOTHING);
  }

  /** Not every app shows the status, so the title also tells of a cancellation. */
  private String summary(Entry entry) {
    String subject =
        entry.getTitle().isEmpty() ? Text.of("sheet|Sign-up").in(language) : entry.getTitle();
    String title = entry.getGroup().isEmpty() ? subject : "[" + entry.getGroup() + "] " + subject;
    if (entry.getCancelled()) {
      return (entry.getOnHold()
              ? Text.of("On hold: {title}", title)
              : Text.of("Cancelled: {title}", title))
          .in(language);
    }
    Set<String> notes = new LinkedHashSet<>();
    for (OwnPerson person : entry.getOwnPeopleList()) {
      String waits = person.getWaits() ? " · " + Text.of("Waiting list").in(language) : "";
      notes.add(
          label(person.getId(), person.getName())
              + String.join(" · ", person.getChoicesList())
              + waits);
    }
    entry
        .getOwnAwayList()
        .forEach(it -> notes.add(label(it.getId(), it.getName()) + Text.of("Away").in(language)));
    return notes.isEmpty() ? title : title + " (" + String.join("; ", notes) + ")";
  }

  /** The member herself needs no name, and a removed one must not read as her. */
  private static String label(long person, String name) {
    return person == 0 ? "" : (name.isEmpty() ? "…" : name) + ": ";
  }

  private static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }

  private void beginEvent(String id) {
    hasEvents = true;
    line("BEGIN:VEVENT");
    line("UID:parley-" + id);
  }

  /** Writes the digits itself, because a formatter would take most of a calendar's time. */
  private void time(String name, Instant time) {
    LocalDateTime utc = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
    int day = utc.getYear() * 10_000 + utc.getMonthValue() * 100 + utc.getDayOfMonth();
    int clock = utc.getHour() * 10_000 + utc.getMinute() * 100 + utc.getSecond();
    file.append(name).append(':').append(day).append(1_000_000 + clock).append("Z\r\n");
    // The leading 1 has kept the hour's zeros.
    file.setCharAt(file.length() - "ThhmmssZ\r\n".length(), 'T');
  }

  private void text(String name, String value) {
    if (SPECIAL.matchesAnyOf(value)) {
      String escaped = value.replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,");
      line(name + ":" + CONTROL.replaceFrom(LINE_BREAK.matcher(escaped).replaceAll("\\\\n"), ' '));
    } else if (!value.isEmpty()) {
      line(name + ":" + value);
    }
  }

  /** Folds a long line between two characters. */
  private void line(String line) {
    int from = 0;
    // No character has more than three bytes, so most lines need no count.
    int end = 3 * line.length() > LINE_BYTES_MAX ? line.length() : 0;
    for (int at = 0, bytes = 0; at < end; at++) {
      char next = line.charAt(at);
      // The first half of a surrogate pair counts for both.
      int size =
          next < 0x80
              ? 1
              : next < 0x800
                  ? 2
                  : Character.isHighSurrogate(next) ? 4 : Character.isLowSurrogate(next) ? 0 : 3;
      if (bytes + size > LINE_BYTES_MAX) {
        file.append(line, from, at).append("\r\n ");
        from = at;
        bytes = 1;
      }
      bytes += size;
    }
    file.append(line.substring(from)).append("\r\n");
  }
}
