package parley.client.cli.grow;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;

/** The links to the machines that run {@code parley join}, for the one thread that leads them. */
final class Followers {
  private final Link.Task task;
  private final String release;
  private final Duration timeout;
  private final Consumer<String> progress;
  private final Map<Integer, Link> links = new TreeMap<>();

  /**
   * @param release what {@link Programs#release} must return on each of them
   */
  Followers(Link.Task task, String release, Duration timeout, Consumer<String> progress) {
    this.task = task;
    this.release = release;
    this.timeout = timeout;
    this.progress = progress;
  }

  /** Announces a new code, and waits until each of these machines has connected with it. */
  void admit(
      ServerSocket server, Collection<Host> hosts, Consumer<JoinCode> announce, Closer closer)
      throws ConfigException, IOException, UserError {
    HostCertificate key = newKey();
    JoinCode code = JoinCode.create(key.certificate());
    Map<InetAddress, Host> awaited = new LinkedHashMap<>();
    for (Host host : hosts) {
      awaited.put(MachineOptions.resolve(host.address()), host);
    }
    announce.accept(code);
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!awaited.isEmpty()) {
      Socket socket = accept(server, deadline, awaited.values());
      InetAddress from = socket.getInetAddress();
      Link link;
      try {
        if (!awaited.containsKey(from)) {
          throw new IOException("no machine is expected from this address");
        }
        link = closer.register(Link.accept(socket, key.forSockets(), code, task, timeout));
      } catch (IOException e) {
        socket.close();
        progress.accept("Rejected %s: %s".formatted(from.getHostAddress(), e.getMessage()));
        continue;
      }
      greet(awaited.remove(from), link);
    }
  }

  /** Returns a key for this run alone, because a cluster need not have one. */
  private static HostCertificate newKey() throws ConfigException, IOException {
    Path folder = Files.createTempDirectory("parley-join");
    try {
      ClusterKey.make(folder);
      return ClusterKey.of(folder).orElseThrow().sign("join");
    } finally {
      MoreFiles.deleteRecursively(folder);
    }
  }

  private Socket accept(ServerSocket server, long deadline, Collection<Host> awaited)
      throws IOException, UserError {
    server.setSoTimeout(
        Math.max(1, Ints.saturatedCast((deadline - System.nanoTime()) / 1_000_000)));
    try {
      return server.accept();
    } catch (SocketTimeoutException e) {
      throw new UserError(
          "%s did not join within %d s"
              .formatted(awaited.stream().map(Host::address).toList(), timeout.toSeconds()),
          e);
    }
  }

  private void greet(Host host, Link link) throws IOException, UserError {
    links.put(host.id(), link);
    String other = link.receive(Step.RELEASE);
    if (!other.equals(release)) {
      throw new UserError(
          "%s has release %s, and the first machine has %s; install the same on all"
              .formatted(host.address(), other, release));
    }
    link.send(Step.HOST, Integer.toString(host.id()));
    progress.accept(host.address() + " is connected.");
  }

  /** Returns the links by host number. */
  Map<Integer, Link> links() {
    return links;
  }

  void sendAll(Step step, String text) throws IOException {
    for (Link link : links.values()) {
      link.send(step, text);
    }
  }

  void receiveAll(Step step) throws IOException, UserError {
    for (Link link : links.values()) {
      link.receive(step);
    }
  }

  /** Tells those that still listen why this machine gives up. */
  void report(Exception failure) {
    links.values().forEach(link -> link.report(failure));
  }
}
