package parley.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.fake.FakeHosts;
import parley.acceptance.fake.Sabotage;
import parley.acceptance.history.Event;
import parley.acceptance.history.HistoryCheck;
import parley.acceptance.history.HistoryCheck.Findings;
import parley.acceptance.history.Verdict.Fault;
import parley.client.v1.Post;

/**
 * The load and the judgement of its history together, against hosts that do right, and against
 * hosts that do one single thing wrong.
 */
@Tag("operations")
class LoadTest {
  private static final String READER = "r20";
  private static final String LIBRARY_USER = "l2";
  private static final Set<String> LIBRARY_USERS = Set.of("l1", "l2", "l3");
  private static final int SPOILED = 50;
  private static final int DELIVERIES = 2_000;

  private final ProgressWait progressWait = new ProgressWait(Duration.ofSeconds(20));
  private ProgressWait ending = progressWait;
  private List<String> stalls;
  @TempDir private Path folder;

  @Test
  void hostsThatDoRightPass() throws Exception {
    Findings findings = run(Sabotage.NONE, false);
    assertThat(stalls).isEmpty();
    assertThat(findings.verdict().isClean()).as(findings.toString()).isTrue();
    assertThat(findings.deliveries()).isGreaterThan(DELIVERIES);
    assertThat(findings.broken()).isZero();
    assertThat(findings.notStored()).isZero();
  }

