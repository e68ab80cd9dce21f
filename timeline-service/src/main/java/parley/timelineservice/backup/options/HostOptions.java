package parley.timelineservice.backup.options;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.ProcessKind;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;
import parley.coordinator.supervision.HostArguments;
import parley.coordinator.supervision.HostStart;
import parley.coordinator.supervision.StartFailure;
import picocli.CommandLine.Option;

/** The options that name a host, as for the start script. */
public final class HostOptions {

  @Option(
      names = "--conf",
      paramLabel = "DIR",
      description = "Folder with zoo.cfg and parley.conf (default: zk-conf).")
  private String conf;

  @Option(
      names = "--host",
      paramLabel = "N",
      description = "Number of the host (default: by this machine's addresses).")
  private String host;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Folder where hosts keep their data, each in DIR/hostN (default: data).")
  private String data;

  public HostArguments host() throws StartFailure, ConfigException {
    List<String> given = new ArrayList<>();
    add(given, "--conf", conf);
    add(given, "--host", host);
    add(given, "--data", data);
    return HostArguments.parse(home(), given.toArray(String[]::new));
  }

  private static void add(List<String> options, String name, String value) {
    if (value != null) {
      options.addAll(List.of(name, value));
    }
  }

  private static Path home() {
    return Path.of(System.getProperty("parley.home", "")).toAbsolutePath();
  }

  /**
   * Returns the host for a command that changes its data.
   *
   * @throws StartFailure if a process of the host is running
   */
  public HostArguments stoppedHost() throws StartFailure, ConfigException {
    HostArguments arguments = host();
    ClusterConfig config = ClusterConfig.load(arguments.conf());
    config.host(arguments.hostId());
    if (new HostStart(home(), arguments, config).missing().size() < ProcessKind.values().length) {
      throw new StartFailure(
          StartFailure.FAILED,
          "host %d is running; stop it first: scripts/stop_zk_and_services.sh %s"
              .formatted(arguments.hostId(), String.join(" ", arguments.toOptions())));
    }
    return arguments;
  }

  /** Asks a person to confirm. Without a terminal, the answer is no. */
  public static void confirm(boolean yes, PrintWriter out, String question) throws IOException {
    confirm(yes, "--yes", out, question);
  }

  /** Does the same for a question that another option answers. */
  public static void confirm(boolean yes, String option, PrintWriter out, String question)
      throws IOException {
    if (yes) {
      return;
    }
    if (!Terminals.isInteractive()) {
      throw new IOException("%s Nothing was changed; %s does it".formatted(question, option));
    }
    if (!ask(out, question + " [y/N]").matches("(?i)y(es)?")) {
      throw new IOException("nothing was changed");
    }
  }

  /** Reads one answer from the terminal. */
  static String ask(PrintWriter out, String question) throws IOException {
    out.print(question + " ");
    out.flush();
    return Objects.requireNonNullElse(Utf8Input.reader(System.in).readLine(), "").strip();
  }
}
