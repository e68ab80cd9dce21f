package parley.client.cli.status;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import parley.client.HealthProbe;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.client.WrongPort;
import parley.client.base.DaemonThreads;
import parley.client.cli.shared.UserError;

/** Asks frontends for their health, five times a second, until they serve. */
final class ServingWatch implements AutoCloseable {

  private static final long ASK_EVERY_MS = 200;
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  private final Map<ServerAddress, HealthProbe> probes = new LinkedHashMap<>();
  private final Trust trust;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(work -> DaemonThreads.named("ask-health", work));
  private final ExecutorService ports =
      Executors.newSingleThreadExecutor(work -> DaemonThreads.named("ask-ports", work));
  // Guarded by this.
  private final Set<ServerAddress> serving = new LinkedHashSet<>();
  private final Set<ServerAddress> beingAsked = new HashSet<>();
  private final Map<ServerAddress, String> mistakes = new LinkedHashMap<>();

  ServingWatch(List<ServerAddress> servers, Trust trust) {
    this.trust = trust;
    servers.forEach(server -> probes.computeIfAbsent(server, each -> new HealthProbe(each, trust)));
    timer.scheduleWithFixedDelay(this::askAll, 0, ASK_EVERY_MS, TimeUnit.MILLISECONDS);
  }

  private void askAll() {
    probes.forEach((server, probe) ->
        probe.serving(ANSWER_WITHIN).thenAccept(serves -> onAnswer(server, serves)));
  }

  private synchronized void onAnswer(ServerAddress server, boolean serves) {
    boolean changed = serves ? serving.add(server) : serving.remove(server);
    if (changed) {
      notifyAll();
    }
    if (!serves && !ports.isShutdown() && beingAsked.add(server)) {
      ports.execute(() -> onPortAsked(server, WrongPort.explain(server, trust)));
    }
  }

  private synchronized void onPortAsked(ServerAddress server, Optional<String> mistake) {
    beingAsked.remove(server);
    mistake.ifPresent(why -> mistakes.put(server, why));
    notifyAll();
  }

  /**
   * Waits until one of them serves. Returns false after the timeout.
   *
   * @throws UserError if none of them is a frontend
   */
  boolean awaitAny(Duration timeout) throws InterruptedException, UserError {
    return await(timeout, () -> !serving.isEmpty(), () -> mistakes.size() == probes.size());
  }

  /**
   * Waits until all of them serve. Returns false after the timeout.
   *
   * @throws UserError if one of them is no frontend
   */
  boolean awaitAll(Duration timeout) throws InterruptedException, UserError {
    return await(timeout, () -> serving.size() == probes.size(), () -> !mistakes.isEmpty());
  }

  private synchronized boolean await(
      Duration timeout, BooleanSupplier condition, BooleanSupplier hopeless)
      throws InterruptedException, UserError {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (hopeless.getAsBoolean()) {
        throw new UserError(mistakes.values().iterator().next());
      }
      long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      if (remainingMs <= 0) {
        return false;
      }
      wait(remainingMs);
    }
    return true;
  }

  /** Lists the servers that did not serve at the last question. */
  synchronized String notServing() {
    return probes.keySet().stream()
        .filter(server -> !serving.contains(server))
        .map(ServerAddress::toString)
        .collect(Collectors.joining(", "));
  }

  @Override
  public synchronized void close() {
    ports.shutdownNow();
    timer.shutdownNow();
    probes.values().forEach(HealthProbe::close);
  }
}
