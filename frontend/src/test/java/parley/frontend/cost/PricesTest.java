package parley.frontend.cost;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the rows of {@link Prices} working. It checks their responses, and no time. */
@Tag("operations")
class PricesTest {
  @Test
  void everyRowGetsItsResponseFromRealStorage() throws Exception {
    try (PriceRun run = new PriceRun(store -> School.fill(store, 50))) {
      for (Row row : Row.read("prices.txt")) {
        PriceRun.Price price = run.measure(row);
        if (row.option(Row.Option.SHOWS).isPresent()) {
          assertThat(price.bytes()).as("%s", row).isPositive();
        }
      }
    }
  }
}
