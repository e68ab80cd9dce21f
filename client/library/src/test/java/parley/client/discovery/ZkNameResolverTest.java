package parley.client.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.MoreCollectors;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.client.FrontendProxy;
import parley.client.ServerAddress;

/** Plain gRPC channels that know a target and nothing else. */
@Tag("system")
class ZkNameResolverTest {
  private static final int CALL_S = 20;
  private static final Pattern CLIENT_THREAD =
      Pattern.compile("parley-discovery|Curator|SendThread|EventThread");

  @TempDir private Path folder;
  private final Map<Integer, FrontendProxy> frontends = new HashMap<>();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private TestRegistry registry;

  @BeforeEach
  void prepare() throws Exception {
    registry = TestRegistry.in(folder);
  }

  @AfterEach
  void clean() {
    channels.forEach(ManagedChannel::shutdownNow);
    frontends.values().forEach(FrontendProxy::close);
    registry.close();
  }

  @Test
  void channelFollowsTheRegistryFromFrontendToFrontend() throws Exception {
    registry.start();
    ManagedChannel channel = channel(registry.target());
    startFrontend(1);
    assertThat(answering(channel)).isEqualTo(1);

    startFrontend(2);
    registry.unregister(1);
    frontends.get(1).kill();
    eventually().untilAsserted(() -> assertThat(answering(channel)).isEqualTo(2));

    frontends.get(1).restart();
    registry.register(1, frontends.get(1).address());
    registry.unregister(2);
    frontends.get(2).kill();
    eventually().untilAsserted(() -> assertThat(answering(channel)).isEqualTo(1));
    assertThat(registry.entries()).containsExactly("host1");
    assertThat(registry.data(1))
        .as("as it is documented")
        .isEqualTo(
            "{\"name\":\"frontend\",\"id\":\"host1\",\"address\":\"%s\",\"port\":%d,"
                    .formatted(frontends.get(1).address().host(), frontends.get(1).address().port())
                + "\"serviceType\":\"DYNAMIC\",\"payload\":{\"host\":1}}");
  }

  @Test
  void asksWhicheverZooKeeperAnswers() throws Exception {
    registry.start();
    startFrontend(1);
    FrontendProxy missing = new FrontendProxy();
    missing.kill();
    String working = registry.address();
    for (String servers :
        List.of(
            "/no-such-host.invalid:2181," + missing.address() + "," + working + ":2181",
            "/" + working + ":2181," + missing.address(),
            "/" + working,
            working + ":2181",
            working + "," + working + "00")) {
      assertThat(answering(channel("zk://" + servers + TestRegistry.PATH))).as(servers).isOne();
    }
  }

  @Test
  void knownFrontendsOutliveZooKeeper() throws Exception {
    registry.start();
    startFrontend(1);
    startFrontend(2);
    ManagedChannel channel = channel(registry.target());
    int first = answering(channel);
    int second = 3 - first;

    registry.stop();
    assertThat(answering(channel)).isEqualTo(first);
    frontends.get(first).kill();
    eventually().untilAsserted(() -> assertThat(answering(channel)).isEqualTo(second));
    assertThat(answering(channel(registry.target()))).isEqualTo(second);
    // The last channel may fall idle. Then nobody watches the registry.
    channels.forEach(ManagedChannel::enterIdle);
    assertThat(answering(channel)).isEqualTo(second);

    registry.start();
    startFrontend(3);
    registry.unregister(second);
    frontends.get(second).kill();
    eventually().untilAsserted(() -> assertThat(answering(channel)).isEqualTo(3));
  }

  @Test
  void registryThatIsEmptyForAWhileMovesNobodyAndRestartedFrontendsGetTheirChannelsBack()
      throws Exception {
    registry.start();
    for (int host = 1; host <= 3; host++) {
      startFrontend(host);
    }
    Map<ManagedChannel, Integer> before = new LinkedHashMap<>();
    for (int i = 0; i < 40; i++) {
      ManagedChannel channel = channel(registry.target());
      before.put(channel, answering(channel));
    }
    assertThat(before.values()).as("frontends in use").contains(1, 2, 3);

    unregisterAll();
    assertThat(answering(before.keySet())).containsExactlyElementsOf(before.values());
    for (int host = 1; host <= 3; host++) {
      registry.register(host, frontends.get(host).address());
    }
    assertThat(answering(before.keySet())).containsExactlyElementsOf(before.values());

    unregisterAll();
    for (FrontendProxy frontend : frontends.values()) {
      frontend.kill();
    }
    for (int host = 1; host <= 3; host++) {
      frontends.get(host).restart();
      registry.register(host, frontends.get(host).address());
    }
    assertThat(answering(before.keySet())).contains(1, 2, 3);
  }

