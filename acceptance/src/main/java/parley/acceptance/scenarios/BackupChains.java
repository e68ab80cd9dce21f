package parley.acceptance.scenarios;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ProgressWait;
import parley.client.ReplicaStatus;
import parley.common.config.HostFolder;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;

/** Checks that the increments which hosts have written during faults restore all of their log. */
record BackupChains(LocalCluster hosts, Progress progress) {
  static final String SETTINGS = "backup.folder=backups\nbackup.increment.seconds=5";

  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final ProgressWait PATIENCE =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofMillis(500));
  private static final Pattern RESTORED =
      Pattern.compile("(?s)and [1-9][\\d,]* increment.*up to index (\\d+)");

  /** Waits for each host's full backup, so that all later changes are in increments. */
  void awaitFullBackups() {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Path folder = HostFolder.of(hosts.data(host), host).path();
      PATIENCE.await(
          "host " + host + " has a full backup",
          () -> BackupState.read(folder).filter(state -> state.completeMs() != 0).isPresent());
    }
  }

  /** Restores each host's backup folder beside its data, and returns the violations. */
  List<String> restore() throws IOException, InterruptedException {
    hosts.awaitLevel();
    ReplicaStatus end = hosts.replicas().get(0);
    long slot = hosts.committedSlot();
    List<String> violations = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Path data = hosts.data(host);
      Path folder = HostFolder.of(data, host).path();
      PATIENCE.await(
          "host " + host + " has saved its log",
          () -> BackupLag.read(folder).progress().getSavedSlot() >= slot);
      CommandRun.Result result =
          hosts
              .scriptOn(
                  host,
                  "parley",
                  "restore",
                  data.resolve("backups/host" + host).toString(),
                  "--conf=" + hosts.conf(),
                  "--host=" + host,
                  "--data=" + data.resolve("restored"))
              .await(TIMEOUT);
      progress.say("host %d: %s", host, result.output().lines().findFirst().orElse(""));
      Matcher restored = RESTORED.matcher(result.output());
      if (result.status() != 0
          || result.output().contains("are lost")
          || !restored.find()
          || Long.parseLong(restored.group(1)) < end.appliedIndex()) {
        violations.add(
            "the chain of host %d does not restore index %d: %s"
                .formatted(host, end.appliedIndex(), result));
      }
    }
    return violations;
  }
}
