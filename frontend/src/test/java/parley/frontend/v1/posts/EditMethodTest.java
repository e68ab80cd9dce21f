package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;
import static parley.log.PostCommands.React.Kind.BOOST;
import static parley.log.PostCommands.React.Kind.LIKE;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePictureMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListReportsMethod;
import static parley.proto.v1.ParleyGrpc.getSearchPostsMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.v1.pages.PostMapping;
import parley.log.Command;
import parley.log.More;
import parley.log.Standing;
import parley.proto.v1.Notification;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;

/** UpdatePost: from the edit on, the post is as if it had always had its new text. */
class EditMethodTest {
  private static final long POSTED_MS = 1_797_622_200_000L;
  private static final long EDITED_MS = POSTED_MS + 60_000;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private String token;

  @BeforeEach
  void createUsers() {
    store.setTime(POSTED_MS);
    token = "Bearer " + store.signUp("ann");
    store.createUsers("bob", "dora");
  }

  private ParleyClient ann(int host) {
    return cluster.parleyClient(host, token);
  }

  private static Post create(ParleyClient ann, String fields) {
    return ann.call(getCreatePostMethod(), "author: 'ann' request_id: 'id' " + fields);
  }

  private static String request(long post, String fields) {
    return "author: 'ann' index: %d %s".formatted(post, fields);
  }

  private static Post edit(ParleyClient client, long post, String fields) {
    return client.call(getUpdatePostMethod(), request(post, fields));
  }

  @Test
  void anEditLeavesNoEmptyPost() {
    ParleyClient ann = ann(1);
    String picture = "pictures { id: %d }".formatted(store.addPicture("ann", ""));
    long post = create(ann, "text: 'Tea' " + picture).getIndex();
    for (String empty : List.of("", "text: ' \\n'", "warning: 'Only a warning'")) {
      assertRefused(Code.INVALID_ARGUMENT, "would be empty", () -> edit(ann, post, empty));
    }
    assertThat(get(ann, post).getText()).isEqualTo("Tea");
    assertThat(edit(ann, post, picture).getText()).isEmpty();
  }

  private static Post get(ParleyClient client, long post) {
    return client.call(getGetPostMethod(), "viewer: 'ann' index: " + post);
  }

  @Test
  void anEditedPostKeepsItsPlaceAndIsTheSameWhereverItIsShown() {
    ParleyClient ann = ann(1);
    Post before = create(ann, "text: 'Tee' warning: 'hot' author_time { seconds: 5 }");
    long post = before.getIndex();
    store.react("ann", LIKE, post);
    store.react("bob", BOOST, post);
    store.setTime(EDITED_MS);

    Post edited = edit(ann, post, "text: 'Tea' language: 'en'");
    assertThat(before.hasEditTime()).isFalse();
    assertThat(edited)
        .isEqualTo(
            before.toBuilder()
                .setText("Tea")
                .clearWarning()
                .setLanguage("en")
                .setEditTime(PostMapping.time(EDITED_MS))
                .setLikeCount(1)
                .setBoostCount(1)
                .addViewerReactions(Reaction.LIKE)
                .build());
    ParleyClient elsewhere = ann(2);
    assertThat(get(elsewhere, post)).isEqualTo(edited);
    for (String author : List.of("ann", "bob")) {
      String page = "viewer: 'ann' with_boosts: true author: '%s'".formatted(author);
      assertThat(elsewhere.call(getListPostsMethod(), page).getPostsList())
          .extracting(shown -> shown.toBuilder().clearBoost().build())
          .containsExactly(edited);
    }
    assertRefused(Code.NOT_FOUND, "no post", () -> get(elsewhere, store.index()));
  }

