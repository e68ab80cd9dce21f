package parley.frontend.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getGetPictureMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import com.google.gson.JsonObject;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.BugCheck;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Photos;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.proto.store.IndexedEntry;
import parley.proto.store.LookupReply;
import parley.proto.v1.LinkPreview;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;

/** Link previews from a post to its readers, with sites in memory. */
class PreviewWorkerTest {
  private static final String TEA = "https://tea.test/green";
  private static final String COFFEE = "https://coffee.test/";
  private static final Duration AMPLE = Duration.ofSeconds(5);

  @AutoClose
  private final FakeCluster cluster =
      FakeCluster.withPreviews(this::fetch, Map.of("picturesDayMb", 1));

  private final FakeStore store = cluster.store();
  private final List<String> fetched = new ArrayList<>();
  private CompletableFuture<Boolean> siteAnswers = CompletableFuture.completedFuture(true);
  private List<PageSource.Download> pictures = List.of();
  private ParleyClient ann;

  private PageSource.Page fetch(String link) throws IOException {
    fetched.add(link);
    if (!Simulation.platform().await(siteAnswers)) {
      throw new IOException("the site is down");
    }
    return new PageSource.Page(link, "About " + link, "<b>Hot</b>", pictures);
  }

  private void offer(byte[] picture) {
    pictures = List.of(() -> picture);
  }

  @BeforeEach
  void start() {
    store.setTime(1_797_622_200_000L);
    ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    store.createUsers("bob");
    ann.awaitTaken();
  }

  private Post read(long index) {
    return ann.call(getGetPostMethod(), "index: " + index);
  }

  private LinkPreview awaitPreview(long index) {
    advance(AMPLE);
    assertThat(read(index).hasLinkPreview()).as("post %d has a preview", index).isTrue();
    return read(index).getLinkPreview();
  }

  private Post edit(long index, String text, String more) {
    return ann.call(
        getUpdatePostMethod(),
        "author: 'ann' index: %d text: '%s' %s".formatted(index, text, more));
  }

  /** Posts the link, and returns while the site has not answered. */
  private long postAndHoldFetch() {
    siteAnswers = new CompletableFuture<>();
    long post = ann.post("ann", TEA, "1").getIndex();
    runUntil(() -> !fetched.isEmpty());
    return post;
  }

  @Test
  void aBugInAJobFailsOnlyThatJob() {
    siteAnswers = CompletableFuture.failedFuture(new IllegalStateException("injected"));
    store.post("ann", TEA);
    advance(AMPLE);
    BugCheck.expect(1);

    siteAnswers = CompletableFuture.completedFuture(true);
    awaitPreview(store.post("bob", COFFEE));
  }

  @Test
  void aBugInAJobsStepOnTheLoopFailsOnlyThatJob() {
    advance(AMPLE); // Other workers read the log when their terms begin.
    store.alterReplies(reply ->
        reply instanceof LookupReply found
            ? found.toBuilder().addCommands(IndexedEntry.getDefaultInstance()).build()
            : reply);
    store.post("ann", TEA);
    advance(AMPLE);
    BugCheck.expect(1);

    store.alterReplies(reply -> reply);
    awaitPreview(store.post("bob", COFFEE));
  }

  @Test
  void firstLinkGetsACardWithAStoredPicture() throws Exception {
    offer(Photos.jpeg(1_600, 400));
    long post = store.post("ann", "#tea at www.tea.test or " + COFFEE);

    LinkPreview preview = awaitPreview(post);

    assertThat(fetched).containsExactly("https://www.tea.test");
    String file = preview.getPicture().getName();
    assertThat(List.of(1, 2, 3)).allMatch(host -> store.pictureFile(host, file) != null);
    JsonObject status = cluster.browser(1).json("GET /api/v1/statuses/" + post, "");
    JsonObject card = status.getAsJsonObject("card");
    assertThat(status.get("edited_at").isJsonNull()).isTrue();
    assertThat(Browser.fields(card, "type", "provider_name", "description", "width", "height"))
        .isEqualTo("link www.tea.test <b>Hot</b> 800 200");
    assertThat(card.get("image").getAsString()).endsWith("/media/" + file);
    assertThat(cluster.browser(1).get("/media/" + file).statusCode()).isEqualTo(200);
  }

