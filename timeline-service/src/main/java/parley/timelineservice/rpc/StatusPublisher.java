package parley.timelineservice.rpc;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.RepeatedTask;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.replica.ReplicaStatus;

/**
 * Publishes the replica's status to the streams of this process. So the replica's loop has one
 * listener, however many streams there are.
 *
 * <p>Streams that tail the timeline hear of each change on the replica's loop. This saves each post
 * a change of threads. Other streams get status updates on the timer thread: at each heartbeat
 * interval, and at once when epoch, primary, serving or log format has changed. No listener may
 * block.
 *
 * <p>Nothing is published before a majority was found to hold the same log (R17). Until then
 * frontends read elsewhere.
 */
final class StatusPublisher implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(StatusPublisher.class);

  private final Replica replica;
  private final Map<Integer, String> addresses;
  private final BooleanSupplier full;
  private final ClusterClock clock;
  private final ScheduledExecutorService timer;
  private final Set<Runnable> changeListeners = ConcurrentHashMap.newKeySet();
  private final Set<Consumer<parley.proto.store.StatusUpdate>> statusListeners =
      ConcurrentHashMap.newKeySet();
  private final AutoCloseable registration;
  private final ScheduledFuture<?> heartbeat;

  /** The status at the last change. Only the replica's loop uses it. */
  private ReplicaStatus seen;

  /**
   * @param full whether there is no room for further users and follows
   */
  StatusPublisher(
      Replica replica,
      Map<Integer, String> addresses,
      BooleanSupplier full,
      ClusterClock clock,
      ScheduledExecutorService timer,
      int heartbeatMillis) {
    this.replica = replica;
    this.addresses = addresses;
    this.full = full;
    this.clock = clock;
    this.timer = timer;
    seen = replica.status();
    heartbeat =
        timer.scheduleWithFixedDelay(
            new RepeatedTask("telling frontends the status", this::publish),
            heartbeatMillis,
            heartbeatMillis,
            TimeUnit.MILLISECONDS);
    registration = replica.onStatus(this::onChange);
  }

  void addChangeListener(Runnable listener) {
    changeListeners.add(listener);
  }

  void removeChangeListener(Runnable listener) {
    changeListeners.remove(listener);
  }

  /** Adds a listener. It soon gets the present status. */
  void addStatusListener(Consumer<parley.proto.store.StatusUpdate> listener) {
    statusListeners.add(listener);
    timer.execute(() -> {
      if (replica.peerCheck().agreed()) {
        tell(() -> listener.accept(present()));
      }
    });
  }

  void removeStatusListener(Consumer<parley.proto.store.StatusUpdate> listener) {
    statusListeners.remove(listener);
  }

  parley.proto.store.StatusUpdate present() {
    return StoreCodec.toProto(replica.status(), addresses, full.getAsBoolean(), clock.ms())
        .toBuilder()
        .setSlowWriteMs(replica.metrics().slowWriteMs(System.nanoTime()))
        .build();
  }

  /** Returns what this host's own clock shows, in milliseconds since 1970. */
  long localMs() {
    return clock.localMs();
  }

  /** Runs on the replica's loop. */
  private void onChange() {
    changeListeners.forEach(StatusPublisher::tell);
    ReplicaStatus status = replica.status();
    boolean isUrgent =
        status.epoch() != seen.epoch()
            || status.primaryHost() != seen.primaryHost()
            || status.serving() != seen.serving()
            || status.logFormat() != seen.logFormat();
    seen = status;
    if (isUrgent) {
      timer.execute(this::publish);
    }
  }

  /** Runs on the timer thread. */
  private void publish() {
    if (!replica.peerCheck().agreed()) {
      return;
    }
    parley.proto.store.StatusUpdate proto = present();
    statusListeners.forEach(listener -> tell(() -> listener.accept(proto)));
  }

  /** Calls a listener. If one stream is broken, the others still get their updates. */
  private static void tell(Runnable listener) {
    try {
      listener.run();
    } catch (RuntimeException e) {
      log.error("A stream could not take a status update", e);
    }
  }

  @Override
  public void close() {
    heartbeat.cancel(false);
    try {
      registration.close();
    } catch (Exception e) {
      log.warn("Could not end listening to the replica's status", e);
    }
  }
}
