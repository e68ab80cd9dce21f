package parley.client.cli.setup;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * Selects the state that comes back from a destination. {@code parley restore} checks the values.
 */
final class RestoreOptions {
  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Restore the last state up to this time, such as '2030-01-31 14:05'.")
  private String until;

  @Option(
      names = "--history",
      paramLabel = "ID",
      description = "The ID of the history or copy to restore, if the destination has several.")
  private String history;

  @Option(
      names = "--partial",
      description = "If files are damaged or missing, restore what is intact without asking.")
  private boolean partial;

  /** Returns whether the options ask for something other than the newest state. */
  boolean selectsState() {
    return until != null || history != null;
  }

  boolean hasHistory() {
    return history != null;
  }

  void setHistory(String chosen) {
    history = chosen;
  }

  List<String> arguments() {
    return Stream.of(
            until == null ? "" : "--until=" + until,
            history == null ? "" : "--history=" + history,
            partial ? "--partial" : "")
        .filter(word -> !word.isEmpty())
        .toList();
  }
}
