package parley.acceptance.scenarios;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import parley.acceptance.cluster.RealHosts;

/** Which metrics the document, the alert rules and the dashboard speak of. */
final class MonitoringFiles {
  static final Path FOLDER = RealHosts.home().resolve("scripts/monitoring");

  private static final Pattern DOCUMENTED = Pattern.compile("(?m)^\\| `(parley_\\w+)` \\|");
  private static final Pattern USED = Pattern.compile("\\b(parley_\\w+)");
  private static final Pattern OF_HISTOGRAM = Pattern.compile("_(bucket|sum|count)$");

  private MonitoringFiles() {}

  static Set<String> documented() throws IOException {
    return found(DOCUMENTED, RealHosts.home().resolve("design/operators/monitoring.md"));
  }

  static Set<String> usedBy(String file) throws IOException {
    return found(USED, FOLDER.resolve(file));
  }

  private static Set<String> found(Pattern name, Path file) throws IOException {
    Set<String> found = new TreeSet<>();
    name.matcher(Files.readString(file))
        .results()
        .forEach(result -> found.add(OF_HISTOGRAM.matcher(result.group(1)).replaceFirst("")));
    return found;
  }
}
