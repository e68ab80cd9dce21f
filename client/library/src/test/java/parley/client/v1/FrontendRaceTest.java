package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;
import parley.client.ServerAddress;

/** A search among frontends of which some do not serve yet. */
@Timeout(60)
@Tag("system")
class FrontendRaceTest {

  private static final long SOON = 50;

  /**
   * Longer than any test. So the search tries the next frontend only after an answer of the last
   * one.
   */
  private static final long NEVER = 600_000;

  private static final String ROUND_OVER = "the round is over";

  private final Loop loop = new Loop();
  @AutoClose private final FrontendProxy first = new FrontendProxy();
  @AutoClose private final FrontendProxy second = new FrontendProxy();

  /** All reports of the search: a frontend that was found, the end of a round, or a failure. */
  private final BlockingQueue<Object> told = new LinkedBlockingQueue<>();

  private FrontendRace frontendRace;

  private final FrontendRace.Listener listener =
      new FrontendRace.Listener() {
        @Override
        public void onFound(FrontendConnection frontendConnection) {
          frontendConnection.close();
          told.add(frontendConnection.frontend());
        }

        @Override
        public void onRoundOver() {
          told.add(ROUND_OVER);
        }

        @Override
        public void onNobodyServes(String lastProblem) {
          told.add(lastProblem);
        }
      };

  @BeforeAll
  static void waitLongEnoughForABusyMachine() {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(40));
  }

  @AfterEach
  void stop() {
    loop.execute(() -> frontendRace.close());
    loop.close();
  }

  private void search(FrontendRace.Timing timing, boolean oneInUse, FrontendProxy... among) {
    loop.execute(() -> {
      frontendRace =
          new FrontendRace(
              loop, addresses(among), oneInUse, timing, ClientOptions.DEFAULT.trust(), listener);
      frontendRace.begin();
    });
  }

  private void searchWithTime(FrontendProxy... among) {
    search(new FrontendRace.Timing(NEVER, NEVER, NEVER), false, among);
  }

  private static List<ServerAddress> addresses(FrontendProxy... servers) {
    return Stream.of(servers).map(FrontendProxy::address).toList();
  }

  private void awaitConnections(int each, FrontendProxy... servers) {
    for (FrontendProxy server : servers) {
      await().until(() -> server.connections() == each);
    }
  }

  private Object told() throws InterruptedException {
    return told.poll(30, TimeUnit.SECONDS);
  }

  @Test
  void findsAFrontendThatBeginsToServe() throws Exception {
    first.serving(false);
    second.serving(false);
    searchWithTime(first, second);
    awaitConnections(1, first, second);

    first.serving(true);

    assertThat(told()).isEqualTo(first.address());
    awaitConnections(0, first, second);
  }

  @Test
  void earlierFrontendHasTimeToServe() throws Exception {
    first.serving(false);
    second.serving(false);
    searchWithTime(first, second);
    awaitConnections(1, first, second);

    second.serving(true);
    first.serving(true);

    assertThat(told()).isEqualTo(first.address());
  }

  @Test
  void laterFrontendIsTakenAfterAWhile() throws Exception {
    first.serving(false);
    search(new FrontendRace.Timing(NEVER, SOON, NEVER), false, first, second);

    assertThat(told()).isEqualTo(second.address());
  }

  @Test
  void frontendInUseHasTimeToServe() throws Exception {
    search(new FrontendRace.Timing(NEVER, SOON, NEVER), true, first);

    assertThat(told()).isEqualTo(first.address());
  }

  @Test
  void findsAFrontendThatWasNotKnownAtFirst() throws Exception {
    first.serving(false);
    search(new FrontendRace.Timing(NEVER, SOON, NEVER), false, first);
    awaitConnections(1, first);

    loop.execute(() -> frontendRace.include(addresses(first, second)));

    assertThat(told()).isEqualTo(second.address());
    assertThat(first.connectionsEver()).isEqualTo(1);
  }

  @Test
  void goesOnAfterARoundWithThoseThatDoNotServeYet() throws Exception {
    first.serving(false);
    second.hang();
    search(new FrontendRace.Timing(NEVER, SOON, 2_000), false, first, second);

    assertThat(told()).isEqualTo(ROUND_OVER);
    first.serving(true);

    Object next = told();
    while (next.equals(ROUND_OVER)) {
      next = told();
    }
    assertThat(next).isEqualTo(first.address());
    assertThat(first.connectionsEver()).isEqualTo(1);
  }

  @Test
  void endsWhenNobodyAnswers() throws Exception {
    first.hang();
    search(new FrontendRace.Timing(NEVER, SOON, 500), false, first);

    assertThat(told()).isEqualTo(first.address() + ": it does not answer");
  }

  @Test
  void endsWhenAllAreGone() throws Exception {
    first.serving(false);
    searchWithTime(first);
    awaitConnections(1, first);

    first.kill();

    assertThat(told()).asString().startsWith(first.address() + ": ");
  }
}
