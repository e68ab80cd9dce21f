package parley.acceptance.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Builds a laboratory's namespaces and removes them again.
 *
 * <p>A site is in use while its file is locked. The kernel ends the lock when the process dies.
 * Each new site removes those that are not in use.
 */
final class NamespaceSite {
  private static final Path SITES = Path.of("/run/parley-lab");
  private static final Path NAMESPACES = Path.of("/run/netns");

  /** $1: the beginning of all names. $2: the subnet. $3: the clients' address. */
  private static final String CONNECT =
      """
      set -e
      add() { ip netns add "$1"; ip -n "$1" link set lo up; }
      add "$1c"
      ip -n "$1c" link add bridge type bridge
      ip -n "$1c" addr add "$3/24" dev bridge
      ip -n "$1c" link set bridge up
      for i in 1 2 3 4; do
        add "$1h$i"
        ip -n "$1c" link add "host$i" type veth peer name eth0 netns "$1h$i"
        ip -n "$1c" link set "host$i" master bridge up
        ip -n "$1h$i" addr add "$2$i/24" dev eth0
        ip -n "$1h$i" link set eth0 up
      done
      # A missing tool is better known now than in the middle of an experiment.
      ip netns exec "$1c" iptables -S
      ip netns exec "$1c" tc qdisc
      """;

  private static final long LOOK_NANOS = 5_000_000;
  private static final int LOOKS_MAX = 2_000;

  private final Namespaces namespaces;
  private final FileChannel inUse;

  private NamespaceSite(Namespaces namespaces, FileChannel inUse) {
    this.namespaces = namespaces;
    this.inUse = inUse;
  }

  /**
   * Builds one with a name that no other has.
   *
   * @throws IOException this machine or user may not; nothing is left then
   */
  static NamespaceSite build() throws IOException, InterruptedException {
    Files.createDirectories(SITES);
    removeAbandoned();
    String name = "parley-" + Integer.toString(new Random().nextInt(Integer.MAX_VALUE), 36) + "-";
    FileChannel file =
        FileChannel.open(
            SITES.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    file.lock();
    NamespaceSite site = new NamespaceSite(new Namespaces(name), file);
    try {
      site.connect();
      return site;
    } catch (IOException e) {
      site.removeAfter(e);
      throw e;
    }
  }

  private void removeAfter(IOException failure) throws InterruptedException {
    try {
      remove();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static void removeAbandoned() throws IOException, InterruptedException {
    try (DirectoryStream<Path> sites = Files.newDirectoryStream(SITES)) {
      for (Path site : sites) {
        FileChannel file = FileChannel.open(site, StandardOpenOption.WRITE);
        FileLock lock = file.tryLock();
        if (lock == null) {
          file.close();
        } else {
          new NamespaceSite(new Namespaces(site.getFileName().toString()), file).remove();
        }
      }
    }
  }

  private void connect() throws IOException, InterruptedException {
    CommandRun.output(
        "sh",
        "-c",
        CONNECT,
        "sh",
        namespaces.name(),
        Namespaces.SUBNET,
        namespaces.clientsAddress());
  }

  /** The option by which a JVM knows where it is. */
  String propertyOption() {
    return "-D" + Namespaces.PROPERTY + "=" + namespaces.name();
  }

  /**
   * The command that runs another one on the clients' host, with shared memory of its own for all
   * that it starts: libfaketime leaves some behind there.
   */
  List<String> onClients(List<String> command) {
    List<String> whole =
        new ArrayList<>(List.of("ip", "netns", "exec", namespaces.clients(), "sh", "-c"));
    whole.add("mount -t tmpfs parley-lab /dev/shm && exec \"$@\"");
    whole.add("sh");
    whole.addAll(command);
    return whole;
  }

  /** Kills all processes in the namespaces, and removes them. */
  void remove() throws IOException, InterruptedException {
    for (String namespace : namespaces.all()) {
      if (Files.exists(NAMESPACES.resolve(namespace))) {
        killAll(namespace);
        CommandRun.output("ip", "netns", "del", namespace);
      }
    }
    Files.deleteIfExists(SITES.resolve(namespaces.name()));
    inUse.close();
  }

  private static void killAll(String namespace) throws IOException, InterruptedException {
    for (int look = 0; look < LOOKS_MAX; look++) {
      List<ProcessHandle> left = processes(namespace);
      if (left.isEmpty()) {
        return;
      }
      left.forEach(ProcessHandle::destroyForcibly);
      LockSupport.parkNanos(LOOK_NANOS);
    }
    throw new IOException("processes in " + namespace + " would not end: " + processes(namespace));
  }

  private static List<ProcessHandle> processes(String namespace)
      throws IOException, InterruptedException {
    return Stream.of(CommandRun.output("ip", "netns", "pids", namespace).split("\n"))
        .filter(line -> !line.isBlank())
        .flatMap(line -> ProcessHandle.of(Long.parseLong(line.strip())).stream())
        .toList();
  }
}
