package parley.common.host;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.proto.store.HostEvent;

/**
 * Remembers what has happened at a host, for {@code parley status --history}. It keeps the newest
 * {@link #EVENTS_MAX} events of each kind. Any thread may call it, and no method blocks.
 */
public interface HostHistory {
  /** For each kind, so that slow calls never displace a restart. */
  int EVENTS_MAX = 100;

  /** Remembers nothing. */
  HostHistory NONE =
      new HostHistory() {
        @Override
        public void put(HostEvent.Kind kind, String id, long ageMs, String text) {}

        @Override
        public CompletionStage<List<HostEvent>> read(long nowMs) {
          return CompletableFuture.completedStage(List.of());
        }
      };

  /**
   * Adds an event, or replaces the one with the same id.
   *
   * @param id has no white space
   * @param ageMs how long ago it began
   * @param text must hold nothing that users have written
   */
  void put(HostEvent.Kind kind, String id, long ageMs, String text);

  /**
   * Returns the events of all processes of the host, oldest first. Completes on any thread, and
   * never with an error.
   *
   * @param nowMs the cluster's time, on which the events' times are based; 0 for this host's clock
   */
  CompletionStage<List<HostEvent>> read(long nowMs);
}
