package parley.client.cli;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.Receipts;
import parley.client.v1.ParleyException;
import parley.common.terminal.Utf8Input;

/** The words at the end of a command that writes a text. A single dash names standard input. */
record TypedText(List<String> words) {

  /** Line ends of Windows. They remain if a script splits a file into arguments. */
  private static final Pattern CARRIAGE_RETURNS = Pattern.compile("\\r+(?=\\n|\\z)");

  /** Receives the lines of standard input. */
  interface LineConsumer {
    /**
     * @param which names the line for people, such as "line 5"
     */
    void accept(String line, String which) throws InterruptedException, ParleyException;
  }

  boolean isMissing() {
    return words.isEmpty();
  }

  boolean namesInput() {
    return words.equals(List.of("-"));
  }

  String joined() {
    return CARRIAGE_RETURNS.matcher(String.join(" ", words)).replaceAll("");
  }

  /** Reads standard input to its end. Skips blank lines, but counts them. */
  static void forEachLine(LineConsumer consumer)
      throws IOException, InterruptedException, ParleyException {
    LineQueue lines = new LineQueue(Utf8Input.reader(System.in));
    long number = 1;
    for (String line = lines.next(); line != null; line = lines.next()) {
      if (!Receipts.isBlank(line)) {
        consumer.accept(line, "line " + number);
      }
      number++;
    }
  }
}
