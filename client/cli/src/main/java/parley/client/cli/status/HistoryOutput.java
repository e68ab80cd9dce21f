package parley.client.cli.status;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import parley.client.ClusterHistory;
import parley.client.cli.shared.Json;
import parley.common.terminal.Printable;

/** Writes the history of a cluster as text or as JSON, the oldest event first. */
final class HistoryOutput {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.S", Locale.ROOT);

  private record HistoryFields(List<EventFields> events, List<Integer> silentHosts) {}

  private record EventFields(String time, Integer host, String kind, String text) {}

  private HistoryOutput() {}

  static String text(ClusterHistory history, ZoneId zone) {
    List<String> lines = new ArrayList<>();
    for (ClusterHistory.Event event : history.events()) {
      lines.add(
          "%s  %-7s  %s"
              .formatted(
                  TIME.format(event.time().atZone(zone)),
                  event.host() == 0 ? "cluster" : "host " + event.host(),
                  Printable.of(event.text())));
    }
    if (lines.isEmpty()) {
      lines.add("The hosts remember no event.");
    }
    for (int host : history.silentHosts()) {
      lines.add(
          "The events of host %d are missing: it is down, or its timeline service does not answer."
              .formatted(host));
    }
    return String.join(System.lineSeparator(), lines);
  }

  static String json(ClusterHistory history) {
    return Json.of(
        new HistoryFields(
            history.events().stream().map(HistoryOutput::fields).toList(), history.silentHosts()));
  }

  private static EventFields fields(ClusterHistory.Event event) {
    return new EventFields(
        event.time().toString(),
        event.host() == 0 ? null : event.host(),
        event.kind(),
        event.text());
  }
}
