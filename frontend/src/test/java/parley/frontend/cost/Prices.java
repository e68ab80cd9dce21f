package parley.frontend.cost;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.common.base.Ascii;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.math.Quantiles;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import org.slf4j.LoggerFactory;
import parley.frontend.cost.PriceRun.Price;
import parley.frontend.cost.Row.Option;
import parley.frontend.fake.FakeStore;

/**
 * Prints the CPU time of every call, Mastodon route and background task in home pages, at a usual
 * size and at ten times that. The rows are ordered by the larger price times their likely
 * frequency. {@code make prices} runs it.
 *
 * <p>A {@link School} gets the rows of {@code prices.txt}, and a {@link Population} those of {@code
 * requests.txt}. Each turn begins with new communities, so that writes are measured in warm code.
 */
public final class Prices {
  private static final int USUAL = 300;
  private static final int LARGE = 10 * USUAL;

  /** Of a row that states none: once a month. */
  private static final double DAILY = 0.03;

  /** A read may cost so many home pages for each 40 KB that it returns. */
  private static final double BUDGET = 4;

  private static final double BUDGET_BYTES = 40_000;

  private record Key(String name, double daily, boolean isRead) {}

  private final ListMultimap<Key, Price> usual = ArrayListMultimap.create();
  private final ListMultimap<Key, Price> large = ArrayListMultimap.create();
  private final Key home;

  private Prices() throws IOException {
    home = key(Row.read("prices.txt").get(0));
  }

  /** The property {@code turns} gives the number of measured turns, of which medians count. */
  public static void main(String[] arguments) throws IOException {
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
    Prices prices = new Prices();
    turn(USUAL, ArrayListMultimap.create()); // Warms up.
    for (int turn = 0; turn < Integer.getInteger("turns", 3); turn++) {
      turn(USUAL, prices.usual);
      turn(LARGE, prices.large);
    }
    prices.print();
  }

  private static void turn(int size, ListMultimap<Key, Price> into) throws IOException {
    play("prices.txt", School::fill, size, into);
    // In a larger one, rows that scan reach their limits.
    play("requests.txt", Population::fill, Math.min(size, RequestCostTest.LARGE), into);
  }

  private static void play(
      String file,
      BiFunction<FakeStore, Integer, Map<String, String>> fill,
      int size,
      ListMultimap<Key, Price> into)
      throws IOException {
    try (PriceRun run = new PriceRun(store -> fill.apply(store, size))) {
      run.storageTasks().forEach((name, price) -> into.put(new Key(name, DAILY, false), price));
      List<Row> rows = Row.read(file);
      for (Row row : rows) {
        into.put(key(row), run.measure(row));
        // All prices depend on the unit, so it is measured again beside each frequent read.
        if (row.isRead() && row.option(Option.DAILY).isPresent()) {
          into.put(key(rows.getFirst()), run.measure(rows.getFirst()));
        }
      }
    }
  }

  private static Key key(Row row) {
    return new Key(
        row.option(Option.NAME).orElse(Ascii.truncate(row.toString(), 120, "...")),
        row.option(Option.DAILY).map(Double::parseDouble).orElse(DAILY),
        row.isRead() && row.option(Option.TASK).isEmpty());
  }

  private void print() {
    System.out.printf(
        "A home page takes %.2f ms with %,d members, and %.2f ms with %,d.%n",
        median(usual, home, Price::ms), USUAL, median(large, home, Price::ms), LARGE);
    System.out.printf("Counting and timing a call takes %.1f microseconds.%n", MeterPrice.micros());
    System.out.printf("A ! marks a read above %.0f home pages for each 40 KB.%n%n", BUDGET);
    System.out.printf(
        "%7s %7s %7s %7s %7s %7s%n", "weight", "a day", "usual", "large", "first", "KB");
    large.keySet().stream()
        .sorted(Comparator.comparingDouble(this::weight).reversed())
        .forEach(this::print);
  }

  private void print(Key key) {
    double bytes = median(large, key, Price::bytes);
    double pages = pages(large, key, Price::ms);
    System.out.printf(
        "%7.1f %7.2f %7.1f %7.1f %7.1f %7.1f %s %s%n",
        weight(key),
        key.daily(),
        pages(usual, key, Price::ms),
        pages,
        pages(large, key, Price::firstMs),
        bytes / 1e3,
        key.isRead() && pages > BUDGET * Math.max(1, bytes / BUDGET_BYTES) ? "!" : " ",
        key.name());
  }

  private double weight(Key key) {
    return key.daily() * pages(large, key, Price::ms);
  }

  private double pages(ListMultimap<Key, Price> prices, Key key, ToDoubleFunction<Price> ms) {
    return median(prices, key, ms) / median(prices, home, Price::ms);
  }

  private static double median(
      ListMultimap<Key, Price> prices, Key key, ToDoubleFunction<Price> value) {
    return Quantiles.median().compute(prices.get(key).stream().mapToDouble(value).toArray());
  }
}