  @Test
  void aPostThatIsSentAgainAfterItsEditIsFoundAndKeepsItsNewText() {
    long post = ann(1).post("ann", "Tee", "id").getIndex();
    Post edited = edit(ann(1), post, "text: 'Tea'");
    long index = store.index();
    assertThat(ann(2).post("ann", "Tee", "id")).isEqualTo(edited);
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void mentionsAndTagsAreFoundAnew() {
    ParleyClient ann = ann(1);
    long post = create(ann, "text: '@bob #tea'").getIndex();
    Post edited = edit(ann, post, "text: '@Dora @nobody #coffee'");
    assertThat(edited.getMentionsList()).containsExactly("dora");
    assertThat(edited.getTagsList()).containsExactly("coffee");
    assertThat(ann.call(getListNotificationsMethod(), "user: 'bob'").getNotificationsList())
        .isEmpty();
    assertThat(ann.call(getListNotificationsMethod(), "user: 'dora'").getNotificationsList())
        .extracting(Notification::getIndex)
        .containsExactly(post);
    assertThat(ann.call(getSearchPostsMethod(), "tag: 'tea'").getPostsList()).isEmpty();
    assertThat(ann.call(getSearchPostsMethod(), "tag: 'coffee'").getPostsList())
        .containsExactly(edited);
    assertThat(edit(ann, post, "text: 'plain'").getMentionsList()).isEmpty();
  }

  @Test
  void aReplyStaysAnUnlistedReplyEvenIfTheAnsweredPostIsGone() {
    ParleyClient ann = ann(1);
    long question = store.post("bob", "Tea?");
    long reply = create(ann, "text: 'Yse' unlisted: true reply_to: " + question).getIndex();
    ann.deletePost("bob", question);
    edit(ann, reply, "text: 'Yes, @dora'");
    assertThat(get(ann, reply))
        .extracting(Post::getText, Post::getReplyTo, Post::getReplyToAuthor, Post::getUnlisted)
        .containsExactly("Yes, @dora", question, "bob", true);
  }

  @Test
  void picturesStayWithTheirDescriptionsAndOthersMustBeTheAuthorsAndInUse() {
    ParleyClient ann = ann(1);
    long cat = store.addPicture("ann", "uploaded");
    long unused = store.addPicture("ann", "");
    long post = create(ann, "pictures { id: %d description: 'a cat' }".formatted(cat)).getIndex();
    store.setTime(POSTED_MS + TimeUnit.DAYS.toMillis(3));
    ParleyClient later = ann(2);
    long dog = store.addPicture("ann", "a dog");
    long bobs = store.addPicture("bob", "");

    String both = "pictures { id: %d } pictures { id: %d }".formatted(dog, cat);
    assertThat(edit(later, post, both).getPicturesList())
        .extracting(Picture::getDescription)
        .containsExactly("a dog", "a cat");
    edit(later, post, "pictures { id: %d description: 'a wolf' }".formatted(dog));
    assertThat(get(later, post).getPicturesList())
        .extracting(Picture::getDescription)
        .containsExactly("a wolf");
    String one = "pictures { id: %d }";
    assertRefused(Code.NOT_FOUND, "no picture", () -> edit(later, post, one.formatted(bobs)));
    assertRefused(
        Code.FAILED_PRECONDITION,
        "upload it again",
        () -> edit(later, post, one.formatted(unused)));
  }

  @Test
  void deletingAPictureDeletesThePostsThatShowItNow() {
    ParleyClient ann = ann(1);
    String cat = "pictures { id: %d }".formatted(store.addPicture("ann", "a cat"));
    long dropped = create(ann, cat).getIndex();
    long added = store.post("ann", "no picture");
    String name = edit(ann, added, cat).getPictures(0).getName();
    edit(ann, dropped, "text: 'no cat'");
    assertThat(
            cluster.operator(1).call(getDeletePictureMethod(), "name: '" + name + "'").getPosts())
        .isOne();
    assertThat(ann.call(getListPostsMethod(), "author: 'ann'").getPostsList())
        .extracting(Post::getIndex)
        .containsExactly(dropped);
  }

  @Test
  void aCallThatChangesNothingSendsNoCommand() {
    ParleyClient ann = ann(1);
    String fields =
        "text: 'Hi @bob' warning: 'w' sensitive: true language: 'en' pictures { id: %d }"
            .formatted(store.addPicture("ann", "a cat"));
    Post post = create(ann, fields + " unlisted: true reply_to: " + store.post("bob", "?"));
    assertThat(edit(ann, post.getIndex(), fields)).isEqualTo(post);
    assertThat(store.index()).isEqualTo(post.getIndex());

    String other = fields.replace("sensitive: true", "");
    Post edited = edit(ann, post.getIndex(), other);
    store.setTime(EDITED_MS);
    assertThat(edit(ann(2), post.getIndex(), other)).isEqualTo(edited);
    assertThat(store.index()).isEqualTo(post.getIndex() + 1);
  }

  @Test
  void neitherStrangersNorAdministratorsEditThePostsOfOthers() {
    long post = store.post("ann", "mine");
    ParleyClient carol = cluster.parleyClient(1, "Bearer " + store.signUp("carol"));
    long index = store.setStanding("carol", Standing.ADMINISTRATOR);
    for (String text : List.of("text: 'mine'", "text: 'theirs'")) {
      assertRefused(Code.PERMISSION_DENIED, "sign in as 'ann'", () -> edit(carol, post, text));
      assertRefused(
          Code.UNAUTHENTICATED, "sign in", () -> edit(cluster.parleyClient(1), post, text));
    }
    assertRefused(
        Code.NOT_FOUND,
        "no post by 'carol'",
        () -> carol.call(getUpdatePostMethod(), "author: 'carol' text: 'x' index: " + post));
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void onlyAPostThatIsThereCanBeEdited() {
    ParleyClient ann = ann(1);
    long deleted = store.post("ann", "gone");
    ann.deletePost("ann", deleted);
    long boost = store.react("ann", BOOST, store.post("ann", "there"));
    for (long index : List.of(1L, deleted, boost, boost + 1_000)) {
      assertRefused(Code.NOT_FOUND, "no post by 'ann'", () -> edit(ann, index, "text: 'x'"));
    }
  }

  @Test
  void aPostThatIsDeletedDuringTheEditStaysDeleted() {
    ParleyClient ann = ann(1);
    long post = ann.post("ann", "Tee", "id").getIndex();
    store.holdCommits();
    ListenableFuture<Post> call = ann.begin(getUpdatePostMethod(), request(post, "text: 'Tea'"));
    runUntil(() -> store.waiting() == 1);
    store.commit(new Command.RemovePost("ann", post));
    store.release();
    assertRefused(
        Code.NOT_FOUND,
        "no post by 'ann'",
        Status.fromThrowable(catchThrowable(finished(call)::get)));
  }

  @Test
  void anEditHasTheLimitsOfAPost() {
    ParleyClient ann = ann(1);
    long post = store.post("ann", "short");
    List.of(
            List.of("text: '%s'".formatted("x".repeat(4_097)), "the limit is 4096"),
            List.of("text: '%s' warning: 'w'".formatted("x".repeat(4_096)), "together"),
            List.of("pictures { id: 1 } ".repeat(5), "too many"),
            List.of("language: 'Deutsch!'", "ISO 639"))
        .forEach(wrong ->
            assertRefused(
                Code.INVALID_ARGUMENT, wrong.get(1), () -> edit(ann, post, wrong.get(0))));
  }

  @Test
  void editsUseUpTheAuthorsShareOfPosts() {
    try (FakeCluster busy = FakeCluster.with("sharePosts", 1)) {
      busy.store().createUsers("ann");
      ParleyClient ann = busy.parleyClient(1);
      long post = ann.post("ann", "", "id").getIndex();
      runUntilAsserted(() -> {
        // A share only limits its user while somebody else posts little.
        String modest = "user" + busy.store().index();
        busy.store().createUsers(modest);
        busy.store().post(modest, "");
        List<ListenableFuture<Post>> calls =
            IntStream.range(0, 10)
                .mapToObj(i -> request(post, "text: '%s %d'".formatted(modest, i)))
                .map(request -> ann.begin(getUpdatePostMethod(), request))
                .toList();
        assertThat(calls)
            .extracting(call -> String.valueOf(catchThrowable(finished(call)::get)))
            .anyMatch(end -> end.contains("RESOURCE_EXHAUSTED: too many posts"));
      });
    }
  }

  @Test
  void aReportKeepsThePostAsItWas() {
    ParleyClient ann = ann(1);
    long post = store.post("ann", "Tee");
    Post reported = edit(ann, post, "text: 'rude'");
    ann.call(getAddReportMethod(), "user: 'bob' about: 'ann' posts: " + post);
    store.setTime(EDITED_MS);
    edit(ann, post, "text: 'kind'");
    assertThat(cluster.operator(1).call(getListReportsMethod(), "").getReports(0).getPostsList())
        .containsExactly(reported)
        .allMatch(Post::hasEditTime);
  }

  @Test
  void eachEditTakesEffectOnceWhileThePrimaryChanges() throws Exception {
    ParleyClient ann = ann(1);
    List<Long> posts = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      posts.add(store.post("ann", "old"));
    }
    long index = store.index();
    List<ListenableFuture<Post>> calls = new ArrayList<>();
    for (long post : posts) {
      calls.add(ann.begin(getUpdatePostMethod(), request(post, "text: '@bob " + post + "'")));
      if (calls.size() % 10 == 0) {
        store.fail(calls.size() / 10);
        finished(calls.get(calls.size() - 5)).get();
      }
    }
    assertThat(finished(Futures.allAsList(calls)).get())
        .allMatch(post -> post.getText().equals("@bob " + post.getIndex()));
    assertThat(store.index()).isEqualTo(index + posts.size());
    assertThat(ann.call(getListPostsMethod(), "author: 'ann' page_size: 100").getPostsList())
        .hasSameSizeAs(posts)
        .allMatch(post -> post.getText().equals("@bob " + post.getIndex()));
  }

  private static String replacing(long versionMs, String text) {
    return "text: '%s' replaces { seconds: %d }".formatted(text, versionMs / 1_000);
  }

  @Test
  void anEditThatNamesAnOlderVersionIsRefusedUnlessItChangesNothing() {
    long post = create(ann(1), "text: 'one'").getIndex();
    store.setTime(EDITED_MS);
    Post edited = edit(ann(1), post, replacing(POSTED_MS, "three"));

    assertRefused(
        Code.FAILED_PRECONDITION,
        "was edited in the meantime",
        () -> edit(ann(2), post, replacing(POSTED_MS, "two")));
    assertThat(edit(ann(2), post, replacing(POSTED_MS, "three"))).as("repeated").isEqualTo(edited);
    assertThat(edit(ann(2), post, replacing(EDITED_MS, "four")).getText()).isEqualTo("four");
  }

  /** Sends an edit that stalls on its way to the log, and lets another one overtake it. */
  private ListenableFuture<Post> overtaken(long post, String fields) {
    store.holdCommits();
    ListenableFuture<Post> stalled = ann(1).begin(getUpdatePostMethod(), request(post, fields));
    runUntil(() -> store.waiting() > 0);
    store.commit(new Command.EditPost("ann", post, "three", More.NONE).at(EDITED_MS));
    store.release();
    return stalled;
  }

  @Test
  void aStalledEditDoesNotUndoALaterOne() {
    long post = create(ann(1), "text: 'one'").getIndex();
    assertThatThrownBy(finished(overtaken(post, replacing(POSTED_MS, "two")))::get)
        .hasMessageContaining("was edited in the meantime");
    assertThat(get(ann(2), post).getText()).isEqualTo("three");
  }

  @Test
  void anEditThatNamesNoVersionReplacesAnyWhileItsCallerWaits() throws Exception {
    long post = create(ann(1), "text: 'one'").getIndex();
    assertThat(finished(overtaken(post, "text: 'two'")).get().getText()).isEqualTo("two");
    assertThat(get(ann(2), post).getText()).isEqualTo("two");
  }
}
