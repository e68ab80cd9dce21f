package parley.acceptance.online;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;

/**
 * Keeps 300 tabs of the web UI open in the background, and posts to all of them about every two
 * seconds. Hosts on other addresses than loopback need {@code web.plaintext=yes}. For one thread.
 */
public final class StreamLoad implements AutoCloseable {
  /** The only member of this load who posts. */
  public static final String AUTHOR = "online_author";

  /** Few members have many tabs each, because hashing a password is slow. */
  private static final int MEMBERS = 10;

  private static final int TABS = 300;
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final String PASSWORD = "a quiet garden after rain";

  private final DeliveryLog log = new DeliveryLog(TABS, System::nanoTime);
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Crowd tabs;
  private final Future<Void> posting;

  /** Creates the members, opens their streams, and begins to post. */
  public StreamLoad(LocalCluster hosts) throws IOException, InterruptedException {
    Frontends frontends = Frontends.separate(hosts);
    Poster author;
    List<Login> members = new ArrayList<>();
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontends(), Laboratory.PLAINTEXT_CLIENT)) {
      author = new Poster(frontends, signUp(client, AUTHOR), 1);
      for (int n = 0; n < MEMBERS; n++) {
        Login member = signUp(client, "online_reader" + n);
        followAuthor(hosts, member);
        members.addAll(Collections.nCopies(TABS / MEMBERS, member));
      }
    } catch (ParleyException e) {
      throw new IOException("cannot create the members with streams: " + e.getMessage(), e);
    }
    tabs = Crowd.ofTabs(frontends, Optional.empty(), members, log);
    try {
      tabs.open();
    } catch (IOException e) {
      tabs.close();
      throw e;
    }
    posting = thread.submit(() -> postUntilStopped(author));
  }

  private static Login signUp(ParleyClient client, String name)
      throws ParleyException, InterruptedException {
    ParleyClient.await(client.accounts().create(name, PASSWORD));
    return new Login(name, ParleyClient.await(client.accounts().signIn(name, PASSWORD, "browser")));
  }

  private static void followAuthor(LocalCluster hosts, Login member)
      throws ParleyException, InterruptedException {
    try (ParleyClient client =
        ParleyClient.connect(
            hosts.frontends(), Laboratory.PLAINTEXT_CLIENT.withToken(member.token()))) {
      ParleyClient.await(client.follow(member.name(), AUTHOR));
    }
  }

  private Void postUntilStopped(Poster author) throws IOException, InterruptedException {
    do {
      author.post(log.nextPost());
    } while (!stopping.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    return null;
  }

  /** Stops posting, waits for the last deliveries, and returns the violations. */
  public List<String> finish(ProgressWait patience) throws InterruptedException {
    List<String> violations = new ArrayList<>();
    stopping.countDown();
    try {
      posting.get();
      patience.await("all have the last post", () -> log.streamsBehind() == 0, log::streamsBehind);
    } catch (ExecutionException | ProgressWait.StallException e) {
      violations.add("web UI streams: %s; %s".formatted(e.getMessage(), tabs));
    }
    if (log.missed() > 0 || log.repeated() > 0) {
      violations.add(
          "web UI streams missed %,d posts, and repeated %,d"
              .formatted(log.missed(), log.repeated()));
    }
    return violations;
  }

  /** Describes the deliveries so far in one line. */
  public String summary() {
    DeliveryLog.Delays delays = log.delays(0, log.posts());
    return "%,d posts to %d web UI streams: delivery median %.2f s, latest %.2f s; %s"
        .formatted(log.posts(), TABS, delays.medianSeconds(), delays.latestSeconds(), tabs);
  }

  @Override
  public void close() {
    thread.shutdownNow();
    tabs.close();
  }
}
