package parley.timelineservice.app;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import parley.common.config.BackupSettings;
import parley.common.config.ClusterConfig;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.host.RepeatedTask;
import parley.timelineservice.replica.Halt;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.rpc.HostLists;
import parley.timelineservice.rpc.HostLists.Reply;

/**
 * Finds out whether the other hosts' zoo.cfg excludes this host: it was replaced or removed, or
 * counts other voters.
 *
 * @param isUnknownTo tells whether a host has answered that its zoo.cfg does not name this one
 */
record HostListCheck(
    ClusterConfig config,
    Host self,
    HostFolder folder,
    HostLists others,
    IntPredicate isUnknownTo) {
  private static final long PAUSE_MS = 2_000;

  /**
   * Halts an excluded host, so that it serves no outdated data. Checks before it returns, and later
   * on a thread of its own, but only while the replica hears no primary.
   */
  void start(Supplier<ReplicaStatus> replica, Halt halt) {
    Runnable check =
        new RepeatedTask(
            "comparing zoo.cfg with the other hosts'",
            () -> {
              ReplicaStatus now = replica.get();
              if (now.primaryHost() == 0 || now.primarySilentMs() > PAUSE_MS) {
                refusal(now.isNewcomer()).ifPresent(why -> halt.halt(why, null));
              }
            });
    check.run();
    var _ =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("host-list", true))
            .scheduleWithFixedDelay(check, PAUSE_MS, PAUSE_MS, TimeUnit.MILLISECONDS);
  }

  /**
   * Returns why this host must not run; empty if a voter accepts it, or none tells a reason.
   *
   * @param isNewcomer whether it waits for a vote, which other voters would never give it
   */
  private Optional<String> refusal(boolean isNewcomer) {
    Optional<String> refusal = Optional.empty();
    for (Host other : config.hosts().values()) {
      if (other.observes() || other.id() == self.id()) {
        continue;
      }
      Reply reply = others.voters(other.at(config.settings().timelinePort()));
      if (reply instanceof Reply.Accepted && isUnknownTo.test(other.id())) {
        // Hosts accept all loopback addresses, and so also a removed host on their own machine.
        refusal = compareAddress(other, null);
      } else if (reply instanceof Reply.Accepted accepted) {
        return isNewcomer ? compareVoters(other, accepted.voters()) : Optional.empty();
      } else if (reply instanceof Reply.Refused && refusal.isEmpty()) {
        refusal =
            others
                .addresses(other.at(config.settings().frontendPort()))
                .flatMap(addresses -> compareAddress(other, addresses.get(self.id())));
      }
    }
    return refusal;
  }

  private Optional<String> compareVoters(Host other, Set<Integer> voters) {
    return voters.isEmpty() || voters.equals(config.voters())
        ? Optional.empty()
        : Optional.of(
            "%s names the voters %s, but host %d runs with the voters %s: %s"
                .formatted(
                    config.zooCfg(),
                    config.voters(),
                    other.id(),
                    voters,
                    ClusterConfig.VOTERS_ARE_FIXED));
  }

  /** One zoo.cfg may have a host's name, and another its address. May block on the name service. */
  static boolean isSameMachine(String own, String named) {
    try {
      return own.equalsIgnoreCase(named)
          || !Collections.disjoint(
              List.of(InetAddress.getAllByName(own)), List.of(InetAddress.getAllByName(named)));
    } catch (UnknownHostException notKnownHere) {
      return false;
    }
  }

  /**
   * @param named this host's address in the other's zoo.cfg; null if it has no such host
   */
  private Optional<String> compareAddress(Host other, String named) {
    if (named != null && isSameMachine(self.address(), named)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s: stop this host, and erase these folders: %s. The other hosts refuse this machine (%s), because zoo.cfg at host %d %s. If that is a mistake, erase nothing, and correct that file"
            .formatted(
                named == null ? "Removed" : "Replaced",
                foldersToErase(),
                self.address(),
                other.id(),
                named == null
                    ? "has no host " + self.id()
                    : "names %s as host %d".formatted(named, self.id())));
  }

  /** Names the folders with members' data or with keys, and the targets of links to such data. */
  private String foldersToErase() {
    List<String> folders = new ArrayList<>(List.of(folder.path().toString()));
    for (Path part : List.of(folder.timeline(), folder.pictures(), folder.search())) {
      if (Files.isSymbolicLink(part)) {
        folders.add("the target of " + part);
      }
    }
    BackupSettings backup = config.settings().backup();
    if (backup.isOn() && !self.observes()) {
      folders.add(
          backup.folderOf(folder.path().getParent(), self.id())
              + " (once another host has backups)");
    }
    folders.add(config.folder() + " (unless another host uses it)");
    return String.join(", ", folders);
  }
}
