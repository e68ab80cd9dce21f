package parley.frontend.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.log.PostCommands.React.Kind.BOOST;

import java.io.BufferedReader;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.mastodon.MastodonTest;
import parley.log.Command;
import parley.log.More;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** Sam is a stranger to a crowd of streams. Ann follows Bob, who may boost Sam's post. */
@Tag("exhaustive")
class NoticeRouterTest extends MastodonTest {
  private static final String WATCH =
      "user: '%s' with_boosts: true fewer_notices: true with_inbox: true with_announcements: true"
          + " count_announcements: true";

  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);
  private List<WatchStream> crowd;
  private long post;

  @BeforeEach
  void openStreams() {
    store.createUsers("sam", "ann");
    store.follow("ann", "bob");
    List<String> names =
        IntStream.range(0, 2 * NoticeRouter.BROADCAST_MAX).mapToObj(i -> "user" + i).toList();
    names.forEach(store::createUsers);
    crowd = names.stream().map(this::watch).toList();
    post = store.post("sam", "Some #tea");
    advance(Duration.ofSeconds(2));
  }

  @Test
  @Sampled
  void aStrangersEditAndDeletionReachOnlyThoseWhoCanShowThePost() {
    store.react("bob", BOOST, post);
    store.follow("user0", "sam");
    store.follow("user0", "bob");
    client.call(ParleyGrpc.getFollowTagMethod(), "user: 'user1' tag: 'tea'");
    WatchStream ann = watch("ann");
    WatchStream released = client.watch("user: 'user2' with_boosts: true");
    runUntil(() -> !released.cursor().isEmpty());

    commit(new Command.EditPost("sam", post, "Water", More.NONE));
    commit(new Command.RemovePost("sam", post));

    assertThat(List.of(ann, released, crowd.get(0), crowd.get(1)))
        .map(NoticeRouterTest::notices)
        .containsOnly(List.of("edited " + post, "removed " + post));
    assertThat(crowd.subList(2, crowd.size())).flatMap(NoticeRouterTest::notices).isEmpty();
  }

  @Test
  void anEndedBoostAndAnotherHashtagBringNoNotice() {
    store.endReaction(store.react("bob", BOOST, post));
    client.call(ParleyGrpc.getFollowTagMethod(), "user: 'ann' tag: 'coffee'");
    WatchStream ann = watch("ann");
    commit(new Command.RemovePost("sam", post));
    assertThat(notices(ann)).isEmpty();
  }

  @Test
  void withoutAnAnswerEverybodyWhoMayReadThePostIsTold() {
    store.commit(new Command.Block("sam", "user0", false));
    store.beforeNext(
        "Reach",
        () -> {
          throw new UnsupportedOperationException("an older replica");
        });
    commit(new Command.RemovePost("sam", post));
    assertThat(crowd).filteredOn(one -> notices(one).isEmpty()).containsExactly(crowd.get(0));
  }

  @Test
  void aSlowClientGetsItsNoticeLater() {
    store.react("bob", BOOST, post);
    WatchStream ann = client.watch(WATCH.formatted("ann"), 2);
    runUntil(() -> !ann.inboxes().isEmpty());
    commit(new Command.RemovePost("sam", post));
    ann.take(10);
    runUntil(() -> notices(ann).equals(List.of("removed " + post)));
  }

  @Test
  void aPostPassesTheNoticesOfADeletedStarAndTheCursorNeverMovesBack() {
    IntStream.range(0, crowd.size()).forEach(i -> store.follow("user" + i, "sam"));
    store.follow("ann", "sam");
    WatchStream ann = watch("ann");
    store.commit(new Command.RemoveUser("sam"));
    store.post("bob", "Hello");
    runUntil(() -> ann.texts().contains("Hello"));
    assertThat(notices(ann)).isEmpty();
    String cursor = ann.cursor();

    runUntil(() -> !notices(ann).isEmpty());
    assertThat(ann.cursor()).isEqualTo(cursor);
    assertThat(crowd).map(NoticeRouterTest::notices).containsOnly(List.of("removed 0"));
  }

  @Test
  void aStreamThatResumesSoonGetsTheNoticeThatItsCursorHasPassed() {
    WatchStream ann = watch("ann");
    store.commit(new Command.RemoveUser("sam"));
    store.post("bob", "Hello");
    runUntil(() -> ann.texts().contains("Hello"));
    assertThat(notices(ann)).isEmpty();
    String resume =
        WATCH.formatted("ann") + " with_filters: true cursor: '%s'".formatted(ann.cursor());

    WatchStream soon = client.watch(resume);
    WatchStream fresh = watch("ann");
    advance(Duration.ofSeconds(31));
    WatchStream late = client.watch(resume);
    runUntil(() -> !late.inboxes().isEmpty());

    assertThat(notices(soon)).containsExactly("removed 0");
    assertThat(List.of(fresh, late)).flatMap(NoticeRouterTest::notices).isEmpty();
  }

  @Test
  void anAnnouncementReachesEverybodyInStepsAndSoDoesItsDeletion() {
    store.setStanding("alice", Standing.ADMINISTRATOR);
    long announcement =
        cluster
            .parleyClient(1, "Bearer " + alice)
            .call(
                ParleyGrpc.getCreatePostMethod(),
                "author: 'alice' text: 'Trip' announce: true request_id: '1'")
            .getIndex();
    runUntil(() -> withInboxes(2) > 0);
    assertThat(withInboxes(2)).isLessThan(crowd.size() / 2);
    runUntil(() -> withInboxes(2) == crowd.size());
    assertThat(crowd)
        .allMatch(one ->
            one.received().stream()
                .anyMatch(event -> event.getAnnouncementIndex() == announcement));

    commit(new Command.RemovePost("alice", announcement));
    assertThat(crowd)
        .map(NoticeRouterTest::notices)
        .containsOnly(List.of("removed " + announcement));
    runUntil(() -> withInboxes(3) == crowd.size());
  }

  @Test
  void anAppHearsOfStrangersOnlyWhileItHasAPublicStream() throws Exception {
    store.follow("alice", "bob");
    long boosted = store.post("sam", "Boosted");
    store.react("bob", BOOST, boosted);
    listen(alice, "public").close();
    try (BufferedReader home = listen(alice, "user");
        BufferedReader all = listen(newUser("eve"), "public")) {
      commit(new Command.RemovePost("sam", post));
      assertThat(next(all, "delete")).isEqualTo(Long.toString(post));
      commit(new Command.EditPost("sam", boosted, "Changed", More.NONE));
      assertThat(next(home, "status.update")).contains("Changed");
      commit(new Command.RemovePost("sam", boosted));
      assertThat(next(home, "delete")).isEqualTo(Long.toString(boosted));
    }
  }

  private long withInboxes(int count) {
    return crowd.stream().filter(one -> one.inboxes().size() == count).count();
  }

  private void commit(Command command) {
    store.commit(command);
    advance(Duration.ofSeconds(1));
  }

  private WatchStream watch(String user) {
    WatchStream watch = client.watch(WATCH.formatted(user));
    runUntil(() -> !watch.inboxes().isEmpty());
    return watch;
  }

  private static List<String> notices(WatchStream watch) {
    return watch.received().stream()
        .filter(event -> event.hasEdited() || event.hasRemoved())
        .map(event ->
            event.hasEdited()
                ? "edited " + event.getEdited().getIndex()
                : "removed " + event.getRemoved().getIndex())
        .toList();
  }
}
