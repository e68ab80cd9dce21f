package parley.common.host;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a timeline service is with copying the data of the other hosts. It reports this as its
 * state, in a line that people read and that the host's frontend parses.
 *
 * @param step a few words without a comma, such as "copying the log"
 * @param percent from 0 to 99
 * @param left an estimate in whole seconds; empty while there is none
 */
public record JoinProgress(String step, int percent, Optional<Duration> left) {
  private static final Pattern LINE =
      Pattern.compile(
          "joining: ([^,]+), (\\d{1,2}) % done(?:, about (?:(\\d{1,18}) min )?(\\d{1,2}) s left)?");

  /** Reads the result of {@link #line}. Returns empty for any other state of a process. */
  public static Optional<JoinProgress> parse(String state) {
    Matcher line = LINE.matcher(state);
    if (!line.matches()) {
      return Optional.empty();
    }
    long minutes = line.group(3) == null ? 0 : Long.parseLong(line.group(3));
    return Optional.of(
        new JoinProgress(
            line.group(1),
            Integer.parseInt(line.group(2)),
            Optional.ofNullable(line.group(4))
                .map(seconds -> Duration.ofMinutes(minutes).plusSeconds(Long.parseLong(seconds)))));
  }

  /** Returns, for example, "joining: copying the log, 40 % done, about 2 min 5 s left". */
  public String line() {
    return "joining: "
        + step
        + ", "
        + percent
        + " % done"
        + left.map(JoinProgress::words).orElse("");
  }

  private static String words(Duration time) {
    String minutes = time.toMinutes() == 0 ? "" : time.toMinutes() + " min ";
    return ", about " + minutes + time.toSecondsPart() + " s left";
  }
}