  @Test
  void unreadablePictureOrFullDisksLeaveACardWithoutOne() throws Exception {
    offer(new byte[] {'<', 's', 'v', 'g', '>'});
    assertThat(awaitPreview(store.post("ann", TEA)).hasPicture()).isFalse();
    offer(Photos.jpeg(90, 60));
    List.of(1, 2, 3).forEach(host -> store.refusePictures(host, "the disk is full"));
    assertThat(awaitPreview(store.post("ann", TEA)).hasPicture()).isFalse();
  }

  @Test
  void firstReadablePictureIsTakenAndNoFurtherOneFetched() throws Exception {
    byte[] jpeg = Photos.jpeg(90, 60);
    pictures =
        List.of(
            () -> {
              throw new IOException("the site answered with status 404");
            },
            () -> new byte[] {'<', 's', 'v', 'g', '>'},
            () -> jpeg,
            () -> {
              fetched.add("a further picture");
              return jpeg;
            });
    assertThat(awaitPreview(store.post("ann", TEA)).getPicture().getWidth()).isEqualTo(90);
    assertThat(fetched).containsExactly(TEA);
  }

  @Test
  void pictureIsNotTheAuthorsUpload() throws Exception {
    offer(Photos.jpeg(90, 60));
    long post = store.post("ann", TEA);
    assertThat(awaitPreview(post).getPicture().getId()).isZero();
    parley.log.Picture added = ((Command.AddPicture) store.command(post + 1)).picture();

    String request = "user: 'ann' id: " + (post + 1);
    assertThat(ParleyClient.failure(() -> ann.call(getGetPictureMethod(), request)).getCode())
        .isEqualTo(Status.Code.NOT_FOUND);
    parley.log.Picture huge = parley.log.Picture.ofPreview(added.file(), 1, 1, 2 << 20, "");
    store.commit(new Command.AddPicture("ann", huge, 0).at(store.timeMs()));
    assertThat(ann.upload("ann", "mine", pictures.get(0).fetch()).picture().getId()).isPositive();
  }

  @Test
  void cardIsNoEditAndNotifiesNobodyAgain() throws Exception {
    store.follow("bob", "ann");
    WatchStream bobs = cluster.parleyClient(1).watch("user: 'bob'");
    runUntil(() -> !bobs.received().isEmpty());
    siteAnswers = new CompletableFuture<>();
    long post = ann.post("ann", "@bob #tea " + TEA, "1").getIndex();
    Post before = read(post);
    String notifications = cluster.browser(1).get("/v1/users/bob/notifications").body();
    assertThat(notifications).contains("MENTION");

    siteAnswers.complete(true);
    awaitPreview(post);

    assertThat(read(post).toBuilder().clearLinkPreview().build()).isEqualTo(before);
    assertThat(cluster.browser(1).get("/v1/users/bob/notifications").body())
        .containsOnlyOnce("MENTION");
    assertThat(bobs.posts()).hasSize(1);
    assertThat(bobs.received()).noneMatch(WatchHomeTimelineResponse::hasEdited);
    assertThat(bobs.received()).filteredOn(it -> it.getAmended().getIndex() == post).hasSize(1);
    Post edited = edit(post, TEA, "replaces { %s }".formatted(before.getCreateTime()));
    assertThat(edited.getText()).as("the author's version still counts").isEqualTo(TEA);
  }

  @Test
  void announcementIsNotMadeAgain() {
    store.setStanding("ann", parley.log.Standing.ADMINISTRATOR);
    long post =
        store.commitIn(
            GroupRef.NONE, new Deed("ann", 0), new Command.Post("ann", TEA, 0, 0, false));
    awaitPreview(post);
    assertThat(read(post)).matches(Post::getAnnouncement).matches(it -> !it.getCorrected());

    edit(post, COFFEE, "");
    advance(AMPLE);
    assertThat(read(post)).matches(Post::getCorrected).matches(it -> !it.hasLinkPreview());
  }

