package parley.timelineservice.store.h2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RandomAccessStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chunk that H2 moves gets a new checksum only if its old one matches. */
class H2ChecksumFileTest {
  private static final String TEXT = "fragile" + ".".repeat(20_000);

  private Path file;
  private MVStore store;

  @BeforeEach
  void writeAnOldChunkAfterFreeSpace(@TempDir Path folder) {
    file = folder.resolve("test.mv.db");
    open();
    put("filler", "-".repeat(200_000));
    put("old", TEXT);
    for (int i = 0; i < 10; i++) {
      put("filler", "");
      put("new" + i, "");
    }
    store.closeImmediately();
  }

  @AfterEach
  void close() {
    store.closeImmediately();
  }

  @Test
  void intactChunkMoves() throws IOException {
    int before = content().indexOf(TEXT);
    open();
    moveChunks();
    store.closeImmediately();

    assertThat(content().indexOf(TEXT)).isLessThan(before);
    open();
    assertThat(store.openMap("old").get(1)).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void damagedChunkDoesNotMove(boolean wasVerified) throws IOException {
    open();
    if (wasVerified) {
      assertThat(store.openMap("old").get(1)).isEqualTo(TEXT);
    }
    Files.writeString(file, content().replace("fragile", "damaged"), ISO_8859_1);

    assertThatThrownBy(this::moveChunks).hasStackTraceContaining("differs from its checksum");
  }

  private void open() {
    H2ChecksumPath.register();
    store =
        new MVStore.Builder().fileName(H2ChecksumPath.PREFIX + file).autoCommitDisabled().open();
    store.setRetentionTime(0);
    store.setVersionsToKeep(0);
  }

  private void put(String map, String value) {
    store.openMap(map).put(1, value);
    store.commit();
  }

  private void moveChunks() {
    ((RandomAccessStore) store.getFileStore()).compactMoveChunks(100, Long.MAX_VALUE, store);
  }

  private String content() throws IOException {
    return Files.readString(file, ISO_8859_1);
  }
}
