package parley.frontend.v1.personal;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.v1.Filter;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

class PersonalRecordsTest {
  private static final String CREATE =
      "user: 'bob' request_id: '%s' change { title: 'Pets' contexts: HOME keywords { text: 'cat' }"
          + " }";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient alice = cluster.parleyClient(1, "Bearer " + store.signUp("alice"));
  private final ParleyClient bob = cluster.parleyClient(1, "Bearer " + store.signUp("bob"));

  private Filter create(Object requestId) {
    return bob.call(ParleyGrpc.getCreateFilterMethod(), CREATE.formatted(requestId));
  }

  private Post newest(ParleyClient reader) {
    return reader.call(ParleyGrpc.getListPublicTimelineMethod(), "viewer: 'bob'").getPosts(0);
  }

  @Test
  void twoDevicesThatChangeOneFilterAtOnceLoseNothing() throws Exception {
    String add = "user: 'bob' id: " + create(1).getId() + " change { keywords { text: '%s' } }";
    ParleyClient phone = cluster.parleyClient(2, "Bearer " + store.signIn("bob"));
    store.post("alice", "cat dog fox");
    assertThat(newest(phone).getFiltered(0).getKeywordsList()).containsExactly("cat");
    store.holdCommits();
    var one = bob.begin(ParleyGrpc.getUpdateFilterMethod(), add.formatted("dog"));
    var other = phone.begin(ParleyGrpc.getUpdateFilterMethod(), add.formatted("fox"));
    Simulation.runUntil(() -> store.waiting() == 2);
    store.release();
    Simulation.finished(Futures.allAsList(List.of(one, other))).get();
    for (ParleyClient device : List.of(bob, phone)) {
      assertThat(newest(device).getFiltered(0).getKeywordsList())
          .containsExactly("cat", "dog", "fox");
    }
  }

  @Test
  void filtersAndTheirMatchesAreBoundedAndARepeatedCallCreatesNone() {
    List<Filter> all =
        IntStream.range(0, RecordKind.FILTER.limit()).mapToObj(this::create).toList();
    assertThat(create(0)).isEqualTo(all.get(0));
    assertRefused(Code.FAILED_PRECONDITION, "at most 100 filters", () -> create("more"));
    Filter last =
        bob.call(ParleyGrpc.getListFiltersMethod(), "user: 'bob'").getFilters(all.size() - 1);
    bob.call(
        ParleyGrpc.getUpdateFilterMethod(),
        "user: 'bob' change { action: HIDE } id: " + last.getId());
    store.post("alice", "cat");
    assertThat(newest(bob).getFilteredList())
        .map(match -> match.getFilter().getAction().name())
        .containsExactly("WARN", "WARN", "WARN", "HIDE");
  }

  @Test
  void theOldestMuteMakesRoomForANewOne() {
    long oldest = store.post("alice", "Old");
    for (int i = 0; i < RecordKind.MUTED_THREAD.limit(); i++) {
      store.commit(
          RecordKind.MUTED_THREAD.put(
              "bob", oldest + i, ByteString.EMPTY, Command.RecordWrite.NEW));
    }
    bob.call(ParleyGrpc.getMuteThreadMethod(), "user: 'bob' index: " + store.post("alice", "New"));
    assertThat(bob.call(ParleyGrpc.getListPublicTimelineMethod(), "viewer: 'bob'").getPostsList())
        .map(Post::getThreadMuted)
        .containsExactly(true, false);
  }

  @Test
  void notEvenAnAdministratorLearnsAUsersSettings() {
    store.setStanding("alice", Standing.ADMINISTRATOR);
    long post = store.post("alice", "cat");
    Post plain = newest(alice);
    create(1);
    bob.call(ParleyGrpc.getMuteThreadMethod(), "user: 'bob' index: " + post);
    assertThat(newest(bob)).isNotEqualTo(plain);
    for (ParleyClient other : List.of(alice, cluster.parleyClient(1))) {
      assertThat(newest(other))
          .isEqualTo(plain)
          .isEqualTo(other.call(ParleyGrpc.getGetPostMethod(), "viewer: 'bob' index: " + post));
    }
    for (var method :
        List.of(
            ParleyGrpc.getListFiltersMethod(),
            ParleyGrpc.getGetPreferencesMethod(),
            ParleyGrpc.getListRelationshipsMethod(),
            ParleyGrpc.getUpdatePreferencesMethod())) {
      assertRefused(Code.PERMISSION_DENIED, "bob", () -> alice.call(method, "user: 'bob'"));
    }
  }

  @Test
  void pagesAndPostsReadTheRecordsOnlyOnce() {
    for (int i = 0; i < 5; i++) {
      bob.post("bob", "cat", "id" + i);
      newest(bob);
    }
    assertThat(store.calls("Records")).isOne();
    assertThat(store.calls("Lookup")).isZero();
  }

  @Test
  void clientsThatDoNotAskGetNoNewKindsOrEvents() {
    Runnable notify =
        () ->
            bob.call(
                ParleyGrpc.getUpdateRelationshipMethod(),
                "user: 'bob' other: 'Alice' notify: true");
    assertRefused(Code.FAILED_PRECONDITION, "follow 'alice' first", notify);
    store.follow("bob", "alice");
    notify.run();
    var released = bob.watch("user: 'bob' with_inbox: true");
    var current =
        bob.watch("user: 'bob' with_inbox: true with_post_alerts: true with_filters: true");
    Simulation.advance(Duration.ofSeconds(2));
    create(1);
    store.post("alice", "cat");
    Simulation.advance(Duration.ofSeconds(2));

    assertThat(current.inboxes()).map(inbox -> inbox.getUnread()).containsExactly(0, 1);
    assertThat(current.posts()).map(Post::getFilteredCount).containsExactly(1);
    assertThat(released.inboxes()).map(inbox -> inbox.getUnread()).containsExactly(0);
    assertThat(released.received()).noneMatch(event -> event.getFiltersChanged());
    assertThat(bob.call(ParleyGrpc.getListNotificationsMethod(), "user: 'bob'").getAllFields())
        .isEmpty();
  }

  @Test
  void aStreamOfPostsUsesTheDefaults() {
    bob.call(ParleyGrpc.getUpdatePreferencesMethod(), "user: 'bob' unlisted: true language: 'de'");
    var stream = bob.posting("bob", 7);
    stream.post(1);
    stream.say("post { sequence: 2 unlisted: false }");
    Simulation.runUntil(() -> stream.acknowledged().size() == 2);
    assertThat(bob.call(ParleyGrpc.getListPostsMethod(), "author: 'bob'").getPostsList())
        .map(post -> post.getUnlisted() + " " + post.getLanguage())
        .containsExactly("false de", "true de");
  }

  @Test
  void notedUsersFollowTheRequestedOnes() {
    try (FakeCluster own = new FakeCluster()) {
      ParleyClient client = own.parleyClient(1, "Bearer " + own.store().signUp("bob"));
      own.store().createUsers("second", "third", "fourth");
      client.call(
          ParleyGrpc.getUpdateRelationshipMethod(), "user: 'bob' other: 'second' note: 'a'");
      client.call(
          ParleyGrpc.getUpdateRelationshipMethod(), "user: 'bob' other: 'fourth' note: 'b'");
      assertThat(
              client
                  .call(
                      ParleyGrpc.getListRelationshipsMethod(),
                      "user: 'bob' ids: 4 include_noted: true")
                  .getRelationshipsList())
          .map(found -> found.getId() + found.getNote())
          .containsExactly("4b", "2a");
    }
  }
}
