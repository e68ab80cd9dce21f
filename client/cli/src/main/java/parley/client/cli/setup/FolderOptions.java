package parley.client.cli.setup;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Selects the folders of the host that a command configures. They need not exist. */
public final class FolderOptions {
  @Option(
      names = "--conf",
      paramLabel = "DIR",
      description = "The folder with zoo.cfg and parley.conf (default: this installation's).")
  private Path conf;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The data folder (default: this installation's).")
  private Path data;

  /** Returns the folder with this installation's scripts. */
  public Path home() {
    return Path.of(System.getProperty("parley.home", "")).toAbsolutePath();
  }

  public Path conf() {
    return conf == null ? home().resolve("zk-conf") : conf;
  }

  public Path data() {
    return data == null ? home().resolve("data") : data;
  }
}