  @Test
  void callsFailWithAReasonWhileNothingIsKnownAndSucceedOnceSomethingIs() throws Exception {
    ManagedChannel channel = channel(registry.target());
    assertThatThrownBy(() -> call(channel))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE))
        .hasMessageContaining(
            "no frontend is known yet: ZooKeeper at %s:2181 does not answer"
                .formatted(registry.address()));

    registry.start();
    awaitFailure(
        channel,
        "no frontend is registered under %s in ZooKeeper at %s:2181; check that the hosts are running"
            .formatted(TestRegistry.PATH, registry.address()));
    awaitFailure(
        channel("zk://" + registry.address() + "/parley/services/nope"),
        "no frontend is registered under /parley/services/nope in ZooKeeper at %s:2181; use the path %s"
            .formatted(registry.address(), TestRegistry.PATH));

    registry.register(1, new ServerAddress("no-such-host.invalid", 3055));
    awaitFailure(channel, "resolved here: no-such-host.invalid:3055");

    FrontendProxy local = new FrontendProxy("127.0.0.1", InsecureServerCredentials.create());
    frontends.put(2, local);
    registry.register(2, new ServerAddress("localhost", local.address().port()));
    assertThat(answering(channel)).isEqualTo(2);
  }

  private static void awaitFailure(ManagedChannel channel, String why) {
    eventually()
        .untilAsserted(() -> assertThatThrownBy(() -> call(channel)).hasMessageContaining(why));
  }

  @Test
  void channelsOfOneTargetShareASessionThatEndsWithTheLast() throws Exception {
    registry.start();
    startFrontend(1);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    ManagedChannel one = channel(registry.target());
    ManagedChannel two = channel(registry.target());
    assertThat(answering(List.of(one, two))).containsOnly(1);
    assertThat(clientThreads(before))
        .allMatch(Thread::isDaemon)
        .filteredOn(thread -> thread.getName().equals("parley-discovery"))
        .hasSize(1);
    assertThat(clientThreads(before))
        .filteredOn(thread -> thread.getName().contains("SendThread"))
        .hasSize(1);

    one.shutdownNow();
    assertThat(answering(two)).isEqualTo(1);
    two.shutdownNow();
    eventually().untilAsserted(() -> assertThat(clientThreads(before)).isEmpty());
  }

  @Test
  void targetThatIsNoneIsRefusedAtOnce() {
    assertThatThrownBy(() -> channel("zk:///host1:port" + TestRegistry.PATH))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'host1:port' is not host:port");
  }

  /**
   * Shows why targets have their servers in the path. If this test fails one day, {@code
   * zk://host1:2181,host2:2181/…} works for everybody.
   */
  @Test
  void grpcItselfRefusesSeveralPortsInAnAuthority() {
    assertThatThrownBy(() -> channel("zk://host1:2181,host2:2181" + TestRegistry.PATH))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Could not find a NameResolverProvider");
  }

  private void startFrontend(int host) throws Exception {
    frontends.put(host, new FrontendProxy());
    registry.register(host, frontends.get(host).address());
  }

  private void unregisterAll() {
    frontends.keySet().forEach(registry::unregister);
    eventually().until(() -> registry.entries().isEmpty());
  }

  private ManagedChannel channel(String target) {
    ManagedChannel channel = ManagedChannelBuilder.forTarget(target).usePlaintext().build();
    channels.add(channel);
    return channel;
  }

  private List<Integer> answering(Iterable<ManagedChannel> some) {
    List<Integer> hosts = new ArrayList<>();
    some.forEach(channel -> hosts.add(answering(channel)));
    return hosts;
  }

  /** Waits until a call on this channel is answered, and returns the host that did it. */
  private int answering(ManagedChannel channel) {
    AtomicReference<Metadata> headers = new AtomicReference<>();
    stub(channel)
        .withWaitForReady()
        .withInterceptors(
            MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
        .check(HealthCheckRequest.getDefaultInstance());
    String name = headers.get().get(FrontendProxy.HOST);
    return frontends.keySet().stream()
        .filter(host -> frontends.get(host).name().equals(name))
        .collect(MoreCollectors.onlyElement());
  }

  private static void call(ManagedChannel channel) {
    stub(channel).check(HealthCheckRequest.getDefaultInstance());
  }

  private static HealthGrpc.HealthBlockingStub stub(ManagedChannel channel) {
    return HealthGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_S, TimeUnit.SECONDS);
  }

  private static ConditionFactory eventually() {
    return Awaitility.await()
        .atMost(Duration.ofSeconds(20))
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptionsInstanceOf(StatusRuntimeException.class);
  }

  /** Returns the threads that have begun since, and read the registry. */
  private static List<Thread> clientThreads(Set<Thread> before) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread))
        .filter(thread -> CLIENT_THREAD.matcher(thread.getName()).find())
        // Frontends that register themselves have sessions, too, and reconnect at any time.
        .filter(thread -> !thread.getName().startsWith("zookeeper-client"))
        .toList();
  }
}
