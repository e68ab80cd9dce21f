package parley.frontend.app;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.Settings;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.Ends;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.replicas.OwnHost;

/** The frontend as a whole: its start, its health, its ends. */
class FrontendTest {
  @AutoClose private final FakeCluster cluster = FakeCluster.with("callWaitMs", 1_000);

  private static ServingStatus health(ManagedChannel channel, String service) {
    return HealthGrpc.newBlockingStub(channel)
        .check(HealthCheckRequest.newBuilder().setService(service).build())
        .getStatus();
  }

  @Test
  void servesOnlyWithAPrimaryAndStartsWithoutOne() {
    cluster.store().dethrone();
    ManagedChannel channel = cluster.client(1).channel();
    List<String> services = List.of("", "hw2.MessengerServer", "parley.v1.Parley");
    assertThat(services).allMatch(service -> health(channel, service) == ServingStatus.NOT_SERVING);
    cluster.store().changePrimary(2);
    for (String service : services) {
      runUntil(() -> health(channel, service) == ServingStatus.SERVING);
    }
    cluster.store().dethrone();
    runUntil(() -> health(channel, "") == ServingStatus.NOT_SERVING);
  }

  @Test
  void saysWithItsHealthWhichHostItBelongsTo() {
    AtomicReference<Metadata> headers = new AtomicReference<>();
    HealthGrpc.newBlockingStub(cluster.client(2).channel())
        .withInterceptors(
            MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
        .check(HealthCheckRequest.getDefaultInstance());
    assertThat(headers.get().get(Metadata.Key.of("parley-host", ASCII_STRING_MARSHALLER)))
        .isEqualTo("host2");
  }

  @Test
  void toolsFindThePublicInterfacesAndEitherVersionOfReflection() {
    ServerReflectionRequest.Builder question = ServerReflectionRequest.newBuilder();
    assertThat(reflection(question.setFileContainingSymbol("hw2.MessengerServer.Chat")))
        .contains("hw2/messenger.proto");
    assertThat(reflection(question.setFileContainingSymbol("parley.v1.Parley.StreamPosts")))
        .contains("parley/v1/parley.proto");
    assertThat(reflection(question.setListServices("")))
        .contains("grpc.reflection.v1.ServerReflection")
        .contains("grpc.reflection.v1alpha.ServerReflection");
  }

  private String reflection(ServerReflectionRequest.Builder question) {
    ClientStream<ServerReflectionRequest, ServerReflectionResponse> stream =
        new ClientStream<>(Integer.MAX_VALUE);
    ServerReflectionGrpc.newStub(cluster.client(1).channel()).serverReflectionInfo(stream);
    stream.send(question.build());
    stream.halfClose();
    assertThat(stream.end().isOk()).isTrue();
    return stream.received().toString();
  }

  @Test
  void callsAndStreamsThatWaitTooLongForAPrimaryAreToldSo() {
    cluster.store().dethrone();
    String reason = "no primary has answered within 1000 ms; try again";
    ParleyClient client = cluster.parleyClient(1);
    ClientStream<?, ?> posting = client.posting("someone", 1);
    ClientStream<?, ?> watch = client.watch("someone", "");
    assertRefused(Status.Code.UNAVAILABLE, reason, () -> cluster.client(1).login("someone"));
    assertRefused(Status.Code.UNAVAILABLE, reason, posting.end());
    assertRefused(Status.Code.UNAVAILABLE, reason, watch.end());
  }

  @Test
  @Tag("system")
  void anAddressThatCannotBeHadIsAnError() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThatThrownBy(() ->
              new Frontend(
                  1,
                  Map.of(1, new InetSocketAddress("127.0.0.1", 1)),
                  Set.of(1),
                  new InetSocketAddress("127.0.0.1", taken.getLocalPort()),
                  new InetSocketAddress("127.0.0.1", 0),
                  Settings.defaults(),
                  FakeCluster.filesWithoutClips(Path.of("none")),
                  "",
                  Tls.NONE,
                  OwnHost.UNSEEN,
                  new Ends(new ArrayList<>())))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void theLoopShowsThatItTurns() {
    cluster.store().dethrone();
    finished(cluster.frontend(1).turn().toCompletableFuture()).join();
  }
}
