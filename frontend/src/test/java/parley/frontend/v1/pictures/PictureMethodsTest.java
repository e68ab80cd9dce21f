package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import io.grpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/** Uploaded pictures in posts and profiles, from their upload until nothing shows them. */
class PictureMethodsTest {
  private static final AtomicLong REQUEST_IDS = new AtomicLong();

  private static final long NOW_MS = 1_800_000_000_000L;
  private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
  private long cat;

  @BeforeEach
  void addPicture() {
    store.setTime(NOW_MS);
    store.createUsers("bob");
    cat = store.addPicture("ann", "a cat");
  }

  private static String request(String author, long... pictures) {
    StringBuilder request = new StringBuilder();
    for (long picture : pictures) {
      request.append(" pictures { id: %d }".formatted(picture));
    }
    return "author: '%s' text: 'Look at this' request_id: '%d'"
            .formatted(author, REQUEST_IDS.incrementAndGet())
        + request;
  }

  private Post post(String author, long... pictures) {
    return client.call(ParleyGrpc.getCreatePostMethod(), request(author, pictures));
  }

  private Picture picture(long id) {
    return client.call(ParleyGrpc.getGetPictureMethod(), "user: 'ann' id: " + id);
  }

  private Picture describe(long id, String description) {
    return client.call(
        ParleyGrpc.getUpdatePictureMethod(),
        "user: 'ann' id: %d description: '%s'".formatted(id, description));
  }

  /** The picture may be that of a message, or of a post in a group. */
  @Test
  void nobodyUsesTheUploadsOfAUserWhoHasLostThePassword() {
    store.commit(new Command.SetPassword("ann", ""));
    ParleyClient anybody = cluster.parleyClient(1);
    String missing = "'ann' has no picture with the id " + cat;
    ParleyClient.assertRefused(
        Status.Code.NOT_FOUND,
        missing,
        () -> anybody.call(ParleyGrpc.getGetPictureMethod(), "user: 'ann' id: " + cat));
    ParleyClient.assertRefused(
        Status.Code.NOT_FOUND,
        missing,
        () -> anybody.call(ParleyGrpc.getCreatePostMethod(), request("ann", cat)));
  }

  private User update(String change) {
    return client.call(ParleyGrpc.getUpdateUserMethod(), "name: 'ann' " + change);
  }

  @Test
  void aPostHasItsPicturesWhereverItIsShown() {
    store.createUsers("carol", "dave");
    client.follow("bob", "ann");
    client.follow("dave", "carol");
    List<WatchStream> live =
        Stream.of("bob", "dave")
            .map(user -> client.watch("user: '%s' with_boosts: true".formatted(user)))
            .toList();
    runUntil(() -> live.stream().noneMatch(stream -> stream.cursor().isEmpty()));
    long dog = store.addPicture("ann", "a dog");
    String request =
        request("ann", dog, cat)
            .replace("id: %d }".formatted(dog), "id: %d description: 'my dog' }".formatted(dog));
    Post made = client.call(ParleyGrpc.getCreatePostMethod(), request);
    assertThat(made.getPicturesList())
        .extracting(Picture::getId, Picture::getDescription)
        .containsExactly(tuple(dog, "my dog"), tuple(cat, "a cat"));
    assertThat(made.getPictures(1)).isEqualTo(picture(cat));

    long index = made.getIndex();
    store.react("bob", Command.React.Kind.LIKE, index);
    store.react("carol", Command.React.Kind.BOOST, index);
    Stream<List<Post>> shown =
        Stream.of(
            List.of(client.call(ParleyGrpc.getGetPostMethod(), "index: " + index)),
            List.of(client.call(ParleyGrpc.getGetThreadMethod(), "index: " + index).getPost()),
            client.call(ParleyGrpc.getListPostsMethod(), "author: 'ann'").getPostsList(),
            client
                .call(ParleyGrpc.getListHomeTimelineMethod(), "user: 'bob' with_boosts: true")
                .getPostsList(),
            client.call(ParleyGrpc.getListPublicTimelineMethod(), "").getPostsList(),
            client.call(ParleyGrpc.getSearchPostsMethod(), "query: 'look'").getPostsList(),
            client
                .call(ParleyGrpc.getListReactedPostsMethod(), "user: 'bob' reaction: LIKE")
                .getPostsList(),
            List.of(
                client
                    .call(ParleyGrpc.getListNotificationsMethod(), "user: 'ann'")
                    .getNotifications(0)
                    .getPost()));
    assertThat(shown)
        .allSatisfy(posts ->
            assertThat(posts)
                .singleElement()
                .extracting(Post::getPicturesList)
                .isEqualTo(made.getPicturesList()));
    for (WatchStream stream : live) {
      runUntil(() -> !stream.posts().isEmpty());
      assertThat(stream.posts().get(0).getPicturesList()).isEqualTo(made.getPicturesList());
    }
  }

  @Test
  void onlyOnesOwnPicturesThatAreThereCanBeShown() {
    long removed = store.addPicture("ann", "");
    store.commit(new Command.RemovePicture("ann", removed));
    long again = describe(cat, "my cat").getId();
    assertThat(again).isEqualTo(cat);
    for (long none : List.of(1L, removed, store.index())) {
      assertRefused(
          Status.Code.NOT_FOUND,
          "'ann' has no picture with the id " + none,
          () -> post("ann", cat, none));
    }
    assertRefused(
        Status.Code.NOT_FOUND, "'bob' has no picture with the id " + cat, () -> post("bob", cat));
    assertThat(store.posts("ann")).isEmpty();
  }

