package parley.frontend.pictures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.Simulation.finished;

import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.PictureFolder;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.MemoryNetwork;
import parley.frontend.fake.Simulation;
import parley.frontend.replicas.ReplicaChannels;

/** A picture's file comes from this host's disk, or else from any other host. */
class HostPicturesTest {
  private static final byte[] CAT = "a cat".getBytes(UTF_8);
  private static final String NAME = PictureFolder.nameOf(CAT);

  @TempDir private Path folder;
  private final MemoryNetwork network = new MemoryNetwork();
  @AutoClose private final FakeStore store = network.store();
  private ReplicaChannels channels;
  private HostPictures pictures;

  @BeforeEach
  void start() throws Exception {
    channels = network.channels(store.addresses());
    pictures =
        new HostPictures(
            Simulation.platform(),
            new PictureFolder(folder),
            List.of(channels.byHost().get(2), channels.byHost().get(3)));
  }

  @AfterEach
  void stop() {

    channels.close();
  }

  private Optional<byte[]> read(String name) {
    return finished(pictures.read(name).toCompletableFuture()).join();
  }

  @Test
  void aFileComesFromThisHostWhileAllOthersAreDead() throws Exception {
    new PictureFolder(folder).write(NAME, CAT);
    store.stop(2);
    store.stop(3);
    assertThat(read(NAME)).contains(CAT);
  }

  @Test
  void aFileThatIsMissingOrDamagedHereComesFromAnyHost() throws Exception {
    store.putPictureFile(3, CAT);
    assertThat(read(NAME)).contains(CAT);
    new PictureFolder(folder).write(NAME, CAT);
    Files.writeString(folder.resolve(NAME.substring(0, 2)).resolve(NAME), "a car");
    store.stop(2);
    assertThat(read(NAME)).contains(CAT);
  }

  @Test
  void anOpenedFileStaysOnThisHostsDiskUnlessItIsDamaged() throws Exception {
    store.putPictureFile(3, CAT);
    new PictureFolder(folder).write(NAME, CAT);
    HostPictures.Pieces own = open();
    assertThat(own.heldBytes()).isZero();
    assertThat(lastWord(own)).isEqualTo("cat");

    Files.writeString(folder.resolve(NAME.substring(0, 2)).resolve(NAME), "a car");
    HostPictures.Pieces copy = open();
    assertThat(copy.heldBytes()).isEqualTo(CAT.length);
    assertThat(lastWord(copy)).isEqualTo("cat");
    assertThatThrownBy(() -> lastWord(own)).hasMessageContaining("the file was deleted");
  }

  private HostPictures.Pieces open() {
    return finished(pictures.open(NAME).toCompletableFuture()).join().orElseThrow();
  }

  private static String lastWord(HostPictures.Pieces file) {
    return finished(file.read(2, 3).toCompletableFuture()).join().toStringUtf8();
  }

  @Test
  void onlyIfAllHostsHaveAnsweredAFileIsKnownToBeNowhere() {
    assertThat(read(NAME)).isEmpty();
    store.stop(2);
    assertThat(read("../" + NAME)).isEmpty();
    assertThatThrownBy(() -> read(NAME))
        .hasCauseInstanceOf(io.grpc.StatusRuntimeException.class)
        .satisfies(why ->
            assertThat(Status.fromThrowable(why).getCode()).isEqualTo(Status.Code.UNAVAILABLE));
  }
}
