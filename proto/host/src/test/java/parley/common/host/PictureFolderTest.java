package parley.common.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder returns whole pictures or none, and never touches a file outside itself. */
class PictureFolderTest {
  private static final byte[] CAT = "a cat".getBytes(UTF_8);
  private static final String NAME = PictureFolder.nameOf(CAT);

  @TempDir Path data;
  private PictureFolder folder;

  @BeforeEach
  void setUp() {
    folder = new PictureFolder(data.resolve("host1").resolve("pictures"));
  }

  @Test
  void readsWhatWasWrittenUntilItIsDeleted() throws Exception {
    assertThat(folder.read(NAME)).isEmpty();

    folder.write(NAME, CAT);
    folder.write(NAME, CAT);
    assertThat(folder.read(NAME)).contains(CAT);
    assertThat(files()).containsExactly(file());

    folder.delete(NAME);
    folder.delete(NAME);
    assertThat(folder.read(NAME)).isEmpty();
    assertThat(files()).isEmpty();
  }

  @Test
  void damagedOrCutFileIsMissingUntilItIsWrittenAgain() throws Exception {
    for (String damaged : new String[] {"a car", "a c", "", "a cat and more"}) {
      folder.write(NAME, CAT);
      Files.writeString(file(), damaged);
      assertThat(folder.read(NAME)).isEmpty();
      assertThat(folder.length(NAME)).isZero();

      folder.write(NAME, CAT);
      assertThat(folder.read(NAME)).contains(CAT);
    }
  }

  @Test
  void partsHaveEachFileOnce() throws Exception {
    Map<String, Long> written = new TreeMap<>();
    for (int length = 1; length <= 40; length++) {
      byte[] bytes = new byte[length];
      folder.write(PictureFolder.nameOf(bytes), bytes);
      written.put(PictureFolder.nameOf(bytes), (long) length);
    }
    Path noPicture = Files.createDirectories(folder.path().resolve("00")).resolve("notes");
    Files.writeString(noPicture, "an operator's");

    Map<String, Long> found = new TreeMap<>();
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      folder.files(part).forEach((name, bytes) -> assertThat(found.put(name, bytes)).isNull());
    }
    assertThat(found).isEqualTo(written);
  }

  @Test
  void nextFileReplacesOneThatACrashLeftUnfinished() throws Exception {
    Files.createDirectories(folder.path());
    Files.writeString(folder.path().resolve("unfinished"), "half of a long picture");

    folder.write(NAME, CAT);

    assertThat(folder.read(NAME)).contains(CAT);
    assertThat(files()).containsExactly(file());
  }

  @Test
  void nothingOutsideTheFolderCanBeNamed() throws Exception {
    Path secret = data.resolve("host1").resolve("secret");
    folder.write(NAME, CAT);
    Files.write(secret, CAT);

    for (String name :
        new String[] {
          "",
          "..",
          "../secret",
          "../../secret",
          secret.toString(),
          NAME.toUpperCase(Locale.ROOT),
          NAME + "/",
          "\0"
        }) {
      assertThat(folder.read(name)).as(name).isEmpty();
      folder.delete(name);
      assertThatThrownBy(() -> folder.write(name, CAT))
          .isInstanceOf(IllegalArgumentException.class);
    }

    assertThat(secret).hasBinaryContent(CAT);
    assertThat(folder.read(NAME)).contains(CAT);
  }

  private Path file() {
    return folder.path().resolve(NAME.substring(0, 2)).resolve(NAME);
  }

  private Stream<Path> files() throws Exception {
    try (Stream<Path> all = Files.walk(folder.path())) {
      return all.filter(Files::isRegularFile).toList().stream();
    }
  }
}
