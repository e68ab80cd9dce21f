package parley.client.cli.grow;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.Settings;

/**
 * Follows the {@link FirstMachine} or the {@link ChangeLeader}. It keeps imported data after a
 * failure, because it cannot know whether the move has committed.
 */
record NewMachine(GrowFiles files, Programs programs, Consumer<String> progress) {

  /** Returns this machine's host number once all three hosts serve. */
  int join(Link link) throws ConfigException, IOException, InterruptedException, UserError {
    try (Closer lock = Closer.create()) {
      files.lock(lock);
      link.send(Step.RELEASE, programs.release());
      int host = Integer.parseInt(link.receive(Step.HOST));
      progress.accept("Connected as host %d. Waiting for the other machines…".formatted(host));
      String attempt = link.receive(Step.RESUME);
      if (attempt.isEmpty()) {
        attempt = copy(link, host);
      }
      link.receive(Step.START);
      install(host, attempt);
      programs.start(host);
      link.send(Step.STARTED);
      link.receive(Step.DONE);
      return host;
    } catch (ConfigException | IOException | UserError e) {
      link.report(e);
      throw e;
    }
  }

  /**
   * Joins a running cluster, from the step after the leader's plan. The host starts without data,
   * and copies it as a newcomer (R15).
   */
  void enter(Link link, HostChange change, String leadersPlan)
      throws ConfigException, IOException, InterruptedException, UserError {
    int host = change.id();
    // A machine that was replaced earlier has the planned zoo.cfg too, but outdated data and keys.
    boolean isHostAlready = Boolean.parseBoolean(link.receive(Step.RESUME));
    boolean resumes =
        isHostAlready
            && isConfigured()
            && ClusterConfig.load(files.conf()).describeHosts().equals(leadersPlan);
    try (Closer cleanUp = Closer.create()) {
      cleanUp.register(files::discard);
      // Read all first. Otherwise the leader may see a reset instead of the reason for a refusal.
      files.begin(host);
      files.receiveConfiguration(link);
      if (!resumes) {
        requireUnused();
      }
      change.apply(files.stage());
      check(link, ClusterConfig.load(files.stage()), host, resumes);
      link.send(Step.SWITCHED);
      if (Boolean.parseBoolean(link.receive(Step.START))) {
        markClosed(host);
      }
      if (!resumes) {
        files.installConfiguration(file -> true);
      }
    }
    programs.start(host);
    link.send(Step.STARTED);
    progress.accept("Copying the data…");
    link.receive(Step.DONE);
  }

  private void check(Link link, ClusterConfig plan, int host, boolean mayRun)
      throws ConfigException, IOException, UserError {
    requireCertificate(plan.settings());
    try (Closer ports = Closer.create()) {
      Ports.listen(plan, host, mayRun ? Optional.of(plan.host(host)) : Optional.empty(), ports);
      link.send(Step.LISTENING);
      link.receive(Step.PROBE);
      for (int voter : plan.voters()) {
        Ports.probeRunning(plan, voter);
      }
      link.send(Step.CHECKED);
      link.receive(Step.SWITCH); // The others have probed by now.
    }
  }

  /** Keeps this machine from founding an open cluster, even before it has copied anything. */
  private void markClosed(int host) throws IOException {
    ClosedMarker marker = ClosedMarker.of(files.conf(), host);
    marker.create();
    files.giveToHost(marker.path().getParent());
  }

  private String copy(Link link, int host)
      throws ConfigException, IOException, InterruptedException, UserError {
    requireUnused();
    files.begin(host);
    link.send(Step.RESUME);
    String attempt;
    try (Closer ports = Closer.create()) {
      files.receiveConfiguration(link);
      ClusterConfig plan = ClusterConfig.load(files.stage());
      requireCertificate(plan.settings());
      Ports.listen(plan, host, Optional.empty(), ports);
      link.send(Step.LISTENING);
      link.receive(Step.PROBE);
      Ports.probe(plan);
      link.send(Step.CHECKED);
      attempt = link.receive(Step.LOG);
      progress.accept("Copying the data…");
      link.receiveFile(files.log());
      files.giveToHost(files.log());
      programs.importLog(host);
    } catch (ConfigException | IOException | UserError e) {
      files.discard(); // The move cannot commit before this machine confirms its import.
      throw e;
    }
    files.setAttempt(attempt);
    link.send(Step.IMPORTED);
    return attempt;
  }

  private void install(int host, String attempt) throws ConfigException, IOException, UserError {
    if (attempt.equals(files.attempt())) {
      if (Files.exists(files.imported())) {
        requireUnused(); // The operator may have restored a backup here since the import.
      }
      files.installData(host);
      files.installConfiguration(file -> true);
      files.finish();
    } else if (!isConfigured()) {
      // A second import would reuse the incarnation of a replica that may have voted.
      throw new UserError(
          "%s has no copy from this move; pass the same --conf and --data as before, or see 'Moving to three machines' in one-machine.md"
              .formatted(files.conf()));
    }
  }

  private boolean isConfigured() throws ConfigException {
    return Files.exists(files.conf().resolve(GrowFiles.ZOO_CFG))
        && !ClusterConfig.load(files.conf()).isExample();
  }

  private void requireUnused() throws ConfigException, IOException, UserError {
    if (isConfigured()) {
      throw new UserError(
          files.conf() + " already describes a cluster; join with a new installation");
    }
    for (int host : HostFolder.hosts(files.data())) {
      if (!HostFolder.of(files.data(), host).lacksDatabase()) {
        throw new UserError(files.data() + " already holds a cluster's data; move it away");
      }
    }
  }

  /** Fails if the settings name a certificate that neither is here nor has been copied. */
  private void requireCertificate(Settings settings) throws UserError {
    for (String name : List.of(settings.tlsCertificate(), settings.tlsKey())) {
      Path file = files.conf().resolve(name);
      if (!name.isEmpty()
          && !Files.exists(file)
          && !Files.exists(files.stage().resolve(files.conf().relativize(file)))) {
        throw new UserError(
            "parley.conf names %s, which is missing; copy it from the first machine"
                .formatted(file));
      }
    }
  }
}
