package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.client.FrontendProxy;
import parley.client.ServerAddress;
import parley.client.v1.ParleyException.Kind;
import parley.client.v1.Pictures.Conversion;
import parley.frontend.error.ApiError;
import parley.frontend.fake.FakeConverter;
import parley.proto.v1.ErrorReason;

/** A clip is uploaded and awaited across failures, or the user learns why not. */
@Timeout(60)
@Tag("system")
class ClipsTest {
  /** Several blocks and a rest, and more than the network's buffers hold. */
  private static final int LARGE = (9 << 20) + 7;

  private static final Conversion BEGUN = new Conversion(true, 0);

  @TempDir private Path folder;
  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  @AutoClose private final FrontendProxy proxy = new FrontendProxy();
  private final FakeConverter converter = frontends.cluster().converter();
  private final List<Conversion> states = new CopyOnWriteArrayList<>();
  private ParleyClient client;
  private Pictures pictures;

  @BeforeEach
  void signIn() {
    // Frontends on ports of the kernel's choice cannot ask each other, so both proxies have one.
    proxy.passTo(frontends.cluster().port(1));
    String token = frontends.cluster().store().signUp("carol");
    client =
        frontends.connect(
            ClientOptions.DEFAULT.withToken(token), List.of(proxy, frontends.servers().get(0)));
    pictures = client.pictures("carol");
  }

  private FrontendProxy used() {
    ServerAddress address = await().until(client::frontend, Optional::isPresent).orElseThrow();
    return address.equals(proxy.address()) ? proxy : frontends.servers().get(0);
  }

  private Path video(int bytes) throws IOException {
    return Files.write(folder.resolve("play.mp4"), FakeConverter.video(bytes));
  }

  private CompletableFuture<Long> upload(Path file) {
    return pictures.uploadClip(file, "", sent -> {});
  }

  @Test
  void aClipIsAwaitedAcrossAFailoverAndPosted() throws Exception {
    converter.hold();
    List<Long> progress = new CopyOnWriteArrayList<>();
    long id = get(pictures.uploadClip(video(LARGE), "Our play", progress::add));
    CompletableFuture<Picture> ready = pictures.awaitClip(id, states::add);
    await().until(() -> states.contains(BEGUN));
    assertThat(progress).isSorted().endsWith((long) LARGE).hasSizeGreaterThan(1);
    assertThat(frontends.cluster().spooled())
        .anySatisfy(original -> assertThat(original).hasSameBinaryContentAs(video(LARGE)));

    used().kill();
    states.clear();
    await().until(() -> states.size() > 1);
    converter.release();

    Picture clip = get(ready);
    assertThat(clip.clip()).contains(new Picture.Clip(false, FakeConverter.DURATION_MS, LARGE));
    assertThat(clip.description()).isEqualTo("Our play");
    assertThat(clip.path()).isEqualTo("/media/" + clip.name() + ".mp4");
    long index = get(pictures.post(NewPost.of("Look"), List.of(clip)));
    assertThat(get(client.conversations("").post(index)).orElseThrow().pictures())
        .containsExactly(clip);
  }

  @Test
  void anUploadBeginsAgainAtAnotherFrontend() throws Exception {
    FrontendProxy first = used();
    first.hang();
    CompletableFuture<Long> upload = upload(video(LARGE));
    first.kill();

    get(pictures.awaitClip(get(upload), states::add));
    assertThat(converter.begun()).containsExactly((long) LARGE);
  }

  @Test
  void aCancelledClipLetsTheNextOneBegin() throws Exception {
    converter.hold();
    long first = get(upload(video(100)));
    CompletableFuture<Picture> second = pictures.awaitClip(get(upload(video(200))), states::add);
    await().until(() -> !states.isEmpty());
    assertThat(states.get(0).hasBegun()).isFalse();

    get(pictures.cancelClip(first));

    assertFails(pictures.awaitClip(first, state -> {}), Kind.REFUSED, "CLIP_LOST");
    await().until(() -> states.contains(BEGUN));
    converter.release();
    assertThat(get(second).clip().orElseThrow().sizeBytes()).isEqualTo(200);
  }

  @Test
  void aCancelledUploadLeavesNothing() throws Exception {
    frontends.servers().get(0).kill();
    await().until(client::frontend, Optional.of(proxy.address())::equals);
    proxy.hang();
    List<Long> progress = new CopyOnWriteArrayList<>();
    CompletableFuture<Long> upload = pictures.uploadClip(video(LARGE), "", progress::add);
    await().until(() -> !progress.isEmpty());

    upload.cancel(false);
    proxy.resume();

    get(
        pictures.awaitClip(
            get(upload(Files.write(folder.resolve("note.ogg"), FakeConverter.sound(99)))),
            states::add));
    await().until(() -> frontends.cluster().spooled().isEmpty());
    assertThat(converter.begun()).containsExactly(99L);
  }

  @Test
  void closingTheClientEndsTheWait() throws Exception {
    converter.hold();
    CompletableFuture<Picture> ready = pictures.awaitClip(get(upload(video(100))), states::add);
    await().until(() -> !states.isEmpty());

    client.close();

    assertFails(ready, Kind.CLOSED, null);
  }

  @Test
  void eachRefusalSaysWhy() throws Exception {
    Path text = Files.writeString(folder.resolve("letter.mp4"), "Dear parents and children");
    assertFails(upload(text), Kind.INVALID, "CLIP_UNSUPPORTED");
    assertThatThrownBy(() -> get(upload(text))).hasMessageStartingWith(text + ": ");
    assertFails(upload(Files.createFile(folder.resolve("empty.mp4"))), Kind.INVALID, "FIELD_EMPTY");
    assertThatThrownBy(() -> get(upload(folder))).hasMessageContaining("not a regular file");
    assertThatThrownBy(() -> get(upload(folder.resolve("none"))))
        .hasMessageEndingWith("does not exist");

    converter.failNext(new ApiError(ErrorReason.CLIP_DAMAGED, "the file is damaged"));
    assertFails(
        pictures.awaitClip(get(upload(video(100))), states::add), Kind.INVALID, "CLIP_DAMAGED");
    converter.turnOff("ffmpeg is missing");
    assertFails(upload(video(100)), Kind.REFUSED, "CLIPS_DISABLED");
  }

  private static void assertFails(CompletableFuture<?> call, Kind kind, String reason) {
    assertThatThrownBy(() -> get(call))
        .isInstanceOfSatisfying(
            ParleyException.class,
            e ->
                assertThat(e)
                    .returns(kind, ParleyException::kind)
                    .returns(Optional.ofNullable(reason), ParleyException::reason));
  }

  private static <T> T get(CompletableFuture<T> call) throws Exception {
    return ParleyClient.await(call);
  }
}
