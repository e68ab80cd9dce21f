package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static parley.frontend.fake.FakeConverter.sound;
import static parley.frontend.fake.FakeConverter.video;
import static parley.frontend.fake.ParleyClient.failure;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ErrorReason.CLIP_LOST;
import static parley.proto.v1.ErrorReason.CLIP_MISPLACED;
import static parley.proto.v1.ErrorReason.CLIP_NOT_READY;
import static parley.proto.v1.ErrorReason.TOO_MANY_CONVERSIONS;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.ClipSettings;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.UploadStream;
import parley.frontend.fake.Photos;
import parley.frontend.fake.TestClient;
import parley.log.Command;
import parley.proto.v1.Clip;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/** Clips from their upload to their posts. Ann uploads at host 1, and asks at host 2. */
@Tag("exhaustive")
class ClipUploadTest {
  private static final int MB = 1 << 20;
  private static final long NOW_MS = 1_893_456_000_000L;

  @AutoClose private FakeCluster cluster;
  private FakeStore store;
  private FakeConverter converter;
  private ParleyClient ann;
  private ParleyClient annElsewhere;

  private void start(Map<String, Object> settings) {
    cluster = FakeCluster.with(settings);
    store = cluster.store();
    store.setTime(NOW_MS);
    converter = cluster.converter();
    String token = "Bearer " + store.signUp("ann");
    ann = cluster.parleyClient(1, token);
    annElsewhere = cluster.parleyClient(2, token);
  }

  private void start() {
    start(Map.of());
  }

  private void startHolding() {
    start();
    converter.hold();
  }

  @AfterEach
  void noOriginalStaysOnADisk() throws IOException {
    converter.release();
    settle();
    assertThat(cluster.spooled()).isEmpty();
  }

  private ParleyClient signUp(String name) {
    return cluster.parleyClient(1, "Bearer " + store.signUp(name));
  }

  private long upload(int bytes) {
    long id = ann.uploadClip("ann", video(bytes)).picture().getId();
    settle();
    return id;
  }

  private Picture poll(long id) {
    return annElsewhere.call(ParleyGrpc.getGetPictureMethod(), "user: 'ann' id: " + id);
  }

  private Picture awaitReady(long id) {
    return runUntil(() -> poll(id), clip -> clip.getClip().getState() == Clip.State.READY);
  }

  private void cancel(long id) {
    annElsewhere.call(ParleyGrpc.getCancelClipMethod(), "user: 'ann' id: " + id);
    settle();
  }

  private Post post(String fields) {
    String request = "author: 'ann' request_id: '%d' %s".formatted(store.index(), fields);
    return annElsewhere.call(ParleyGrpc.getCreatePostMethod(), request);
  }

  private static String showing(long id) {
    return " pictures { id: %d } ".formatted(id);
  }

  private static ErrorReason reason(Runnable call) {
    return AppErrors.reason(catchThrowableOfType(StatusRuntimeException.class, call::run));
  }

  private static ErrorReason reason(UploadStream upload) {
    return AppErrors.reason(upload.end().asRuntimeException(upload.trailers()));
  }

