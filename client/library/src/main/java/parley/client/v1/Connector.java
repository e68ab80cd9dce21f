package parley.client.v1;

import com.google.common.base.Stopwatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import parley.client.ServerAddress;
import parley.client.WrongPort;
import parley.client.base.DaemonThreads;
import parley.client.v1.FrontendConnection.Health;
import parley.common.Backoff;

/**
 * Keeps one connection to a frontend that serves. All calls, outboxes and subscriptions of a client
 * share it.
 *
 * <p>The connector leaves a frontend in four cases:
 *
 * <ol>
 *   <li>The connection breaks. The connector notices this at once.
 *   <li>The frontend hangs or is cut off. If nothing has arrived for 0.7 s, the connector asks for
 *       the frontend's health, and waits 1.3 s for the answer. See {@link AdaptiveTimeouts}.
 *   <li>The frontend reports that it has no primary, and another frontend serves.
 *   <li>A password or token may not go to the frontend's machine, and another frontend is on this
 *       one. The connector then uses only this machine's frontends. So a host's own programs can
 *       list all hosts.
 * </ol>
 *
 * <p>Owned by the loop.
 */
final class Connector {
  private static final long LOOK_EVERY_MS = 700;
  private static final long ANSWER_WITHIN_MS = 1_300;
  private static final long PATIENCE_MS = 1_000;
  private static final String NOTHING_TRIED = "no frontend is known yet";
  private static final int PAUSE_FIRST_MS = 100;
  private static final int PAUSE_LAST_MS = 2_000;
  private static final Future<?> NOTHING = CompletableFuture.completedFuture(null);

  private final Loop loop;
  private final FrontendDirectory frontendDirectory;
  private final Consumer<ConnectionEvent> events;
  private final Consumer<String> mistakes;
  private final FrontendRace.Timing timing;
  private final Backoff backoff;
  private final AdaptiveTimeouts timeouts = new AdaptiveTimeouts();
  private final ClientOptions options;
  private final Set<Consumer<FrontendConnection>> users = new LinkedHashSet<>();
  private List<ServerAddress> known = List.of();
  private final OwnFrontends ownFrontends;

  /** Unless it is empty, the connector tries only these frontends. */
  private List<ServerAddress> confined = List.of();

  private Optional<FrontendConnection> current = Optional.empty();
  private Optional<FrontendRace> search = Optional.empty();
  private Future<?> nextLook = NOTHING;
  private Future<?> nextSearch = NOTHING;
  private Optional<ServerAddress> lostLast = Optional.empty();
  private String problem = NOTHING_TRIED;
  private boolean connectedBefore;
  private Optional<String> mistake = Optional.empty();
  private boolean asksPorts;
  private boolean closed;

  /**
   * Creates a connector that does nothing before {@link #start}.
   *
   * @param backoff the pause before each search for another frontend
   * @param options with the authorization of this client, and its trust in frontends
   * @param events runs on the loop
   * @param mistakes receives, on the loop, the reason why waiting is useless: none of the addresses
   *     belongs to a frontend. It is a line for people
   */
  Connector(
      Loop loop,
      FrontendDirectory frontendDirectory,
      FrontendRace.Timing timing,
      Backoff backoff,
      ClientOptions options,
      Consumer<ConnectionEvent> events,
      Consumer<String> mistakes) {
    this.loop = loop;
    this.frontendDirectory = frontendDirectory;
    this.timing = timing;
    this.backoff = backoff;
    this.options = options;
    this.events = events;
    this.mistakes = mistakes;
    this.ownFrontends = new OwnFrontends(loop, () -> known);
  }

  /**
   * Returns pauses that differ from client to client. So the clients of a lost frontend do not all
   * come to another one at the same moment.
   */
  static Backoff backoff() {
    return new Backoff(PAUSE_FIRST_MS, PAUSE_LAST_MS, new SplittableRandom());
  }

