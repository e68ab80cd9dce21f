package parley.frontend.hw2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.TestClient.ChatStream;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.More;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** A post that a frontend has read is not lost with it, and its successor commits it once. */
@Tag("exhaustive")
class JournaledPostsTest {
  private static final int HOST = 2;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  @BeforeEach
  void createUsers() {
    store.createUsers("ann", "bob", "probe");
  }

  private ChatStream chat(String name) {
    return opened(cluster.client(HOST).chat(name), name);
  }

  private ChatStream opened(ChatStream chat, String name) {
    runUntil(() -> store.isHeld(name));
    settle();
    return chat;
  }

  private static void type(ChatStream chat, String name, String... texts) {
    for (String text : texts) {
      chat.post(name, text);
    }
    settle();
  }

  private void kill() {
    cluster.stop(HOST);
    settle();
  }

  /** Returns once the new frontend has dealt with all that it has inherited. */
  private void restart() {
    store.changePrimary(1);
    store.release();
    ChatStream probe = cluster.client(HOST).chat("probe");
    probe.post("probe", "probe");
    probe.halfClose();
    assertThat(probe.end().isOk()).isTrue();
  }

  private String file() {
    return new String(cluster.journal(HOST).array(), ISO_8859_1);
  }

  private void revertFile(String earlier) {
    cluster.journal(HOST).put(0, earlier.getBytes(ISO_8859_1));
  }

  @Test
  void postsThatWereTypedWithoutAPrimaryReachTheFollowerAfterAKill() {
    store.follow("bob", "ann");
    ChatStream bob = opened(cluster.client(1).chat("bob"), "bob");
    ChatStream ann = chat("ann");
    store.dethrone();
    type(ann, "ann", "one", "two @bob", "three");
    kill();
    assertThat(store.posts("ann")).isEmpty();

    restart();
    runUntil(() -> bob.received().size() >= 3);
    assertThat(bob.texts()).containsExactly("one", "two @bob", "three");
    assertThat(store.posts("ann")).containsExactly("one", "two @bob", "three");
    Command.Post second = (Command.Post) store.command(indexOf("two @bob"));
    assertThat(More.decode(second.more()).mentions()).containsExactly("bob");
  }

  private long indexOf(String text) {
    return IntStream.rangeClosed(1, (int) store.index())
        .filter(at -> store.command(at) instanceof Command.Post post && post.text().equals(text))
        .findFirst()
        .orElseThrow();
  }