  @Test
  void editKeepsReplacesOrRemovesTheCard() {
    long post = store.post("ann", TEA);
    LinkPreview tea = awaitPreview(post);
    assertThat(edit(post, "Look: " + TEA, "").getLinkPreview()).isEqualTo(tea);

    store.setTime(store.timeMs() + 1_000);
    Post replaced = edit(post, COFFEE + " " + TEA, "");
    assertThat(replaced.hasLinkPreview()).isFalse();
    store.setTime(store.timeMs() + 1_000);
    assertThat(awaitPreview(post).getUrl()).isEqualTo(COFFEE);
    assertThat(read(post).getEditTime()).isEqualTo(replaced.getEditTime());

    assertThat(edit(post, "No link", "").hasLinkPreview()).isFalse();
    advance(AMPLE);
    assertThat(fetched).containsExactly(TEA, COFFEE);
  }

  @Test
  void editDuringTheFetchWins() {
    long post = postAndHoldFetch();
    edit(post, COFFEE, "");
    siteAnswers.complete(true);
    assertThat(awaitPreview(post).getUrl()).isEqualTo(COFFEE);
  }

  @Test
  void editThatOvertakesTheCardWins() {
    long post = postAndHoldFetch();
    store.holdCommits();
    siteAnswers.complete(true);
    runUntil(() -> store.waiting() > 0);
    store.commit(new Command.EditPost("ann", post, "New: " + TEA, More.NONE));
    store.release();
    awaitPreview(post);
    assertThat(read(post).getText()).isEqualTo("New: " + TEA);
  }

  @Test
  void postThatIsDeletedDuringTheFetchStoresNothing() throws Exception {
    offer(Photos.jpeg(90, 60));
    ann.deletePost("ann", postAndHoldFetch());
    long deleted = store.index();
    siteAnswers.complete(true);
    advance(AMPLE);
    assertThat(store.index()).isEqualTo(deleted);
  }

  @Test
  void onlyPublicPostsWithRoomForACardAreFetched() {
    store.signUp("cem");
    Command.Post post = new Command.Post("ann", TEA, 0, 0, false);
    GroupRef group = store.createGroup("club", "ann");
    long inGroup = store.commitIn(group, Deed.NONE, post);
    store.commitIn(group, Deed.NONE, new Command.EditPost("ann", inGroup, COFFEE, More.NONE));
    store.commit(
        new Command.TalkMessage("ann", 0, List.of("cem"), TEA, More.NONE, Command.PostKey.NONE));
    store.commit(post.with(More.NONE.withPoll(new Poll(List.of("a", "b"), false, false, 1))));
    store.commit(new Command.SetLocked("ann", true));
    store.commitIn(GroupRef.followers(0, "ann"), Deed.NONE, post);

    awaitPreview(store.post("bob", "https://public.test/"));
    assertThat(fetched).containsExactly("https://public.test/");
  }

  @Test
  void newPrimaryFetchesOnlyWhatItSawWithoutACard() {
    siteAnswers = CompletableFuture.completedFuture(false);
    store.post("ann", "https://before-its-start.test/");
    advance(AMPLE);
    ann = cluster.parleyClient(2);
    ann.awaitTaken();
    siteAnswers = CompletableFuture.completedFuture(true);
    awaitPreview(store.post("ann", COFFEE));
    cluster.stop(1);
    long open = store.post("ann", TEA);
    advance(AMPLE);
    assertThat(read(open).hasLinkPreview()).as("a standby does not fetch").isFalse();

    store.changePrimary(2);

    awaitPreview(open);
    assertThat(fetched).containsExactly("https://before-its-start.test/", COFFEE, TEA);
  }
}