  void start() {
    // The first connection cancels this.
    nextLook = loop.schedule(PATIENCE_MS, this::tellWhatItWaitsFor);
    frontendDirectory.start(
        new FrontendDirectory.Listener() {
          @Override
          public void onFrontends(List<ServerAddress> frontends) {
            boolean changed = !known.equals(frontends);
            known = List.copyOf(frontends);
            search.ifPresent(begun -> begun.include(order()));
            if (changed && current.isEmpty() && search.isEmpty()) {
              searchAfter(0);
            }
          }

          @Override
          public void onNothing(String why) {
            problem = why;
            if (known.isEmpty() && search.isEmpty()) {
              // Not every resolver asks again by itself, so start a search that ends with a
              // refresh.
              searchLater();
            }
          }
        });
  }

  private void tellWhatItWaitsFor() {
    if (problem().equals(NOTHING_TRIED)) {
      nextLook = loop.schedule(PATIENCE_MS, this::tellWhatItWaitsFor);
    } else {
      events.accept(new ConnectionEvent.Waiting(problem()));
    }
  }

  /** Adds a listener for the present connection, if there is one, and for each later one. */
  void add(Consumer<FrontendConnection> user) {
    users.add(user);
    current.ifPresent(user);
  }

  void remove(Consumer<FrontendConnection> user) {
    users.remove(user);
  }

  Optional<FrontendConnection> current() {
    return current;
  }

  /** Returns the reason why there is no connection, for people. */
  String problem() {
    return mistake.orElseGet(
        () -> search.map(FrontendRace::problem).filter(found -> !found.isEmpty()).orElse(problem));
  }

  void close() {
    closed = true;
    frontendDirectory.close();
    users.clear();
    nextLook.cancel(false);
    stopSearching();
    current.ifPresent(FrontendConnection::close);
    current = Optional.empty();
  }

  private void searchLater() {
    searchAfter(backoff.nextMs());
  }

  private void searchAfter(long ms) {
    nextSearch.cancel(false);
    nextSearch = closed ? NOTHING : loop.schedule(ms, this::search);
  }

  private void search() {
    if (search.isEmpty()) {
      var scaled =
          new FrontendRace.Timing(
              timeouts.scale(timing.slow()), timing.grace(), timeouts.scale(timing.round()));
      FrontendRace begun =
          new FrontendRace(
              loop, order(), current.isPresent(), scaled, options.trust(), new Found());
      search = Optional.of(begun);
      begun.begin();
    }
  }

  private void stopSearching() {
    nextSearch.cancel(false);
    search.ifPresent(FrontendRace::close);
    search = Optional.empty();
  }

  /**
   * Returns the frontends to try. The one that failed last comes last. The present one is left out,
   * because it is no alternative to itself.
   */
  private List<ServerAddress> order() {
    Optional<ServerAddress> used = current.map(FrontendConnection::frontend);
    List<ServerAddress> usable = confined.isEmpty() ? known : confined;
    List<ServerAddress> order = new ArrayList<>();
    for (ServerAddress frontend : usable) {
      if (!used.equals(Optional.of(frontend)) && !lostLast.equals(Optional.of(frontend))) {
        order.add(frontend);
      }
    }
    lostLast.filter(usable::contains).filter(lost -> !used.equals(lostLast)).ifPresent(order::add);
    return order;
  }

  private final class Found implements FrontendRace.Listener {
    private final Stopwatch searching = Stopwatch.createStarted();

    @Override
    public void onFound(FrontendConnection frontendConnection) {
      search = Optional.empty();
      backoff.reset();
      current.ifPresent(old -> drop(old, "it has no primary"));
      use(frontendConnection);
    }

    @Override
    public void onRoundOver() {
      frontendDirectory.refresh();
      search.ifPresent(begun -> begun.include(order()));
    }

    @Override
    public void onNobodyServes(String lastProblem) {
      search = Optional.empty();
      if (searching.elapsed().toMillis() >= timing.round()) {
        timeouts.onTimeout();
      }
      problem = lastProblem.isEmpty() ? problem : lastProblem;
      frontendDirectory.refresh();
      searchLater();
      if (!connectedBefore && !asksPorts) {
        askPorts();
      }
    }
  }

