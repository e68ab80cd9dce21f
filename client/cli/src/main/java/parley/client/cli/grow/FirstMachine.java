package parley.client.cli.grow;

import com.google.common.io.Closer;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.tls.ClusterKey;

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
  private final Consumer<String> progress;
  private final Followers followers;
  private boolean isStopped;
  private long stoppedNanos;

  FirstMachine(GrowFiles files, Programs programs, Duration timeout, Consumer<String> progress) {
    this.files = files;
    this.programs = programs;
    this.progress = progress;
    followers = new Followers(Link.Task.GROW, programs.release(), timeout, progress);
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
        followers.admit(server, plan.hosts().tailMap(2).values(), announce, closer);
        followers.sendAll(Step.RESUME, files.attempt());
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

  private void check(ClusterConfig plan) throws ConfigException, IOException, UserError {
    followers.receiveAll(Step.RESUME);
    try (Closer ports = Closer.create()) {
      Ports.listen(plan, 1, Optional.of(ClusterConfig.load(files.conf()).host(1)), ports);
      for (Link link : followers.links().values()) {
        files.sendConfiguration(link, files.stage());
      }
      followers.receiveAll(Step.LISTENING);
      Ports.probe(plan);
      followers.sendAll(Step.PROBE, "");
      followers.receiveAll(Step.CHECKED);
    }
  }

  private void copyAndCommit()
      throws ConfigException, IOException, InterruptedException, UserError {
    progress.accept("Releases and ports are fine. Stopping this host to copy its data…");
    isStopped = true;
    stoppedNanos = System.nanoTime();
    programs.stop();
    programs.exportLog();
    Map<Path, Long> exported = files.modificationTimes();
    String attempt = UUID.randomUUID().toString();
    for (Link link : followers.links().values()) {
      link.send(Step.LOG, attempt);
      link.sendFile(files.log());
    }
    programs.importLog(1);
    followers.receiveAll(Step.IMPORTED);
    programs.stop();
    try (Closer fence = Closer.create()) {
      fence.register(programs.fence());
      if (!files.modificationTimes().equals(exported)) {
        throw new UserError(
            "the host was started during the copy, which may therefore lack writes");
      }
      files.limitClients(files.conf());
      files.setAttempt(attempt);
      files.installConfiguration(ClusterKey.file(files.conf())::equals);
    }
  }

  private void startAll(ClusterConfig plan) throws IOException, InterruptedException, UserError {
    progress.accept("Starting three hosts…");
    followers.sendAll(Step.START, "");
    programs.start(1);
    followers.receiveAll(Step.STARTED);
    programs.awaitServing(plan);
    if (isStopped) {
      progress.accept(
          "The outage lasted %d s."
              .formatted(Duration.ofNanos(System.nanoTime() - stoppedNanos).toSeconds()));
    }
    followers.sendAll(Step.DONE, "");
  }

  /** Returns to the single host if that is still safe, and explains how to continue. */
  private UserError recover(Exception failure)
      throws ConfigException, IOException, InterruptedException, UserError {
    // Clears the flag, because the steps below must also run after Ctrl-C.
    boolean isInterrupted = Thread.interrupted() || failure instanceof InterruptedException;
    followers.report(failure);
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
}
