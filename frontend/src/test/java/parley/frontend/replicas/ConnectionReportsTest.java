package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.MemoryNetwork;
import parley.frontend.fake.Simulation;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.ConnectionReport;
import parley.proto.store.FormerConnections;
import parley.proto.store.HandoverGrpc;

/** Only a holder reports connections, and only a new one takes over others. Time is simulated. */
class ConnectionReportsTest {
  @AutoClose private final MemoryNetwork network = new MemoryNetwork();
  private final List<Throwable> errors = new ArrayList<>();
  private final FrontendLoop loop = new FrontendLoop(Simulation.platform(), 100, errors::add);
  private final List<ConnectionReport> received = new ArrayList<>();
  private final List<Long> stranded = new ArrayList<>();
  private List<Long> former = List.of();
  private Server store;
  private ReplicaChannels stores;
  private ConnectionReports reports;
  private boolean holds;

  @BeforeEach
  void start() throws IOException {
    var started = network.startStore(new Handover().bindService());
    store = started.server();
    stores = network.channels(Map.of(1, started.address()));
    reports = new ConnectionReports(loop, stores, () -> holds, stranded::addAll);
    reports.start();
    loop.start();
  }

  @AfterEach
  void stop() {
    loop.close();
    stores.close();
    store.shutdownNow();
    assertThat(errors).isEmpty();
  }

  @Test
  void newConnectionsAreReportedAtOnceAndClosedOnesDroppedLater() {
    holds = true;
    reports.opened(1);
    pass(200);
    reports.opened(2);
    reports.closed(1);
    pass(2_000);

    assertThat(received)
        .extracting(report -> report.getComplete() + " " + report.getConnectionsList())
        .containsExactly("true [1]", "false [2]", "true [2]");
  }

  @Test
  void formerHolderLeavesItsLastReportAndReturnsWithANewTerm() {
    holds = true;
    pass(200);
    holds = false;
    pass(5_000);
    assertThat(received).hasSize(1);
    holds = true;
    pass(200);
    assertThat(received).extracting(ConnectionReport::getTerm).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void predecessorsConnectionsAreTakenOnceAndOnlySoonAfterTheMove() {
    former = List.of(7L, 8L);
    holds = true;
    pass(11_000);
    former = List.of(9L);
    pass(5_000);
    assertThat(stranded).containsExactly(7L, 8L);
  }

  @Test
  void reportIsBounded() {
    LongStream.range(0, ConnectionReports.CONNECTIONS_MAX + 1).forEach(reports::opened);
    holds = true;
    pass(200);
    assertThat(received.get(0).getConnectionsCount()).isEqualTo(ConnectionReports.CONNECTIONS_MAX);
  }

  private static void pass(int ms) {
    Simulation.advance(Duration.ofMillis(ms));
  }

  private final class Handover extends HandoverGrpc.HandoverImplBase {
    @Override
    public void reportConnections(
        ConnectionReport report, StreamObserver<FormerConnections> responses) {
      received.add(report);
      responses.onNext(FormerConnections.newBuilder().addAllConnections(former).build());
      responses.onCompleted();
    }
  }
}
