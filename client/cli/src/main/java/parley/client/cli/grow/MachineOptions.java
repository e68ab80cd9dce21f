package parley.client.cli.grow;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import parley.client.cli.setup.FolderOptions;
import parley.client.cli.shared.Seconds;
import parley.client.cli.shared.UserError;
import parley.common.terminal.Printable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options that all commands of this package share. */
final class MachineOptions {
  static final int PORT = 3058;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      description = "This machine's address among the hosts (default: found by itself).")
  String address;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The first machine's port for the transfer (${DEFAULT-VALUE}).")
  int port = PORT;

  @Mixin private FolderOptions folders;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "1800",
      converter = Seconds.class,
      description = "Seconds to wait for each step of another machine (${DEFAULT-VALUE}).")
  Duration timeout;

  InstalledPrograms installation(boolean createsFolders) throws IOException, UserError {
    if (port < 1 || port > 65_535) {
      throw new UserError("--port %d is not between 1 and 65535".formatted(port));
    }
    GrowFiles files =
        new GrowFiles(
            writable(folders.conf(), createsFolders), writable(folders.data(), createsFolders));
    return new InstalledPrograms(folders.home(), files, timeout, this::tell);
  }

  private static Path writable(Path folder, boolean creates) throws IOException, UserError {
    if (creates && !Files.exists(folder)) {
      Files.createDirectories(folder);
    }
    Path real = folder.toRealPath();
    if (!Files.isWritable(real)) {
      throw new UserError("this user cannot change %s; run the command with sudo".formatted(real));
    }
    return real;
  }

  /** Returns the address from which this machine reaches another. Sends nothing. */
  String addressTowards(String other) throws IOException, UserError {
    if (address != null) {
      return address;
    }
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(resolve(other), port));
      return socket.getLocalAddress().getHostAddress();
    }
  }

  /** Prints the command for each other machine. Only these go to standard output. */
  void announce(String own, List<String> others, JoinCode code) {
    if (!others.isEmpty()) {
      tell("Run each command on the machine at its --address. Keep the code secret:");
    }
    String program =
        folders.home().equals(Path.of("/usr/share/parley")) ? "sudo parley" : "scripts/parley";
    String given = sharedOptions();
    String option = port == PORT ? "" : " --port " + port;
    for (String other : others) {
      spec.commandLine()
          .getOut()
          .printf(
              "echo %s | %s join %s%s --address %s%s%n",
              code.text(), program, own, given, other, option);
    }
  }

  /** Returns the given options that the other machines most likely need too, for a shell. */
  private String sharedOptions() {
    ParseResult parsed = spec.commandLine().getParseResult();
    StringBuilder options = new StringBuilder();
    for (String name : List.of("--conf", "--data")) {
      if (parsed.hasMatchedOption(name)) {
        Path folder = parsed.matchedOption(name).getValue();
        options.append(" %s %s".formatted(name, quoted(folder.toAbsolutePath().toString())));
      }
    }
    if (parsed.hasMatchedOption("--timeout")) {
      options.append(" --timeout ").append(parsed.matchedOption("--timeout").stringValues().get(0));
    }
    return options.toString();
  }

  private static String quoted(String word) {
    return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  void tell(String line) {
    spec.commandLine().getErr().println(Printable.of(line));
  }

  static void requireDistinct(List<String> addresses) throws UserError {
    Set<InetAddress> resolved = new HashSet<>();
    for (String address : addresses) {
      if (!resolved.add(resolve(address))) {
        throw new UserError(
            "%s occurs twice among %s; give each host its own machine"
                .formatted(address, addresses));
      }
    }
    if (resolved.stream().map(InetAddress::isLoopbackAddress).distinct().count() > 1) {
      throw new UserError(
          "%s mixes loopback and network addresses; use those at which the machines reach each other"
              .formatted(addresses));
    }
  }

  static void requireAddress(String address) throws UserError {
    if (!address.matches("\\w[\\w.-]*")) {
      throw new UserError(
          "'%s' is not a host name or an IPv4 address; write it like 10.0.0.2".formatted(address));
    }
  }

  static InetAddress resolve(String address) throws UserError {
    requireAddress(address);
    try {
      return InetAddress.getByName(address);
    } catch (UnknownHostException e) {
      throw new UserError(address + " was not found in DNS; pass the machine's IPv4 address", e);
    }
  }
}
