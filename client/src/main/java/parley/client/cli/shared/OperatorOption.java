package parley.client.cli.shared;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.common.config.OperatorKey;
import picocli.CommandLine.Option;

/**
 * The option for the folder with a host's key. The key lets an operator of the host act for all
 * users.
 */
public final class OperatorOption {

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "On a host: its data folder, if it is not this installation's. It has the key that lets"
              + " an operator act for any user.")
  private Path data;

  /** Finds the keys of these frontends, as far as this process may read them. */
  public List<OperatorKey> keys(Set<String> frontends) throws IOException {
    Map<String, OperatorKey> keys = new LinkedHashMap<>();
    for (Path folder : folders()) {
      OperatorKey.readable(folder).forEach(key -> keys.putIfAbsent(key.frontend(), key));
    }
    return keys.values().stream().filter(key -> frontends.contains(key.frontend())).toList();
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
