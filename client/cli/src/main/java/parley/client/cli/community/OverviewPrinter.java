package parley.client.cli.community;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import parley.client.cli.shared.Json;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.MessageRule;
import parley.client.v1.Community.Overview;
import parley.client.v1.Community.Readers;
import parley.client.v1.Community.Settings;
import parley.client.v1.Community.Standing;
import parley.common.terminal.Printable;

/** Writes the settings of a community, for people or as JSON. It leaves out unknown parts. */
final class OverviewPrinter {

  private record Fields(
      Readers readers,
      Joiners joiners,
      String groupCreators,
      String posters,
      MessageRule messages,
      String staffSecondFactor,
      String calendars,
      String name,
      String about,
      List<String> rules,
      String contact,
      Optional<Standing> standing,
      List<String> administrators,
      Integer waiting,
      Integer openReports,
      List<String> warnings) {}

  private OverviewPrinter() {}

  static String json(Overview overview) {
    Settings settings = overview.settings();
    boolean administers = overview.callerIs(Standing.ADMINISTRATOR);
    return Json.of(
        new Fields(
            settings.readers(),
            settings.joiners(),
            settings.onlyStaffCreateGroups() ? "staff" : null,
            settings.onlyStaffStartPosts() ? "staff" : null,
            settings.messages() == MessageRule.ALLOWED ? null : settings.messages(),
            settings.staffNeedSecondFactor() ? "required" : null,
            settings.calendarsOff() ? "off" : null,
            settings.name(),
            settings.about(),
            settings.rules(),
            settings.contact(),
            overview.standing(),
            overview.callerMayRead() ? overview.administrators() : null,
            administers ? overview.waiting() : null,
            administers ? overview.openReports() : null,
            administers ? overview.warnings() : null));
  }

  static List<String> lines(Overview overview) {
    Settings settings = overview.settings();
    List<String> lines = new ArrayList<>();
    add(lines, "name", settings.name());
    add(lines, "about", settings.about());
    add(lines, "readers", Words.of(settings.readers()));
    add(lines, "joiners", Words.of(settings.joiners()));
    add(lines, "group creators", settings.onlyStaffCreateGroups() ? "staff" : "");
    add(lines, "posters", settings.onlyStaffStartPosts() ? "staff" : "");
    add(
        lines,
        "messages",
        settings.messages() == MessageRule.ALLOWED
            ? ""
            : settings.messages().name().toLowerCase(Locale.ROOT));
    add(
        lines,
        "second factor",
        settings.staffNeedSecondFactor() ? "required of administrators and staff" : "");
    add(lines, "calendars", settings.calendarsOff() ? "off" : "");
    add(lines, "contact", settings.contact());
    for (int i = 0; i < settings.rules().size(); i++) {
      add(lines, "rule " + (i + 1), settings.rules().get(i));
    }
    if (overview.callerMayRead()) {
      add(
          lines,
          "administrators",
          overview.administrators().isEmpty()
              ? "none; on a host: parley member NAME --administrator"
              : String.join(", ", overview.administrators()));
    }
    if (overview.waiting() > 0) {
      add(lines, "waiting", Words.count(overview.waiting(), "user") + "; see parley member");
    }
    if (overview.openReports() > 0) {
      add(lines, "reports", overview.openReports() + " open; see the page, at /community");
    }
    overview.warnings().forEach(warning -> add(lines, "warning", warning));
    return lines;
  }

  /** Indents further lines of a text, so that none of them looks like a setting. */
  private static void add(List<String> lines, String label, String text) {
    String before = label + ":";
    for (String line : text.lines().toList()) {
      lines.add("%-16s%s".formatted(before, Printable.of(line)).stripTrailing());
      before = "";
    }
  }
}
