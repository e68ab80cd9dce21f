package parley.acceptance.fake;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.history.HostLog;
import parley.client.ServerAddress;
import parley.client.v1.ParleyClient;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;
import parley.log.Command;

/** Three real frontends over a store in memory, with a {@link Sabotage} in front of each user. */
public final class FakeHosts {
  private static final int PORT = 3055;

  private final Sabotage sabotage;
  private final FakeCluster cluster = Loopback.cluster();
  private final Map<Integer, SabotagedMessenger> messengers = new HashMap<>();

  /**
   * The beginning of their addresses. At 127.0.0.1, a connection could take the port of a frontend
   * that is killed, before it is started again.
   */
  private final String network;

  public FakeHosts(Sabotage sabotage) throws IOException {
    this.sabotage = sabotage;
    ThreadLocalRandom random = ThreadLocalRandom.current();
    network = "127.%d.%d.".formatted(random.nextInt(1, 255), random.nextInt(256));
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      start(host);
    }
  }

  private void start(int host) throws IOException {
    messengers.put(
        host, new SabotagedMessenger(frontend(host), cluster.frontend(host).port(), sabotage));
  }

  /** Returns the address for users of {@code hw2}. */
  public ServerAddress frontend(int host) {
    return new ServerAddress(network + host, PORT);
  }

  /** Connects the library to the frontend of host 1. */
  public ParleyClient library() {
    return SabotagedLibrary.of(
        ParleyClient.connect("127.0.0.1:" + cluster.frontend(1).port()), sabotage);
  }

  /** Ends a frontend, and starts a new one at the same address. */
  public void killFrontend(int host) throws IOException, InterruptedException {
    // A frontend in this process ends slowly. Meanwhile it would defend the names of its users.
    messengers.get(host).hideErrors();
    cluster.stop(host);
    await().until(() -> cluster.store().streamsThrough(0) < LocalCluster.COUNT);
    messengers.get(host).stop();
    start(host);
  }

  public boolean hasPosted(String author) {
    return !cluster.store().posts(author).isEmpty();
  }

  /** Returns all posts in the store. */
  public HostLog log() {
    HostLog log = new HostLog("host 1");
    for (long index = 1; index <= cluster.store().index(); index++) {
      if (cluster.store().command(index) instanceof Command.Post post) {
        log.add(index, post.author(), post.text());
      }
    }
    return log;
  }

  /** Ends everything. Fails if a frontend had to end before. */
  public void stop() throws InterruptedException {
    for (SabotagedMessenger messenger : messengers.values()) {
      messenger.stop();
    }
    cluster.close();
  }
}
