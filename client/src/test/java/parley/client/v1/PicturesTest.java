package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.client.v1.ParleyException.Kind;

/** A picture is uploaded once, whatever breaks, or the user learns why not. */
@Timeout(60)
class PicturesTest {
  private static final String PASSWORD = "correct horse";

  /** More than the network's buffers hold. */
  private static final int LARGE = 7 << 20;

  @TempDir private Path folder;
  @AutoClose private final FakeFrontends frontends = new FakeFrontends();
  private final FakeCluster cluster = frontends.cluster();
  private ParleyClient client;
  private Pictures pictures;

  @BeforeEach
  void signIn() throws Exception {
    cluster.accounts().protect("bob", PASSWORD);
    String token = get(frontends.connect().accounts().signIn("bob", PASSWORD, "test"));
    client = frontends.connect(ClientOptions.DEFAULT.withToken(token), frontends.servers());
    pictures = client.pictures("bob");
  }

  @Test
  void uploadedPictureIsShownInPostsAndInTheProfile() throws Exception {
    List<Long> progress = new CopyOnWriteArrayList<>();
    byte[] file = jpeg(100_000);
    Picture cat = get(pictures.upload(file, "A black cat", progress::add));
    Picture dog = get(pictures.upload(Files.write(folder.resolve("dog.jpg"), file), ""));
    assertThat(cluster.pictures().files()).containsOnly(ByteString.copyFrom(file)).hasSize(2);
    assertThat(progress).isSorted().endsWith(100_000L);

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
    get(accounts.showPicture("bob", Optional.of(cat)));
    assertThat(get(accounts.describe("bob", "Bob", "")).picture()).contains(cat);
    assertThat(get(accounts.showPicture("bob", Optional.empty())))
        .isEqualTo(new Accounts.Account("bob", "Bob", "", true));
  }

  @Test
  void uploadGoesOnAtAnotherFrontendUntilAllWasSent() throws Exception {
    FakeParley first = frontends.used(client);
    first.hang();
    CompletableFuture<Picture> upload = pictures.upload(jpeg(LARGE), "");
    first.kill();
    assertThat(get(upload).width()).isPositive();
    assertThat(cluster.uploads()).isOne();
  }

  @Test
  void fileThatWasSentIsNeverSentAgain() {
    frontends.used(client).loseAnswers(1);
    assertRefused(pictures.upload(jpeg(10), ""), Kind.UNREACHABLE)
        .hasMessageContaining("may not have been stored");
    assertThat(cluster.uploads()).isOne();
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

    cluster.addUsers("anybody");
    assertRefused(client.pictures("anybody").upload(jpeg(10), ""), Kind.REFUSED)
        .hasMessageContaining("password");
    frontends
        .servers()
        .forEach(server -> server.refuse(Status.RESOURCE_EXHAUSTED.withDescription("disks full")));
    assertRefused(pictures.upload(jpeg(10), ""), Kind.REFUSED).hasMessage("disks full");
  }

  private static byte[] jpeg(int size) {
    byte[] file = new byte[size];
    FakePictures.JPEG.copyTo(file, 0);
    return file;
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
