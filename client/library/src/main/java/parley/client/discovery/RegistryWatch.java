package parley.client.discovery;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.ServerAddress;
import parley.client.base.DaemonThreads;

/**
 * Watches the frontends of one target, for all channels of this JVM.
 *
 * <p>One thread, {@code parley-discovery}, owns all state. Any thread may call these methods, and
 * none of them blocks.
 */
final class RegistryWatch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RegistryWatch.class);
  private static final int TICK_MS = 500;

  /** The time after which callers learn that ZooKeeper does not answer. */
  private static final Duration FIRST_ANSWER = Duration.ofSeconds(5);

  /** The shortest time between two lookups of the same names, however often channels ask. */
  private static final Duration LOOKUPS_APART = Duration.ofSeconds(5);

  /**
   * The time that channels wait for all names together. Otherwise all of them would connect to the
   * frontend whose name is found first.
   */
  private static final Duration LOOKUPS_TOGETHER = Duration.ofSeconds(2);

  private final ZkTarget target;
  private final ScheduledThreadPoolExecutor thread;
  private final RegistryConnection connection;
  private final NameLookup names;
  private final KnownFrontends known = new KnownFrontends();
  private final Set<Consumer<FrontendList>> listeners = new LinkedHashSet<>();
  private final List<FrontendAddress> remembered;
  private long startedAt;
  private boolean answered;
  private long lookedUpAt;

  /** The last value that the listeners received; null before the first one. */
  private volatile FrontendList frontendList;

  /**
   * @param remembered the frontends that the last watch of this target knew
   */
  RegistryWatch(ZkTarget target, List<FrontendAddress> remembered) {
    this.target = target;
    this.remembered = List.copyOf(remembered);
    this.thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> DaemonThreads.named("parley-discovery", task),
            // Ignores tasks after close().
            new ThreadPoolExecutor.DiscardPolicy());
    this.connection = new RegistryConnection(target, this::execute, this::onEntries);
    this.names = new NameLookup(this::execute, this::onLookedUp);
  }

  /** Begins to connect. Call this once. */
  void start() {
    execute(() -> {
      startedAt = System.nanoTime();
      lookedUpAt = startedAt;
      known.remember(remembered, startedAt);
      tell();
      connection.open(startedAt);
    });
    thread.scheduleWithFixedDelay(
        () -> guarded(this::tick), TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  /** Adds a listener. It runs on this watch's thread and must not block. */
  void add(Consumer<FrontendList> listener) {
    execute(() -> {
      listeners.add(listener);
      if (frontendList != null) {
        listener.accept(frontendList);
      }
    });
  }

  void remove(Consumer<FrontendList> listener) {
    execute(() -> listeners.remove(listener));
  }

  /** Looks up host names again, because a channel could not connect. */
  void refresh() {
    execute(this::lookUpAgain);
  }

  private void lookUpAgain() {
    if (System.nanoTime() - lookedUpAt >= LOOKUPS_APART.toNanos()) {
      lookUp(known.registered());
      tell();
    }
  }

  /** Returns all frontends with socket addresses. */
  List<FrontendAddress> known() {
    List<FrontendAddress> all = new ArrayList<>();
    if (frontendList instanceof FrontendList.Frontends frontends) {
      all.addAll(frontends.registered());
      all.addAll(frontends.vanished());
    }
    return all;
  }

  /** Ends the session and all threads, soon after this call. */
  @Override
  public void close() {
    execute(() -> {
      listeners.clear();
      names.close();
      connection.close();
    });
    thread.shutdown();
  }

  private void execute(Runnable task) {
    thread.execute(() -> guarded(task));
  }

  /** Logs a failed task, so that the ticks continue. */
  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      log.error("Cannot read the frontends from {}; trying again", target.connectString(), e);
    }
  }

  private void tick() {
    long now = System.nanoTime();
    connection.tick(now);
    known.expire(now);
    if (!known.unlocated().isEmpty()) {
      lookUpAgain();
    }
    tell();
  }

  private void onEntries(List<ServerAddress> entries) {
    answered = true;
    if (entries.size() > KnownFrontends.COUNT_MAX) {
      log.warn(
          "{} has {} entries; only the first {} are used",
          target.path(),
          entries.size(),
          KnownFrontends.COUNT_MAX);
    }
    known.register(entries, System.nanoTime());
    lookUp(known.unlocated());
    tell();
  }

  private void lookUp(List<ServerAddress> addresses) {
    lookedUpAt = System.nanoTime();
    for (ServerAddress address : addresses) {
      NameLookup.numeric(address)
          .ifPresentOrElse(sockets -> known.locate(address, sockets), () -> names.ask(address));
    }
  }

  private void onLookedUp(ServerAddress address, List<SocketAddress> sockets) {
    if (!sockets.isEmpty()) {
      known.locate(address, sockets);
    }
    tell();
  }

  private void tell() {
    if (names.busy() && System.nanoTime() - lookedUpAt < LOOKUPS_TOGETHER.toNanos()) {
      return;
    }
    FrontendList next =
        known.frontends().<FrontendList>map(frontends -> frontends).orElseGet(this::nothing);
    if (next != null && !next.equals(frontendList)) {
      log.debug("{}: {}", target.path(), next);
      frontendList = next;
      listeners.forEach(listener -> listener.accept(next));
    }
  }

  /** Returns the reason why no frontend is known; null while callers should wait. */
  private FrontendList nothing() {
    if (!answered) {
      return System.nanoTime() - startedAt < FIRST_ANSWER.toNanos()
          ? null
          : new FrontendList.Nothing(
              "no frontend is known yet: ZooKeeper at %s does not answer; check that it runs there"
                  .formatted(target.connectString()));
    }
    List<ServerAddress> unlocated = known.unlocated();
    if (unlocated.isEmpty()) {
      String advice =
          target.path().equals(ZkTarget.FRONTENDS)
              ? "check that the hosts are running"
              : "use the path " + ZkTarget.FRONTENDS;
      return new FrontendList.Nothing(
          "no frontend is registered under %s in ZooKeeper at %s; %s"
              .formatted(target.path(), target.connectString(), advice));
    }
    return new FrontendList.Nothing(
        "none of the host names registered under %s can be resolved here: %s"
            .formatted(
                target.path(),
                unlocated.stream().map(ServerAddress::toString).collect(Collectors.joining(", "))));
  }
}
