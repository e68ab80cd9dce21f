package parley.acceptance.scenarios;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import parley.acceptance.cluster.Table;

/** Shows the costs of faults, in a row for each kind. For one thread. */
final class CostTable {
  private static final List<ToDoubleFunction<Measurement>> FIGURES =
      List.of(
          Measurement::quietPause,
          Measurement::pause,
          Measurement::quietLibraryPause,
          Measurement::libraryPause,
          Measurement::back);

  private final Map<String, List<Measurement>> rows = new LinkedHashMap<>();
  private final Map<String, String> remarks = new LinkedHashMap<>();

  void add(String row, Measurement repetition) {
    rows.computeIfAbsent(row, r -> new ArrayList<>()).add(repetition);
  }

  /** Says something at the end of a row, which may have no repetition. */
  void remark(String row, String words) {
    rows.putIfAbsent(row, new ArrayList<>());
    remarks.put(row, words);
  }

  @Override
  public String toString() {
    Table table =
        new Table(
            "seconds: median (range)",
            "n",
            "pause without",
            "pause with",
            "library without",
            "library with",
            "back",
            "");
    rows.forEach((name, all) -> {
      List<Object> row = new ArrayList<>(List.of(name, all.size()));
      FIGURES.forEach(
          figure -> row.add(new Table.Spread(all.stream().map(figure::applyAsDouble).toList())));
      row.add(remarks.getOrDefault(name, ""));
      table.row(row.toArray());
    });
    return table.toString();
  }
}
