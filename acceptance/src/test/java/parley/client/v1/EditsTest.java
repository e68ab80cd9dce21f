package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static parley.client.cli.CommandRun.soon;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.ParleyGrpc;

/** An edit changes a post in its place, whatever breaks, and listeners learn of it. */
@Timeout(120)
@Tag("system")
class EditsTest {
  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  private final TestCluster cluster = frontends.cluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = frontends.connect();

  @Test
  void editReplacesTheContentAndKeepsIndexAndLikes() throws Exception {
    long index = store.post("alice", "I agree, to");
    ParleyClient.await(client.conversations("bob").add(Reaction.LIKE, index));
    assertThat(read(index).edited()).isEmpty();

    NewPost content = NewPost.of("I agree, too").withWarning("opinion").inLanguage("en");
    PostDetails answer = ParleyClient.await(client.updatePost("alice", index, content, List.of()));
    assertThat(List.of(answer, read(index)))
        .allSatisfy(post ->
            assertThat(post)
                .returns("I agree, too", each -> each.post().text())
                .returns(index, each -> each.post().index())
                .returns("opinion", PostDetails::warning)
                .returns("en", PostDetails::language)
                .returns(
                    Optional.of(Instant.ofEpochMilli(TestCluster.NOW_MS)), PostDetails::edited));
    assertThat(read(index).likeCount()).isOne();

    assertThatExceptionOfType(ParleyException.class)
        .isThrownBy(() -> ParleyClient.await(client.updatePost("bob", index, content, List.of())))
        .returns(ParleyException.Kind.NOT_FOUND, ParleyException::kind);
  }

  @Test
  void editsGoOnWhileAFrontendDiesAndListenersGetEachPostOnce() throws Exception {
    store.follow("bob", "alice");
    List<String> heard = new CopyOnWriteArrayList<>();
    TimelineListener listener =
        new TimelineListener() {
          @Override
          public void onPost(Post post) {
            heard.add(post.text());
          }

          @Override
          public void onPostEdited(String author, long index) {
            heard.add(author + " edited " + index);
          }
        };
    ParleyClient.await(client.watch("bob", Optional.empty(), listener).started());
    long index = store.post("alice", "one");
    soon().until(() -> !heard.isEmpty());

    FrontendProxy used = frontends.used(client);
    used.loseAnswers(ParleyGrpc.getUpdatePostMethod(), 1);
    ParleyClient.await(edit(index, "two"));
    soon().until(() -> heard.size() >= 2);

    // The frontend dies after the command has left it, and before it can answer.
    store.holdCommits();
    CompletableFuture<PostDetails> unanswered = edit(index, "three");
    soon().until(() -> store.waiting() > 0);
    used.kill();
    store.release();
    assertThat(ParleyClient.await(unanswered).post().text()).isEqualTo("three");

    long edits = store.post("alice", "last") - index - 1;
    soon().until(() -> heard.contains("last"));
    assertThat(heard).startsWith("one").endsWith("last");
    assertThat(heard.subList(1, heard.size() - 1))
        .as("one notice for each edit in the log")
        .hasSize((int) edits)
        .containsOnly("alice edited " + index);
    assertThat(cluster.texts("alice")).containsExactly("three", "last");
  }

  private CompletableFuture<PostDetails> edit(long index, String text) {
    return client.updatePost("alice", index, NewPost.of(text), List.of());
  }

  private PostDetails read(long index) throws Exception {
    return ParleyClient.await(client.conversations("").post(index)).orElseThrow();
  }

  @Test
  void editThatAnotherOneOvertakesIsSentAgainForTheNewVersion() throws Exception {
    long index = store.post("alice", "one");
    store.holdCommits();
    CompletableFuture<PostDetails> stalled = edit(index, "three");
    soon().until(() -> store.waiting() > 0);
    store.commit(new Command.EditPost("alice", index, "two", More.NONE).at(TestCluster.NOW_MS + 1));
    store.release();

    assertThat(ParleyClient.await(stalled).post().text()).isEqualTo("three");
    assertThat(frontends.used(client).calls())
        .filteredOn(call -> call.endsWith("UpdatePost"))
        .hasSize(2);
  }
}
