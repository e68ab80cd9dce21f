package parley.client.cli.community;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes times, numbers and settings in the same way for all commands of this package. */
final class Words {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private Words() {}

  /** Returns a time in this machine's zone. */
  static String of(Instant time) {
    return TIME.format(time.atZone(ZoneId.systemDefault()));
  }

  /** Returns a value as people type it. */
  static String of(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Returns a number with its noun, such as "2 links". */
  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Returns the end of a sentence that names a rule; empty for rule 0. */
  static String becauseOf(int rule) {
    return rule == 0 ? "" : " because of rule " + rule;
  }
}
