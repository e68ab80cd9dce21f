package parley.acceptance.evaluation.million;

import com.google.common.collect.Sets;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.acceptance.load.Judge;
import parley.common.config.ProcessKind;
import parley.proto.v1.CreatePostRequest;

/** Kills timeline services, and times their return. For one thread and one measurement. */
final class Restarts {
  private static final int RESTARTS = 3;
  private static final int KILLS = 10;
  private static final int INTERVAL_SECONDS = 30;
  private static final int SETTLING_SECONDS_MAX = 180;
  private static final int POSTS_PER_SECOND = 10;
  private static final int BYSTANDER_THREADS = 64;
  private static final Set<Status.Code> RETRIED =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
  private static final ProgressWait RETRIES =
      new ProgressWait(Duration.ofMinutes(10)).lookingEvery(Duration.ofMillis(250));

  private record Written(long index, String text) {}

  private final Testbed testbed;
  private final LocalCluster hosts;
  private final Figures figures;

  /** The replicas that do not vote yet, by the number of their kill. */
  private final Map<Integer, KilledReplica> absent = new TreeMap<>();

  private final String textPrefix = UUID.randomUUID() + "-";
  private final Set<Written> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicLong retries = new AtomicLong();

  Restarts(Testbed testbed) {
    this.testbed = testbed;
    hosts = testbed.hosts();
    figures = testbed.figures();
  }

  void ofStandbys() throws IOException, InterruptedException {
    for (int turn = 0; turn < RESTARTS; turn++) {
      settle("restart");
      KilledReplica killed = KilledReplica.killStandby(hosts, turn);
      int host = killed.process().host();
      killed.awaitVote();
      figures.note("restart: from the kill until it votes, s", killed.secondsSinceKill());
      Duration cpu =
          ProcessorTime.of(hosts).totals().get(hosts.running(ProcessKind.TIMELINE_SERVICE, host));
      figures.note("restart: until it votes, CPU s", cpu.toMillis() / 1e3);
      testbed.awaitServing();
    }
  }

  /** Kills on schedule, even if earlier victims are still loading. */
  void inSeries() throws IOException, InterruptedException {
    settle("kills");
    double intervalSeconds = testbed.shortenedInTrials(INTERVAL_SECONDS);
    figures.note("kills: interval, s", intervalSeconds);
    try (Clients bystander = Clients.paced(BYSTANDER_THREADS, POSTS_PER_SECOND, this::post)) {
      testbed.pass(1);
      long start = System.nanoTime();
      for (int number = 1; number <= KILLS; number++) {
        kill(number);
        double dueSeconds = number * intervalSeconds;
        KilledReplica.PATIENCE.await(
            "the interval ends",
            () -> {
              noteVotes();
              return Testbed.secondsSince(start) >= dueSeconds;
            });
      }
      KilledReplica.PATIENCE.await("all replicas vote", this::noteVotes);
      figures.note("kills: bystander's longest wait, ms", bystander.stop().waitMs(1));
      figures.note("kills: calls that she repeated", retries.get());
      figures.attempt("kills: her posts", bystander::requireSuccess);
    }
    checkPosts();
  }

  /** New hosts first make the command file and the class archive, which both speed up a start. */
  private void settle(String row) throws InterruptedException {
    figures.note(
        row + ": background work before, cores",
        Testbed.settle(hosts, testbed.shortenedInTrials(SETTLING_SECONDS_MAX)));
  }

  /** Takes host after host in the first half, and later only while there is no primary. */
  private void kill(int number) throws IOException, InterruptedException {
    Optional<Integer> primary = number > KILLS / 2 ? hosts.primary() : Optional.empty();
    int host = primary.orElse((number - 1) % LocalCluster.COUNT + 1);
    noteVotes();
    for (int earlier : List.copyOf(absent.keySet())) {
      if (absent.get(earlier).process().host() == host) {
        absent.remove(earlier);
        figures.note(row(earlier), "killed again before it voted");
      }
    }
    absent.put(number, KilledReplica.kill(hosts, host));
  }

  /** Notes the replicas that have returned, and returns whether all have. */
  private boolean noteVotes() throws IOException {
    for (int number : List.copyOf(absent.keySet())) {
      if (absent.get(number).votes()) {
        figures.note(row(number), absent.remove(number).secondsSinceKill());
      }
    }
    return absent.isEmpty();
  }

  private static String row(int number) {
    return "kills: from kill %d until that replica votes, s".formatted(number);
  }

  /** Retries as the library does, so that a call's timeout does not hide a longer wait. */
  private void post(int n) {
    CreatePostRequest request =
        CreatePostRequest.newBuilder()
            .setAuthor(Population.name(Population.BYSTANDER))
            .setText(textPrefix + n)
            .setRequestId(textPrefix + n)
            .build();
    RETRIES.await("a post is acknowledged", () -> tryPost(1 + n % LocalCluster.COUNT, request));
  }

  private boolean tryPost(int host, CreatePostRequest request) {
    try {
      long index =
          testbed.members().grpc(host, Population.BYSTANDER).createPost(request).getIndex();
      acknowledged.add(new Written(index, request.getText()));
      return true;
    } catch (StatusRuntimeException e) {
      if (!RETRIED.contains(e.getStatus().getCode())) {
        throw e;
      }
      retries.incrementAndGet();
      return false;
    }
  }

  private void checkPosts() throws IOException, InterruptedException {
    testbed.awaitServing();
    figures.note("kills: acknowledged posts", acknowledged.size());
    Judge judge = new Judge(hosts);
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Set<Written> listed =
          judge.listedPosts(host, List.of(Population.name(Population.BYSTANDER))).stream()
              .filter(post -> post.text().startsWith(textPrefix))
              .map(post -> new Written(post.index(), post.text()))
              .collect(Collectors.toSet());
      figures.expect(
          "kills: posts lost or duplicated at host " + host,
          Sets.symmetricDifference(acknowledged, listed).size(),
          0);
    }
  }
}
