package parley.acceptance.evaluation;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import parley.acceptance.cluster.Table;
import parley.acceptance.load.PauseMeter;

/** Shows which processes pay for a write, including this one, the client. For one thread. */
final class CpuByProcess {
  private final Map<String, ProcessHandle> processes;
  private final Map<String, Map<Integer, Double>> microsByTurn = new TreeMap<>();

  /** A turn of a load. */
  interface Load {
    PauseMeter run() throws IOException, InterruptedException;
  }

  /**
   * @param servers by name. They must keep running
   */
  CpuByProcess(Map<String, ProcessHandle> servers) {
    processes = new HashMap<>(servers);
    processes.put("client", ProcessHandle.current());
  }

  /** Runs a turn. It replaces an earlier one with the same number, such as that of a warm-up. */
  PauseMeter measure(int turn, Load load) throws IOException, InterruptedException {
    Map<String, Duration> before = totals();
    PauseMeter writes = load.run();
    totals()
        .forEach((name, total) ->
            microsByTurn
                .computeIfAbsent(name, first -> new HashMap<>())
                .put(turn, total.minus(before.get(name)).toNanos() / 1e3 / writes.count()));
    return writes;
  }

  private Map<String, Duration> totals() {
    Map<String, Duration> totals = new HashMap<>();
    processes.forEach(
        (name, process) -> totals.put(name, process.info().totalCpuDuration().orElseThrow()));
    return totals;
  }

  /** Adds a row for each process: this label, its name, and its microseconds for a write. */
  void addTo(Table table, String label) {
    microsByTurn.forEach((name, turns) -> table.row(label, name, new Table.Spread(turns.values())));
  }
}
