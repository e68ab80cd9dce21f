package parley.acceptance.evaluation.million;

import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Collectors;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.common.config.ProcessKind;

/** Measures the CPU time of the hosts and of this JVM from its creation on. */
final class CpuMeter {
  private final LocalCluster hosts;
  private final ProcessorTime before;
  private final Duration ownBefore = own();

  CpuMeter(LocalCluster hosts) {
    this.hosts = hosts;
    before = ProcessorTime.of(hosts);
  }

  /** Includes the processes that have started since, but not those that have ended. */
  double hostSeconds() {
    ProcessorTime now = ProcessorTime.of(hosts);
    return now.totals().keySet().stream().mapToDouble(process -> seconds(now, process)).sum();
  }

  /** Lists the seconds by kind of process, each in the order of the hosts. */
  String summary() {
    ProcessorTime now = ProcessorTime.of(hosts);
    StringBuilder text = new StringBuilder("CPU s: ");
    for (ProcessKind kind : ProcessKind.values()) {
      text.append(
          now.totals().keySet().stream()
              .filter(process -> process.processKind() == kind)
              .sorted(Comparator.comparingInt(ServiceProcess::host))
              .map(process -> "%.1f".formatted(seconds(now, process)))
              .collect(Collectors.joining("+", kind.label() + " ", ", ")));
    }
    return text + "load client %.1f".formatted(own().minus(ownBefore).toMillis() / 1e3);
  }

  private double seconds(ProcessorTime now, ServiceProcess process) {
    Duration earlier = before.totals().getOrDefault(process, Duration.ZERO);
    return now.totals().get(process).minus(earlier).toMillis() / 1e3;
  }

  private static Duration own() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
