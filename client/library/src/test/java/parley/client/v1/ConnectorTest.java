package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;

/** A client's one connection while frontends lose and find their primary. */
@Timeout(60)
@Tag("system")
class ConnectorTest {

  private static final long SOON = 50;

  /**
   * Longer than any test. So the connector tries the next frontend only after an answer of the last
   * one.
   */
  private static final long NEVER = 600_000;

  private final Loop loop = new Loop();
  @AutoClose private final FrontendProxy first = new FrontendProxy();
  @AutoClose private final FrontendProxy second = new FrontendProxy();
  @AutoClose private final FrontendProxy third = new FrontendProxy();
  private final List<ConnectionEvent> events = new CopyOnWriteArrayList<>();
  private Connector connector;

  @BeforeAll
  static void waitLongEnoughForABusyMachine() {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(40));
  }

  @BeforeEach
  void letOnlyTheFirstServe() {
    second.serving(false);
    third.serving(false);
  }

  @AfterEach
  void stop() {
    loop.execute(connector::close);
    loop.close();
  }

  /**
   * Connects to the first frontend, which then stops serving. The connector watches the others when
   * this returns.
   */
  private void loseThePrimary(long graceMs) {
    connector =
        new Connector(
            loop,
            new KnownFrontends(List.of(first.address(), second.address(), third.address())),
            new FrontendRace.Timing(NEVER, graceMs, NEVER),
            Connector.backoff(),
            ClientOptions.DEFAULT,
            events::add,
            mistake -> {});
    loop.execute(connector::start);
    await().until(() -> events.size() == 1 && first.connections() == 1);
    assertThat(events).containsExactly(first.connected(false));
    first.serving(false);
    await().until(() -> second.connections() == 1 && third.connections() == 1);
  }

  @Test
  void aFrontendThatServesAgainIsKeptThoughAnotherWasFaster() {
    loseThePrimary(NEVER);

    second.serving(true);
    first.serving(true);

    await("the others are not needed")
        .until(() -> second.connections() == 0 && third.connections() == 0);
    assertThat(first.connections()).isEqualTo(1);
    assertThat(events).hasSize(1);
  }

  @Test
  void aFrontendIsLeftForOneThatServes() {
    loseThePrimary(SOON);

    second.serving(true);

    await().until(() -> events.size() == 3);
    assertThat(events.subList(1, 3))
        .containsExactly(
            new ConnectionEvent.Lost(first.address(), "it has no primary"), second.connected(true));
    await("nobody else is needed")
        .until(() -> first.connections() == 0 && third.connections() == 0);
  }

  @Test
  void aFrontendThatBreaksWhileOthersAreWatchedIsReplacedByOneOfThem() throws Exception {
    loseThePrimary(SOON);

    first.kill();
    await().until(() -> events.size() == 2);
    second.serving(true);

    await().until(() -> events.size() == 3);
    assertThat(events.get(2)).isEqualTo(second.connected(true));
    assertThat(second.connectionsEver()).isEqualTo(1);
  }

  @Test
  void failuresInAnswersReachTheOwnerOfTheLoop() {
    List<Throwable> faults = new CopyOnWriteArrayList<>();
    loop.onFault(faults::add);
    IllegalStateException fault = new IllegalStateException("nobody can be told");
    connector =
        new Connector(
            loop,
            new KnownFrontends(List.of(first.address())),
            FrontendRace.Timing.DEFAULT,
            Connector.backoff(),
            ClientOptions.DEFAULT,
            event -> {
              throw fault;
            },
            mistake -> {});

    loop.execute(connector::start);

    await().until(() -> faults.contains(fault));
  }
}
