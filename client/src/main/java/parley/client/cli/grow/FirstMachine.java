package parley.client.cli.grow;

import com.google.common.io.Closer;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;

/**
 * Leads the move, in step with two {@link NewMachine}s. One thread uses it, once.
 *
 * <p>The move commits when this machine's zoo.cfg names three hosts. Until then, the single host's
 * data counts: a failure restarts that host, and the next attempt copies again. After that, the
 * move only goes forward. No new host starts before the commit, so none can acknowledge a write.
 */
final class FirstMachine {
  private final GrowFiles files;
  private final Programs programs;
  private final Duration timeout;
  private final Consumer<String> progress;
  private final Map<Integer, Link> links = new TreeMap<>();
  private boolean isStopped;
  private long stoppedNanos;

  FirstMachine(GrowFiles files, Programs programs, Duration timeout, Consumer<String> progress) {
    this.files = files;
    this.programs = programs;
    this.timeout = timeout;
    this.progress = progress;
  }

  /** Moves to these three addresses, of which the first is this machine's, or resumes that move. */
  void grow(List<String> addresses, int port, Consumer<JoinCode> announce)
      throws ConfigException, IOException, InterruptedException, UserError {
    try (Closer closer = Closer.create()) {
      files.lock(closer);
      requireGrowable(addresses);
      ServerSocket server = closer.register(Ports.open(addresses.get(0), port));
      try {
        boolean resumes = isCommitted();
        if (!resumes) {
          files.discard(); // A killed run may have filled the disk.
          programs.start(1);
          files.begin(1);
          files.plan(addresses);
        } else {
          installData();
          programs.start(1);
        }
        ClusterConfig plan = ClusterConfig.load(resumes ? files.conf() : files.stage());
        admit(server, plan, announce, closer);
        sendAll(Step.RESUME, files.attempt());
        if (!resumes) {
          check(plan);
          copyAndCommit();
          installData();
        }
        startAll(plan);
      } catch (ConfigException
          | IOException
          | InterruptedException
          | UserError
          | RuntimeException e) {
        throw recover(e);
      }
      files.finish();
    }
  }

  private boolean isCommitted() throws ConfigException {
    return ClusterConfig.load(files.conf()).hosts().size() > 1;
  }

  private void requireGrowable(List<String> addresses)
      throws ConfigException, IOException, UserError {
    Map<Integer, Host> hosts = ClusterConfig.load(files.conf()).hosts();
    List<String> present = hosts.values().stream().map(Host::address).toList();
    if (isCommitted() && !files.attempt().isEmpty()) {
      if (!present.equals(addresses)) {
        throw new UserError(
            "the move to %s is unfinished; repeat it with these addresses".formatted(present));
      }
    } else if (!hosts.keySet().equals(Set.of(1))) {
      throw new UserError(
          "%s names hosts %s, but only a single host 1 can grow"
              .formatted(files.conf().resolve(GrowFiles.ZOO_CFG), hosts.keySet()));
    } else if (HostFolder.of(files.data(), 1).lacksDatabase()) {
      throw new UserError(
          "%s has no data of host 1; pass the host's --data".formatted(files.data()));
    }
  }

  private void installData() throws IOException, InterruptedException, UserError {
    if (Files.exists(files.imported())) {
      programs.stop(); // Somebody may have started the host with its old data.
      files.installData(1);
    }
  }

