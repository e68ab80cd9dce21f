package parley.client.cli.community;

import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.client.cli.shared.UserError;
import parley.common.terminal.Utf8Input;

/**
 * Reads the rules of a community as people write them: one a line, with numbers, with bullets, or
 * with neither. After a number or a bullet, an indented line continues the rule above it. Blank
 * lines count for nothing. A missing number stands for a rule that was given up.
 */
final class RulesFile {

  /** Thirty rules of 500 characters take far less. */
  private static final long BYTES_MAX = 1 << 20;

  private static final Pattern NUMBERED = Pattern.compile("\\(?(\\d{1,3})[.):](?!\\d)(.*)");
  private static final Pattern BULLETED = Pattern.compile("[-*•–]\\h+(.*)");
  private static final Pattern INDENTED = Pattern.compile("\\h.*");

  /** Matches a line that looks blank, even if it has zero-width spaces or byte order marks. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\s\\p{Z}\\p{Cf}]*");

  private final Path file;
  private final List<String> rules = new ArrayList<>();
  private boolean isMarked;

  private RulesFile(Path file) {
    this.file = file;
  }

  /** Returns the rules; rule 1 comes first. A rule that was given up is empty. */
  static List<String> read(Path file) throws IOException, UserError {
    List<String> lines = text(file).lines().toList();
    RulesFile reader = new RulesFile(file);
    boolean hasNumbers = lines.stream().anyMatch(line -> NUMBERED.matcher(trim(line)).matches());
    for (int i = 0; i < lines.size(); i++) {
      reader.add(lines.get(i), i + 1, hasNumbers);
    }
    return List.copyOf(reader.rules);
  }

  private static String text(Path file) throws IOException, UserError {
    if (Files.isDirectory(file) || Files.size(file) > BYTES_MAX) {
      throw new UserError(file + " is no file with rules: use a text with one rule a line");
    }
    try {
      return Utf8Input.text(file);
    } catch (UnsupportedEncodingException e) {
      throw new UserError(file + ": " + e.getMessage(), e);
    }
  }

  private void add(String line, int lineNumber, boolean hasNumbers) throws UserError {
    if (!Utf8Input.isText(line)) {
      throw mistake(lineNumber, "this is not UTF-8 text; save the file as UTF-8");
    }
    String text = trim(line);
    Matcher numbered = NUMBERED.matcher(text);
    Matcher bulleted = BULLETED.matcher(text);
    if (INVISIBLE.matcher(text).matches()) {
      return;
    }
    if (numbered.matches()) {
      addNumbered(Integer.parseInt(numbered.group(1)), trim(numbered.group(2)), lineNumber);
    } else if (!hasNumbers && bulleted.matches()) {
      rules.add(bulleted.group(1));
      isMarked = true;
    } else if (isMarked && INDENTED.matcher(line).matches()) {
      rules.add(trim(rules.remove(rules.size() - 1) + " " + text));
    } else if (hasNumbers) {
      throw mistake(
          lineNumber, "this line has no number; give it one, or indent it to continue a rule");
    } else {
      rules.add(text);
    }
  }

  private void addNumbered(int number, String text, int lineNumber) throws UserError {
    if (number <= rules.size()) {
      throw mistake(
          lineNumber, "the number is %d; use %d or more".formatted(number, rules.size() + 1));
    }
    while (rules.size() < number - 1) {
      rules.add("");
    }
    rules.add(text);
    isMarked = true;
  }

  /** Word processors put tabs and no-break spaces behind numbers. */
  private static String trim(String text) {
    return text.replaceAll("\\h+", " ").strip();
  }

  private UserError mistake(int lineNumber, String what) {
    return new UserError("%s, line %d: %s".formatted(file, lineNumber, what));
  }
}