  /**
   * Asks what listens at the addresses, because perhaps no frontend does. This blocks, so it has a
   * thread of its own.
   */
  private void askPorts() {
    asksPorts = true;
    List<ServerAddress> asked = known;
    Runnable asking =
        () -> {
          List<String> found =
              asked.stream()
                  .flatMap(address -> WrongPort.explain(address, options.trust()).stream())
                  .toList();
          loop.execute(() -> onPortsAsked(asked, found));
        };
    DaemonThreads.named("parley-client-ports", asking).start();
  }

  private void onPortsAsked(List<ServerAddress> asked, List<String> found) {
    asksPorts = false;
    if (closed || connectedBefore) {
      return;
    }
    mistake = found.stream().findFirst();
    if (found.size() == asked.size()) {
      mistake.ifPresent(mistakes);
    }
  }

  private void use(FrontendConnection frontendConnection) {
    frontendConnection.attachHeaders(options);
    frontendConnection.intercept(
        ownFrontends.redirecting(frontendConnection.frontend(), this::confine));
    current = Optional.of(frontendConnection);
    lookLater();
    frontendConnection.watch(health -> onHealth(frontendConnection, health));
    frontendConnection.whenBroken(() -> lose(frontendConnection, "the connection broke"));
    events.accept(
        new ConnectionEvent.Connected(
            frontendConnection.frontend(), frontendConnection.host(), connectedBefore));
    connectedBefore = true;
    mistake = Optional.empty();
    for (Consumer<FrontendConnection> user : List.copyOf(users)) {
      if (current.equals(Optional.of(frontendConnection)) && users.contains(user)) {
        user.accept(frontendConnection);
      }
    }
  }

  /** Moves to a frontend on this machine. Nothing has failed, so listeners hear of no loss. */
  private void confine(List<ServerAddress> own) {
    if (closed || confined.equals(own)) {
      return;
    }
    confined = own;
    stopSearching();
    current.ifPresent(FrontendConnection::close);
    current = Optional.empty();
    connectedBefore = false;
    problem = "passwords and tokens in plaintext may go only to " + own.get(0);
    nextLook.cancel(false);
    nextLook = loop.schedule(PATIENCE_MS, this::tellWhatItWaitsFor);
    searchAfter(0);
  }

  private void lookLater() {
    nextLook.cancel(false);
    nextLook = closed ? NOTHING : loop.schedule(timeouts.scale(LOOK_EVERY_MS), this::look);
  }

  /**
   * Probes the connection, unless something has arrived since the last look. Longer timeouts need
   * probes to become short again.
   */
  private void look() {
    FrontendConnection looked = current.orElseThrow();
    if (looked.takeHeard() && looked.serves() && timeouts.areUsual()) {
      lookLater();
      return;
    }
    Stopwatch probing = Stopwatch.createStarted();
    looked.probe(
        Duration.ofMillis(timeouts.scale(ANSWER_WITHIN_MS)),
        health -> {
          if (health instanceof Health.Silent silent) {
            timeouts.onTimeout();
            lose(looked, silent.why());
          } else if (current.equals(Optional.of(looked))) {
            timeouts.onAnswer(probing.elapsed().toMillis());
            onHealth(looked, health);
            lookLater();
          }
        });
  }

  private void onHealth(FrontendConnection frontendConnection, Health health) {
    if (!current.equals(Optional.of(frontendConnection))) {
      return;
    }
    if (health instanceof Health.Serving) {
      backoff.reset();
      stopSearching();
    } else if (health instanceof Health.NotServing && search.isEmpty() && nextSearch.isDone()) {
      // All frontends lose their primary at the same time. A random pause keeps their clients from
      // searching in one instant.
      searchLater();
    }
  }

  private void lose(FrontendConnection frontendConnection, String why) {
    if (current.equals(Optional.of(frontendConnection))) {
      drop(frontendConnection, why);
      if (search.isEmpty()) {
        // A random pause keeps the clients of a lost frontend from coming all at once.
        searchLater();
      }
    }
  }

  private void drop(FrontendConnection frontendConnection, String why) {
    current = Optional.empty();
    lostLast = Optional.of(frontendConnection.frontend());
    problem = frontendConnection.frontend() + ": " + why;
    nextLook.cancel(false);
    events.accept(new ConnectionEvent.Lost(frontendConnection.frontend(), why));
    frontendConnection.close();
  }
}
