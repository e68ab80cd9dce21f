package parley.client.cli.status;

import com.google.common.base.Ascii;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import parley.client.cli.shared.Json;
import parley.common.terminal.Printable;
import parley.proto.v1.Cluster;

/** Writes the history of a cluster as text or as JSON, the oldest event first. */
final class HistoryOutput {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.S", Locale.ROOT);

  private record HistoryFields(List<EventFields> events, List<Integer> silentHosts) {}

  private record EventFields(String time, Integer host, String kind, String text) {}

  private HistoryOutput() {}

  static String text(Cluster.History history, ZoneId zone) {
    List<String> lines = new ArrayList<>();
    for (Cluster.PastEvent event : history.getEventsList()) {
      lines.add(
          "%s  %-7s  %s"
              .formatted(
                  TIME.format(time(event).atZone(zone)),
                  event.getHost() == 0 ? "cluster" : "host " + event.getHost(),
                  Printable.of(event.getText())));
    }
    if (lines.isEmpty()) {
      lines.add("The hosts remember no event.");
    }
    for (int host : history.getSilentHostsList()) {
      lines.add(
          "The events of host %d are missing: its timeline service does not answer."
              .formatted(host));
    }
    return String.join(System.lineSeparator(), lines);
  }

  static String json(Cluster.History history) {
    return Json.of(
        new HistoryFields(
            history.getEventsList().stream().map(HistoryOutput::fields).toList(),
            history.getSilentHostsList()));
  }

  private static EventFields fields(Cluster.PastEvent event) {
    return new EventFields(
        time(event).toString(),
        event.getHost() == 0 ? null : event.getHost(),
        Ascii.toLowerCase(event.getKind().name()),
        event.getText());
  }

  private static Instant time(Cluster.PastEvent event) {
    return Instant.ofEpochSecond(event.getTime().getSeconds(), event.getTime().getNanos());
  }
}
