package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserListMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getFollowTagMethod;
import static parley.proto.v1.ParleyGrpc.getGetGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getJoinGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getMarkReadMethod;
import static parley.proto.v1.ParleyGrpc.getSetGroupMemberMethod;
import static parley.proto.v1.ParleyGrpc.getSetPasswordMethod;
import static parley.proto.v1.ParleyGrpc.getUndoDeletionMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupChoicesMethod;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.TestClient;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.proto.v1.GroupRole;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.testing.Sampled;

/** Streams deliver a group's posts, edits and deletions only to its present members. */
class LiveGroupsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  private final Set<List<String>> blocks = new HashSet<>();
  private Classmate ann;
  private Classmate bea;
  private Classmate cy;
  private long groupId;
  private long start;

  @BeforeEach
  void createClass() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = Classmate.signUp(cluster, "ann");
    bea = Classmate.signUp(cluster, "bea");
    cy = Classmate.signUp(cluster, "cy");
    groupId = ann.inClass(getCreateGroupMethod(), "closed: true").getId();
    ann.add(bea);
    start = store.index();
  }

  /** Describes all that a stream has got, except for bare cursors. */
  static List<String> events(WatchStream stream) {
    settle();
    return stream.received().stream()
        .map(LiveGroupsTest::describe)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private static String describe(WatchHomeTimelineResponse event) {
    if (event.hasEdited()) {
      return "edited";
    } else if (event.hasRemoved()) {
      return "removed";
    }
    return event.getGroupsChanged() ? "groups" : event.getPost().getText();
  }

  @Test
  void streamsHaveNoPostWhileADeletionIsPendingAndContinueAfterAnUndo() {
    ann.post("before");
    WatchStream open = bea.watch("");
    WatchStream outsider = cy.watch("");
    ann.inClass(getDeleteGroupMethod(), "wait: true");
    WatchStream resumed = bea.at(2).resume(start);

    ann.client().call(getUndoDeletionMethod(), "name: 'class5b'");
    ann.post("after");

    assertThat(events(open)).containsExactly("groups", "groups", "after");
    assertThat(events(resumed)).containsExactly("groups", "groups", "after");
    assertThat(events(outsider)).isEmpty();
    assertThat(events(cy.resume(start))).isEmpty();
  }

  @Test
  void theUnreadCountFollowsAPendingDeletion() {
    bea.clearNotifications();
    ann.post("hello @bea");
    WatchStream stream = bea.watch("with_inbox: true");
    awaitUnread(stream, 1);
    ann.inClass(getDeleteGroupMethod(), "wait: true");
    awaitUnread(stream, 1, 0);
    ann.client().call(getUndoDeletionMethod(), "name: 'class5b'");
    awaitUnread(stream, 1, 0, 1);
  }

  @Test
  void theInboxRepeatsAfterAGroupOrAnAnnouncementWasRead() {
    long post = ann.post("trip", "announce: true");
    bea.clearNotifications();
    WatchStream stream = bea.watch("with_inbox: true with_messages: true");
    WatchStream withoutMessages = bea.watch("with_inbox: true");
    awaitUnread(stream, 0);
    bea.inClass(getUpdateGroupChoicesMethod(), "read_index: " + post);
    awaitUnread(stream, 0, 0);
    bea.call(getMarkReadMethod(), "announcement: " + post);
    awaitUnread(stream, 0, 0, 0);
    awaitUnread(withoutMessages, 0);
  }

  private static void awaitUnread(WatchStream stream, Integer... counts) {
    Simulation.runUntilAsserted(() ->
        assertThat(stream.received())
            .filteredOn(WatchHomeTimelineResponse::hasInbox)
            .map(it -> it.getInbox().getUnread())
            .containsExactly(counts));
  }

  @Test
  void membersGetEachEventOnceWithoutFollowing() {
    ann.add(cy);
    store.follow("cy", "ann");
    List<WatchStream> streams =
        List.of(
            bea.watch("fewer_replies: true"),
            cy.watch("with_boosts: true"),
            ann.watch("with_own: true"));
    WatchStream withoutOwn = ann.watch("");

    long post = ann.post("trip");
    ann.edit(post, "trip on Monday");
    ann.client().deletePost("ann", post);

    for (WatchStream stream : streams) {
      assertThat(events(stream)).containsExactly("trip", "edited", "removed");
      assertThat(stream.posts())
          .extracting(Post::getGroup, Post::getGroupId)
          .containsExactly(tuple("class5b", groupId));
    }
    assertThat(withoutOwn.posts()).isEmpty();
  }

  @Test
  void followsListsTagsAndBoostsBringNoGroupEvent() {
    long annId = cy.client().call(getGetUserMethod(), "name: 'ann'").getId();
    for (Classmate user : List.of(bea, cy)) {
      store.follow(user.name(), "ann");
      user.call(getFollowTagMethod(), "tag: 'trip'");
      user.call(
          getCreateUserListMethod(), "title: 'teachers' request_id: '1' add_member_ids: " + annId);
    }
    cy.inClass(getJoinGroupMethod(), "");
    String all =
        "with_boosts: true with_lists: true with_hidden_groups: true cursor: '%s'"
            .formatted(ResumeToken.CURSOR.of(0, store.index()));
    Classmate operator =
        new Classmate(
            cluster, "bea", FakeCluster.OPERATOR, cluster.groupClient(1, FakeCluster.OPERATOR));
    List<Classmate> outsiders = List.of(cy, bea.withoutHeader(), operator);
    TestClient.ChatStream chat = cluster.client(1, bea.token()).chat("bea");
    List<WatchStream> streams =
        new ArrayList<>(outsiders.stream().map(user -> user.watch(all)).toList());
    WatchStream member = bea.watch(all);

    ann.edit(ann.post("#trip"), "the #trip");
    ann.client().deletePost("ann", ann.post("oops"));
    store.post("ann", "public");
    outsiders.forEach(user -> streams.add(user.watch(all)));
    // A new frontend has no recent events, so it reads the log.
    streams.add(cy.at(2).watch(all));

    assertThat(streams).allSatisfy(stream -> assertThat(events(stream)).containsExactly("public"));
    assertThat(chat.texts()).containsExactly("public");
    assertThat(member.received())
        .filteredOn(WatchHomeTimelineResponse::hasPost)
        .extracting(LiveGroupsTest::describe, WatchHomeTimelineResponse::getListsCount)
        .containsExactly(tuple("#trip", 0), tuple("oops", 0), tuple("public", 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void replayHasCorrectedPostsSinceJoining(int host) {
    WatchStream live = cy.watch("");
    ann.post("before");
    ann.add(cy);
    ann.edit(ann.post("tirp"), "trip");

    WatchStream replay = cy.at(host).resume(start);

    assertThat(events(live)).containsExactly("groups", "tirp", "edited");
    assertThat(events(replay)).containsExactly("groups", "trip", "edited");
    assertThat(replay.posts()).extracting(Post::getGroup).containsExactly("class5b");
  }

  @Test
  void laggingFrontendDeliversNothingFromAfterTheRemoval() {
    bea.clearNotifications();
    store.follow("bea", "ann");
    Classmate remote = bea.at(3);
    WatchStream open = remote.watch("with_boosts: true with_inbox: true with_announcements: true");
    WatchStream staying = ann.at(3).watch("with_own: true");
    store.stopTails(3);

    ann.post("before");
    long draft = ann.post("draft");
    ann.remove(bea);
    ann.post("after, @bea", "announce: true");
    ann.edit(draft, "changed after");
    store.post("ann", "public");
    WatchStream reopened = remote.client().watch("bea", open.cursor());
    assertThat(events(open)).as("the frontend lags").isEmpty();
    store.resumeTails();
    runUntil(() -> open.texts().contains("public") && reopened.texts().contains("public"));
    Simulation.advance(Duration.ofSeconds(2));

    assertThat(events(open)).containsExactly("before", "groups", "public");
    assertThat(events(staying))
        .containsExactly("before", "changed after", "after, @bea", "edited", "public");
    assertThat(events(reopened)).containsExactly("groups", "public");
    assertThat(open.received())
        .allMatch(one -> one.getAnnouncementIndex() == 0 && one.getInbox().getUnread() == 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void oldCursorBringsAFormerMemberNothing(int host) {
    ann.edit(ann.post("tirp"), "trip");
    bea.post("mine");
    ann.remove(bea);
    ann.post("after");

    assertThat(events(bea.at(host).resume(start))).containsExactly("groups");
    assertThat(events(bea.at(host).resume(0))).containsExactly("groups", "groups");
  }

  @Test
  void slowClientLosesWhatItHadNotTakenAtTheRemoval() {
    WatchStream slow = bea.client().watch("user: 'bea'", 1);
    runUntil(() -> !slow.received().isEmpty());
    ann.post("waits");
    ann.remove(bea);
    settle();

    slow.take(10);

    assertThat(events(slow)).containsExactly("groups");
  }

  @Test
  void hiddenGroupComesOnlyOnRequest() {
    WatchStream home = bea.watch("");
    bea.inClass(getUpdateGroupChoicesMethod(), "hide_from_home: true");
    WatchStream all = bea.at(2).watch("with_hidden_groups: true");
    ann.post("hidden");
    assertThat(bea.call(getListHomeTimelineMethod(), "").getPostsList()).isEmpty();
    bea.inClass(getUpdateGroupChoicesMethod(), "hide_from_home: false");
    ann.post("shown");

    assertThat(events(home)).containsExactly("groups", "groups", "shown");
    assertThat(all.received())
        .filteredOn(WatchHomeTimelineResponse::hasPost)
        .extracting(LiveGroupsTest::describe, WatchHomeTimelineResponse::getOnlyInLists)
        .containsExactly(tuple("hidden", true), tuple("shown", false));
  }

  @Test
  void membersLearnOfDeletedAuthorsAndGroups() {
    WatchStream member = bea.watch("");
    ann.add(cy);
    cy.post("bye");
    settle();
    store.commit(new Command.RemoveUser("cy"));
    assertThat(events(member)).containsExactly("bye", "removed");

    runUntil(() -> ann.inClass(getDeleteGroupMethod(), "").getDone());

    assertThat(events(member)).endsWith("groups");
    assertThat(events(bea.resume(start))).containsOnly("groups");
  }

  @Test
  void streamEndsWithThePassword() {
    WatchStream stream = bea.at(2).watch("");
    bea.client()
        .call(
            getSetPasswordMethod(), "name: 'bea' old_password: '%s'".formatted(FakeStore.PASSWORD));
    ann.post("after");

    assertThat(stream.end().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(stream.posts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Sampled
  void streamsDeliverWhatQueriesReturn(long seed) {
    Random random = new Random(seed);
    List<Classmate> pupils = new ArrayList<>(List.of(bea, cy, Classmate.signUp(cluster, "dan")));
    Map<Classmate, WatchStream> streams = new LinkedHashMap<>();
    pupils.forEach(pupil -> streams.put(pupil, pupil.resume(start)));
    Set<Boolean> answers = new HashSet<>();
    for (int step = 0; step < 40; step++) {
      Collections.shuffle(pupils, random);
      Classmate pupil = pupils.get(0);
      change(random, pupil, pupils.get(1));
      if (random.nextInt(4) == 0) {
        streams.get(pupil).cancel();
        streams.put(pupil, pupil.at(1 + random.nextInt(2)).resume(random.nextLong(store.index())));
        assertThat(streams.get(pupil).texts())
            .as("the replay at step %d", step)
            .isSubsetOf(readable(pupil));
      }
      String text = "text " + step;
      (isMember(pupil) ? pupil : ann).post(text);
      streams.forEach((reader, stream) -> {
        boolean isReturned = home(reader).contains(text);
        assertThat(events(stream).contains(text))
            .as("%s gets %s", reader.name(), text)
            .isEqualTo(isReturned);
        answers.add(isReturned);
      });
    }
    assertThat(answers).hasSize(2);
  }

  private void change(Random random, Classmate pupil, Classmate other) {
    String role = "member: '%s' role: ".formatted(pupil.name());
    switch (random.nextInt(8)) {
      case 0 -> ann.remove(pupil);
      case 1 -> ann.inClass(getSetGroupMemberMethod(), role + "MANAGER");
      case 2, 3 -> {
        List<String> pair = List.of(pupil.name(), other.name());
        store.commit(
            new Command.Block(
                pupil.name(), other.name(), !blocks.add(pair) && blocks.remove(pair)));
      }
      case 4 -> {
        if (isMember(pupil)) {
          pupil.inClass(getUpdateGroupChoicesMethod(), "hide_from_home: " + random.nextBoolean());
        } else {
          pupil.inClass(getJoinGroupMethod(), "");
        }
      }
      default -> ann.inClass(getSetGroupMemberMethod(), role + "GROUP_MEMBER");
    }
  }

  private static boolean isMember(Classmate user) {
    GroupRole role = user.client().call(getGetGroupMethod(), "group: 'class5b'").getRole();
    return role == GroupRole.GROUP_MEMBER || role == GroupRole.MANAGER;
  }

  private static List<String> home(Classmate user) {
    return texts(
        user.call(getListHomeTimelineMethod(), "with_own: true page_size: 1").getPostsList());
  }

  private static List<String> readable(Classmate user) {
    return isMember(user)
        ? texts(
            user.client()
                .call(getListGroupPostsMethod(), "group: 'class5b' page_size: 100")
                .getPostsList())
        : List.of();
  }

  private static List<String> texts(List<Post> posts) {
    return posts.stream().map(Post::getText).toList();
  }
}
