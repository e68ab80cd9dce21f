package parley.acceptance.evaluation.million;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;

/**
 * The results at one size. Each is printed as soon as it is known. Results with the same name are
 * repetitions. For one thread.
 */
final class Figures {
  @FunctionalInterface
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private final int people;
  private final Progress progress;
  private final ListMultimap<String, Object> values = LinkedListMultimap.create();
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
      List<Object> small = yardstick.values.get(name);
      List<Object> large = values.get(name);
      table.row(
          name,
          cell(small),
          cell(large),
          areNumbers(small) && areNumbers(large)
              ? Table.median(numbers(large)) / Table.median(numbers(small))
              : "");
    }
    return table;
  }

  /** Returns a table with a column for each of the named results. */
  static Table sideBySide(Map<String, Figures> columns) {
    Table table = new Table(Stream.concat(Stream.of(""), columns.keySet().stream()).toArray());
    Set<String> names = new LinkedHashSet<>();
    columns.values().forEach(column -> names.addAll(column.values.keySet()));
    for (String name : names) {
      Stream<Object> cells = columns.values().stream().map(column -> cell(column.values.get(name)));
      table.row(Stream.concat(Stream.of(name), cells).toArray());
    }
    return table;
  }

  private static Object cell(List<Object> repetitions) {
    if (repetitions.size() == 1) {
      return repetitions.get(0);
    }
    return areNumbers(repetitions)
        ? new Table.Spread(numbers(repetitions))
        : repetitions.stream().map(Object::toString).collect(Collectors.joining("; "));
  }

  private static boolean areNumbers(List<Object> repetitions) {
    return !repetitions.isEmpty() && repetitions.stream().allMatch(Number.class::isInstance);
  }

  private static List<Double> numbers(List<Object> repetitions) {
    return repetitions.stream().map(value -> ((Number) value).doubleValue()).toList();
  }
}
