package parley.acceptance.evaluation.reading;

import java.util.List;

/**
 * The pages and errors of one measurement.
 *
 * @param latenciesUs of the complete pages and posts, ascending
 * @param bytes the mean size of their bodies
 * @param errors one line for each failed or short page
 */
record Pages(double seconds, List<Long> latenciesUs, long bytes, List<String> errors) {
  Pages {
    latenciesUs = latenciesUs.stream().sorted().toList();
  }

  /** Parses the output of wrk with pages.lua. */
  static Pages ofWrk(String output, double seconds) {
    List<String[]> pages =
        output
            .lines()
            .filter(line -> line.startsWith("page "))
            .map(line -> line.split(" "))
            .toList();
    return new Pages(
        seconds,
        pages.stream().map(page -> Long.valueOf(page[1])).toList(),
        Math.round(pages.stream().mapToLong(page -> Long.parseLong(page[2])).average().orElse(0)),
        output.lines().filter(line -> line.startsWith("error ")).toList());
  }

  int count() {
    return latenciesUs.size();
  }

  double perSecond() {
    return count() / seconds;
  }

  /** Returns a quantile above 0 and up to 1; not a number if there was no page. */
  double latencyMs(double quantile) {
    return count() == 0
        ? Double.NaN
        : latenciesUs.get((int) Math.ceil(quantile * count()) - 1) / 1e3;
  }
}
