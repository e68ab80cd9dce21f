package parley.client;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import parley.proto.v1.Cluster;

/**
 * Lists the events that a cluster's hosts remember, so that operators can explain an incident.
 * Immutable.
 *
 * @param events of all hosts, oldest first
 * @param silentHosts the hosts whose events are missing, because they have not answered
 */
public record ClusterHistory(List<Event> events, List<Integer> silentHosts) {

  /**
   * One event.
   *
   * @param time when it began, by the cluster's time
   * @param host where it happened; 0 for a change of the primary
   * @param kind {@code primary}, {@code restart} or {@code slow_calls}; later releases may add more
   * @param text one line for operators
   */
  public record Event(Instant time, int host, String kind, String text) {}

  static ClusterHistory of(Cluster.History told) {
    return new ClusterHistory(
        told.getEventsList().stream().map(ClusterHistory::event).toList(),
        List.copyOf(told.getSilentHostsList()));
  }

  private static Event event(Cluster.PastEvent past) {
    return new Event(
        Instant.ofEpochSecond(past.getTime().getSeconds(), past.getTime().getNanos()),
        past.getHost(),
        past.getKind().name().toLowerCase(Locale.ROOT),
        past.getText());
  }
}
