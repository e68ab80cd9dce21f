package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.frontend.fake.FakeStore;

/**
 * Outboxes, subscriptions and calls continue after an outage of any length. The test moves the
 * library's clock; the connections are real.
 */
@Timeout(120)
@Tag("system")
class OutageTest {

  private static final ClientOptions OPTIONS =
      ClientOptions.DEFAULT.withCallTimeout(Duration.ofHours(1));
  private static final Duration MOMENT = Duration.ofMillis(10);

  /** The longest time until everything continues, after an outage of any length. */
  private static final Duration BACK_WITHIN = Duration.ofSeconds(10);

  private final ThreeFrontends frontends = new ThreeFrontends();
  private final TestCluster cluster = frontends.cluster();
  private final FakeStore store = cluster.store();
  private final List<FrontendProxy> servers = frontends.servers();
  private final DrivenThread time = new DrivenThread();
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final FakeNames names = new FakeNames();
  private int posted;
  private ParleyClient client;
  private Outbox outbox;
  private Subscription watch;
  private CompletableFuture<Boolean> call = CompletableFuture.completedFuture(true);

  @BeforeEach
  void makeUsersKnown() {
    store.follow("bob", "alice");
  }

  @AfterEach
  void stop() {
    frontends.close();
    names.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {15, 60, 300})
  void allGoesOnWhenTheOnlyFrontendIsBack(long seconds) throws Exception {
    FrontendProxy only = servers.get(0);
    use(ThreeFrontends.target(List.of(only)));

    only.kill();
    endure(Duration.ofSeconds(seconds));
    only.restart();

    assertAllGoesOn();
  }

  @ParameterizedTest
  @ValueSource(longs = {15, 60, 300})
  void allGoesOnWhenAFrontendIsBackOfThoseThatWereAllGone(long seconds) throws Exception {
    use(ThreeFrontends.target(servers));

    killAll();
    endure(Duration.ofSeconds(seconds));
    servers.get(2).restart();

    assertAllGoesOn();
  }

  @ParameterizedTest
  @ValueSource(longs = {15, 60, 300})
  void allGoesOnElsewhereWhenNamesAreKnownAgain(long seconds) throws Exception {
    names.set(servers.subList(0, 1));
    use(FakeNames.TARGET);

    names.set(List.of());
    servers.get(0).kill();
    endure(Duration.ofSeconds(seconds));
    names.set(servers.subList(1, 3));

    assertAllGoesOn();
  }

  @ParameterizedTest
  @ValueSource(longs = {15, 60, 300})
  void allBeginsWhenNamesAreKnownAtLast(long seconds) throws Exception {
    connect(FakeNames.TARGET);

    endure(Duration.ofSeconds(seconds));
    names.set(servers);

    assertAllGoesOn();
  }

  @Test
  void knownAddressesAreUsedWhileNamesAreUnknown() throws Exception {
    names.set(servers);
    use(FakeNames.TARGET);

    names.set(List.of());
    frontends.used(client).kill();

    assertAllGoesOn();
  }

  @Test
  void closingTheClientInAnOutageGivesUpPendingWork() throws Exception {
    use(ThreeFrontends.target(servers));
    killAll();
    endure(Duration.ofSeconds(15));

    client.close();

    await().until(() -> call.isDone() && watch.ended().isDone());
    await().until(() -> outbox.pending() == 0);
  }

  private void connect(String target) {
    client = frontends.connect(target, OPTIONS, new Loop(time));
    outbox = client.outbox("alice");
    watch = client.watch("bob", Optional.of(cluster.cursor("bob")), post -> seen.add(post.text()));
  }

  private void use(String target) throws Exception {
    connect(target);
    post(10);
    awaitWhileTimePasses(() -> seen.size() == posted);
  }

  private void post(int posts) throws Exception {
    for (int i = 0; i < posts; i++) {
      outbox.post("post " + ++posted);
    }
  }

  private void killAll() throws Exception {
    for (FrontendProxy server : servers) {
      server.kill();
    }
  }

  /** Posts and calls while no frontend can be reached. */
  private void endure(Duration outage) throws Exception {
    post(10);
    call = client.follow("alice", "bob");
    time.pass(outage);
    post(10);
  }

  private void assertAllGoesOn() throws Exception {
    Duration end = time.passed();
    awaitWhileTimePasses(() -> outbox.pending() == 0 && seen.size() == posted && call.isDone());
    assertThat(time.passed().minus(end)).isLessThan(BACK_WITHIN);
    assertThat(ParleyClient.await(call)).isTrue();
    List<String> all = IntStream.rangeClosed(1, posted).mapToObj(i -> "post " + i).toList();
    assertThat(cluster.texts("alice")).isEqualTo(all);
    assertThat(seen).isEqualTo(all);
  }

  private void awaitWhileTimePasses(Callable<Boolean> condition) {
    await()
        .pollInterval(MOMENT)
        .until(() -> {
          time.pass(MOMENT);
          return condition.call();
        });
  }
}
