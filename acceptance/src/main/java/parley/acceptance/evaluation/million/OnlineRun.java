package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.acceptance.online.Audience;
import parley.acceptance.online.Crowd;
import parley.acceptance.online.DeliveryLog;
import parley.acceptance.online.Frontends;
import parley.acceptance.online.Poster;
import parley.common.config.ProcessKind;

/**
 * The phases of one row of {@link Online}. Each kill comes just before a post, so that this post
 * waits for the whole recovery. For one thread.
 */
final class OnlineRun implements AutoCloseable {
  private static final int POST_EVERY_S = 5;
  private static final int POSTS_PER_KILL = 6;
  private static final long KILL_LEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final int BYSTANDER_THREADS = 16;
  private static final int BYSTANDER_POSTS_PER_SECOND = 5;
  private static final int CATCH_UP_S_MAX = 180;

  private final LocalCluster hosts;
  private final Frontends frontends;
  private final Audience audience;
  private final DeliveryLog log;
  private final Figures figures;
  private final Progress progress;
  private final Poster star;
  private final List<Clients> writers = new ArrayList<>();
  private final AtomicLong slowestPostNanos = new AtomicLong();
  private long scheduleNanos;

  // Of the current phase.
  private int firstPost;
  private double slowestPostSeconds;
  private double longestOutageSeconds;

  OnlineRun(
      LocalCluster hosts,
      Frontends frontends,
      Audience audience,
      DeliveryLog log,
      Figures figures,
      Progress progress) {
    this.hosts = hosts;
    this.frontends = frontends;
    this.audience = audience;
    this.log = log;
    this.figures = figures;
    this.progress = progress;
    star = new Poster(frontends, Online.login(Population.STAR), 2);
  }

  /** Opens all streams, and measures until they have their inbox counts and all posts. */
  void open(String phase) throws IOException, InterruptedException {
    CpuMeter cpu = new CpuMeter(hosts);
    long start = System.nanoTime();
    audience.open();
    log.awaitNewest();
    figures.note(phase + ": all streams, s", Testbed.secondsSince(start));
    figures.note(phase + ": CPU ms per stream", cpu.hostSeconds() * 1e3 / log.streams());
    progress.say("%s: %s; %s", phase, cpu.summary(), audience);
  }

  /** Closes all streams, lets them miss one post, and resumes them at the same, now warm, hosts. */
  void resume(Crowd tabs) throws IOException, InterruptedException {
    tabs.suspend();
    Testbed.settle(hosts, 3);
    star.post(log.nextPost());
    open("resuming");
  }

  /** Measures new streams, and then resumed ones, each at a host 1 that has just started. */
  void openAfterRestarts(Crowd tabs) throws IOException, InterruptedException {
    tabs.reload();
    openAfterRestart("new");
    tabs.suspend();
    star.post(log.nextPost());
    openAfterRestart("resumed");
  }

  private void openAfterRestart(String streams) throws IOException, InterruptedException {
    List<ProcessKind> kinds = List.of(ProcessKind.FRONTEND, ProcessKind.TIMELINE_SERVICE);
    for (ProcessKind kind : kinds) {
      hosts.kill(hosts.running(kind, 1));
    }
    hosts.awaitServing();
    Testbed.settle(hosts, 3);
    ProcessorTime before = ProcessorTime.of(hosts);
    audience.open();
    log.awaitNewest();
    ProcessorTime after = ProcessorTime.of(hosts);
    double sumMs = 0;
    for (ProcessKind kind : kinds) {
      double ms =
          after.msSince(before, one -> one.host() == 1 && one.processKind() == kind)
              / log.streams();
      figures.note("%s stream: CPU ms of the %s".formatted(streams, kind.label()), ms);
      sumMs += ms;
    }
    figures.note(streams + " stream: CPU ms of both", sumMs);
    figures.note(streams + " streams: all, s", after.secondsSince(before));
  }

  /** Starts the star and the bystander, and measures without a fault. */
  void startPosting(double seconds) throws IOException, InterruptedException {
    Poster bystander = new Poster(frontends, Online.login(Population.BYSTANDER), 1);
    audience.takeLongestOutageSeconds();
    firstPost = log.posts();
    CpuMeter cpu = new CpuMeter(hosts);
    scheduleNanos = System.nanoTime() - KILL_LEAD_NANOS;
    writers.add(Clients.paced(1, 1.0 / POST_EVERY_S, n -> star.post(log.nextPost())));
    writers.add(
        Clients.paced(BYSTANDER_THREADS, BYSTANDER_POSTS_PER_SECOND, n -> timePost(bystander)));
    int posts = (int) Math.ceil(seconds / POST_EVERY_S);
    pass(posts);
    report("no fault", firstPost, cpu);
    figures.note(
        "no fault: all CPU time ÷ deliveries, µs", cpu.hostSeconds() * 1e6 / posts / log.streams());
    endPhase("no fault");
  }

  private void timePost(Poster bystander) throws IOException {
    long start = System.nanoTime();
    bystander.post("Nobody follows me");
    slowestPostNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
  }

