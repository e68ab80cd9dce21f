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
import parley.timelineservice.state.collections.ReverseIndex;
import parley.timelineservice.state.collections.Varints;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/** Users and follows in little memory; what they mean, the tests of the state machine show. */
class CompactMemoryTest {

  private Community community = emptyCommunity();

  private static Community emptyCommunity() {
    return Community.create(new StateChecksum(), 0);
  }

  private void create(int users) {
    for (int id = 0; id < users; id++) {
      community.users().make(new Change.UserCreated(id, "u" + id, id + 1L, 0));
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
      long since = community.follows().since(follower, followee);
      if (since == 0) {
        community.follows().make(new Change.Followed(follower, followee, index));
      } else {
        community.follows().make(new Change.Unfollowed(follower, followee, since));
      }
    }
    Community applied = community;
    community = emptyCommunity();
    create(users);
    IntStream.range(0, users).forEach(id -> restoreInRowsOfTwo(id, applied));
    community.follows().indexRestored();
    for (Community each : List.of(applied, community)) {
      each.follows().make(new Change.Followed(3, 9, 7L * users));
      int follower = each.follows().followers(2_048).ceiling(0);
      each.follows()
          .make(new Change.Unfollowed(follower, 2_048, each.follows().since(follower, 2_048)));
    }

    for (int id = 0; id < users; id++) {
      assertThat(community.member(id)).isEqualTo(applied.member(id));
      assertThat(community.follows().followees(id, users, 3).ids())
          .isEqualTo(applied.follows().followees(id, users, 3).ids());
      assertThat(community.follows().since(id, 0)).isEqualTo(applied.follows().since(id, 0));
    }
    assertThat(community.member(0).followers()).isGreaterThan(ReverseIndex.ARRAY_MAX);
    for (int followee : new int[] {0, 1, 2, 9, 2_047, 2_048, users - 1}) {
      int[] scanned =
          IntStream.range(0, users)
              .filter(id ->
                  IntStream.of(applied.follows().followees(id, 0, users).ids())
                      .anyMatch(it -> it == followee))
              .toArray();
      for (Community each : List.of(applied, community)) {
        assertThat(each.follows().followers(followee).from(0).toArray()).isEqualTo(scanned);
        assertThat(each.member(followee).followers()).isEqualTo(scanned.length);
      }
    }
  }

  private void restoreInRowsOfTwo(int follower, Community from) {
    for (var some = from.follows().followees(follower, 0, 2); some.ids().length > 0; ) {
      ByteArrayOutputStream row = new ByteArrayOutputStream();
      long since = 0;
      for (int i = 0; i < some.ids().length; i++) {
        Varints.put(row::write, some.since()[i] - since);
        Varints.put(row::write, some.ids()[i]);
        since = some.since()[i];
      }
      community.follows().restore(follower, row.toByteArray());
      some = from.follows().followees(follower, since, 2);
    }
  }

  @Test
  void namesWithTheSameHashCodeAreDifferentUsers() {
    assertThat("c0").hasSameHashCodeAs("an");
    community.users().make(new Change.UserCreated(0, "An", 1, 0));
    assertThat(community.users().idInAnyCase("c0")).isEqualTo(Users.UNKNOWN);

    community.users().make(new Change.UserCreated(1, "c0", 2, 0));

    assertThat(List.of("aN", "C0")).map(community.users()::idInAnyCase).containsExactly(0, 1);
  }

  @Test
  void aReadersFilterRunsWithoutTheLock() {
    create(9);
    IntStream.range(1, 9)
        .forEach(id -> community.follows().make(new Change.Followed(0, id, 10L + id)));

    assertThat(
            community
                .follows()
                .followees(0, 0, 2, id -> id % 3 == 0 && !Thread.holdsLock(community.follows()))
                .ids())
        .containsExactly(3, 6);
  }

  /** By which a host knows when it is full: too small a number would end its process. */
  @Test
  @Tag("exhaustive")
  void memoryIsCountedAsItIsTaken() {
    int users = 20_000;
    int follows = 50;
    isCounted(() -> {
      create(users);
      for (int follower = 0; follower < users; follower++) {
        for (int i = 1; i <= follows; i++) {
          int followee = (follower + i) % users;
          community.follows().make(new Change.Followed(follower, followee, users + 1L + i));
          community.mutes().make(new Change.Muted(follower, followee, 0));
        }
      }
    });
  }

  @Test
  @Tag("exhaustive")
  void memoryOfAccountsIsCounted() {
    int users = 20_000;
    isCounted(() -> {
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
        community.accounts().make(new Change.AccountStands(id, account));
      }
    });
    long counted = community.bytes();
    for (int id = 0; id < users; id++) {
      community.accounts().make(new Change.AccountStands(id, Account.NONE));
    }
    long withoutAccounts = community.bytes();
    community = emptyCommunity();
    create(users);
    assertThat(withoutAccounts).isEqualTo(community.bytes()).isLessThan(counted);
  }

  /** Fills empty communities until nothing else has changed how much memory is used. */
  private void isCounted(Runnable fill) {
    long before;
    long filled;
    long counted;
    long after;
    do {
      community = emptyCommunity();
      before = used();
      fill.run();
      filled = used();
      counted = community.bytes();
      community = emptyCommunity();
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
