package parley.common.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Recognizes what a killed {@code parley grow} or {@code parley join} leaves behind. */
public final class UnfinishedMove {
  private UnfinishedMove() {}

  /** Returns the folder in which these commands prepare the next configuration. */
  public static Path stage(Path conf) {
    return conf.resolve("growing");
  }

  /** Returns what the operator should do; empty if no move has begun here. */
  public static Optional<String> advice(ClusterConfig config) {
    Path stage = stage(config.folder());
    if (!Files.exists(stage)) {
      return Optional.empty();
    }
    return Optional.of(
        config.hosts().size() == 1
            ? "parley grow has not finished, and may have stopped this host. If it no longer runs, run it again, or start the host and delete %s to stay with one machine."
                .formatted(stage)
            : "parley grow or join has not finished here. If it no longer runs, repeat the command"
                + " that printed the join commands, with the same addresses.");
  }
}
