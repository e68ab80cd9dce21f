package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.ParsedCalendar;
import parley.frontend.i18n.Language;
import parley.proto.v1.ListUpcomingResponse.Entry;

/** Gives extreme events to an independent parser. */
class CalendarFileTest {
  private final Entry.Builder entry = Entry.newBuilder();

  private Map<String, String> parsed(String text) throws Exception {
    entry.setTitle(text).getEventBuilder().setLocation(text).getStartTimeBuilder().setSeconds(60);
    Response file = newFile().subscribedAs(text).add(entry.build(), text).toResponse();
    return ParsedCalendar.events(new String(file.body(), UTF_8)).get(0);
  }

  private static CalendarFile newFile() {
    return new CalendarFile("https://talk.example", Language.ENGLISH);
  }

  static Stream<Arguments> awkwardTexts() {
    return Stream.concat(
        Stream.of(
            Arguments.of("a\u2028b\u2029c\u0085d\r\ne\rf\u000bg\fh", "a\nb\nc\nd\ne\nf\ng\nh"),
            Arguments.of("a\0b\tc\u001bd\u007fe\u009ff", "a b c d e f")),
        Stream.of(
                "a,b;c:d\"e\" ^n $1 \\n \\\\, \\",
                "\nEND:VEVENT\nEND:VCALENDAR\n x",
                "\u202ea\u200f\ufeff\ufffe\uffff",
                "é⚽, 🚗".repeat(40))
            .map(text -> Arguments.of(text, text)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("awkwardTexts")
  void textSurvivesAFoldAtAnyByte(String written, String read) throws Exception {
    for (String start = "x"; start.length() <= 75; start += "x") {
      assertThat(parsed(start + written))
          .containsEntry("SUMMARY", start + read)
          .containsEntry("LOCATION", start + read)
          .containsEntry("DESCRIPTION", start + read);
    }
  }

  @Test
  void theSequenceFitsASignedInteger() throws Exception {
    entry.setRevision(Integer.MAX_VALUE).setOwnAnswerVersion(Integer.MAX_VALUE);

    assertThat(parsed("Match")).containsEntry("SEQUENCE", "2147483647");
  }

  @Test
  void anEndInTheSecondOfTheStartIsLeftOut() throws Exception {
    entry.getEventBuilder().getEndTimeBuilder().setSeconds(60).setNanos(1_000_000);

    assertThat(parsed("Match")).containsKey("DTSTART").doesNotContainKey("DTEND");
  }

  @Test
  void anEmptyCalendarIsValidOnlyWithItsTimeZone() throws Exception {
    String file = new String(newFile().subscribedAs("").toResponse().body(), UTF_8);
    String bare = file.replaceAll("(?s)BEGIN:VTIMEZONE.*END:VTIMEZONE\r\n", "");

    assertThat(ParsedCalendar.events(file)).isEmpty();
    assertThatThrownBy(() -> ParsedCalendar.events(bare)).hasMessageContaining("component");
  }
}