  @Test
  void aPictureThatNothingHasShownForADayCanNoLongerBeShown() {
    long dog = store.addPicture("ann", "a dog");
    long face = store.addPicture("ann", "me");
    update("picture: " + face);
    store.setTime(NOW_MS + 20 * HOUR_MS);
    describe(dog, "my dog");
    store.setTime(NOW_MS + 25 * HOUR_MS);
    runUntilAsserted(() ->
        assertRefused(
            Status.Code.FAILED_PRECONDITION,
            "the picture %d was not shown for a day".formatted(cat),
            () -> post("ann", dog, cat)));
    assertThat(post("ann", dog, face).getPictures(0).getDescription()).isEqualTo("my dog");
    store.setTime(NOW_MS + 90 * HOUR_MS);
    assertThat(post("ann", dog).getPicturesCount()).as("a post shows it").isEqualTo(1);
  }

  @Test
  void aProfileKeepsItsPictureUntilItIsToldAnother() {
    assertThat(update("picture: " + cat).getPicture()).isEqualTo(picture(cat));
    User renamed = update("display_name: 'Ann'");
    assertThat(renamed.getPicture()).isEqualTo(picture(cat));
    assertThat(renamed.getDisplayName()).isEqualTo("Ann");
    assertRefused(Status.Code.NOT_FOUND, "no picture with the id 99", () -> update("picture: 99"));
    assertThat(update("picture: 0").hasPicture()).isFalse();
  }

  @Test
  void aPostCanBeWrittenAnewWithItsPictures() {
    long first = post("ann", cat).getIndex();
    store.setTime(NOW_MS + 40 * HOUR_MS);
    client.post("bob", "later", "1");
    client.call(
        ParleyGrpc.getDeletePostMethod(),
        "author: 'ann' index: %d keep_pictures: true".formatted(first));
    Command.AddPicture kept = (Command.AddPicture) store.command(store.index() - 1);
    assertThat(kept.again()).isEqualTo(cat);
    assertThat(kept.picture().about()).isEqualTo("a cat");
    assertThat(store.command(store.index())).isEqualTo(new Command.RemovePost("ann", first, true));
    long second = post("ann", cat).getIndex();
    client.deletePost("ann", second);
    assertThat(store.command(store.index())).isEqualTo(new Command.RemovePost("ann", second));
    assertRefused(Status.Code.NOT_FOUND, "no picture", () -> post("ann", cat));
  }

  @Test
  void aPictureIsGoneAtOnceWithItsLastPost() {
    long first = post("ann", cat).getIndex();
    long second = post("ann", cat).getIndex();
    client.deletePost("ann", second);
    long third = post("ann", cat).getIndex();
    client.call(
        ParleyGrpc.getUpdatePostMethod(),
        "author: 'ann' text: 'edited' index: %d pictures { id: %d }".formatted(first, cat));
    client.deletePost("ann", third);
    assertThat(picture(cat).getId()).as("an edited post shows it").isEqualTo(cat);

    client.deletePost("ann", first);

    assertRefused(Status.Code.NOT_FOUND, "no picture", () -> post("ann", cat));
    assertRefused(Status.Code.NOT_FOUND, "no picture", () -> describe(cat, "my cat"));
  }

  @Test
  void aProfileKeepsThePictureOfADeletedPost() {
    update("picture: " + cat);
    client.deletePost("ann", post("ann", cat).getIndex());
    assertThat(picture(cat).getId()).isEqualTo(cat);

    update("picture: 0");

    assertRefused(Status.Code.NOT_FOUND, "no picture", () -> post("ann", cat));
  }

  @Test
  void anOperatorDeletesAPictureWithAllThatShowsIt() {
    long dog = store.addPicture("ann", "a dog");
    update("display_name: 'Ann' picture: " + cat);
    for (int i = 0; i < 120; i++) {
      post("ann", cat);
    }
    post("ann", dog);
    ParleyClient operator = cluster.operator(2);
    String name = picture(cat).getName();
    String request = "name: '%s'".formatted(name);

    assertRefused(
        Status.Code.PERMISSION_DENIED,
        "only operators",
        () -> client.call(ParleyGrpc.getDeletePictureMethod(), request));
    assertThat(operator.call(ParleyGrpc.getDeletePictureMethod(), request).getPosts())
        .isEqualTo(120);

    assertThat(client.call(ParleyGrpc.getListPostsMethod(), "author: 'ann'").getPostsList())
        .singleElement()
        .satisfies(post -> assertThat(post.getPictures(0).getId()).isEqualTo(dog));
    User ann = client.call(ParleyGrpc.getGetUserMethod(), "name: 'ann'");
    assertThat(ann.getDisplayName()).isEqualTo("Ann");
    assertThat(ann.hasPicture()).isFalse();
    assertRefused(Status.Code.NOT_FOUND, "no picture", () -> picture(cat));
    assertRefused(
        Status.Code.NOT_FOUND,
        "there is no picture named " + name,
        () -> operator.call(ParleyGrpc.getDeletePictureMethod(), request));
  }
}
