package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.HostUse;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.generator.Manifest;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.common.config.ProcessKind;

/**
 * What all rows at one size share. For one thread.
 *
 * @param unitSeconds the time unit of the measurements
 */
record Testbed(
    LocalCluster hosts,
    Population population,
    Manifest manifest,
    Members members,
    Figures figures,
    double unitSeconds) {
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(4)).lookingEvery(Duration.ofMillis(250));
  private static final int STATUS_NOT_SERVING = 4;
  private static final double IDLE_CORES = 0.25;
  static final int SETTLING_UNITS_MAX = 8;
  private static final double TRIAL_BELOW_SECONDS = 3;
  private static final int BYSTANDER_THREADS = 32;
  private static final int BYSTANDER_POSTS_PER_SECOND = 50;

  void start(String compiler) throws IOException, InterruptedException {
    long start = System.nanoTime();
    runStartScripts();
    awaitServing();
    figures.note("starting three hosts at once with " + compiler + ", s", secondsSince(start));
    try (Clients warmUp = Clients.repeating(4, n -> members.post(1 + n % LocalCluster.COUNT))) {
      pass(1);
      warmUp.stop().requireSuccess();
    }
    figures.note(
        "background work of three hosts after the start with " + compiler + ", cores", settle());
  }

  /** Three large hosts on one machine may load for longer than their scripts wait. */
  private void runStartScripts() throws IOException, InterruptedException {
    List<CommandRun> scripts = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      scripts.add(hosts.beginStart(host));
    }
    for (CommandRun script : scripts) {
      CommandRun.Result result = script.await(Duration.ofMinutes(10));
      if (result.status() == STATUS_NOT_SERVING) {
        figures.note(
            "a start script gave up waiting", result.errors().lines().findFirst().orElse(""));
      } else {
        result.orThrow();
      }
    }
  }

  /** Starts host 1 as a cluster of its own. */
  static void startAlone(LocalCluster hosts, Figures figures) throws InterruptedException {
    try {
      hosts.startSingleHost();
    } catch (IOException e) {
      // A large host may load for longer than its script waits.
      figures.note(
          "the start script gave up waiting", e.getMessage().lines().findFirst().orElse(""));
    }
    new ProgressWait(Duration.ofMinutes(4))
        .lookingEvery(Duration.ofSeconds(1))
        .awaitPresent("host 1 is the primary", hosts::primary);
  }

  void awaitServing() {
    PATIENCE.await("all hosts serve", hosts::serving);
  }

  /** Waits a limited time for background work to end, and returns the cores that it still uses. */
  double settle() throws InterruptedException {
    return settle(hosts, SETTLING_UNITS_MAX * unitSeconds);
  }

  static double settle(LocalCluster hosts, double secondsMax) throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      ProcessorTime before = ProcessorTime.of(hosts);
      TimeUnit.SECONDS.sleep(2);
      ProcessorTime after = ProcessorTime.of(hosts);
      double cores = after.msSince(before, process -> true) / after.secondsSince(before) / 1_000;
      boolean isIdle =
          cores < IDLE_CORES && hosts.startedProcesses().size() == hosts.processes().size();
      if (isIdle || secondsSince(start) > secondsMax) {
        return cores;
      }
    }
  }

  /** Lets a measurement run for so many time units. */
  void pass(double units) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(Math.round(units * unitSeconds * 1_000));
  }

  /** Returns a time that the requirements fix. Only a trial run's very short unit scales it. */
  double shortenedInTrials(double seconds) {
    return seconds * Math.min(1, unitSeconds / TRIAL_BELOW_SECONDS);
  }

  /** Starts the steady posts of a member whom nothing else concerns. */
  Clients bystander(int host) {
    return Clients.paced(BYSTANDER_THREADS, BYSTANDER_POSTS_PER_SECOND, n -> members.post(host));
  }

  /** Measures the primary's host, whose frontend also sends push notifications and mail. */
  void noteMemory() throws IOException, InterruptedException {
    int host = hosts.awaitPrimary();
    // Before the collection, which returns memory to the system.
    for (ProcessKind kind : ProcessKind.values()) {
      figures.note(
          kind.label() + ", resident MB",
          hosts.running(kind, host).resources().orElseThrow().residentKib() >> 10);
    }
    HostUse use = HostUse.of(hosts, host);
    for (ProcessKind kind : ProcessKind.values()) {
      figures.note(kind.label() + ", live heap MB", use.held().get(kind).liveKib() >> 10);
    }
    figures.note("disk of one host, MB", use.diskKib() >> 10);
  }

  static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