  void killFrontends(int kills) throws IOException, InterruptedException {
    for (int kill = 0; kill < kills; kill++) {
      long before = audience instanceof Crowd crowd ? crowd.openings() : 0;
      kill(ProcessKind.FRONTEND, 1 + kill % LocalCluster.COUNT, "");
      if (audience instanceof Crowd crowd) {
        figures.note("frontend kills: streams back before the next", crowd.openings() - before);
      }
    }
    if (kills > 0) {
      endPhase("frontend kills");
    }
  }

  /** Takes the primary's interface down. The end of the run brings it back. */
  void loseMachine() throws IOException, InterruptedException {
    int host = hosts.awaitPrimary();
    int first = log.posts();
    long hit = audience.streamsAt(host);
    CpuMeter cpu = new CpuMeter(hosts);
    hosts.wires().orElseThrow().unplug(host);
    pass(POSTS_PER_KILL);
    report("host %d, with %,d streams".formatted(host, hit), first, cpu);
    endPhase("lost machine");
  }

  void killOthers() throws IOException, InterruptedException {
    int former = hosts.awaitPrimary();
    kill(ProcessKind.TIMELINE_SERVICE, former, " (primary)");
    int primary = hosts.awaitPrimary();
    int standby =
        IntStream.rangeClosed(1, LocalCluster.COUNT)
            .filter(host -> host != primary && host != former)
            .findFirst()
            .orElseThrow();
    kill(ProcessKind.TIMELINE_SERVICE, standby, " (standby)");
    kill(ProcessKind.COORDINATOR, hosts.awaitZooKeeperLeader(), " (ZooKeeper's leader)");
    endPhase("other kills");
  }

  private void kill(ProcessKind kind, int host, String role)
      throws IOException, InterruptedException {
    int first = log.posts();
    long hit = audience.streamsAt(host);
    CpuMeter cpu = new CpuMeter(hosts);
    ServiceProcess victim = hosts.running(kind, host);
    hosts.kill(victim);
    if (kind == ProcessKind.FRONTEND) {
      frontends.killed(host);
    }
    progress.say("killed the %s", victim);
    pass(POSTS_PER_KILL);
    report("%s %d%s, with %,d streams".formatted(kind.label(), host, role, hit), first, cpu);
  }

  /** Lets the star post so often, and returns just before her next post. */
  private void pass(int posts) throws InterruptedException {
    scheduleNanos += posts * TimeUnit.SECONDS.toNanos(POST_EVERY_S);
    TimeUnit.NANOSECONDS.sleep(scheduleNanos - System.nanoTime());
  }

  private void report(String what, int first, CpuMeter cpu) {
    DeliveryLog.Delays delays = log.delays(first, log.posts());
    double post = slowestPostNanos.getAndSet(0) / 1e9;
    double outage = audience.takeLongestOutageSeconds();
    slowestPostSeconds = Math.max(slowestPostSeconds, post);
    longestOutageSeconds = Math.max(longestOutageSeconds, outage);
    progress.say(
        "%s: delivery median %.2f s, latest %.2f s, %,d pending; longest outage %.2f s;"
            + " bystander %.2f s; %s; %s",
        what,
        delays.medianSeconds(),
        delays.latestSeconds(),
        delays.pending(),
        outage,
        post,
        cpu.summary(),
        audience);
  }

  /** Gives late streams a limited time to catch up, and notes the figures of the whole phase. */
  private void endPhase(String phase) throws IOException, InterruptedException {
    int end = log.posts();
    if (log.streamsBehind() > 0) {
      CpuMeter cpu = new CpuMeter(hosts);
      for (int s = 0; s < CATCH_UP_S_MAX && log.streamsBehind() > 0; s += POST_EVERY_S) {
        pass(1);
      }
      report("catching up", end, cpu);
    }
    DeliveryLog.Delays delays = log.delays(firstPost, end);
    figures.note(phase + ": median delivery, s", delays.medianSeconds());
    figures.note(phase + ": latest delivery, s", delays.latestSeconds());
    figures.note(phase + ": longest time without a stream, s", longestOutageSeconds);
    figures.note(phase + ": bystander's slowest post, s", slowestPostSeconds);
    if (delays.pending() > 0) {
      // A further phase would measure only this backlog.
      throw new IOException(
          "%s: %,d deliveries are still pending".formatted(phase, delays.pending()));
    }
    firstPost = log.posts();
    slowestPostSeconds = 0;
    longestOutageSeconds = 0;
  }

  /** Stops posting, and checks the deliveries. Only streams without cursors may miss posts. */
  void finish(boolean hasCursors) throws IOException {
    for (Clients writer : writers) {
      writer.stop().requireSuccess();
    }
    log.awaitNewest();
    figures.expect("repeated deliveries", log.repeated(), 0L);
    if (hasCursors) {
      figures.expect("missed deliveries", log.missed(), 0L);
    } else {
      figures.note("missed deliveries", log.missed());
      figures.note("missed, though posted after the request", log.missedAfterRequest());
    }
  }

  @Override
  public void close() {
    writers.forEach(Clients::close);
  }
}
