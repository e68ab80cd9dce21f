package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.common.config.ProcessKind;
import parley.proto.v1.Cluster;
import parley.proto.v1.GetClusterRequest;

/** Replaces a standby's disk while a bystander posts, and times its return. For one thread. */
final class Rejoin {
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(20)).lookingEvery(Duration.ofSeconds(1));
  private static final int POSTS_PER_SECOND = 5;

  private final Testbed testbed;
  private final LocalCluster hosts;
  private final Figures figures;
  private final int primary;
  private final int host;

  Rejoin(Testbed testbed) {
    this.testbed = testbed;
    hosts = testbed.hosts();
    figures = testbed.figures();
    primary = hosts.awaitPrimary();
    host = primary % LocalCluster.COUNT + 1;
  }

  void measure() throws IOException, InterruptedException {
    hosts.stop(host).orThrow();
    hosts.loseDisk(host);
    ProcessorTime before = ProcessorTime.of(hosts);
    try (Clients bystander =
        Clients.paced(POSTS_PER_SECOND, POSTS_PER_SECOND, n -> testbed.members().post(primary))) {
      hosts.beginStart(host);
      PATIENCE.await("host " + host + " votes", this::votes, () -> status().getAppliedIndex());
      note("it votes", before);
      figures.note("rejoin: bystander's p99 until then, ms", bystander.stop().waitMs(0.99));
      figures.note("rejoin: her longest wait, ms", bystander.requireSuccess().waitMs(1));
    }
    PATIENCE.await("its posting index is complete", this::hasPostings);
    note("its posting index is complete", before);
    PATIENCE.await(
        "its search index is complete",
        this::hasSearchIndex,
        () -> (long) status().getSearchNotice().hashCode());
    note("its search index is complete", before);
  }

  private void note(String event, ProcessorTime before) throws IOException {
    ProcessorTime now = ProcessorTime.of(hosts);
    Duration own = now.totals().get(hosts.running(ProcessKind.TIMELINE_SERVICE, host));
    figures.note("rejoin: " + event + ", s", now.secondsSince(before));
    figures.note("rejoin: " + event + ", CPU s of its timeline service", own.toMillis() / 1e3);
    figures.note(
        "rejoin: " + event + ", CPU s of the other two",
        now.msSince(before, other -> other.processKind() == ProcessKind.TIMELINE_SERVICE) / 1e3);
  }

  private boolean votes() {
    return status().getRole().matches("standby|primary");
  }

  private boolean hasPostings() throws IOException {
    String log = Files.readString(hosts.log(ProcessKind.TIMELINE_SERVICE, host));
    return log.lastIndexOf("The posting index is complete")
        >= log.lastIndexOf("The posting index is made anew");
  }

  private boolean hasSearchIndex() {
    Cluster.Host status = status();
    return !status.getRole().isEmpty() && status.getSearchNotice().isEmpty();
  }

  private Cluster.Host status() {
    return testbed
        .members()
        .grpc(primary, Population.BYSTANDER)
        .getCluster(GetClusterRequest.getDefaultInstance())
        .getHosts(host - 1);
  }
}
