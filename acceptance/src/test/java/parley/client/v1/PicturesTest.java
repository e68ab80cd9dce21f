package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.imageio.ImageIO;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.client.FrontendProxy;
import parley.client.v1.ParleyException.Kind;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Photos;
import parley.frontend.pictures.PictureFile;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;

/** A picture is uploaded once, whatever breaks, or the user learns why not. */
@Timeout(60)
@Tag("system")
class PicturesTest {
  private static final int SMALL = 2_000;
  private static final int SIDE = 200;

  /** More than the network's buffers hold. */
  private static final int LARGE = 7 << 20;

  @TempDir private Path folder;
  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  private final FakeStore store = frontends.cluster().store();
  private ParleyClient client;
  private Pictures pictures;

  @BeforeEach
  void signIn() {
    String token = store.signUp("carol");
    client = frontends.connect(ClientOptions.DEFAULT.withToken(token), frontends.servers());
    pictures = client.pictures("carol");
  }

  @Test
  void uploadedPictureIsShownInPostsAndInTheProfile() throws Exception {
    List<Long> progress = new CopyOnWriteArrayList<>();
    byte[] file = noise();
    Picture cat = get(pictures.upload(file, "A black cat", progress::add));
    Picture dog = get(pictures.upload(Files.write(folder.resolve("dog.png"), file), ""));
    assertThat(uploads()).isEqualTo(2);
    assertThat(pixels(stored(cat))).isEqualTo(pixels(stored(dog))).isEqualTo(pixels(file));
    assertThat(progress).isSorted().endsWith((long) file.length).hasSizeGreaterThan(1);

    NewPost content =
        NewPost.of("Look").withWarning("pets").asSensitive().asUnlisted().inLanguage("en");
    long index = get(pictures.post(content, List.of(dog, cat)));
    PostDetails post = get(client.conversations("").thread(index, "")).post().orElseThrow();
    assertThat(post.pictures()).containsExactly(dog, cat);
    assertThat(post)
        .returns("pets", PostDetails::warning)
        .returns(true, PostDetails::isSensitive)
        .returns(true, PostDetails::isUnlisted)
        .returns("en", PostDetails::language);

    Accounts accounts = client.accounts();
    get(accounts.showPicture("carol", Optional.of(cat)));
    assertThat(get(accounts.describe("carol", "Carol", "")).picture()).contains(cat);
    assertThat(get(accounts.changeTexts("carol", Optional.empty(), Optional.of("cats"))))
        .extracting(
            Accounts.Account::displayName, Accounts.Account::about, Accounts.Account::picture)
        .containsExactly("Carol", "cats", Optional.of(cat));
    assertThat(get(accounts.showPicture("carol", Optional.empty())))
        .isEqualTo(new Accounts.Account("carol", "Carol", "cats", true, Optional.empty(), false));
  }

  @Test
  void uploadGoesOnAtAnotherFrontendUntilAllWasSent() throws Exception {
    FrontendProxy first = frontends.used(client);
    first.hang();
    CompletableFuture<Picture> upload = pictures.upload(jpeg(LARGE), "");
    first.kill();
    assertThat(get(upload).width()).isPositive();
    assertThat(uploads()).isOne();
  }

  @Test
  void fileThatWasSentIsNeverSentAgain() throws IOException {
    frontends.used(client).loseAnswers(ParleyGrpc.getAddPictureMethod(), 1);
    assertRefused(pictures.upload(jpeg(SMALL), ""), Kind.UNREACHABLE)
        .hasMessageContaining("may not have been stored");
    assertThat(uploads()).isOne();
  }

  @Test
  void eachRefusalSaysWhy() throws IOException {
    Path large = Files.write(folder.resolve("film.mp4"), new byte[(8 << 20) + 1]);
    assertRefused(pictures.upload(large, ""), Kind.INVALID)
        .hasMessage(large + " is too large: files of pictures have up to 8 MB");
    assertRefused(pictures.upload(folder, ""), Kind.INVALID)
        .hasMessage(folder + " is a folder, not a picture");
    assertRefused(pictures.upload(folder.resolve("none"), ""), Kind.INVALID)
        .hasMessage(folder.resolve("none") + " does not exist");
    assertRefused(pictures.upload(new byte[10], ""), Kind.INVALID)
        .hasMessageContaining("cannot read this file");

    store.createUsers("anybody");
    assertRefused(client.pictures("anybody").upload(jpeg(SMALL), ""), Kind.REFUSED)
        .hasMessageContaining("password");
    frontends
        .servers()
        .forEach(server -> server.refuse(Status.RESOURCE_EXHAUSTED.withDescription("disks full")));
    assertRefused(pictures.upload(jpeg(SMALL), ""), Kind.REFUSED).hasMessage("disks full");
  }

  /** Returns a picture, with so many zeros behind its end that the file has this size. */
  private static byte[] jpeg(int size) throws IOException {
    return Arrays.copyOf(Photos.jpeg(64, 48), size);
  }

  /** Returns a transparent PNG of noise. It has many pieces, and hosts keep each of its pixels. */
  private static byte[] noise() throws IOException {
    BufferedImage image = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_ARGB);
    int[] pixels = new Random(1).ints(SIDE * SIDE).map(pixel -> pixel | 0xff000000).toArray();
    pixels[0] = 0;
    image.setRGB(0, 0, SIDE, SIDE, pixels, 0, SIDE);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageIO.write(image, "png", file);
    return file.toByteArray();
  }

  private static int[] pixels(byte[] file) throws IOException {
    return ImageIO.read(new ByteArrayInputStream(file)).getRGB(0, 0, SIDE, SIDE, null, 0, SIDE);
  }

  private byte[] stored(Picture picture) {
    ByteString file =
        IntStream.rangeClosed(1, 3)
            .mapToObj(host -> store.pictureFile(host, picture.name()))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    return PictureFile.large(file.toByteArray());
  }

  private long uploads() {
    return LongStream.rangeClosed(1, store.index())
        .filter(index -> store.command(index) instanceof Command.AddPicture)
        .count();
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> assertRefused(
      CompletableFuture<?> upload, Kind kind) {
    return assertThatThrownBy(() -> get(upload))
        .satisfies(e -> assertThat(((ParleyException) e).kind()).isEqualTo(kind));
  }

  private static <T> T get(CompletableFuture<T> call) throws Exception {
    return ParleyClient.await(call);
  }
}
