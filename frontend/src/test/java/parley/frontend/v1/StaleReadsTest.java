package parley.frontend.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getDeletePictureMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePreferencesMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateUserMethod;

import com.google.common.collect.Iterables;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.v1.steps.CallError;
import parley.log.Command;
import parley.log.Picture;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * A write whose read is outdated is repeated, and undoes nothing. {@code HistoriesTest} searches
 * for more.
 */
class StaleReadsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient first;
  private ParleyClient second;

  @BeforeEach
  void signIn() {
    String token = store.signUp("ann");
    first = cluster.parleyClient(1, "Bearer " + token);
    second = cluster.parleyClient(2, "Bearer " + token);
    second.awaitTaken();
  }

  private void setProfile(String displayName, Picture picture) {
    store.commit(new Command.SetProfile("ann", new Command.Profile(displayName, "", picture)));
  }

  @Test
  void postAtALaggingFrontendGetsTheNewDefaultsOnceAndAStreamKeepsItsOwn() throws Exception {
    second.post("ann", "before", "1");
    ParleyClient.PostingStream stream = second.posting("ann", 7);
    settle();
    store.stopTails(2);
    first.call(getUpdatePreferencesMethod(), "user: 'ann' language: 'de' unlisted: true");

    Future<Post> post = second.beginPost("ann", "after", "2");
    settle();
    store.loseReplies(1);
    store.resumeTails();

    assertThat(finished(post).get())
        .returns("de", Post::getLanguage)
        .returns(true, Post::getUnlisted);
    stream.post(1, "streamed");
    long streamed =
        Iterables.getOnlyElement(runUntil(stream::acknowledgements, all -> !all.isEmpty()))
            .getIndex();
    assertThat(first.call(getGetPostMethod(), "index: " + streamed).getLanguage()).isEmpty();
    assertThat(store.posts("ann")).containsExactly("before", "after", "streamed");
  }

  @Test
  void plainPostNeedsNoReadAndOneSubmission() {
    first.call(getUpdatePreferencesMethod(), "user: 'ann' language: 'de'");
    first.post("ann", "fills the caches", "1");
    store.stopTails(1, 2, 3);
    int submits = store.calls("Submit");
    int questions = store.calls("Account") + store.calls("Records");

    assertThat(first.post("ann", "plain", "2").getLanguage()).isEqualTo("de");

    assertThat(store.calls("Submit")).isEqualTo(submits + 1);
    assertThat(store.calls("Account") + store.calls("Records")).isEqualTo(questions);
  }

  @Test
  void deletingAPictureKeepsAConcurrentChangeOfTheProfile() throws Exception {
    long upload = store.addPicture("ann", "");
    Picture picture = ((Command.AddPicture) store.command(upload)).picture().withUpload(upload);
    setProfile("Old", picture);
    store.holdCommits();
    Future<?> deletion =
        cluster.operator(2).begin(getDeletePictureMethod(), "name: '%s'".formatted(picture.name()));
    runUntil(() -> store.waiting() > 0);

    setProfile("New", picture);
    store.release();

    finished(deletion).get();
    assertThat(first.call(getGetUserMethod(), "name: 'ann'"))
        .returns("New", User::getDisplayName)
        .returns(false, User::hasPicture);
  }

  @Test
  void writeThatAlwaysLosesGivesUp() {
    store.holdCommits();
    Future<User> change =
        first.begin(getUpdateUserMethod(), "name: 'ann' about: 'tea' keep_display_name: true");
    for (int lost = 0; lost < CallError.CONFLICTS_MAX; lost++) {
      runUntil(() -> store.waiting() > 0);
      setProfile("Ann " + lost, Picture.NONE);
      store.release();
      store.holdCommits();
    }

    assertRefused(
        Code.RESOURCE_EXHAUSTED,
        "keep changing",
        Status.fromThrowable(catchThrowable(finished(change)::get)));
  }
}
