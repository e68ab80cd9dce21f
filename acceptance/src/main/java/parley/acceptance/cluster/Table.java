package parley.acceptance.cluster;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Figures in rows, as Markdown. For one thread. */
public final class Table {
  private static final int DIGITS = 3;

  private final List<Object[]> rows = new ArrayList<>();

  /** A cell that shows the median and the range of repetitions. Plots use the median. */
  public record Spread(Collection<Double> figures) {
    @Override
    public String toString() {
      double median = median(figures);
      double least = figures.stream().filter(Double::isFinite).min(Double::compare).orElse(median);
      return Double.isNaN(median) || figures.size() == 1
          ? show(median)
          : "%s (%s to %s)".formatted(show(median), show(least), show(worst(figures)));
    }
  }

  public Table(Object... columns) {
    row(columns);
    row((Object[]) "-".repeat(columns.length).split(""));
  }

  /** Adds a row; numbers with a fraction are shown with three significant digits. */
  public Table row(Object... cells) {
    rows.add(cells);
    return this;
  }

  /** The numbers of a column, from 0, in all rows that have this in their first one. */
  public List<Double> column(int column, Object first) {
    return rows.stream()
        .skip(2)
        .filter(row -> row[0].equals(first))
        .map(row -> number(row[column]))
        .toList();
  }

  /** The numbers of a column, from 0. */
  public List<Double> column(int column) {
    return rows.stream().skip(2).map(row -> number(row[column])).toList();
  }

  /** The figure in the middle, or between both; not a number if there is none. */
  public static double median(Collection<Double> figures) {
    double[] sorted =
        figures.stream()
            .mapToDouble(figure -> figure)
            .filter(figure -> !Double.isNaN(figure))
            .toArray();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    return sorted.length == 0 ? Double.NaN : (sorted[middle] + sorted[(sorted.length - 1) / 2]) / 2;
  }

  private static double number(Object cell) {
    return cell instanceof Spread spread ? median(spread.figures) : ((Number) cell).doubleValue();
  }

  /** The largest figure; not a number if there is none. */
  public static double worst(Collection<Double> figures) {
    return figures.stream()
        .mapToDouble(figure -> figure)
        .filter(figure -> !Double.isNaN(figure))
        .max()
        .orElse(Double.NaN);
  }

  private static String show(Object cell) {
    if (cell instanceof Double number) {
      return Double.isFinite(number) ? figure(number) : "–";
    }
    return cell instanceof Number whole
        ? String.format(Locale.ROOT, "%,d", whole.longValue())
        : cell.toString();
  }

  private static String figure(double number) {
    BigDecimal rounded = new BigDecimal(number).round(new MathContext(DIGITS));
    return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
  }

  @Override
  public String toString() {
    return rows.stream()
        .map(row ->
            Arrays.stream(row).map(Table::show).collect(Collectors.joining(" | ", "| ", " |")))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
