package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.store.files.LocalFolder;

class SlotPiecesTest {
  private static final int COUNT = 40;

  @TempDir private Path folder;
  @AutoClose private BatchFile file;
  private SlotPieces pieces;
  private BatchFile.Extent extent;

  @BeforeEach
  void open() throws IOException {
    file = BatchFile.open(new LocalFolder(folder), 0);
    pieces = new SlotPieces(file, 400);
  }

  private EffectiveSlot store(long firstIndex, List<Integer> ineffective) throws IOException {
    byte[] batch =
        EntryCodec.encode(
            IntStream.range(0, COUNT)
                .mapToObj(
                    i ->
                        new Entry(
                            1, firstIndex + i, new Command.Post("ann", "text " + i, 0, 0, false)))
                .toList());
    extent = file.append(batch);
    file.sync();
    EffectiveSlot slot =
        EffectiveSlot.of(1, firstIndex, COUNT - ineffective.size(), batch, ineffective);
    pieces.remember(slot, extent);
    return slot;
  }

  @Test
  void piecesHoldExactlyTheCommandsOfTheirSlot() throws IOException {
    EffectiveSlot slot = store(7, List.of());
    for (long index = 7; index <= slot.lastIndex(); index++) {
      EffectiveSlot piece = pieces.read(index).orElseThrow();
      assertThat(piece.entryAt(index)).isEqualTo(slot.entryAt(index));
      assertThat(piece.decoded()).hasSize(piece.count()).hasSizeLessThan(COUNT);
    }
    assertThat(pieces.read(6)).isEmpty();
    assertThat(pieces.read(slot.lastIndex() + 1)).isEmpty();
  }

  @Test
  void anErasedPieceIsReadAgainWithItsSlot() throws IOException {
    EffectiveSlot erased = store(1, List.of()).withoutTexts(20);
    file.erase(extent, (position, author) -> position == 19, BatchFile.sum(erased.entries()));
    assertThat(pieces.read(20)).isEmpty();
    pieces.remember(erased, extent);
    assertThat(pieces.read(20).orElseThrow().entryAt(20)).isEqualTo(erased.entryAt(20));
  }

  @Test
  void aDamagedPieceIsNotServed() throws IOException {
    store(1, List.of());
    byte[] bytes = Files.readAllBytes(folder.resolve(BatchFile.NAME));
    bytes[bytes.length - 3] ^= 1;
    Files.write(folder.resolve(BatchFile.NAME), bytes);
    assertThat(pieces.read(COUNT)).isEmpty();
  }

  @Test
  void aSlotWithIneffectiveEntriesIsAlwaysReadWhole() throws IOException {
    store(1, List.of(3));
    assertThat(pieces.read(5)).isEmpty();
  }

  @Test
  void theFirstSlotIsForgottenAtTheLimit() throws IOException {
    for (long slot = 0; slot < 3; slot++) {
      store(1 + slot * COUNT, List.of());
    }
    assertThat(pieces.read(COUNT)).isEmpty();
    assertThat(pieces.read(COUNT + 1)).isPresent();
  }
}
