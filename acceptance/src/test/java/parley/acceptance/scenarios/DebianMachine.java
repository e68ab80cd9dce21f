package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.TestsInLaboratoryMain;

/**
 * A laboratory host with its own minimal Debian, Parley's package, and no systemd. It resolves
 * names only from its hosts file. Its files and processes vanish with the laboratory.
 */
record DebianMachine(Network network, int host, Path output) {
  static final String DOMAIN = "talk.parley.test";
  static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * Installs the package once. It must precede the laboratory, which cannot reach Debian's
   * packages.
   */
  static final class Installation implements BeforeAllCallback {
    private static boolean isDone;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
      if (isDone || TestsInLaboratoryMain.isRunning()) {
        return;
      }
      Path folder = Files.createDirectories(images());
      List<String> probe =
          List.of("sh", "-c", "command -v debootstrap && unshare --mount --net true");
      assumeThat(
              Pebble.isInstalled() && CommandRun.start(probe, folder).await(TIMEOUT).status() == 0)
          .as("needs root, debootstrap and pebble")
          .isTrue();
      CommandRun.start(
              List.of(RealHosts.home() + "/acceptance/empty_debian.sh", folder.toString()), folder)
          .awaitSuccess(TIMEOUT);
      isDone = true;
    }
  }

  /** Copies the installed system, and makes Pebble its only certificate authority. */
  static DebianMachine create(Network network, int host, Pebble authority, Path output)
      throws Exception {
    assumeThat(network.wires()).as("namespaces, each with a free port 80").isPresent();
    DebianMachine machine = new DebianMachine(network, host, output);
    String copy =
        "mkdir -p \"$1\" && mount -t tmpfs -o mode=755 debian \"$1\" && cp -a \"$0\"/. \"$1\"";
    CommandRun.start(
            List.of("sh", "-c", copy, images() + "/installed", machine.file("").toString()), output)
        .awaitSuccess(TIMEOUT);
    Files.copy(authority.certificate(), machine.file("root/pebble.pem"));
    machine.run(
        """
        echo 'hosts: files' >/etc/nsswitch.conf
        echo "127.0.0.1 localhost $(hostname)" >/etc/hosts
        rm /etc/ssl/certs/java/cacerts
        keytool -importcert -noprompt -file pebble.pem -keystore /etc/ssl/certs/java/cacerts -storepass changeit
        sed -i -E '/^https.(authority|account)/d' /etc/parley/parley.conf
        echo '%shttps.authority=%s' >>/etc/parley/parley.conf
        """
            .formatted(Pebble.account(), authority.directory()));
    return machine;
  }

  private static Path images() {
    return RealHosts.home().toAbsolutePath().resolve("target/empty-debian");
  }

  String address() {
    return network.address(host);
  }

  /** Resolves a path without the leading slash. */
  Path file(String path) {
    return images().resolve("host" + host).resolve(path);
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

  /** Starts shell commands as root. */
  CommandRun start(String commands) throws IOException {
    return CommandRun.start(
        network.onHost(
            host,
            List.of(
                "unshare",
                "--mount-proc",
                "--root=" + file(""),
                "--wd=/root",
                "env",
                "-i",
                "HOME=/root",
                "PATH=/usr/sbin:/usr/bin",
                "bash",
                "-ec",
                commands)),
        output);
  }

  /** Returns the output of commands that must succeed. */
  String run(String commands) throws IOException, InterruptedException {
    return start(commands).await(TIMEOUT).orThrow().output().strip();
  }

  /** Returns the errors of commands that must fail. */
  String fail(String commands) throws IOException, InterruptedException {
    CommandRun.Result result = start(commands).await(TIMEOUT);
    assertThat(result.status()).as("%s", result).isNotZero();
    return result.errors();
  }
}
