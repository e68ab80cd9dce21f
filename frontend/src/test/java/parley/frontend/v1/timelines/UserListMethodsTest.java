package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;

import com.google.common.collect.Lists;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.TestClient.ChatStream;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.UserList;

/** The reader (id 1) follows Ann (2), Bob (3) and Carol (4), but not Dave (5). */
class UserListMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final String token = "Bearer " + store.signUp("reader");
  private final ParleyClient client = cluster.parleyClient(1, token);
  private int requests;

  UserListMethodsTest() {
    store.createUsers("ann", "bob", "carol", "dave");
    List.of("ann", "bob", "carol").forEach(name -> store.follow("reader", name));
  }

  private String create(String fields) {
    return client
        .call(
            ParleyGrpc.getCreateUserListMethod(),
            "user: 'reader' title: 'x' request_id: '%d' %s".formatted(requests++, fields))
        .getId();
  }

  private static String request(String id, String fields) {
    return "user: 'reader' id: '%s' %s".formatted(id, fields);
  }

  private UserList update(String id, String fields) {
    return client.call(ParleyGrpc.getUpdateUserListMethod(), request(id, fields));
  }

  private UserList get(String id) {
    return client.call(ParleyGrpc.getGetUserListMethod(), request(id, ""));
  }

  private WatchStream watch(int host, String cursor) {
    WatchStream watch =
        cluster
            .parleyClient(host, token)
            .watch(
                "user: 'reader' with_lists: true with_boosts: true cursor: '%s'".formatted(cursor));
    runUntil(() -> !watch.received().isEmpty());
    return watch;
  }

  /** Returns the texts that a stream has brought for a list, or for "", the home timeline. */
  private static List<String> live(WatchStream watch, String id) {
    settle();
    return watch.received().stream()
        .filter(it ->
            it.hasPost() && (id.isEmpty() ? !it.getOnlyInLists() : it.getListsList().contains(id)))
        .map(it -> it.getPost().getText())
        .toList();
  }

  private List<String> page(String id) {
    String request = "user: 'reader' with_boosts: true list: '%s'".formatted(id);
    return Lists.reverse(
            client.call(ParleyGrpc.getListHomeTimelineMethod(), request).getPostsList())
        .stream()
        .map(Post::getText)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"NONE, reader ann", "LIST, reader ann bob", "FOLLOWED, reader ann bob carol"})
  void thePolicySelectsTheSameRepliesOnPagesLiveAndOnResume(String policy, String expected) {
    List<String> names = List.of("reader", "ann", "bob", "carol", "dave");
    List<Long> questions = names.stream().map(name -> store.post(name, "?")).toList();
    WatchStream watch = watch(1, "");
    String cursor = watch.cursor();
    String id = create("add_member_ids: [2, 3] replies_policy: " + policy);
    for (int i = 0; i < names.size(); i++) {
      store.reply("ann", names.get(i), questions.get(i));
    }
    assertThat(page(id)).containsExactly(("? ? " + expected).split(" "));
    assertThat(live(watch, id))
        .containsExactly(expected.split(" "))
        .isEqualTo(live(watch(2, cursor), id));
    assertThat(live(watch, "")).isEqualTo(names);
  }

  @Test
  void aBoostReachesEachTimelineThatLacksItsPost() {
    String id = create("add_member_ids: [1, 2] exclusive: true");
    WatchStream watch = watch(1, "");
    store.react("ann", Command.React.Kind.BOOST, store.post("bob", "from home"));
    long anns = store.post("ann", "from the list");
    List.of("ann", "bob", "carol")
        .forEach(name -> store.react(name, Command.React.Kind.BOOST, anns));
    store.post("reader", "own");
    assertThat(live(watch, id))
        .containsExactly("from home", "from the list", "own")
        .isEqualTo(page(id));
    assertThat(live(watch, "")).containsExactly("from home", "from the list").isEqualTo(page(""));
  }

  @Test
  void aMembershipEndsWithTheFollowAndDoesNotReturn() {
    String id = create("add_member_ids: [2, 3, 4] exclusive: true");
    WatchStream watch = watch(1, "");
    client.unfollow("reader", "ann");
    client.follow("reader", "ann");
    store.commit(new Command.Block("bob", "reader", false));
    client.call(ParleyGrpc.getMuteUserMethod(), "user: 'reader' muted: 'carol'");
    WatchStream later = watch(2, "");
    List.of("ann", "bob", "carol").forEach(name -> store.post(name, name));
    assertThat(List.of(page(id), live(watch, id), live(later, id))).containsOnly(List.of());
    assertThat(page("")).containsExactly("ann").isEqualTo(live(watch, ""));
    assertThat(get(id).getMemberIdsList()).containsExactly(4L);
    assertThat(update(id, "title: 'y'").getMemberIdsList()).containsExactly(4L);
    assertThat(update(id, "add_member_ids: 2").getMemberIdsList()).containsExactly(2L, 4L);
  }

  @Test
  void anExclusiveListHidesPostsUntilItIsDeletedButNeverInHw2() {
    String id = create("add_member_ids: 2 exclusive: true");
    store.post("ann", "old");
    WatchStream plain = client.watch("reader", "");
    ChatStream chat = cluster.client(1, token).chat("reader");
    runUntil(() -> !chat.received().isEmpty() && !plain.received().isEmpty());
    store.post("ann", "hidden");
    client.call(ParleyGrpc.getDeleteUserListMethod(), request(id, ""));
    store.post("ann", "shown");
    settle();
    assertThat(plain.texts()).containsExactly("shown");
    assertThat(chat.received())
        .map(it -> it.getMsg().replaceFirst(".*:", ""))
        .containsExactly("old", "hidden", "shown")
        .isEqualTo(page(""));
  }

  @Test
  void changesFromTwoDevicesBothTakeEffect() throws Exception {
    String id = create("");
    watch(2, "");
    store.holdCommits();
    var first =
        client.begin(ParleyGrpc.getUpdateUserListMethod(), request(id, "add_member_ids: 2"));
    var second =
        cluster
            .parleyClient(2, token)
            .begin(
                ParleyGrpc.getUpdateUserListMethod(), request(id, "add_member_ids: 3 title: 'y'"));
    runUntil(() -> store.waiting() >= 2);
    store.release();
    finished(first).get();
    finished(second).get();
    assertThat(get(id).getMemberIdsList()).containsExactly(2L, 3L);
    assertThat(get(id).getTitle()).isEqualTo("y");
  }

  @Test
  void aRepeatedCreationKeepsTheFirstList() {
    String id = create("");
    update(id, "title: 'y'");
    requests--;
    assertThat(create("")).isEqualTo(id);
    assertThat(get(id).getTitle()).isEqualTo("y");
  }

  @Test
  void listsAndMembersAreBounded() {
    for (int i = 0; i < 500; i++) {
      store.createUsers("user" + i);
      store.follow("reader", "user" + i);
    }
    String id = create("add_member_ids: " + IntStream.range(6, 506).boxed().toList());
    assertRefused(Status.Code.INVALID_ARGUMENT, "500", () -> update(id, "add_member_ids: 2"));
    IntStream.range(1, 50).forEach(i -> create(""));
    assertThat(ParleyClient.failure(() -> create("")).getDescription()).contains("50");
  }

  @Test
  void notEvenAnAdministratorReadsOrChangesAnotherUsersLists() {
    String id = create("");
    ParleyClient other = cluster.parleyClient(1, "Bearer " + store.signUp("admin"));
    store.setStanding("admin", Standing.ADMINISTRATOR);
    Map.of(
            ParleyGrpc.getListUserListsMethod(),
            "user: 'reader'",
            ParleyGrpc.getCreateUserListMethod(),
            "user: 'reader' title: 'x' request_id: '0'",
            ParleyGrpc.getGetUserListMethod(),
            request(id, ""),
            ParleyGrpc.getUpdateUserListMethod(),
            request(id, ""),
            ParleyGrpc.getDeleteUserListMethod(),
            request(id, ""),
            ParleyGrpc.getListHomeTimelineMethod(),
            "user: 'reader' list: '%s'".formatted(id))
        .forEach((method, request) ->
            assertRefused(
                Status.Code.PERMISSION_DENIED, "reader", () -> other.call(method, request)));
  }
}
