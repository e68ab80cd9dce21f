package parley.timelineservice.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.PictureFolder;
import parley.timelineservice.app.SmallFileSystem;

/**
 * Pictures never take the disk space that is kept for posts, and the status says why they are
 * refused.
 */
@Tag("system")
class PictureStoreTest {

  private static final int MB = 1_000_000;

  @TempDir private Path folder;

  private static byte[] picture(int number) {
    byte[] picture = new byte[MB];
    picture[0] = (byte) number;
    return picture;
  }

  private static void write(PictureStore store, int number) throws Exception {
    store.write(PictureFolder.nameOf(picture(number)), picture(number));
  }

  @Test
  void unwritableFolderIsNamedUntilItIsFixed() throws Exception {
    // Modes do not stop root, so files stand in the way.
    Path pictures = Files.createFile(folder.resolve("pictures"));
    PictureStore store = new PictureStore(new PictureFolder(pictures), 1);
    assertThat(store.problem().orElseThrow()).contains(pictures + " is not a writable folder");
    Files.delete(pictures);
    assertThat(store.problem()).isEmpty();

    Path part =
        Files.createDirectory(pictures).resolve(PictureFolder.nameOf(picture(0)).substring(0, 2));
    Files.createFile(part);
    assertThatThrownBy(() -> write(store, 0)).isInstanceOf(IOException.class);
    assertThat(store.problem().orElseThrow()).contains(part + " is not a writable folder");
    Files.delete(part);
    assertThat(store.problem()).isEmpty();
  }

  @Test
  void picturesFillADiskOnlyUpToWhatIsKeptForPosts() throws Exception {
    Path disk = folder.resolve("disk");
    try (SmallFileSystem small = new SmallFileSystem(disk, 8)) {
      PictureFolder pictures = new PictureFolder(disk.resolve("host1").resolve("pictures"));
      PictureStore store = new PictureStore(pictures, 4 * MB);
      small.fillUpTo(6 * MB + MB / 2);
      write(store, 0);
      write(store, 3);
      assertThat(store.problem()).isEmpty();

      assertThatThrownBy(() -> write(store, 4))
          .isInstanceOf(PictureStore.NoRoom.class)
          .hasMessageStartingWith("no room for pictures: ");
      assertThat(disk.toFile().getUsableSpace()).isGreaterThanOrEqualTo(4 * MB);
      assertThat(store.problem()).isPresent();
      // What is there needs no room.
      write(store, 3);

      store.delete(PictureFolder.nameOf(picture(0)));
      assertThat(store.problem()).isEmpty();
      write(store, 4);

      PictureStore usual = new PictureStore(pictures, 0);
      assertThatThrownBy(() -> write(usual, 5)).hasMessageContaining("and 10.0 GB stay free");
    }
  }
}
