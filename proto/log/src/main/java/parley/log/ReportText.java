package parley.log;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a report, whose first line may name rules: "Breaks rules 1, 3." Older hosts and
 * clients know only the text, so they show the rules, too. The log stores that line: do not reword
 * it.
 *
 * @param rules rule numbers, from 1
 */
public record ReportText(List<Integer> rules, String comment) {
  private static final Pattern RULES =
      Pattern.compile("Breaks rules? ([1-9]\\d?(?:, [1-9]\\d?){0,29})\\.(?:\n|\\z)");

  public ReportText {
    rules = rules.stream().distinct().toList();
  }

  /** Splits a stored text. Without that line, all of it is the comment. */
  public static ReportText parse(String text) {
    Matcher line = RULES.matcher(text);
    return line.lookingAt()
        ? new ReportText(
            Stream.of(line.group(1).split(", ")).map(Integer::valueOf).toList(),
            text.substring(line.end()))
        : new ReportText(List.of(), text);
  }

  /** Returns the text to store. */
  public String format() {
    return rules.isEmpty()
        ? comment
        : "Breaks %s %s.\n%s"
            .formatted(
                rules.size() == 1 ? "rule" : "rules",
                rules.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                comment)
            .strip();
  }
}
