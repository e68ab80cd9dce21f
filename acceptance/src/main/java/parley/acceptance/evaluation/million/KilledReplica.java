package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;

/**
 * Watches a killed timeline service until it votes again, which it does when it leads or follows a
 * primary. Reads its log, because asking a frontend would add the time for which that one waits
 * before it reconnects.
 *
 * @param logOffset the length of the log before the kill
 */
record KilledReplica(ServiceProcess process, Path log, long logOffset, long killedNanos) {
  static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(10)).lookingEvery(Duration.ofMillis(25));

  private static final Pattern VOTES =
      Pattern.compile("(?s) starts: pid .* is (standby|primary),[^;]*; primary host \\d");

  static KilledReplica kill(LocalCluster hosts, int host) throws IOException, InterruptedException {
    ServiceProcess process = hosts.running(ProcessKind.TIMELINE_SERVICE, host);
    Path log = hosts.log(ProcessKind.TIMELINE_SERVICE, host);
    KilledReplica killed = new KilledReplica(process, log, Files.size(log), System.nanoTime());
    hosts.kill(process);
    return killed;
  }

  /** The standbys take turns, because a supervisor delays a process that dies young twice. */
  static KilledReplica killStandby(LocalCluster hosts, int turn)
      throws IOException, InterruptedException {
    return kill(hosts, (hosts.awaitPrimary() + turn % 2) % LocalCluster.COUNT + 1);
  }

  boolean votes() throws IOException {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(logOffset);
      return VOTES.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8)).find();
    }
  }

  void awaitVote() {
    PATIENCE.await("host " + process.host() + " votes", this::votes);
  }

  double secondsSinceKill() {
    return Testbed.secondsSince(killedNanos);
  }
}
