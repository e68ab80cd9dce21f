package parley.acceptance.scenarios;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Network;

/**
 * A laboratory host with its own minimal Debian and Parley's package, without a running init
 * system. It resolves names only from its hosts file. Its files and processes vanish with the
 * laboratory.
 */
record DebianMachine(DebianImage image, Network network, int host, Path output) implements Machine {
  /** Copies the installed system, and makes Pebble its only certificate authority. */
  static DebianMachine create(
      DebianImage image, Network network, int host, Pebble authority, Path output)
      throws Exception {
    assumeThat(network.wires()).as("namespaces, each with a free port 80").isPresent();
    DebianMachine machine = new DebianMachine(image, network, host, output);
    String copy =
        "mkdir -p \"$1\" && mount -t tmpfs -o mode=755 debian \"$1\" && cp -a \"$0\"/. \"$1\"";
    CommandRun.start(
            List.of("sh", "-c", copy, image.folder() + "/installed", machine.file("").toString()),
            output)
        .awaitSuccess(TIMEOUT);
    Files.copy(authority.certificate(), machine.file("root/pebble.pem"));
    machine.run(
        """
        echo 'hosts: files' >/etc/nsswitch.conf
        echo "127.0.0.1 localhost $(hostname)" >/etc/hosts
        rm /etc/ssl/certs/java/cacerts
        keytool -importcert -noprompt -file pebble.pem -keystore /etc/ssl/certs/java/cacerts -storepass changeit
        """);
    machine.run(authority.configure("/etc/parley/parley.conf"));
    return machine;
  }

  @Override
  public String address() {
    return network.address(host);
  }

  /** Resolves a path without the leading slash. */
  Path file(String path) {
    return image.folder().resolve("host" + host).resolve(path);
  }

  /** Points a name to an address, for this machine and for the certificate authority. */
  void addRecord(Pebble authority, String name, String address) throws IOException {
    Files.writeString(file("etc/hosts"), address + " " + name + "\n", StandardOpenOption.APPEND);
    authority.setAddresses(name, List.of(address), Scenario.PATIENCE);
  }

  /** Tells whether another machine can connect to a port. */
  boolean accepts(int port) throws IOException {
    try (Socket socket = new Socket(address(), port)) {
      return socket.isConnected();
    } catch (ConnectException refused) {
      return false;
    }
  }

  @Override
  public CommandRun start(String commands) throws IOException {
    List<String> enter = List.of("unshare", "--mount-proc", "--root=" + file(""));
    return CommandRun.start(network.onHost(host, rootShell(enter, commands)), output);
  }

  /** Completes a command that enters a machine, so that it runs shell commands there as root. */
  static List<String> rootShell(List<String> enter, String commands) {
    return Stream.concat(
            enter.stream(),
            Stream.of(
                "env",
                "-i",
                "--chdir=/root",
                "HOME=/root",
                "PATH=/usr/sbin:/usr/bin",
                "bash",
                "-ec",
                commands))
        .toList();
  }
}