  /** The example in {@code PostJournal}. */
  @Test
  @Sampled
  void theSuccessorSendsOnlyWhatTheLogHasNotExecuted() {
    ChatStream ann = chat("ann");
    store.silenceStreams();
    type(ann, "ann", "A is committed");
    store.holdCommits();
    type(ann, "ann", "B is sent");
    store.dethrone();
    settle();
    type(ann, "ann", "C is unsent");
    kill();
    assertThat(store.posts("ann")).containsExactly("A is committed");
    assertThat(file()).contains("A is committed", "B is sent", "C is unsent");

    restart();
    assertThat(store.posts("ann")).containsExactly("A is committed", "B is sent", "C is unsent");
    assertThat(file()).doesNotContain("is committed", "is sent", "is unsent");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void whateverFailsEachPostThatWasReadIsCommittedOnceInItsOrder(long seed) {
    Random random = new Random(seed);
    List<String> typed = new ArrayList<>();
    for (int round = 0; round < 12; round++) {
      ChatStream ann = chat("ann");
      type(ann, "ann", next(typed, random));
      runUntil(() -> store.posts("ann").size() >= typed.size());
      for (int burst = random.nextInt(4); burst >= 0; burst--) {
        switch (random.nextInt(5)) {
          case 0 -> store.silenceStreams();
          case 1 -> store.holdCommits();
          case 2 -> store.dethrone();
          default -> store.fail(random.nextInt(4));
        }
        for (int posts = random.nextInt(20); posts >= 0; posts--) {
          type(ann, "ann", next(typed, random));
        }
      }
      kill();
      // Successors die too: before they register, or with the inherited posts under way.
      for (int deaths = random.nextInt(3); deaths > 0; deaths--) {
        store.changePrimary(1 + random.nextInt(3));
        store.fail(random.nextInt(3));
        cluster.frontend(HOST);
        int[] steps = {random.nextInt(60)};
        Simulation.stepUntil(() -> steps[0]-- <= 0);
        kill();
      }
      restart();
      assertThat(store.posts("ann")).isEqualTo(typed);
    }
  }

  private static String next(List<String> typed, Random random) {
    typed.add(
        typed.size()
            + (random.nextInt(8) == 0 ? " @bob " : " ")
            + "x".repeat(random.nextInt(3_000)));
    return typed.get(typed.size() - 1);
  }

  @Test
  void aFullFileStopsTheReadingUntilPostsAreCommitted() {
    ChatStream ann = chat("ann");
    store.dethrone();
    String padding = "x".repeat(4_000);
    int sent = cluster.flood(HOST, ann, 1_000, n -> ann.post("ann", n + padding));
    assertThat(sent).as("far fewer than posts.under.way.per.stream").isLessThan(500);

    store.changePrimary(1);
    ann.halfClose();
    assertThat(ann.end().isOk()).isTrue();
    assertThat(store.posts("ann"))
        .isEqualTo(IntStream.rangeClosed(1, sent).mapToObj(n -> n + padding).toList());
    assertThat(file()).doesNotContain("xxxx");
  }

  @Test
  void inheritedPostsNeedTodaysRights() {
    store.createUsers("protected");
    String suspended = "Bearer " + store.signUp("suspended");
    String signedIn = "Bearer " + store.signUp("signed-in");
    String signedOut = "Bearer " + store.signUp("signed-out");
    List<String> names = List.of("ann", "suspended", "protected", "signed-in", "signed-out", "bob");
    List<ChatStream> chats =
        List.of(
            chat("ann"),
            opened(cluster.client(HOST, suspended).chat("suspended"), "suspended"),
            chat("protected"),
            opened(cluster.client(HOST, signedIn).chat("signed-in"), "signed-in"),
            opened(cluster.client(HOST, signedOut).chat("signed-out"), "signed-out"),
            chat("bob"));
    store.holdCommits();
    for (int i = 0; i < names.size(); i++) {
      type(chats.get(i), names.get(i), "typed earlier", "typed earlier for @ann");
    }
    kill();
    store.changePrimary(1);
    store.release();
    store.setStanding("suspended", Standing.SUSPENDED);
    store.commit(new Command.SetPassword("protected", "a hash"));
    cluster.parleyClient(1, signedOut).call(ParleyGrpc.getSignOutMethod(), "name: 'signed-out'");
    store.commit(new Command.RemoveUser("bob"));

    restart();
    assertThat(names)
        .filteredOn(name -> store.posts(name).size() == 2)
        .containsExactly("ann", "signed-in");
    assertThat(names).filteredOn(name -> store.posts(name).isEmpty()).hasSize(4);
    assertThat(file()).doesNotContain("typed earlier");
  }

  @Test
  void aCommunityThatHasClosedTakesNoInheritedPostOfAStranger() {
    ChatStream ann = chat("ann");
    store.dethrone();
    type(ann, "ann", "while it was open");
    kill();
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    store.changePrimary(1);
    cluster.frontend(HOST);
    runUntil(() -> !file().contains("while it was open"));
    assertThat(store.posts("ann")).isEmpty();
  }

  @Test
  void aFileThatIsOlderThanItsFrontendDoublesNothing() {
    ChatStream ann = chat("ann");
    store.dethrone();
    settle();
    type(ann, "ann", "once");
    String beforeThePowerFailure = file();
    store.changePrimary(1);
    runUntil(() -> !store.posts("ann").isEmpty());
    kill();

    revertFile(beforeThePowerFailure);
    restart();
    assertThat(store.posts("ann")).containsExactly("once");
    assertThat(file()).doesNotContain("once");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aRevertedDiskDoublesNothing(int idleFrontends) {
    ChatStream ann = chat("ann");
    store.dethrone();
    type(ann, "ann", "once");
    kill();
    String snapshot = file();
    restart();
    for (int i = 0; i < idleFrontends; i++) {
      kill();
      cluster.client(HOST).list("ann");
    }
    kill();

    revertFile(snapshot);
    restart();
    assertThat(store.posts("ann")).containsExactly("once");
  }
}
