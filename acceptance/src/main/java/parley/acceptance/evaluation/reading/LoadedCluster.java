package parley.acceptance.evaluation.reading;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import parley.acceptance.cluster.HostProbe;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.common.config.ProcessKind;

/**
 * Hosts that hold a {@link Dataset}. Each start begins from a copy of the loaded data, so no build
 * sees the posts of another one's measurements. For one thread.
 */
final class LoadedCluster {
  static final int OBSERVER = LocalCluster.COUNT + 1;

  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(5)).lookingEvery(Duration.ofMillis(100));

  private final LocalCluster hosts;
  private final Workspace copies;

  LoadedCluster(LocalCluster hosts, Workspace copies) {
    this.hosts = hosts;
    this.copies = copies;
  }

  /** Founds the cluster anew in a build's log format, stops it, and announces an observer. */
  void configure(Path build) throws IOException, InterruptedException {
    hosts.stop();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      hosts.loseDisk(host);
      hosts.install(host, build);
    }
    useSettingsOf(build);
    // The format rises only while all announced hosts run.
    hosts.start();
    Path log = hosts.log(ProcessKind.TIMELINE_SERVICE, hosts.awaitPrimary());
    PATIENCE.await(
        "the log has its format", () -> Files.readString(log).contains("The log is of format"));
    hosts.stop();
    Files.writeString(
        hosts.conf().resolve("zoo.cfg"),
        "server.%s=%s:2888:3888:observer\n".formatted(OBSERVER, hosts.address(OBSERVER)),
        StandardOpenOption.APPEND);
    save();
  }

  /** Grows the data to so many posts. The hosts are stopped before and afterwards. */
  void grow(Path build, Dataset data, int posts) throws IOException, InterruptedException {
    start(build);
    try (Producer producer = new Producer(hosts.timelineService(hosts.awaitPrimary()))) {
      producer.register(OBSERVER);
      data.grow(posts, producer);
    }
    new Idleness(hosts).await();
    hosts.stop();
    save();
  }

  /** Posts much at once. All search indexes then have to catch up. */
  void burst(Dataset data, int posts) throws IOException, InterruptedException {
    try (Producer producer = new Producer(hosts.timelineService(hosts.awaitPrimary()))) {
      producer.register(OBSERVER);
      data.burst(posts, producer);
    }
  }

  private void save() throws IOException, InterruptedException {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Workspace.delete(copy(host));
      copies.run("mv", hosts.data(host), copy(host));
    }
  }

  private Path copy(int host) {
    return copies.path().resolve("data" + host);
  }

  /**
   * Uses an installation's defaults, but raises the shares, because all readers have one address.
   */
  private void useSettingsOf(Path build) throws IOException {
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        Files.readString(build.resolve("zk-conf/local/parley.conf"))
            + "share.calls=100000\nshares.per.address=10000\n");
    hosts.useInstallationDefaults();
  }

  /** Starts the stopped voters with a build. */
  void start(Path build) throws IOException, InterruptedException {
    useSettingsOf(build);
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Workspace.delete(hosts.data(host));
      copies.run("cp -a", copy(host), hosts.data(host));
      hosts.install(host, build);
    }
    copies.run("sync -f ."); // Otherwise the first commits wait for the copies.
    hosts.start();
    hosts.awaitServing();
  }

  /** Starts the observer, and waits until it has copied the data. */
  void startObserver() throws IOException, InterruptedException {
    long index = hosts.replicas().get(0).appliedIndex();
    hosts.start(OBSERVER).orThrow();
    try (HostProbe observer = hosts.probe(OBSERVER, Duration.ofSeconds(3))) {
      PATIENCE.await(
          "the observer has caught up",
          () ->
              observer.serves()
                  && observer
                      .replica()
                      .filter(replica -> replica.appliedIndex() >= index)
                      .isPresent());
    }
  }
}
