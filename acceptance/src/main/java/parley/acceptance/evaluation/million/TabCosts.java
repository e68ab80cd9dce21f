package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.online.Crowd;
import parley.acceptance.online.DeliveryLog;
import parley.acceptance.online.Frontends;
import parley.acceptance.online.Login;
import parley.acceptance.online.Poster;

/** Measures all hosts' CPU time for each of many tabs at host 1. For one thread. */
final class TabCosts implements AutoCloseable {
  private static final int PERCENT_ONLINE = 3;
  private static final int POSTS = 20;

  private final LocalCluster hosts;
  private final DeliveryLog log;
  private final Poster star;
  private final Crowd tabs;

  TabCosts(Testbed testbed) throws IOException {
    hosts = testbed.hosts();
    Frontends frontends = Frontends.atOneAddress(hosts);
    List<Login> members = Online.followers(testbed.population(), PERCENT_ONLINE);
    log = new DeliveryLog(members.size(), System::nanoTime);
    star = new Poster(frontends, Online.login(Population.STAR), 1);
    tabs = Crowd.ofTabs(frontends, Optional.empty(), members, log);
  }

  void open() throws IOException {
    tabs.open();
  }

  /** Includes one missed post and the unread counts, but not the closing. */
  double resumingMs() throws IOException, InterruptedException {
    tabs.suspend();
    star.post(log.nextPost());
    Testbed.settle(hosts, 0);
    CpuMeter cpu = new CpuMeter(hosts);
    tabs.open();
    log.awaitNewest();
    return cpu.hostSeconds() * 1e3 / log.streams();
  }

  double deliveryMs() throws IOException {
    CpuMeter cpu = new CpuMeter(hosts);
    for (int post = 0; post < POSTS; post++) {
      star.post(log.nextPost());
      log.awaitNewest();
    }
    return cpu.hostSeconds() * 1e3 / POSTS / log.streams();
  }

  @Override
  public void close() {
    tabs.close();
  }
}
