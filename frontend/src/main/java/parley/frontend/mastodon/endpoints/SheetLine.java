package parley.frontend.mastodon.endpoints;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.proto.v1.NewPoll;
import parley.proto.v1.NewSheet;
import parley.proto.v1.Poll;
import parley.proto.v1.Sheet;

/**
 * The line of a {@link RedraftText} that keeps a sign-up sheet from becoming an anonymous poll.
 * Example: {@code [parley:sign-up readers; places 3 0; from 2027-01-23T10:00 Europe/Berlin; at
 * Gym]}. That of a scheduled post also has its end, because apps move such a post by sending it
 * again with the same duration.
 */
final class SheetLine {
  static final String START = "[parley:sign-up ";

  private static final Pattern FORM =
      Pattern.compile(
          Pattern.quote(START)
              + "(?<names>author|organizers|readers)"
              + "(?:; places(?<places>(?: [0-9]{1,9}){1,99}))?"
              + "(?<several>; several people)?(?<quiet>; no reminder)?"
              + "(?:; from (?<start>\\S++)(?: to (?<end>\\S++))? (?<zone>[\\w/+-]++))?"
              + "(?:; open until (?<until>\\S++) (?<untilZone>[\\w/+-]++))?"
              + "(?:; at (?<location>.+))?]",
          Pattern.DOTALL);
  private static final Text MALFORMED =
      Text.of(
          "The sign-up’s line in brackets isn’t valid. Correct it, or delete it to post an"
              + " anonymous poll.");

  private SheetLine() {}

  static String of(Poll poll, boolean isInGroup, boolean isScheduled) {
    StringBuilder line = new StringBuilder(START);
    line.append(poll.getSheet().getNames().name().toLowerCase(Locale.ROOT));
    if (poll.getOptionsList().stream().anyMatch(option -> option.getPlaces() > 0)) {
      line.append("; places");
      poll.getOptionsList().forEach(option -> line.append(' ').append(option.getPlaces()));
    }
    if (poll.getSheet().getSeveralPeople()) {
      line.append("; several people");
    }
    if (isInGroup && poll.getSheet().getWaitingList() && !poll.getSheet().getReminds()) {
      line.append("; no reminder");
    }
    Sheet.Event event = poll.getSheet().getEvent();
    if (event.hasStartTime()) {
      line.append("; from ").append(SheetText.local(event.getStartTime(), event));
      if (event.hasEndTime()) {
        line.append(" to ").append(SheetText.local(event.getEndTime(), event));
      }
      line.append(' ').append(SheetText.zone(event));
    }
    if (isScheduled && !parley.log.Poll.isDraft(Timestamps.toMillis(poll.getEndTime()))) {
      line.append("; open until ").append(SheetText.local(poll.getEndTime(), event));
      line.append(' ').append(SheetText.zone(event));
    }
    if (!event.getLocation().isEmpty()) {
      line.append("; at ").append(event.getLocation());
    }
    return line.append(']').toString();
  }

  /** Makes a poll the sheet of a line. An end in the line overrides the app's duration. */
  static void parse(String line, NewPoll.Builder poll) {
    Matcher form = FORM.matcher(line);
    if (!form.matches()) {
      throw AppErrors.impossible(MALFORMED);
    }
    NewSheet.Builder sheet = NewSheet.newBuilder();
    sheet.setNames(Sheet.Names.valueOf(form.group("names").toUpperCase(Locale.ROOT)));
    sheet
        .setSeveralPeople(form.group("several") != null)
        .setNoReminder(form.group("quiet") != null);
    Splitter.on(' ')
        .omitEmptyStrings()
        .split(Strings.nullToEmpty(form.group("places")))
        .forEach(places -> sheet.addPlaces(Integer.parseInt(places)));
    var event = sheet.getEventBuilder().setLocation(Strings.nullToEmpty(form.group("location")));
    if (form.group("start") != null) {
      event.setStartTime(time(form, "start", "zone")).setTimeZone(form.group("zone"));
    }
    if (form.group("end") != null) {
      event.setEndTime(time(form, "end", "zone"));
    }
    if (form.group("until") != null) {
      sheet.setEndTime(time(form, "until", "untilZone"));
      poll.setDurationSeconds(Math.toIntExact(parley.log.Poll.SHEET_DURATION_MAX.toSeconds()));
    }
    poll.setSheet(sheet);
  }

  private static Timestamp time(Matcher form, String part, String zone) {
    try {
      var time = LocalDateTime.parse(form.group(part)).atZone(ZoneId.of(form.group(zone)));
      return Timestamp.newBuilder().setSeconds(time.toEpochSecond()).build();
    } catch (DateTimeException e) {
      throw AppErrors.impossible(MALFORMED);
    }
  }
}
