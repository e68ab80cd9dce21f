package parley.frontend.web;

import com.google.common.base.Utf8;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.proto.v1.ListUpcomingResponse.Entry;

/**
 * Writes the events of sign-up sheets as iCalendar (RFC 5545). It reads no clock, so the same
 * events give the same bytes.
 */
final class CalendarFile {
  private static final int LINE_BYTES_MAX = 75;
  private static final Pattern SPECIAL = Pattern.compile("[\\\\;,]");
  private static final Pattern LINE_BREAK = Pattern.compile("\\R");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final StringBuilder file = new StringBuilder();
  private final String origin;
  private final Language language;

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

  /** Returns the address of an event's post. */
  String link(Entry entry) {
    return origin + "/posts/" + entry.getIndex();
  }

  /** Adds an event that has a start time. */
  CalendarFile add(Entry entry, String description) {
    line("BEGIN:VEVENT");
    // Each host may have another address, so the time tells communities apart.
    line("UID:parley-" + entry.getIndex() + "-" + instant(entry.getCreateTime()).toEpochMilli());
    line("SEQUENCE:" + entry.getRevision());
    time("DTSTAMP", entry.getUpdateTime());
    time("DTSTART", entry.getEvent().getStartTime());
    if (entry.getEvent().hasEndTime()) {
      time("DTEND", entry.getEvent().getEndTime());
    }
    if (entry.getCancelled()) {
      line("STATUS:CANCELLED");
    }
    text("SUMMARY", summary(entry));
    text("DESCRIPTION", description);
    text("LOCATION", entry.getEvent().getLocation());
    line("URL:" + link(entry));
    line("END:VEVENT");
    return this;
  }

  /**
   * Adds an event for today and tomorrow that says that the address has ended. After an HTTP error,
   * apps would silently keep showing outdated times.
   */
  CalendarFile addEndNotice(long nowMs, boolean isTurnedOff) {
    LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(nowMs), ZoneOffset.UTC);
    line("BEGIN:VEVENT");
    line("UID:parley-ended-" + today);
    line("DTSTAMP:" + UTC.format(today.atStartOfDay(ZoneOffset.UTC)));
    line("DTSTART;VALUE=DATE:" + today.format(DateTimeFormatter.BASIC_ISO_DATE));
    line("DTEND;VALUE=DATE:" + today.plusDays(2).format(DateTimeFormatter.BASIC_ISO_DATE));
    line("TRANSP:TRANSPARENT");
    String link = origin + "/upcoming";
    if (isTurnedOff) {
      text("SUMMARY", "Parley: " + Text.of("Calendar addresses are turned off.").in(language));
      text("DESCRIPTION", link);
    } else {
      text("SUMMARY", Text.of("Your Parley calendar address has ended").in(language));
      text(
          "DESCRIPTION",
          Text.of("Remove this calendar. Your events are at {link}", link).in(language));
    }
    line("END:VEVENT");
    return this;
  }

  Response toResponse() {
    return Response.text("text/calendar; charset=utf-8", file + "END:VCALENDAR\r\n")
        .with(Web.POLICY, PictureRoutes.NOTHING);
  }

  /** Not every app shows the status, so the title also tells of a cancellation. */
  private String summary(Entry entry) {
    String title =
        entry.getTitle().isEmpty() ? Text.of("sheet|Sign-up").in(language) : entry.getTitle();
    if (entry.getCancelled()) {
      return Text.of("Cancelled: {title}", title).in(language);
    }
    return entry.getOwnChoicesCount() == 0
        ? title
        : title + " (" + String.join(" · ", entry.getOwnChoicesList()) + ")";
  }

  private static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }

  private void time(String name, Timestamp time) {
    line(name + ":" + UTC.format(instant(time)));
  }

  private void text(String name, String value) {
    if (!value.isEmpty()) {
      String escaped = SPECIAL.matcher(value).replaceAll("\\\\$0");
      line(name + ":" + LINE_BREAK.matcher(escaped).replaceAll("\\\\n"));
    }
  }

  /** Folds a long line between two characters. */
  private void line(String line) {
    int bytes = 0;
    for (int codePoint : CONTROL.matcher(line).replaceAll(" ").codePoints().toArray()) {
      int size = codePoint < 0x80 ? 1 : Utf8.encodedLength(Character.toString(codePoint));
      if (bytes + size > LINE_BYTES_MAX) {
        file.append("\r\n ");
        bytes = 1;
      }
      file.appendCodePoint(codePoint);
      bytes += size;
    }
    file.append("\r\n");
  }
}
