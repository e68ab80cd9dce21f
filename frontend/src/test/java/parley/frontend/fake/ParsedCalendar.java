package parley.frontend.fake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.fortuna.ical4j.data.CalendarBuilder;
import net.fortuna.ical4j.data.ParserException;
import net.fortuna.ical4j.model.Calendar;
import net.fortuna.ical4j.model.Component;
import net.fortuna.ical4j.model.Property;

/** Reads iCalendar with ical4j, whose defaults are strict, and download no time zones. */
public final class ParsedCalendar {
  private ParsedCalendar() {}

  /** Asserts that a file is valid, and returns the properties of each event by name. */
  public static List<Map<String, String>> events(String file) throws IOException, ParserException {
    // The parser tolerates long lines and control characters.
    assertThat(file.split("\r\n", -1))
        .allMatch(line -> line.getBytes(UTF_8).length <= 75)
        .allMatch(line -> line.matches("[^\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}]*"))
        .endsWith("END:VCALENDAR", "");
    Calendar calendar = new CalendarBuilder().build(new StringReader(file));
    assertThat(calendar.validate().getEntries()).as(file).isEmpty();
    return calendar.getComponents(Component.VEVENT).stream()
        .map(event ->
            event.getProperties().stream()
                .collect(Collectors.toMap(Property::getName, Property::getValue)))
        .toList();
  }
}
