package parley.client.cli.grow;

import com.google.common.io.Closer;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.host.HostSettings;
import parley.common.tls.ClusterKey;

/**
 * Leads a {@link HostChange} from a host that stays, in step with the other {@link RemainingHost}s
 * and at most one {@link NewMachine}. One thread uses it, once.
 *
 * <p>Nothing changes until all machines have passed their checks. The new machine gets its
 * configuration only after each remaining host has dropped the former one. No step keeps state
 * beside zoo.cfg, so a repeated run finishes an interrupted one.
 */
final class ChangeLeader {
  private static final Set<String> VOTING = Set.of("primary", "standby", "candidate");

  private final RemainingHost self;
  private final HostChange change;
  private final Followers followers;
  private final Consumer<String> progress;
  private boolean hasSwitched;

  ChangeLeader(RemainingHost self, String release, Duration timeout, Consumer<String> progress) {
    this.self = self;
    this.change = self.change();
    this.progress = progress;
    followers = new Followers(Link.Task.CHANGE_HOSTS, release, timeout, progress);
  }

  /**
   * @param announce gets the machines that must run {@code parley join}, and their code
   */
  void lead(int port, BiConsumer<List<Host>, JoinCode> announce)
      throws ConfigException, IOException, InterruptedException, UserError {
    if (change.id() == self.id()) {
      throw new UserError(
          "this machine is host %d; run the command on a host that stays".formatted(self.id()));
    }
    Path conf = self.files().conf();
    if (!ClusterKey.folder(conf, HostFolder.of(self.files().data(), self.id())).equals(conf)) {
      throw new UserError(
          "this host's cluster key is not in %s, so no other host can get it; run parley certs, and restart this host"
              .formatted(conf));
    }
    try (Closer closer = Closer.create()) {
      self.files().lock(closer);
      ClusterConfig plan = self.plan();
      requireReachable(plan);
      List<Host> others = participants(plan);
      Optional<String> lostSettings = lostSettings();
      lostSettings.ifPresent(this::tellLines);
      ServerSocket server = closer.register(Ports.open(plan.host(self.id()).address(), port));
      try {
        followers.admit(server, others, code -> announce.accept(others, code), closer);
        check(plan);
        switchAll(plan);
        if (change.hasNewMachine()) {
          startNewMachine(plan);
        }
        followers.sendAll(Step.DONE, "");
        lostSettings.ifPresent(this::tellLines); // The first notice may have scrolled away.
      } catch (ConfigException | IOException | InterruptedException | UserError e) {
        throw explain(e);
      }
    }
  }

  private void tellLines(String text) {
    text.lines().forEach(progress);
  }

  /**
   * Describes the settings of a replaced machine that its successor does not get from this host.
   */
  private Optional<String> lostSettings() throws ConfigException, IOException {
    ClusterConfig present = ClusterConfig.load(self.files().conf());
    if (!change.hasNewMachine() || !present.hosts().containsKey(change.id())) {
      return Optional.empty();
    }
    HostSettings known = HostSettings.read(HostFolder.of(self.files().data(), self.id()).path());
    Map<String, String> next = present.settings().perHost();
    List<String> lines = new ArrayList<>();
    known
        .lostBy(change.id(), present.settings())
        .forEach((key, value) ->
            lines.add("  %1$s=%2$s   (here: %1$s=%3$s)".formatted(key, value, next.get(key))));
    if (!known.byHost().getOrDefault(change.id(), Map.of()).keySet().containsAll(next.keySet())) {
      lines.add("  any that it has not told this host: compare its parley.conf, if you have it");
    }
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            """
            The new machine gets this host's parley.conf, and so loses these settings of host %d:
            %s
            To keep them, set them on the new machine once it has joined, and restart it.
            """
                .formatted(change.id(), String.join("\n", lines)));
  }

  private void requireReachable(ClusterConfig plan) throws UserError {
    MachineOptions.requireDistinct(
        plan.hosts().values().stream()
            .filter(host -> !host.observes() || host.id() == change.id())
            .map(Host::address)
            .toList());
  }

  /** Returns the other machines that take part: all but the observers that are down. */
  private List<Host> participants(ClusterConfig plan) throws UserError {
    Set<Integer> answering = requireVoters(plan);
    List<Host> others = new ArrayList<>();
    for (Host host : plan.hosts().values()) {
      if (host.id() != change.id() && !answering.contains(host.id())) {
        progress.accept(
            "Observer %d does not answer. Copy this host's zoo.cfg to it afterwards."
                .formatted(host.id()));
      } else if (host.id() != self.id()) {
        others.add(host);
      }
    }
    return others;
  }

  /** Requires the voters that a newcomer needs (R15). Returns the remaining hosts that answer. */
  private Set<Integer> requireVoters(ClusterConfig plan) throws UserError {
    Set<Integer> remaining = new TreeSet<>(plan.hosts().keySet());
    remaining.remove(change.id());
    Map<Integer, String> roles = self.running().roles(plan, remaining);
    remaining.retainAll(plan.voters());
    if (2 * remaining.size() <= plan.voters().size()) {
      throw new UserError(
          "without host %d, the voters %s have no majority; restore a backup instead (see recovery.md)"
              .formatted(change.id(), plan.voters()));
    }
    for (int voter : remaining) {
      if (!VOTING.contains(roles.getOrDefault(voter, ""))) {
        throw new UserError(
            "host %d does not vote (%s), but hosts %s all must; see parley status"
                .formatted(voter, roles.getOrDefault(voter, "no answer"), remaining));
      }
    }
    return roles.keySet();
  }

  private void check(ClusterConfig plan) throws ConfigException, IOException, UserError {
    followers.sendAll(Step.CHANGE, change.text());
    followers.sendAll(Step.PLAN, plan.describeHosts());
    if (change.hasNewMachine()) {
      Link link = followers.links().get(change.id());
      String present = ClusterConfig.load(self.files().conf()).serverLine(change.id());
      link.send(Step.RESUME, Boolean.toString(present.equals(change.line())));
      self.files().sendConfiguration(link, self.files().conf());
    }
    followers.receiveAll(Step.LISTENING);
    self.probe(plan);
    followers.sendAll(Step.PROBE, "");
    followers.receiveAll(Step.CHECKED);
    requireVoters(plan); // The operator may have taken half an hour.
  }

  private void switchAll(ClusterConfig plan)
      throws ConfigException, IOException, InterruptedException, UserError {
    progress.accept("Releases and ports are fine. Changing zoo.cfg on the running hosts…");
    hasSwitched = true;
    followers.sendAll(Step.SWITCH, "");
    self.switchTo(plan);
    followers.receiveAll(Step.SWITCHED);
  }

  private void startNewMachine(ClusterConfig plan)
      throws IOException, InterruptedException, UserError {
    progress.accept("Starting host %d, which copies the data…".formatted(change.id()));
    Link link = followers.links().get(change.id());
    link.send(Step.START, Boolean.toString(Files.exists(ClosedMarker.of(plan, self.id()).path())));
    link.receive(Step.STARTED);
    self.running().awaitJoined(change.id(), plan);
  }

  private UserError explain(Exception failure) throws InterruptedException {
    boolean isInterrupted = Thread.interrupted() || failure instanceof InterruptedException;
    followers.report(failure);
    String advice =
        hasSwitched
            ? "The change is unfinished. Run the same command again to finish it"
            : "This run has changed nothing";
    if (isInterrupted) {
      progress.accept(advice + ".");
      throw new InterruptedException();
    }
    return new UserError(Link.describe(failure) + ". " + advice, failure);
  }
}
