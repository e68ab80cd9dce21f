package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.common.host.PictureFolder;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.frontend.pictures.PictureFile;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;

/** AddPicture: a picture is on two disks before anybody hears of it, or its user learns why not. */
class PictureUploadTest {
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final int MEGABYTE = 1 << 20;

  @AutoClose private final FakeCluster cluster = FakeCluster.with("picturesDayMb", 2);
  private final FakeStore store = cluster.store();
  private byte[] photo;
  private ParleyClient ann;

  @BeforeEach
  void signUp() throws Exception {
    photo = Photos.jpeg(90, 60);
    store.setTime(NOW_MS);
    ann = signUp("ann");
  }

  private ParleyClient signUp(String name) {
    return cluster.parleyClient(1, "Bearer " + store.signUp(name));
  }

  private List<Integer> hostsWith(Picture picture) {
    return IntStream.rangeClosed(1, 3)
        .filter(host -> store.pictureFile(host, picture.getName()) != null)
        .boxed()
        .toList();
  }

  @Test
  void aPictureIsOnAllHostsAndInTheLogUnderTheHashOfItsFile() {
    Picture picture = ann.upload("ann", "a cat", photo).picture();
    assertThat(picture.getDescription()).isEqualTo("a cat");
    assertThat(picture.getWidth()).isEqualTo(90);
    assertThat(picture.getHeight()).isEqualTo(60);
    runUntil(() -> hostsWith(picture).size() == 3);
    ByteString file = store.pictureFile(1, picture.getName());
    assertThat(PictureFolder.nameOf(file.toByteArray())).isEqualTo(picture.getName());
    Command.AddPicture added = (Command.AddPicture) store.command(picture.getId());
    assertThat(added.name()).isEqualTo("ann");
    assertThat(added.picture().bytes()).isEqualTo(file.size());
    String request = "user: 'ann' id: %d".formatted(picture.getId());
    assertThat(ann.call(ParleyGrpc.getGetPictureMethod(), request)).isEqualTo(picture);
    assertThat(ann.upload("ann", "a cat", photo).picture().getName())
        .as("each upload has a file of its own")
        .isNotEqualTo(picture.getName());
  }

  @Test
  void onlyUsersWithAPasswordUploadAndOnlyForThemselves() {
    store.createUsers("bob");
    ParleyClient anybody = cluster.parleyClient(1);
    assertRefused(
        Code.PERMISSION_DENIED,
        "only users with a password",
        anybody.upload("bob", "", photo).end());
    assertRefused(Code.UNAUTHENTICATED, "sign in as 'ann'", anybody.upload("ann", "", photo).end());
    assertRefused(
        Code.PERMISSION_DENIED, "signed in as 'eve'", signUp("eve").upload("ann", "", photo).end());
  }

  @Test
  void aFileThatIsTooLongIsRefused() {
    assertRefused(
        Code.INVALID_ARGUMENT, "no file was sent", ann.upload("ann", "", new byte[0]).end());
    assertRefused(
        Code.INVALID_ARGUMENT,
        "the file has more than 8 MB",
        ann.upload("ann", "", new byte[PictureFile.BYTES_MAX + 1]).end());
  }

  @Test
  void oneHostThatIsDeadOrFullIsNotMissed() {
    store.refusePictures(2, "disk full");
    assertThat(hostsWith(ann.upload("ann", "", photo).picture())).containsExactly(1, 3);
    store.refusePictures(2, "");
    store.stop(3);
    assertThat(hostsWith(ann.upload("ann", "", photo).picture())).containsExactly(1, 2);
  }

  @Test
  void aPictureThatTwoHostsCannotStoreIsNotAdded() {
    store.stop(3);
    long before = store.index();
    store.refusePictures(2, "only 9 GB of 100 GB are free at host 2");
    assertRefused(
        Code.RESOURCE_EXHAUSTED,
        "the file can't be stored: only 9 GB of 100 GB are free at host 2",
        ann.upload("ann", "", photo).end());
    store.stop(2);
    assertRefused(
        Code.UNAVAILABLE, "a file must be stored at 2 hosts", ann.upload("ann", "", photo).end());
    assertThat(store.index()).isEqualTo(before);
  }

  @Test
  void aPictureIsAddedOnceThoughThePrimaryChanges() {
    store.loseReplies(1);
    Picture picture = ann.upload("ann", "a cat", photo).picture();
    assertThat(store.command(picture.getId())).isInstanceOf(Command.AddPicture.class);
    assertThat(picture.getId()).isEqualTo(store.index());
  }

  @Test
  void aUserUploadsSoMuchADay() {
    store.createUsers("bob");
    add("ann", NOW_MS - TimeUnit.HOURS.toMillis(25));
    add("ann", NOW_MS - TimeUnit.HOURS.toMillis(23));
    add("bob", NOW_MS);
    assertThat(ann.upload("ann", "", photo).picture().getId()).isPositive();
    add("ann", NOW_MS);
    assertRefused(
        Code.RESOURCE_EXHAUSTED,
        "take 2 MB on each host, which is the limit",
        ann.upload("ann", "", photo).end());
    store.setTime(NOW_MS + TimeUnit.HOURS.toMillis(2));
    runUntil(() -> ann.upload("ann", "", photo).end().isOk());
  }

  /** Commits the upload of a megabyte. */
  private void add(String user, long timeMs) {
    parley.log.Picture picture =
        new parley.log.Picture(0, ByteString.copyFrom(new byte[32]), 1, 1, "", MEGABYTE);
    store.commit(new Command.AddPicture(user, picture, 0, false, timeMs));
  }
}
