package parley.client.v1;

import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.FrontendProxy;
import parley.client.ServerAddress;
import parley.client.TestCluster;

/** Three frontends of one cluster, which has the users alice and bob, and their clients. */
final class ThreeFrontends implements AutoCloseable {

  private final List<FrontendProxy> servers = Stream.generate(FrontendProxy::new).limit(3).toList();
  private final TestCluster cluster = new TestCluster(servers);
  private final List<ParleyClient> clients = new ArrayList<>();

  ThreeFrontends() {
    cluster.store().createUsers("alice", "bob");
  }

  TestCluster cluster() {
    return cluster;
  }

  List<FrontendProxy> servers() {
    return servers;
  }

  ParleyClient connect() {
    return connect(ClientOptions.DEFAULT, servers);
  }

  ParleyClient connect(ClientOptions options, List<FrontendProxy> to) {
    return connect(target(to), options);
  }

  /** The target that names some of them. */
  static String target(List<FrontendProxy> some) {
    return some.stream()
        .map(FrontendProxy::address)
        .map(ServerAddress::toString)
        .collect(Collectors.joining(","));
  }

  ParleyClient connect(String target, ClientOptions options) {
    return connect(target, options, new Loop());
  }

  ParleyClient connect(String target, ClientOptions options, Loop loop) {
    ParleyClient client = GrpcParleyClient.connect(target, options, loop);
    clients.add(client);
    return client;
  }

  /** The server that a client uses, waiting for it to use one. */
  FrontendProxy used(ParleyClient client) {
    ServerAddress address = await().until(client::frontend, Optional::isPresent).orElseThrow();
    return servers.stream()
        .filter(server -> server.address().equals(address))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    clients.forEach(ParleyClient::close);
    cluster.close();
  }
}
