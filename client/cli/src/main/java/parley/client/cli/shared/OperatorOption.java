package parley.client.cli.shared;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import parley.common.config.OperatorKey;
import picocli.CommandLine.Option;

/**
 * The option for the folder with a host's key. The key lets an operator of the host act for all
 * users.
 */
final class OperatorOption {

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "On a host that was started with --data: the same folder. It has the key for an"
              + " operator's commands. If its hosts are not in the default cluster, the command"
              + " talks to them instead.")
  private Path data;

  boolean isGiven() {
    return data != null;
  }

  /** Reads the keys that this process may read, one for each frontend, sorted by address. */
  List<OperatorKey> keys() throws IOException {
    Map<String, OperatorKey> keys = new TreeMap<>();
    for (Path folder : folders()) {
      OperatorKey.readable(folder).forEach(key -> keys.putIfAbsent(key.frontend(), key));
    }
    return List.copyOf(keys.values());
  }

  /** Says where the command has looked for a key of these frontends, and what to do. */
  String whyNoKey(Set<String> frontends) throws IOException {
    String looked = folders().stream().map(Path::toString).collect(Collectors.joining(" or "));
    List<String> others = keys().stream().map(OperatorKey::frontend).toList();
    String found =
        others.isEmpty()
            ? "Found no readable operator key" + (looked.isEmpty() ? "" : " in " + looked)
            : "The operator keys in %s are for %s, but this command talks to %s"
                .formatted(
                    looked, String.join(",", others), String.join(",", new TreeSet<>(frontends)));
    return found
        + ". Type this on a host, as the user who runs Parley there, with the --data DIR and --conf"
        + " DIR that the host was started with";
  }

  private List<Path> folders() {
    if (data != null) {
      return List.of(data);
    }
    String home = System.getProperty("parley.home");
    // The hosts of make run use the second folder.
    return home == null
        ? List.of()
        : List.of(Path.of(home, "data"), Path.of(home, "data", "local"));
  }
}
