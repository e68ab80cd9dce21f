package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddReactionMethod;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getCreateFollowersPostMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getListPinnedPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPublicTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListReactedPostsMethod;
import static parley.proto.v1.ParleyGrpc.getPinPostMethod;
import static parley.proto.v1.ParleyGrpc.getSearchPostsMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateRelationshipMethod;
import static parley.proto.v1.ParleyGrpc.getVoteMethod;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;

/** Ann has locked her account. Bea followed her before that, and Cy does not follow her. */
class FollowersPostsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Classmate ann;
  private Classmate bea;
  private Classmate cy;
  private long start;

  @BeforeEach
  void lockAnn() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = Classmate.signUp(cluster, "ann");
    bea = Classmate.signUp(cluster, "bea");
    cy = Classmate.signUp(cluster, "cy");
    store.follow("bea", "ann");
    start = setLocked(true);
  }

  private long setLocked(boolean locked) {
    return store.commit(new Command.SetLocked("ann", locked));
  }

  private void approveCy() {
    store.commit(new Command.RequestFollow("cy", "ann", 0));
    store.commit(new Command.AnswerFollow("ann", "cy", true));
  }

  private void removeBea() {
    store.commit(new Command.Unfollow("bea", "ann"));
  }

  /** The text is the request_id, too. */
  private static long post(Classmate author, String text, String rest) {
    return author
        .client()
        .call(
            getCreateFollowersPostMethod(),
            "author: '%s' text: '%s' request_id: '%2$s' %s".formatted(author.name(), text, rest))
        .getIndex();
  }

  private static long reply(Classmate author, String text, long to) {
    return post(author, text, "reply_to: " + to);
  }

  private static Post get(Classmate reader, long index) {
    return reader.client().call(getGetPostMethod(), "index: " + index);
  }

  private static List<String> texts(List<Post> posts) {
    return posts.stream().map(Post::getText).toList();
  }

  private static List<String> profile(Classmate reader) {
    return texts(reader.client().call(getListPostsMethod(), "author: 'ann'").getPostsList());
  }

  private static List<Post> home(Classmate reader) {
    return reader.call(getListHomeTimelineMethod(), "").getPostsList();
  }

  private static List<String> search(Classmate reader, String request) {
    return texts(reader.client().call(getSearchPostsMethod(), request).getPostsList());
  }

  private static List<String> notified(Classmate reader) {
    return reader
        .call(getListNotificationsMethod(), "with_post_alerts: true")
        .getNotificationsList()
        .stream()
        .filter(Notification::hasPost)
        .map(one -> one.getKind() + " " + one.getPost().getText())
        .toList();
  }

  private static List<String> events(WatchStream stream) {
    return LiveGroupsTest.events(stream);
  }

  @Test
  void followersFindThePostEverywhereButInPublicAndTagTimelines() {
    long post = post(ann, "#trip", "");

    assertThat(home(bea))
        .extracting(Post::getIndex, Post::getFollowersOf, Post::getGroupId)
        .containsExactly(tuple(post, "ann", 0L));
    for (Classmate reader : List.of(ann, bea)) {
      assertThat(profile(reader)).containsExactly("#trip");
      assertThat(search(reader, "query: 'trip'")).containsExactly("#trip");
      assertThat(search(reader, "tag: 'trip'")).isEmpty();
      assertThat(reader.client().call(getListPublicTimelineMethod(), "").getPostsList()).isEmpty();
    }
    assertThat(profile(cy)).isEmpty();
    assertThat(profile(bea.withoutHeader())).isEmpty();
  }

  @Test
  void onlyALockedAccountStartsAThreadButARetryFindsItsPost() {
    long post = post(ann, "one", "");
    setLocked(false);

    assertThat(post(ann, "one", "")).isEqualTo(post);
    assertRefused(ErrorReason.ACCOUNT_NOT_LOCKED, () -> post(ann, "two", ""));
    assertRefused(ErrorReason.INVALID_FIELD, () -> post(ann, "three", "announce: true"));
  }

  @Test
  void repliesKeepTheAudience() {
    store.follow("cy", "bea");
    long post = post(ann, "one", "");
    long answer = reply(bea, "two", post);
    reply(ann, "three", answer);

    assertThat(get(ann, answer).getFollowersOf()).isEqualTo("ann");
    assertThat(get(bea, post).getReplyCount()).isEqualTo(1);
    assertThat(profile(bea)).containsExactly("three", "one");
    assertThat(home(cy)).isEmpty();
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> reply(cy, "four", answer));
    assertRefused(
        ErrorReason.POST_NOT_FOUND,
        () ->
            bea.client()
                .call(
                    getCreatePostMethod(),
                    "author: 'bea' text: 'x' request_id: 'x' reply_to: " + post));
    assertRefused(
        ErrorReason.REPLY_KEEPS_AUDIENCE, () -> reply(ann, "five", store.post("cy", "public")));
  }

  @Test
  void followWhileUnlockedNeverOpensOlderThreads() {
    WatchStream early = cy.watch("");
    long old = post(ann, "old", "");
    setLocked(false);
    store.follow("cy", "ann");
    setLocked(true);
    WatchStream late = cy.watch("");
    long answer = reply(ann, "more", old);
    ann.edit(old, "older");
    post(ann, "new", "");

    assertThat(profile(cy)).containsExactly("new");
    assertThat(profile(bea)).containsExactly("new", "more", "older");
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> get(cy, answer));
    assertThat(List.of(early, late, cy.at(2).resume(start)))
        .allSatisfy(stream -> assertThat(events(stream)).containsExactly("new"));
  }

  @Test
  void approvalOpensOlderThreads() {
    WatchStream early = cy.watch("");
    long old = post(ann, "old", "");
    approveCy();
    WatchStream late = cy.watch("");
    reply(ann, "more", old);

    assertThat(profile(cy)).containsExactly("more", "old");
    assertThat(List.of(early, late))
        .allSatisfy(stream -> assertThat(events(stream)).containsExactly("more"));
  }

  @Test
  void removalEndsAnOpenStreamsAccess() {
    WatchStream open = bea.watch("with_boosts: true");
    WatchStream slow = bea.client().watch("user: 'bea'", 1);
    runUntil(() -> !slow.received().isEmpty());
    long post = post(ann, "before", "");
    ann.edit(post, "still before");
    settle();
    removeBea();
    ann.edit(post, "after");
    ann.client().deletePost("ann", post(ann, "oops", ""));
    settle();
    slow.take(10);

    assertThat(events(open)).containsExactly("before", "edited");
    assertThat(open.posts()).extracting(Post::getFollowersOf).containsExactly("ann");
    assertThat(events(slow)).isEmpty();
    assertThat(events(bea.resume(start))).isEmpty();
    assertThat(profile(bea)).isEmpty();
  }

  @Test
  void laggingFrontendDeliversNoTextFromAfterTheRemoval() {
    store.follow("bea", "cy");
    WatchStream open = bea.at(3).watch("");
    store.stopTails(3);
    post(ann, "before", "");
    long draft = post(ann, "draft", "");
    removeBea();
    ann.edit(draft, "changed after");
    store.post("cy", "public");
    store.resumeTails();
    runUntil(() -> open.texts().contains("public"));

    assertThat(events(open)).containsExactly("before", "public");
  }

  @Test
  void blockByTheOwnerAlsoHidesRepliesOfOthers() {
    approveCy();
    store.follow("bea", "cy");
    long post = post(ann, "one", "");
    WatchStream open = bea.watch("");
    reply(cy, "two", post);
    store.commit(new Command.Block("ann", "bea", false));
    reply(cy, "three", post);

    assertThat(events(open)).containsExactly("two");
    assertThat(home(bea)).isEmpty();
  }

  @Test
  void onlyReadersAreNotified() {
    bea.call(getUpdateRelationshipMethod(), "other: 'ann' notify: true");
    post(ann, "@bea @cy", "");
    long post = post(ann, "news", "");
    reply(bea, "and more", reply(bea, "thanks", post));

    assertThat(notified(bea)).containsExactly("POSTED news", "MENTION @bea @cy");
    assertThat(notified(ann)).containsExactly("REPLY thanks");
    assertThat(notified(cy)).isEmpty();
    removeBea();
    assertThat(notified(bea)).isEmpty();
  }

  @Test
  void followersLikeBookmarkAndVoteButCannotBoost() {
    String index =
        "index: " + post(ann, "when", "poll { options: ['a', 'b'] duration_seconds: 3600 }");
    bea.call(getAddReactionMethod(), index + " reaction: LIKE");
    bea.call(getAddReactionMethod(), index + " reaction: BOOKMARK");

    assertThat(bea.call(getVoteMethod(), index + " choices: 1").getOptions(1).getVoteCount())
        .isEqualTo(1);
    assertThat(home(bea).get(0).getViewerReactionsList())
        .containsExactly(Reaction.LIKE, Reaction.BOOKMARK);
    assertThat(texts(bea.call(getListReactedPostsMethod(), "reaction: BOOKMARK").getPostsList()))
        .containsExactly("when");
    assertRefused(
        ErrorReason.FOLLOWERS_POST_NOT_BOOSTABLE,
        () -> bea.call(getAddReactionMethod(), index + " reaction: BOOST"));
  }

  @Test
  void onlyFollowersSeeThePin() {
    ann.call(getPinPostMethod(), "index: " + post(ann, "one", ""));

    assertThat(texts(bea.client().call(getListPinnedPostsMethod(), "owner: 'ann'").getPostsList()))
        .containsExactly("one");
    assertThat(cy.client().call(getListPinnedPostsMethod(), "owner: 'ann'").getPostsList())
        .isEmpty();
  }

  @Test
  void formerFollowerDeletesHerReply() {
    long post = post(ann, "one", "");
    long answer = reply(bea, "two", post);
    removeBea();
    bea.client().deletePost("bea", answer);

    assertThat(get(ann, post).getReplyCount()).isZero();
  }

  @Test
  void administratorDeletesThePostOnlyAfterAFollowersReport() {
    store.setStanding("cy", Standing.ADMINISTRATOR);
    long post = post(ann, "rude", "");
    String report = "about: 'ann' posts: " + post;

    assertRefused(ErrorReason.POST_NOT_FOUND, () -> cy.call(getAddReportMethod(), report));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> cy.client().deletePost("ann", post));
    bea.call(getAddReportMethod(), report);
    cy.client().deletePost("ann", post);
    assertThat(profile(ann)).isEmpty();
  }

  @Test
  void lateFollowerLearnsNothingOfAMentionInAnOlderThread() {
    long old = post(ann, "old", "");
    setLocked(false);
    store.follow("cy", "ann");
    cy.call(getUpdateRelationshipMethod(), "other: 'ann' notify: true");
    String request = "with_post_alerts: true page_size: 1";
    var before = cy.call(getListNotificationsMethod(), request);

    reply(ann, "@cy again", reply(ann, "@cy hello", old));

    assertThat(cy.call(getListNotificationsMethod(), request)).isEqualTo(before);
    assertThat(search(cy, "query: 'hello'")).isEmpty();
  }

  @Test
  void replyOutlastsItsThreadsOwnerUntilItsAuthorDeletesIt() {
    long answer = reply(bea, "two", post(ann, "one", ""));
    store.commit(new Command.RemoveUser("ann"));

    assertThat(texts(bea.client().call(getListGroupPostsMethod(), "own: true").getPostsList()))
        .containsExactly("two");
    bea.client().deletePost("bea", answer);
    assertThat(bea.client().call(getListGroupPostsMethod(), "own: true").getPostsList()).isEmpty();
  }

  @Test
  void withdrawnRequestLeavesAnOpenStreamIntact() {
    WatchStream open = cy.watch("");
    store.commit(new Command.RequestFollow("cy", "ann", 0));
    store.commit(new Command.Unfollow("cy", "ann"));
    post(ann, "one", "");
    approveCy();
    post(ann, "two", "");

    assertThat(events(open)).containsExactly("two");
  }
}