  private void admit(
      ServerSocket server, ClusterConfig plan, Consumer<JoinCode> announce, Closer closer)
      throws ConfigException, IOException, UserError {
    HostCertificate key = ClusterKey.of(plan.folder()).orElseThrow().sign("host1");
    JoinCode code = JoinCode.create(key.certificate());
    Map<InetAddress, Host> awaited = new LinkedHashMap<>();
    for (Host host : plan.hosts().tailMap(2).values()) {
      awaited.put(InetAddress.getByName(host.address()), host);
    }
    announce.accept(code);
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!awaited.isEmpty()) {
      Socket socket = accept(server, deadline);
      InetAddress from = socket.getInetAddress();
      Link link;
      try {
        if (!awaited.containsKey(from)) {
          throw new IOException("no machine is expected from this address");
        }
        link = closer.register(Link.accept(socket, key.forSockets(), code, timeout));
      } catch (IOException e) {
        socket.close();
        progress.accept("Rejected %s: %s".formatted(from.getHostAddress(), e.getMessage()));
        continue;
      }
      greet(awaited.remove(from), link);
    }
  }

  private Socket accept(ServerSocket server, long deadline) throws IOException, UserError {
    server.setSoTimeout(
        Math.max(1, Ints.saturatedCast((deadline - System.nanoTime()) / 1_000_000)));
    try {
      return server.accept();
    } catch (SocketTimeoutException e) {
      throw new UserError(
          "%d of 2 machines joined within %d s".formatted(links.size(), timeout.toSeconds()), e);
    }
  }

  private void greet(Host host, Link link) throws IOException, UserError {
    links.put(host.id(), link);
    String release = link.receive(Step.RELEASE);
    if (!release.equals(programs.release())) {
      throw new UserError(
          "%s has release %s, and the first machine has %s; install the same on all"
              .formatted(host.address(), release, programs.release()));
    }
    link.send(Step.HOST, Integer.toString(host.id()));
    progress.accept(host.address() + " is connected.");
  }

  private void check(ClusterConfig plan) throws ConfigException, IOException, UserError {
    receiveAll(Step.RESUME);
    try (Closer ports = Closer.create()) {
      Ports.listen(plan, 1, Optional.of(ClusterConfig.load(files.conf()).host(1)), ports);
      for (Link link : links.values()) {
        files.sendConfiguration(link);
      }
      receiveAll(Step.LISTENING);
      Ports.probe(plan);
      sendAll(Step.PROBE, "");
      receiveAll(Step.CHECKED);
    }
  }

  private void copyAndCommit() throws IOException, InterruptedException, UserError {
    progress.accept("Releases and ports are fine. Stopping this host to copy its data…");
    isStopped = true;
    stoppedNanos = System.nanoTime();
    programs.stop();
    programs.exportLog();
    Map<Path, Long> exported = files.modificationTimes();
    String attempt = UUID.randomUUID().toString();
    for (Link link : links.values()) {
      link.send(Step.LOG, attempt);
      link.sendFile(files.log());
    }
    programs.importLog(1);
    receiveAll(Step.IMPORTED);
    programs.stop();
    try (Closer fence = Closer.create()) {
      fence.register(programs.fence());
      if (!files.modificationTimes().equals(exported)) {
        throw new UserError(
            "the host was started during the copy, which may therefore lack writes");
      }
      files.setAttempt(attempt);
      files.installConfiguration(ClusterKey.file(files.conf())::equals);
    }
  }

  private void startAll(ClusterConfig plan) throws IOException, InterruptedException, UserError {
    progress.accept("Starting three hosts…");
    sendAll(Step.START, "");
    programs.start(1);
    receiveAll(Step.STARTED);
    programs.awaitServing(plan);
    if (isStopped) {
      progress.accept(
          "The outage lasted %d s."
              .formatted(Duration.ofNanos(System.nanoTime() - stoppedNanos).toSeconds()));
    }
    sendAll(Step.DONE, "");
  }

  /** Returns to the single host if that is still safe, and explains how to continue. */
  private UserError recover(Exception failure)
      throws ConfigException, IOException, InterruptedException, UserError {
    // Clears the flag, because the steps below must also run after Ctrl-C.
    boolean isInterrupted = Thread.interrupted() || failure instanceof InterruptedException;
    links.values().forEach(link -> link.report(failure));
    String advice = "The move is unfinished. Run the same parley grow again to finish it";
    if (!isCommitted()) {
      advice = "The single host stays in use. Run parley grow again to retry";
      try {
        files.discard();
      } finally {
        if (isStopped) {
          programs.start(1);
        }
      }
    }
    if (isInterrupted) {
      progress.accept(advice + ".");
      throw new InterruptedException();
    }
    return new UserError(Link.describe(failure) + ". " + advice, failure);
  }

  private void sendAll(Step step, String text) throws IOException {
    for (Link link : links.values()) {
      link.send(step, text);
    }
  }

  private void receiveAll(Step step) throws IOException, UserError {
    for (Link link : links.values()) {
      link.receive(step);
    }
  }
}