  @Test
  @Sampled
  void anyHostReportsTheProgressAndAReadyClipIsOnAllHosts() throws IOException {
    startHolding();
    long first = upload(5 * MB);
    long second = upload(99);
    assertThat(poll(first).getClip().getState()).isEqualTo(Clip.State.CONVERTING);
    assertThat(poll(second).getClip())
        .isEqualTo(Clip.newBuilder().setState(Clip.State.WAITING).setAhead(1).build());
    assertThat(Files.getPosixFilePermissions(cluster.spooled().get(0).getParent()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(reason(() -> post(showing(first)))).isEqualTo(CLIP_NOT_READY);

    converter.releaseOne();
    Picture ready = awaitReady(first);
    assertThat(ready.getClip().getSizeBytes()).isEqualTo(5 * MB);
    assertThat(ready.getWidth()).isEqualTo(FakeConverter.WIDTH);
    assertThat(ready.getBlurhash()).isNotEmpty();
    List<String> files = ((Command.AddPicture) store.command(store.index())).picture().names();
    assertThat(files)
        .hasSize(4)
        .allMatch(name -> Stream.of(1, 2, 3).allMatch(at -> store.pictureFile(at, name) != null));
    assertThat(post(showing(first)).getPicturesList()).containsExactly(ready);
  }

  @Test
  void aDescriptionSurvivesTheConversionAndCanChangeDuringIt() {
    startHolding();
    UploadStream described = ann.uploadingClip("user: 'ann' description: 'a cat'");
    described.send(video(99));
    described.halfClose();
    long kept = described.picture().getId();
    long changed = upload(99);
    ann.call(
        ParleyGrpc.getUpdatePictureMethod(), "user: 'ann' description: 'a dog' id: " + changed);
    converter.release();

    assertThat(awaitReady(kept).getDescription()).isEqualTo("a cat");
    assertThat(awaitReady(changed).getDescription()).isEqualTo("a dog");
    ann.call(
        ParleyGrpc.getUpdatePictureMethod(), "user: 'ann' description: 'a fox' id: " + changed);
    assertThat(post(showing(changed)).getPictures(0).getDescription()).isEqualTo("a fox");
  }

  @Test
  void aUserCancelsAWaitingOrRunningConversionAtAnyHost() throws IOException {
    startHolding();
    long running = upload(98);
    long waiting = upload(99);
    cancel(waiting);
    assertThat(cluster.spooled()).hasSize(1);
    cancel(running);
    assertThat(cluster.spooled()).isEmpty();
    assertThat(List.of(running, waiting))
        .allMatch(id -> failure(() -> poll(id)).getDescription().contains("was cancelled"));
    assertThat(converter.begun()).containsExactly(98L);

    converter.release();
    Picture ready = awaitReady(upload(99));
    cancel(ready.getId());
    assertThat(poll(ready.getId())).isEqualTo(ready);
  }

  @Test
  void anyHostReportsWhyAConversionFailedAndTheQueueGoesOn() {
    startHolding();
    long tooLong = upload(98);
    long next = upload(99);
    converter.failNext(new ApiError(ErrorReason.CLIP_TOO_LONG, "at most {limit} s", 180));
    converter.release();
    awaitReady(next);

    assertThat(reason(() -> poll(tooLong))).isEqualTo(ErrorReason.CLIP_TOO_LONG);
    Status status = failure(() -> poll(tooLong));
    assertThat(status.getDescription()).isEqualTo("at most 180 s");
  }

  @Test
  void anUploadWaitsBrieflyForItsProbeUnlessOtherClipsGoFirst() {
    start();
    var probe = converter.holdProbes();
    UploadStream first = ann.uploadClip("ann", video(98));
    settle();
    upload(99);
    assertThat(first.received()).isEmpty();

    long id = first.picture().getId();
    probe.complete(Optional.of(new ApiError(ErrorReason.CLIP_TOO_LONG, "too long")));
    settle();
    assertThat(reason(() -> poll(id))).isEqualTo(ErrorReason.CLIP_TOO_LONG);
  }

  @Test
  void anUploadThatIsCancelledDuringItsProbeIsNotConverted() throws IOException {
    start();
    var _ = converter.holdProbes();
    UploadStream upload = ann.uploadClip("ann", video(99));
    runUntil(converter::begun, begun -> !begun.isEmpty());

    upload.cancel();
    settle();

    assertThat(cluster.spooled()).isEmpty();
  }

  @Test
  void aClipIsLostWithItsFrontendAndARestartDeletesTheOriginal() throws IOException {
    startHolding();
    long id = upload(99);
    ann.uploadingClip("user: 'ann'").send(video(MB));
    settle();
    cluster.stop(1);
    // Each poll waits 3 s for the stopped frontend.
    for (int timeouts = 0; timeouts < 4; timeouts++) {
      assertThat(poll(id).getClip().getState()).isEqualTo(Clip.State.WAITING);
    }
    assertThat(reason(() -> poll(id))).isEqualTo(CLIP_LOST);
    assertThat(cluster.spooled()).hasSize(2);

    cluster.frontend(1);
    assertThat(reason(() -> poll(id))).isEqualTo(CLIP_LOST);
  }

  @Test
  void aConversionOutlastsAFailoverButNeedsRoomAtTwoHosts() {
    startHolding();
    long id = upload(99);
    store.stop(3);
    store.loseReplies(1);
    store.changePrimary(2);
    converter.release();
    awaitReady(id);

    converter.hold();
    long refused = upload(99);
    store.refusePictures(2, "disk full");
    converter.release();
    settle();
    assertThat(reason(() -> poll(refused))).isEqualTo(ErrorReason.DISK_FULL);
  }

  @Test
  void aClipThatIsDeletedDuringItsConversionStaysDeleted() {
    startHolding();
    long id = upload(99);
    String name = "name: '%s'".formatted(poll(id).getName());
    cluster.operator(2).call(ParleyGrpc.getDeletePictureMethod(), name);
    long before = store.index();
    converter.release();
    settle();
    assertThat(store.index()).isEqualTo(before);
    assertThat(reason(() -> poll(id))).isEqualTo(ErrorReason.PICTURE_NOT_FOUND);
  }

  @Test
  void aClipWhoseAccountIsDeletedDuringItsConversionIsNotServed() throws Exception {
    startHolding();
    String name = poll(upload(99)).getName();
    store.commit(new Command.RemoveUser("ann"));

    converter.release();
    settle();

    assertThat(cluster.browser(2).get("/media/" + name + ".mp4").statusCode()).isEqualTo(404);
  }

  @Test
  void usersTakeTurns() {
    startHolding();
    ParleyClient bob = signUp("bob");
    List.of(21, 22, 23).forEach(this::upload);
    List.of(31, 32).forEach(bytes -> bob.uploadClip("bob", video(bytes)).picture());
    signUp("cy").uploadClip("cy", video(41)).picture();
    converter.release();
    assertThat(runUntil(converter::begun, begun -> begun.size() == 6))
        .containsExactly(21L, 31L, 41L, 22L, 32L, 23L);
  }

  @Test
  void aUserHasThreePlacesAndAHostThirtyTwo() {
    startHolding();
    long first = upload(99);
    upload(99);
    ann.uploadingClip("user: 'ann'");
    assertThat(reason(ann.uploadClip("ann", video(99)))).isEqualTo(TOO_MANY_CONVERSIONS);
    IntStream.range(3, 32).forEach(i -> signUp("u" + i).uploadClip("u" + i, video(99)).picture());
    ParleyClient late = signUp("late");
    assertThat(reason(late.uploadClip("late", video(99)))).isEqualTo(TOO_MANY_CONVERSIONS);

    cancel(first);
    assertThat(late.uploadClip("late", video(99)).end().isOk()).isTrue();
  }

  @Test
  void aSlowUploadGoesOnAndAStalledOrAbandonedOneEnds() throws IOException {
    start();
    UploadStream slow = ann.uploadingClip("user: 'ann'");
    UploadStream stalled = ann.uploadingClip("user: 'ann'");
    UploadStream abandoned = ann.uploadingClip("user: 'ann'");
    List.of(stalled, abandoned).forEach(upload -> upload.send(video(99)));
    for (int i = 0; i < 3; i++) {
      slow.send(video(300 << 10));
      advance(Duration.ofSeconds(45));
      abandoned.cancel();
    }
    assertThat(reason(stalled)).isEqualTo(ErrorReason.UPLOAD_TOO_SLOW);
    assertThat(cluster.spooled()).hasSize(1);
    slow.halfClose();
    assertThat(awaitReady(slow.picture().getId()).getClip().getSizeBytes()).isEqualTo(900 << 10);
  }

  @Test
  void anOriginalLeavesTheDisksReserveFree() {
    start(Map.of("picturesDiskFreeMb", Integer.MAX_VALUE));
    assertThat(reason(ann.uploadClip("ann", video(99)))).isEqualTo(ErrorReason.DISK_FULL);
  }

  @Test
  void aClipCountsOnceTowardsTheDailyQuota() {
    start(Map.of("picturesDayMb", 1));
    long id = ann.addClip("ann", video(600 << 10)).getId();
    ann.call(ParleyGrpc.getUpdatePictureMethod(), "user: 'ann' description: 'a cat' id: " + id);
    ann.addClip("ann", video(600 << 10));
    assertThat(reason(ann.uploadClip("ann", video(99))))
        .isEqualTo(ErrorReason.UPLOAD_QUOTA_REACHED);
  }

  @Test
  void aWrongFileIsRefusedBeforeItsEnd() throws IOException {
    start(Map.of("clips", new ClipSettings(ClipSettings.Mode.YES, 180, 600, 1)));
    long before = store.index();
    UploadStream photo = ann.uploadingClip("user: 'ann'");
    photo.send(Photos.jpeg(9, 9));
    assertThat(reason(photo)).isEqualTo(ErrorReason.CLIP_UNSUPPORTED);
    assertThat(reason(ann.uploadClip("ann", new byte[3]))).isEqualTo(ErrorReason.CLIP_UNSUPPORTED);
    assertThat(reason(ann.uploadClip("ann", new byte[0]))).isEqualTo(ErrorReason.FIELD_EMPTY);
    assertThat(reason(ann.uploadingClip("user: 'ann' size_bytes: " + (MB + 1))))
        .isEqualTo(ErrorReason.FILE_TOO_LARGE);
    UploadStream unannounced = ann.uploadingClip("user: 'ann'");
    unannounced.send(video(MB + 1));
    assertThat(reason(unannounced)).isEqualTo(ErrorReason.FILE_TOO_LARGE);
    assertThat(store.index()).isEqualTo(before);
  }

  @Test
  void aHostWithoutAConverterSaysWhatIsMissing() {
    start();
    converter.turnOff("ffmpeg is missing");
    assertThat(ann.uploadClip("ann", video(99)).end().getDescription())
        .endsWith("ffmpeg is missing");
    assertThat(ann.call(ParleyGrpc.getGetCommunityMethod(), "").hasClipLimits()).isFalse();
  }

  @Test
  void aClipStandsAloneAndNeverInAProfile() {
    start();
    long clip = ann.addClip("ann", video(99)).getId();
    long picture = store.addPicture("ann", "");
    assertThat(reason(() -> post(showing(picture) + showing(clip)))).isEqualTo(CLIP_MISPLACED);
    for (String field : List.of("picture", "header")) {
      String profile = "name: 'ann' %s: %d".formatted(field, clip);
      assertThat(reason(() -> ann.call(ParleyGrpc.getUpdateUserMethod(), profile)))
          .isEqualTo(CLIP_MISPLACED);
    }
  }

  @Test
  void messagesEditsAndScheduledPostsShowAClip() {
    start();
    store.signUp("bob");
    Picture clip = ann.addClip("ann", video(99));
    String shown = "author: 'ann' " + showing(clip.getId());

    String message = shown + "request_id: 'm' people: 'bob'";
    assertThat(ann.call(ParleyGrpc.getSendMessageMethod(), message).getPicturesList())
        .containsExactly(clip);
    String edit = shown + "index: " + post("text: 'soon'").getIndex();
    assertThat(ann.call(ParleyGrpc.getUpdatePostMethod(), edit).getPicturesList())
        .containsExactly(clip);

    long dueMs = NOW_MS + Duration.ofHours(1).toMillis();
    ann.call(
        ParleyGrpc.getSchedulePostMethod(),
        "post { %s request_id: 's' text: 'later' } publish_time { seconds: %d }"
            .formatted(shown, dueMs / 1_000));
    store.setTime(dueMs);
    runUntil(() -> store.posts("ann").contains("later"));
    assertThat(ann.call(ParleyGrpc.getListPostsMethod(), "author: 'ann'").getPostsList())
        .hasSize(2)
        .allMatch(post -> post.getPicturesList().equals(List.of(clip)));
  }

  @Test
  void aReportKeepsACopyOfAClip() {
    start();
    Picture clip = ann.addClip("ann", video(99));
    long post = post(showing(clip.getId())).getIndex();
    signUp("bob").call(ParleyGrpc.getAddReportMethod(), "user: 'bob' about: 'ann' posts: " + post);
    ann.deletePost("ann", post);

    assertThat(cluster.operator(2).call(ParleyGrpc.getListReportsMethod(), "").toString())
        .contains(clip.getName(), "READY");
  }

  @Test
  void aSearchTellsVideosSoundsAndPicturesApart() {
    start();
    long video = post(showing(ann.addClip("ann", video(99)).getId())).getIndex();
    long sound = post(showing(ann.addClip("ann", sound(99)).getId())).getIndex();
    long image = post(showing(store.addPicture("ann", ""))).getIndex();

    assertThat(search("has:video")).containsExactly(video);
    assertThat(search("has:audio")).containsExactly(sound);
    assertThat(search("has:image")).containsExactly(image);
    assertThat(search("has:media")).containsExactly(image, sound, video);
  }

  private List<Long> search(String query) {
    String request = "operators: true query: 'from:ann %s'".formatted(query);
    return ann.call(ParleyGrpc.getSearchPostsMethod(), request).getPostsList().stream()
        .map(Post::getIndex)
        .toList();
  }

  @Test
  void aClientOfHw2GetsALink() {
    start();
    store.createUsers("bob");
    store.follow("bob", "ann");
    TestClient bob = cluster.client(1);
    bob.login("bob");
    TestClient.ChatStream chat = bob.chat("bob");
    Picture clip = ann.addClip("ann", sound(99));
    post("text: 'Listen'" + showing(clip.getId()));

    assertThat(runUntil(chat::texts, texts -> !texts.isEmpty()).get(0))
        .startsWith("Listen http://")
        .endsWith("/media/" + clip.getName() + ".m4a");
  }
}
