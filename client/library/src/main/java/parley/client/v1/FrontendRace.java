package parley.client.v1;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.client.v1.FrontendConnection.Health;

/**
 * Searches for a frontend that serves. The search tries frontends in order. It tries the next one
 * when the last one is slow or does not serve. The first frontend that serves wins, and the search
 * closes all other connections. This is "happy eyeballs" (RFC 8305) for servers instead of
 * addresses.
 *
 * <p>A frontend without a primary stays connected, and reports when it serves. When a new primary
 * is found, all frontends serve again at almost the same time. Example with the order A, B, C: B
 * reports first. The search waits 0.1 s for A, and takes A if it serves by then. Without this
 * pause, all clients would go to the first frontend that serves. In the same way, the search waits
 * for the frontend that the client uses already.
 *
 * <p>Owned by the loop.
 */
final class FrontendRace {

  /** Receives the result on the loop, unless the search is closed before. */
  interface Listener {

    /** The search has ended with this connection. */
    void onFound(FrontendConnection frontendConnection);

    /**
     * All frontends were tried and had time to answer. The search continues with those that have no
     * primary yet.
     */
    void onRoundOver();

    /**
     * The search has ended, because no frontend is left.
     *
     * @param lastProblem of the frontend that failed last; empty if there was none to try
     */
    void onNobodyServes(String lastProblem);
  }

  /**
   * The pauses of a search, in milliseconds.
   *
   * @param slow before the next frontend is tried as well
   * @param grace from the first frontend that serves until the search takes it, although the client
   *     prefers another one
   * @param round after the last frontend was tried
   */
  record Timing(long slow, long grace, long round) {
    static final Timing DEFAULT = new Timing(250, 100, 2_000);
  }

  private final Loop loop;
  private final Queue<ServerAddress> left;
  private final boolean oneInUse;
  private final Timing timing;
  private final Trust trust;
  private final Listener listener;

  /** The open connections, in the order in which they were tried. */
  private final List<FrontendConnection> tried = new ArrayList<>();

  /** The connections among them that have reported their health. */
  private final Set<FrontendConnection> known = new HashSet<>();

  private String problem = "";
  private Future<?> nextOne = CompletableFuture.completedFuture(null);
  private Future<?> round = CompletableFuture.completedFuture(null);
  private Optional<Future<?>> grace = Optional.empty();
  private boolean over;

  /**
   * Creates a search that does nothing before {@link #begin}.
   *
   * @param oneInUse whether the client has a frontend already, which is not in the order
   * @param trust decides which servers are accepted as frontends
   */
  FrontendRace(
      Loop loop,
      List<ServerAddress> order,
      boolean oneInUse,
      Timing timing,
      Trust trust,
      Listener listener) {
    this.loop = loop;
    this.left = new ArrayDeque<>(order);
    this.oneInUse = oneInUse;
    this.timing = timing;
    this.trust = trust;
    this.listener = listener;
  }

  void begin() {
    tryNext();
    maybeGiveUp();
  }

  /** Adds frontends that were not tried yet. */
  void include(List<ServerAddress> frontends) {
    if (over) {
      return;
    }
    boolean idle = left.isEmpty();
    frontends.stream()
        .filter(frontend -> !left.contains(frontend) && !isTried(frontend))
        .forEach(left::add);
    if (idle) {
      nextOne.cancel(false);
      tryNext();
    }
  }

  /** Returns the reason why no frontend was found yet, for people. Empty if none is known. */
  String problem() {
    return problem;
  }

  /** Ends the search and closes its connections. */
  void close() {
    if (!over) {
      over = true;
      nextOne.cancel(false);
      round.cancel(false);
      grace.ifPresent(pending -> pending.cancel(false));
      tried.forEach(FrontendConnection::close);
    }
  }

  private boolean isTried(ServerAddress frontend) {
    return tried.stream()
        .anyMatch(frontendConnection -> frontendConnection.frontend().equals(frontend));
  }

  private void tryNext() {
    if (left.isEmpty()) {
      return;
    }
    ServerAddress frontend = left.remove();
    if (left.isEmpty()) {
      startRound();
    }
    FrontendConnection frontendConnection = new FrontendConnection(frontend, trust, loop);
    tried.add(frontendConnection);
    nextOne = loop.schedule(timing.slow(), this::tryNext);
    frontendConnection.watch(health -> onHealth(frontendConnection, health));
  }

  private void startRound() {
    round.cancel(false);
    round = loop.schedule(timing.round(), this::endRound);
  }

  private void endRound() {
    List.copyOf(tried).stream()
        .filter(frontendConnection -> !known.contains(frontendConnection))
        .forEach(silent -> remove(silent, "it does not answer"));
    if (!maybeGiveUp()) {
      startRound();
      listener.onRoundOver();
    }
  }

  private void remove(FrontendConnection frontendConnection, String why) {
    tried.remove(frontendConnection);
    frontendConnection.close();
    if (!known.remove(frontendConnection)) {
      problem = frontendConnection.frontend() + ": " + why;
    }
  }

  private boolean maybeGiveUp() {
    if (!tried.isEmpty() || !left.isEmpty()) {
      return false;
    }
    close();
    listener.onNobodyServes(problem);
    return true;
  }

  private void onHealth(FrontendConnection frontendConnection, Health health) {
    if (over || !tried.contains(frontendConnection)) {
      return;
    }
    if (health instanceof Health.Serving) {
      known.add(frontendConnection);
      if (isPreferred(frontendConnection)) {
        win(frontendConnection);
      } else if (grace.isEmpty()) {
        grace = Optional.of(loop.schedule(timing.grace(), this::endGrace));
      }
      return;
    }
    if (health instanceof Health.Silent silent) {
      remove(frontendConnection, silent.why());
    } else if (known.add(frontendConnection)) {
      problem = frontendConnection.frontend() + ": it has no primary";
    }
    nextOne.cancel(false);
    tryNext();
    maybeGiveUp();
  }

  /** Tells whether the client prefers no other frontend to this one. */
  private boolean isPreferred(FrontendConnection frontendConnection) {
    Optional<FrontendConnection> first = tried.stream().filter(known::contains).findFirst();
    return !oneInUse && first.equals(Optional.of(frontendConnection));
  }

  private void endGrace() {
    grace = Optional.empty();
    tried.stream().filter(FrontendConnection::serves).findFirst().ifPresent(this::win);
  }

  private void win(FrontendConnection frontendConnection) {
    tried.remove(frontendConnection);
    close();
    listener.onFound(frontendConnection);
  }
}