  @Test
  void usersOfAKilledFrontendGoOnElsewhereOrWhenItIsBack() throws Exception {
    Findings findings = run(Sabotage.NONE, true);
    assertThat(stalls).isEmpty();
    assertThat(findings.verdict().isClean()).as(findings.toString()).isTrue();
    assertThat(findings.broken()).isPositive();
    assertThat(findings.refusals()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {READER, LIBRARY_USER})
  void oneLostDeliveryIsSeen(String victim) throws Exception {
    assertSeen(Fault.LOST, victim, once(victim, (reader, post) -> List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {READER, LIBRARY_USER})
  void oneDoubledDeliveryIsSeen(String victim) throws Exception {
    assertSeen(Fault.DOUBLED, victim, once(victim, (reader, post) -> List.of(post, post)));
  }

  @ParameterizedTest
  @ValueSource(strings = {READER, LIBRARY_USER})
  void oneAlteredDeliveryIsSeen(String victim) throws Exception {
    assertSeen(
        Fault.INVENTED,
        victim,
        once(
            victim,
            (reader, post) ->
                List.of(new Post(post.author(), post.text() + "!", post.time(), post.index()))));
  }

  @ParameterizedTest
  @ValueSource(strings = {READER, LIBRARY_USER})
  void twoSwappedDeliveriesAreSeen(String victim) throws Exception {
    Deque<Post> heldBack = new ArrayDeque<>();
    Sabotage holdOneBack =
        once(
            victim,
            (reader, post) -> {
              heldBack.add(post);
              return List.of();
            });
    assertSeen(
        Fault.REORDERED,
        victim,
        (reader, post) -> {
          boolean next = reader.equals(victim) && !heldBack.isEmpty();
          return next ? List.of(post, heldBack.remove()) : holdOneBack.deliver(reader, post);
        });
  }

  @Test
  void onePostThatIsAcknowledgedAtAnotherIndexIsSeen() throws Exception {
    AtomicInteger posts = new AtomicInteger();
    assertSeen(
        Fault.REORDERED,
        LIBRARY_USER,
        acknowledging(index ->
            CompletableFuture.completedFuture(posts.getAndIncrement() > 0 ? index : index - 1)));
  }

  @Test
  void onePostThatTheLibraryFailsIsSeen() throws Exception {
    AtomicInteger posts = new AtomicInteger();
    Findings findings =
        assertSeen(
            Fault.BROKEN,
            LIBRARY_USER,
            acknowledging(index ->
                posts.getAndIncrement() > 0
                    ? CompletableFuture.completedFuture(index)
                    : CompletableFuture.failedFuture(new IllegalStateException("no luck"))));
    assertThat(findings.verdict().examples())
        .anyMatch(example -> example.contains("post 0 failed") && example.contains("no luck"));
  }

  @Test
  void historyIsTheSameAfterItWasWrittenAndRead(@TempDir Path folder) throws Exception {
    List<Event> events =
        List.of(
            new Event.Followed("ann", "bob"),
            new Event.LoggedIn("bob", 3, "Welcome Back bob"),
            new Event.Opened(3, "bob", 2, 1),
            new Event.Shown(3, "ann", 0),
            new Event.Delivered(3, "ann", 4, 1L << 40),
            new Event.Committed(3, 5, 1L << 41),
            new Event.Listed(3, "ann", 6, 1L << 42),
            new Event.Moved(3, "to another frontend"),
            new Event.Strange(3, "several\nlines ü"),
            new Event.Ended(3, 2, true, "OK"),
            new Event.Unreachable(1, true),
            new Event.Reachable(1),
            new Event.Passed(1_234),
            new Event.Settled());
    Path file = folder.resolve("history");
    try (HistoryFile history = new HistoryFile(file)) {
      events.forEach(history::note);
    }
    List<Event> read = new ArrayList<>();
    HistoryFile.read(file).tell(read::add);
    assertThat(read).isEqualTo(events).hasSize(Event.class.getPermittedSubclasses().length);
  }

  @Test
  void libraryThatNeverAcknowledgesIsNotWaitedForForever() throws Exception {
    ending = new ProgressWait(Duration.ofSeconds(2));
    Findings findings = run(acknowledging(index -> new CompletableFuture<>()), false);
    assertThat(stalls)
        .anyMatch(stall -> stall.contains("all posts safe") && stall.contains(LIBRARY_USER));
    assertThat(findings.verdict().examples())
        .anyMatch(example -> example.startsWith("broken: ") && example.contains(LIBRARY_USER))
        .anyMatch(example -> example.endsWith("was never acknowledged"));
  }

  private static Sabotage once(String victim, Sabotage spoil) {
    AtomicInteger deliveries = new AtomicInteger();
    return (reader, post) ->
        reader.equals(victim) && deliveries.incrementAndGet() == SPOILED
            ? spoil.deliver(reader, post)
            : List.of(post);
  }

  private static Sabotage acknowledging(LongFunction<CompletableFuture<Long>> spoil) {
    return new Sabotage() {
      @Override
      public List<Post> deliver(String reader, Post post) {
        return List.of(post);
      }

      @Override
      public CompletableFuture<Long> acknowledge(String author, long index) {
        return author.equals(LIBRARY_USER)
            ? spoil.apply(index)
            : Sabotage.super.acknowledge(author, index);
      }
    };
  }

  private Findings assertSeen(Fault fault, String victim, Sabotage sabotage) throws Exception {
    Findings findings = run(sabotage, false);
    assertThat(stalls).isEmpty();
    assertThat(findings.verdict().count(fault)).as(findings.toString()).isEqualTo(1);
    assertThat(findings.verdict().examples()).allMatch(example -> example.contains(victim));
    return findings;
  }

  private Findings run(Sabotage sabotage, boolean withKill) throws Exception {
    Path file = folder.resolve("history.gz");
    FakeHosts hosts = new FakeHosts(sabotage);
    try {
      List<UserPlan> users = UserPlans.steady("", List.of(1, 2, 3), 2, 100, List.of());
      try (Load load = Load.start("", hosts::frontend, known -> hosts.library(), users, file)) {
        awaitMore(load, DELIVERIES);
        progressWait.await(
            "users of the library have posted",
            () -> LIBRARY_USERS.stream().allMatch(hosts::hasPosted));
        if (withKill) {
          load.unreachable(2, true);
          hosts.killFrontend(2);
          awaitMore(load, DELIVERIES);
          load.reachable(2);
          load.goHome();
          progressWait.await("all users are at home", load::isHome);
          awaitMore(load, DELIVERIES);
          progressWait.await(
              "users of the library notice posts and acknowledgements",
              () -> allBeat(load.libraryPulses()));
        }
        progressWait.await("posts come through at every frontend", () -> allBeat(pulses(load)));
        stalls = load.finish(ending);
      }
      return new HistoryCheck(20).check(HistoryFile.read(file), List.of(hosts.log()));
    } finally {
      hosts.stop();
    }
  }

  private static List<PauseMeter> pulses(Load load) {
    return IntStream.rangeClosed(1, LocalCluster.COUNT).mapToObj(load::pulse).toList();
  }

  private static boolean allBeat(List<PauseMeter> pulses) {
    return pulses.stream().allMatch(pauseMeter -> pauseMeter.count() > 0);
  }

  private void awaitMore(Load load, long deliveries) {
    long before = load.deliveries();
    progressWait.await(
        "posts are delivered",
        () -> {
          load.requireAlive();
          return load.deliveries() - before > deliveries;
        },
        load::deliveries);
  }
}
