package parley.frontend.replicas;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.ConnectionReport;
import parley.proto.store.FormerConnections;
import parley.proto.store.HandoverGrpc;

/**
 * Tells all timeline services which clients are connected to the service address while this host
 * holds it, and learns those of the previous holder. Connections are encoded as in {@code
 * handover.proto}. Any thread may call it.
 */
public final class ConnectionReports {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionReports.class);

  static final int CONNECTIONS_MAX = 10_000;
  private static final int TICK_MS = 50;
  private static final int ANSWER_MS = 1_000;

  /** A complete report drops the closed connections, and makes up for lost reports. */
  private static final int TICKS_PER_COMPLETE_REPORT = 40;

  /** A host that answers later was away, so its list may be of any earlier holder. */
  private static final int HANDOVER_TICKS = 200;

  private final FrontendLoop loop;
  private final ReplicaChannels stores;
  private final BooleanSupplier holds;
  private final Consumer<List<Long>> onStranded;
  private final Set<Long> open = ConcurrentHashMap.newKeySet();
  private final Set<Long> unreported = ConcurrentHashMap.newKeySet();

  // Only the loop uses these.
  private final Set<Long> stranded = new HashSet<>();
  private long term;
  private long ticksHeld;

  /**
   * @param holds whether this host holds the address
   * @param onStranded takes each of the predecessor's connections once, on the loop
   */
  public ConnectionReports(
      FrontendLoop loop,
      ReplicaChannels stores,
      BooleanSupplier holds,
      Consumer<List<Long>> onStranded) {
    this.loop = loop;
    this.stores = stores;
    this.holds = holds;
    this.onStranded = onStranded;
  }

  /** Begins to report. Call it before the loop starts, or on the loop. */
  public void start() {
    loop.every(TICK_MS, this::tick);
  }

  /** Notes a new connection. */
  public void opened(long connection) {
    open.add(connection);
    unreported.add(connection);
  }

  /** Notes the end of a connection. */
  public void closed(long connection) {
    open.remove(connection);
    unreported.remove(connection);
  }

  private void tick() {
    if (!holds.getAsBoolean()) {
      // The last report stays, because clients may not have heard that their connections closed.
      ticksHeld = 0;
      return;
    }
    if (ticksHeld == 0) {
      term = loop.random().nextLong();
      stranded.clear();
    }
    boolean complete = ticksHeld++ % TICKS_PER_COMPLETE_REPORT == 0;
    List<Long> listed = (complete ? open : unreported).stream().limit(CONNECTIONS_MAX).toList();
    listed.forEach(unreported::remove);
    if (complete || !listed.isEmpty()) {
      ConnectionReport report =
          ConnectionReport.newBuilder()
              .setTerm(term)
              .setComplete(complete)
              .addAllConnections(listed)
              .build();
      stores.byHost().values().forEach(store -> send(store, report));
    }
  }

  private void send(ManagedChannel store, ConnectionReport report) {
    HandoverGrpc.newStub(store)
        .withDeadlineAfter(ANSWER_MS, TimeUnit.MILLISECONDS)
        .reportConnections(report, LoopCall.unary(loop, this::onReported));
  }

  private void onReported(Optional<FormerConnections> reply, Status status) {
    LOG.trace("A report of connections has ended with {}", status);
    reply
        .filter(former -> former.getConnectionsCount() > 0 && ticksHeld <= HANDOVER_TICKS)
        .ifPresent(former ->
            onStranded.accept(former.getConnectionsList().stream().filter(stranded::add).toList()));
  }
}
