package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Identity;

/** Users and follows in little memory; what they mean, the tests of the state machine show. */
class SocialGraphTest {

  private SocialGraph graph = emptyGraph();

  private static SocialGraph emptyGraph() {
    StateChecksum checksum = new StateChecksum();
    return new SocialGraph(checksum, new Removals(checksum));
  }

  private void create(int users) {
    for (int id = 0; id < users; id++) {
      graph.make(new Change.UserCreated(id, "u" + id, id + 1L, 0));
    }
  }

  @Test
  void followersMatchTheFollowsAlsoAfterARestore() {
    int users = 3 * ReverseIndex.ARRAY_MAX;
    create(users);
    // The sort has blocks of 2,048 followees.
    int[] followees = {0, 1, 9, 2_047, 2_048, users - 1};
    Random random = new Random(1);
    for (long index = 1; index <= 6L * users; index++) {
      int follower = 10 + random.nextInt(users - 10);
      int followee = random.nextBoolean() ? 0 : followees[random.nextInt(followees.length)];
      long since = graph.followsSince(follower, followee);
      if (since == 0) {
        graph.make(new Change.Followed(follower, followee, index));
      } else {
        graph.make(new Change.Unfollowed(follower, followee, since));
      }
    }
    SocialGraph applied = graph;
    graph = emptyGraph();
    create(users);
    IntStream.range(0, users).forEach(id -> restoreInRowsOfTwo(id, applied));
    graph.unguardedFollows().indexRestored();
    for (SocialGraph each : List.of(applied, graph)) {
      each.make(new Change.Followed(3, 9, 7L * users));
      int follower = each.followers(2_048).ceiling(0);
      each.make(new Change.Unfollowed(follower, 2_048, each.followsSince(follower, 2_048)));
    }

    for (int id = 0; id < users; id++) {
      assertThat(graph.user(id)).isEqualTo(applied.user(id));
      assertThat(graph.followees(id, users, 3).ids())
          .isEqualTo(applied.followees(id, users, 3).ids());
      assertThat(graph.followsSince(id, 0)).isEqualTo(applied.followsSince(id, 0));
    }
    assertThat(graph.user(0).followers()).isGreaterThan(ReverseIndex.ARRAY_MAX);
    for (int followee : new int[] {0, 1, 2, 9, 2_047, 2_048, users - 1}) {
      int[] scanned =
          IntStream.range(0, users)
              .filter(
                  id ->
                      IntStream.of(applied.followees(id, 0, users).ids())
                          .anyMatch(it -> it == followee))
              .toArray();
      for (SocialGraph each : List.of(applied, graph)) {
        assertThat(each.followers(followee).from(0).toArray()).isEqualTo(scanned);
        assertThat(each.user(followee).followers()).isEqualTo(scanned.length);
      }
    }
  }

  private void restoreInRowsOfTwo(int follower, SocialGraph from) {
    for (var some = from.followees(follower, 0, 2); some.ids().length > 0; ) {
      ByteArrayOutputStream row = new ByteArrayOutputStream();
      long since = 0;
      for (int i = 0; i < some.ids().length; i++) {
        Varints.put(row::write, some.since()[i] - since);
        Varints.put(row::write, some.ids()[i]);
        since = some.since()[i];
      }
      graph.unguardedFollows().restore(follower, row.toByteArray());
      some = from.followees(follower, since, 2);
    }
  }

  @Test
  void namesWithTheSameHashCodeAreDifferentUsers() {
    assertThat("c0").hasSameHashCodeAs("an");
    graph.make(new Change.UserCreated(0, "An", 1, 0));
    assertThat(graph.idInAnyCase("c0")).isEqualTo(SocialGraph.UNKNOWN);

    graph.make(new Change.UserCreated(1, "c0", 2, 0));

    assertThat(List.of("aN", "C0")).map(graph::idInAnyCase).containsExactly(0, 1);
  }

  @Test
  void aReadersFilterRunsWithoutTheLock() {
    create(9);
    IntStream.range(1, 9).forEach(id -> graph.make(new Change.Followed(0, id, 10L + id)));

    assertThat(graph.followees(0, 0, 2, id -> id % 3 == 0 && !Thread.holdsLock(graph)).ids())
        .containsExactly(3, 6);
  }

  /** By which a host knows when it is full: too small a number would end its process. */
  @Test
  @Tag("exhaustive")
  void memoryIsCountedAsItIsTaken() {
    int users = 20_000;
    int follows = 50;
    isCounted(
        () -> {
          create(users);
          for (int follower = 0; follower < users; follower++) {
            for (int i = 1; i <= follows; i++) {
              int followee = (follower + i) % users;
              graph.make(new Change.Followed(follower, followee, users + 1L + i));
              graph.make(new Change.Muted(follower, followee, 0));
            }
          }
        });
  }

  @Test
  @Tag("exhaustive")
  void memoryOfAccountsIsCounted() {
    int users = 20_000;
    isCounted(
        () -> {
          create(users);
          for (int id = 0; id < users; id++) {
            Command.Profile profile = new Command.Profile("Üser " + id, "\u20AC".repeat(id % 200));
            ByteString digest = ByteString.copyFrom(new byte[32]);
            Account account =
                Account.NONE
                    .withProfile(profile, 1 + 4L * id)
                    .withPassword("x".repeat(56) + (1_000 + id % 9_000), Identity.NONE, 2 + 4L * id)
                    .withToken(new Command.Token(digest, "device " + id, 0, 1), 3 + 4L * id, 0)
                    .withToken(new Command.Token(digest, "other " + id, 0, 1), 4 + 4L * id, 0);
            graph.make(new Change.AccountStands(id, account));
          }
        });
    long counted = graph.bytes();
    for (int id = 0; id < users; id++) {
      graph.make(new Change.AccountStands(id, Account.NONE));
    }
    long withoutAccounts = graph.bytes();
    graph = emptyGraph();
    create(users);
    assertThat(withoutAccounts).isEqualTo(graph.bytes()).isLessThan(counted);
  }

  /** Fills empty graphs until nothing but the graph has changed how much memory is used. */
  private void isCounted(Runnable fill) {
    long before;
    long filled;
    long counted;
    long after;
    do {
      graph = emptyGraph();
      before = used();
      fill.run();
      filled = used();
      counted = graph.bytes();
      graph = emptyGraph();
      after = used();
    } while (Math.abs(after - before) > (filled - before) / 20);
    fill.run();
    assertThat(counted).isBetween((filled - before) * 9 / 10, (filled - before) * 13 / 10);
  }

  private static long used() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
