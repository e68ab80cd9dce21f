package parley.timelineservice.rpc;

import io.grpc.stub.StreamObserver;
import java.util.HashSet;
import java.util.Set;
import parley.proto.store.ConnectionReport;
import parley.proto.store.FormerConnections;
import parley.proto.store.HandoverGrpc;

/** Keeps the client connections of the service address's holder for its successor. Thread-safe. */
final class HandoverService extends HandoverGrpc.HandoverImplBase {

  static final int CONNECTIONS_MAX = 10_000;

  private final Set<Long> connections = new HashSet<>();
  private long term;

  @Override
  public void reportConnections(
      ConnectionReport report, StreamObserver<FormerConnections> responses) {
    responses.onNext(store(report));
    responses.onCompleted();
  }

  synchronized FormerConnections store(ConnectionReport report) {
    FormerConnections.Builder former = FormerConnections.newBuilder();
    if (report.getTerm() != term) {
      former.addAllConnections(connections);
    }
    if (report.getTerm() != term || report.getComplete()) {
      connections.clear();
    }
    term = report.getTerm();
    report.getConnectionsList().stream()
        .limit(CONNECTIONS_MAX - connections.size())
        .forEach(connections::add);
    return former.build();
  }
}
