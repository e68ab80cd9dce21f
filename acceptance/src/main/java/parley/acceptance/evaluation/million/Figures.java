package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;

/** The results at one size. Each is printed as soon as it is known. For one thread. */
final class Figures {
  @FunctionalInterface
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private final int people;
  private final Progress progress;
  private final Map<String, Object> values = new LinkedHashMap<>();
  private boolean isComplete = true;

  Figures(int people, Progress progress) {
    this.people = people;
    this.progress = progress;
  }

  void note(String name, Object value) {
    values.put(name, value);
    progress.say(
        "%,d members: %s: %s",
        people, name, value instanceof Double number ? "%,.3f".formatted(number) : value);
  }

  void expect(String name, Object found, Object expected) {
    if (found.equals(expected)) {
      note(name, found);
    } else {
      fail(name, found + " instead of " + expected);
    }
  }

  /** Runs a step. If it throws, the failure becomes a row with this name. */
  void attempt(String name, Step step) throws InterruptedException {
    try {
      step.run();
    } catch (IOException | RuntimeException e) {
      fail(name, e.toString());
    }
  }

  void fail(String name, String why) {
    isComplete = false;
    note(name, "FAILED: " + why.replaceAll("[\\s|]+", " "));
  }

  boolean isComplete() {
    return isComplete;
  }

  Table against(Figures yardstick) {
    Table table = new Table("members", yardstick.people, people, "ratio");
    Set<String> names = new LinkedHashSet<>(values.keySet());
    names.addAll(yardstick.values.keySet());
    for (String name : names) {
      Object small = yardstick.values.getOrDefault(name, "");
      Object large = values.getOrDefault(name, "");
      table.row(
          name,
          small,
          large,
          small instanceof Number divisor && large instanceof Number dividend
              ? dividend.doubleValue() / divisor.doubleValue()
              : "");
    }
    return table;
  }
}
