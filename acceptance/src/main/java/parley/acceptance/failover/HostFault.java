package parley.acceptance.failover;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.LocalCluster;
import parley.common.config.ProcessKind;

/** What happens to the host that the clients use. */
enum HostFault {
  KILL,
  PARTITION,
  UNPLUG,
  POWER,
  HANG,
  RESTART;

  /** Injects the fault. A rolling restart is complete when this returns. */
  ActiveFault inject(LocalCluster hosts, int host) throws IOException, InterruptedException {
    List<Integer> order = startingWith(host);
    return switch (this) {
      case KILL -> Kind.KILL.of(ProcessKind.FRONTEND, host).inject(hosts);
      case HANG -> Kind.HANG.of(ProcessKind.FRONTEND, host).inject(hosts);
      case PARTITION ->
          new Fault.Together(Kind.CUT.of(host, order.get(1)), Kind.CUT.of(host, order.get(2)))
              .inject(hosts);
      case UNPLUG -> Kind.UNPLUG.of(host).inject(hosts);
      // The interface goes first: a machine without power resets no connection.
      case POWER ->
          ActiveFault.all(
              List.of(Kind.UNPLUG.of(host).inject(hosts), Kind.KILL_HOST.of(host).inject(hosts)));
      case RESTART -> {
        for (int next : order) {
          hosts.stop(next).orThrow();
          hosts.start(next).orThrow();
          hosts.awaitServing();
        }
        yield ActiveFault.all(List.of());
      }
    };
  }

  static List<Integer> startingWith(int host) {
    return IntStream.range(0, LocalCluster.COUNT)
        .mapToObj(i -> (host - 1 + i) % LocalCluster.COUNT + 1)
        .toList();
  }
}
