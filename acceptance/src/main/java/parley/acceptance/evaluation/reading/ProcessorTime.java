package parley.acceptance.evaluation.reading;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;

/** The processor time of each process of a cluster at one moment. */
public record ProcessorTime(Map<ServiceProcess, Duration> totals, long atNanos) {
  public static ProcessorTime of(LocalCluster hosts) {
    Map<ServiceProcess, Duration> totals = new LinkedHashMap<>();
    for (ServiceProcess process : hosts.processes()) {
      ProcessHandle.of(process.pid())
          .flatMap(handle -> handle.info().totalCpuDuration())
          .ifPresent(total -> totals.put(process, total));
    }
    return new ProcessorTime(totals, System.nanoTime());
  }

  /**
   * Returns what some processes have used; not a number if one has ended, since its time is lost.
   */
  public double msSince(ProcessorTime earlier, Predicate<ServiceProcess> which) {
    return earlier.totals.keySet().stream()
        .filter(which)
        .mapToDouble(process ->
            totals.containsKey(process)
                ? (double) totals.get(process).minus(earlier.totals.get(process)).toMillis()
                : Double.NaN)
        .sum();
  }

  public double secondsSince(ProcessorTime earlier) {
    return (atNanos - earlier.atNanos) / 1e9;
  }
}
