package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.failure;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.PostCommands.React.Kind;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.GetThreadResponse.Gap;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;

/** One post, and the conversation around it. */
class ThreadMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);
  private long question;
  private long answer;
  private long thanks;

  @BeforeEach
  void talk() {
    store.createUsers("ann", "bob", "cy");
    question = store.reply("ann", "Who has the key?", 0);
    answer = store.reply("bob", "I have", question);
    long doubt = store.reply("cy", "Which one?", question);
    thanks = store.reply("ann", "Thanks", answer);
    store.reply("ann", "The red one", doubt);
    store.reply("bob", "Any time", thanks);
  }

  private GetThreadResponse thread(long index, String viewer, String token) {
    return client.call(
        ParleyGrpc.getGetThreadMethod(),
        "index: %d viewer: '%s' page_token: '%s'".formatted(index, viewer, token));
  }

  private static List<String> texts(List<Post> posts) {
    return posts.stream().map(Post::getText).toList();
  }

  @Test
  void aThreadHasThePostsAboveAndTheRepliesInReadingOrder() {
    GetThreadResponse all = thread(question, "", "");
    assertThat(all.getAncestorsList()).isEmpty();
    assertThat(all.getPost().getText()).isEqualTo("Who has the key?");
    assertThat(texts(all.getRepliesList()))
        .containsExactly("I have", "Thanks", "Any time", "Which one?", "The red one");
    assertThat(all.getPost().getReplyCount()).as("to the post itself").isEqualTo(2);
    assertThat(all.getNextPageToken()).isEmpty();
    GetThreadResponse part = thread(thanks, "", "");
    assertThat(texts(part.getAncestorsList())).containsExactly("Who has the key?", "I have");
    assertThat(part.getPost().getReplyToAuthor()).isEqualTo("bob");
    assertThat(texts(part.getRepliesList())).containsExactly("Any time");
    long boost = store.react("cy", Kind.BOOST, thanks);
    assertThat(thread(boost, "", "").getPost())
        .as("of the boosted post")
        .isEqualTo(part.getPost().toBuilder().setBoostCount(1).build());
  }

  @Test
  void removalsOfOlderFormatsEndAThreadAndMutedUsersAreLeftOut() {
    store.commit(new Command.Mute("cy", "ann", false));
    assertThat(texts(thread(answer, "cy", "").getAncestorsList())).isEmpty();
    assertThat(texts(thread(answer, "cy", "").getRepliesList())).containsExactly("Any time");
    assertThat(thread(question, "cy", "").getPost().getText()).as("asked for").isNotEmpty();
    store.commit(new Command.SetPassword("cy", "hash"));
    assertThat(thread(answer, "cy", "").getAncestorsList()).as("nobody else's mutes").hasSize(1);
    store.commit(new Command.RemovePost("bob", answer));
    assertThat(texts(thread(question, "", "").getRepliesList()))
        .containsExactly("Which one?", "The red one");
    assertThat(thread(thanks, "", "").getAncestorsList()).isEmpty();
    assertThat(failure(() -> thread(answer, "", "")).getCode()).isEqualTo(Status.Code.NOT_FOUND);
  }

  @Test
  void repliesToADeletedReplyStayInTheThreadBelowAGap() {
    client.deletePost("bob", answer);
    Gap gap = Gap.newBuilder().setIndex(answer).setReplyTo(question).build();

    GetThreadResponse all = thread(question, "", "");
    assertThat(texts(all.getRepliesList()))
        .containsExactly("Thanks", "Any time", "Which one?", "The red one");
    assertThat(all.getGapsList()).containsExactly(gap);
    GetThreadResponse part = thread(thanks, "", "");
    assertThat(texts(part.getAncestorsList())).containsExactly("Who has the key?");
    assertThat(part.getGapsList()).containsExactly(gap);
  }

  @Test
  void deletingAnAccountCutsNoThread() {
    long post = store.reply("ann", "Who comes?", 0);
    long middle =
        client
            .call(
                ParleyGrpc.getCreatePostMethod(),
                "author: 'bob' text: 'I' request_id: 'a' reply_to: " + post)
            .getIndex();
    store.reply("cy", "Me too", middle);
    store.commit(new Command.RemoveUser("bob"));
    assertThat(texts(thread(post, "", "").getRepliesList())).containsExactly("Me too");
  }

  @Test
  void aPageOfAThreadEndsBeforeAGapWhoseRepliesDoNotFit() {
    long post = store.reply("ann", "Who comes?", 0);
    store.reply("bob", "first", post);
    long gap = store.reply("bob", "deleted", post);
    for (int i = 0; i < 1_000; i++) {
      store.reply("cy", "below", gap);
    }
    store.reply("bob", "last", post);
    client.deletePost("bob", gap);

    GetThreadResponse first = thread(post, "", "");
    assertThat(texts(first.getRepliesList())).containsExactly("first");
    assertThat(first.getGapsList()).isEmpty();
    GetThreadResponse second = thread(post, "", first.getNextPageToken());
    assertThat(texts(second.getRepliesList())).hasSize(1_000).containsOnly("below");
    assertThat(second.getGapsList()).extracting(Gap::getIndex).containsExactly(gap);
    assertThat(texts(thread(post, "", second.getNextPageToken()).getRepliesList()))
        .containsExactly("last");
  }

  @Test
  void longThreadsComeInPagesOfWholeConversations() {
    long post = store.reply("ann", "Who comes?", 0);
    List<String> all = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      long first = store.reply("bob", "I, " + i, post);
      long second = store.reply("ann", "Really? " + i, first);
      store.reply("bob", "Yes, " + i, second);
      all.addAll(List.of("I, " + i, "Really? " + i, "Yes, " + i));
    }
    GetThreadResponse first = thread(post, "", "");
    assertThat(texts(first.getRepliesList())).isEqualTo(all.subList(0, 999));
    GetThreadResponse second = thread(post, "", first.getNextPageToken());
    assertThat(texts(second.getRepliesList())).isEqualTo(all.subList(999, 1_200));
    assertThat(second.hasPost()).isFalse();
    assertThat(second.getNextPageToken()).isEmpty();
  }

  private Post post(long index, String viewer) {
    return client.call(
        ParleyGrpc.getGetPostMethod(), "index: %d viewer: '%s'".formatted(index, viewer));
  }

  @Test
  void postsHaveWhatOthersAndTheViewerHaveDoneWithThem() {
    long like = store.react("bob", Kind.LIKE, question);
    store.react("cy", Kind.LIKE, question);
    store.react("bob", Kind.BOOKMARK, question);
    long boost = store.react("bob", Kind.BOOST, question);
    Post post = post(question, "bob");
    assertThat(post.getLikeCount()).isEqualTo(2);
    assertThat(post.getBoostCount()).isEqualTo(1);
    assertThat(post.getReplyCount()).isEqualTo(2);
    assertThat(post.getViewerReactionsList())
        .containsExactly(Reaction.LIKE, Reaction.BOOST, Reaction.BOOKMARK);
    assertThat(post(question, "ann").getViewerReactionsList()).isEmpty();
    assertThat(post(boost, "").getBoost().getUser()).isEqualTo("bob");
    assertThat(post(boost, "").getIndex()).isEqualTo(question);
    store.endReaction(like);
    assertThat(post(question, "bob").getLikeCount()).isEqualTo(1);
  }

  @Test
  void aBranchThatIsTooLargeForAPageContinuesOnTheNext() {
    long branch = store.reply("bob", "first", store.reply("ann", "Who comes?", 0));
    for (int i = 1; i <= 1_001; i++) {
      store.reply("cy", "below " + i, branch);
    }

    String token = thread(branch - 1, "", "").getNextPageToken();

    assertThat(texts(thread(branch - 1, "", token).getRepliesList()))
        .containsExactly("below 1000", "below 1001");
  }

  @Test
  void pagesOfAGivenSizeContinueAnywhere() {
    List<List<String>> pages = new ArrayList<>();
    String token = "";
    for (int i = 0; i < 3; i++) {
      GetThreadResponse page =
          client.call(
              ParleyGrpc.getGetThreadMethod(),
              "index: %d page_size: 2 page_token: '%s'".formatted(question, token));
      pages.add(texts(page.getRepliesList()));
      token = page.getNextPageToken();
    }

    assertThat(pages)
        .containsExactly(
            List.of("I have", "Thanks"), List.of("Any time", "Which one?"), List.of("The red one"));
    assertThat(token).isEmpty();
  }
}
