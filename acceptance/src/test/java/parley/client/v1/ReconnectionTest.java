package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;
import parley.client.ServerAddress;
import parley.common.Backoff;

/** Clients continue soon after a frontend is gone, and do not all come to another one at once. */
@Timeout(120)
@Tag("system")
class ReconnectionTest {

  private static final Duration WELL_UNDER_A_SECOND = Duration.ofMillis(800);
  private static final Duration SECONDS = Duration.ofMillis(3_500);

  private static final int ATTEMPTS = 4;

  /** Tries the next frontend only after an answer of the last one, however slow the machine is. */
  private static final FrontendRace.Timing ONE_AFTER_THE_OTHER =
      new FrontendRace.Timing(600_000, 600_000, 600_000);

  private final ThreeFrontends frontends = new ThreeFrontends();
  private final List<FrontendProxy> servers = frontends.servers();
  private final Loop loop = new Loop();
  private final List<Connector> connectors = new ArrayList<>();

  /** Stops or restores a frontend. */
  private interface Stop {
    void accept(FrontendProxy frontend) throws Exception;
  }

  @AfterEach
  void stop() {
    connectors.forEach(connector -> loop.execute(connector::close));
    loop.close();
    frontends.close();
  }

  @Test
  void aKilledFrontendCostsWellUnderASecond() throws Exception {
    assertGoesOnWithin(WELL_UNDER_A_SECOND, FrontendProxy::kill, FrontendProxy::restart);
  }

  @Test
  void aFrontendThatHangsCostsSeconds() throws Exception {
    assertGoesOnWithin(SECONDS, FrontendProxy::hang, FrontendProxy::resume);
  }

  // Passes if one of some attempts is quick enough: a busy machine may delay the others.
  private void assertGoesOnWithin(Duration limit, Stop stop, Stop goOn) throws Exception {
    ParleyClient client = frontends.connect();
    Outbox outbox = client.outbox("alice");
    ParleyClient.await(outbox.post("first").committed());
    List<Duration> pauses = new ArrayList<>();
    do {
      FrontendProxy left = frontends.used(client);
      long from = System.nanoTime();
      stop.accept(left);
      ParleyClient.await(outbox.post("next").committed());
      pauses.add(Duration.ofNanos(System.nanoTime() - from));
      goOn.accept(left);
    } while (pauses.size() < ATTEMPTS && pauses.get(pauses.size() - 1).compareTo(limit) > 0);
    assertThat(pauses).anyMatch(pause -> pause.compareTo(limit) <= 0);
  }

  @Test
  void clientsOfALostFrontendSpreadOverTheOthers() throws Exception {
    FrontendProxy first = servers.get(0);
    servers.get(1).serving(false);
    servers.get(2).serving(false);
    List<ParleyClient> many = Stream.generate(frontends::connect).limit(20).toList();
    assertThat(many).allMatch(client -> frontends.used(client) == first);
    servers.get(1).serving(true);
    servers.get(2).serving(true);

    first.kill();

    await().until(() -> many.stream().noneMatch(client -> uses(client, first)));
    // If they draw evenly, all of 20 choose the same one once in half a million times.
    assertThat(many.stream().map(frontends::used)).contains(servers.get(1), servers.get(2));
  }

  @Test
  void clientsOfALostFrontendComeAfterPausesOfTheirOwn() throws Exception {
    List<ConnectionEvent> earlyEvents = connector(300);
    List<ConnectionEvent> lateEvents = connector(600_000);
    await().until(() -> earlyEvents.size() == 1 && lateEvents.size() == 1);

    servers.get(0).kill();

    await().until(() -> earlyEvents.size() == 3 && lateEvents.size() >= 2);
    assertThat(earlyEvents.get(2)).isEqualTo(servers.get(1).connected(true));
    assertThat(lateEvents)
        .as("it lost the frontend at the same time, and has not come yet")
        .hasSize(2);
    assertThat(servers.get(1).connectionsEver()).isEqualTo(1);
  }

  private List<ConnectionEvent> connector(long pauseMs) {
    List<ConnectionEvent> events = new CopyOnWriteArrayList<>();
    List<ServerAddress> known = servers.stream().map(FrontendProxy::address).limit(2).toList();
    Connector connector =
        new Connector(
            loop,
            new KnownFrontends(known),
            ONE_AFTER_THE_OTHER,
            new Backoff(pauseMs, pauseMs, new SplittableRandom()),
            ClientOptions.DEFAULT,
            events::add,
            mistake -> {});
    connectors.add(connector);
    loop.execute(connector::start);
    return events;
  }

  private static boolean uses(ParleyClient client, FrontendProxy server) {
    return client.frontend().stream().allMatch(server.address()::equals);
  }

  @Test
  void postsThatAreRefusedForNowAreSentAgainAfterGrowingPauses() throws Exception {
    ParleyClient client = frontends.connect();
    FrontendProxy used = frontends.used(client);
    used.refuse(Status.RESOURCE_EXHAUSTED.withDescription("too many calls"));
    Outbox outbox = client.outbox("alice");
    List<PendingPost> posts = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      posts.add(outbox.post("post " + i));
    }
    await().until(() -> used.refusedAt().size() >= 6);
    assertThat(outbox.pending()).isEqualTo(100);

    used.refuse(Status.OK);

    ParleyClient.await(outbox.flushed());
    for (PendingPost post : posts) {
      assertThat(ParleyClient.await(post.committed())).isPositive();
    }
    assertThat(frontends.cluster().texts("alice"))
        .isEqualTo(IntStream.rangeClosed(1, 100).mapToObj(i -> "post " + i).toList());
    List<Long> refusedAt = used.refusedAt();
    Duration fivePauses = Duration.ofNanos(refusedAt.get(5) - refusedAt.get(0));
    // Each is at least half of a length that begins with 50 ms and doubles; if all were like the
    // first, it would be a quarter of a second.
    assertThat(fivePauses).isGreaterThan(Duration.ofMillis((50 + 100 + 200 + 400 + 800) / 2));
  }
}
