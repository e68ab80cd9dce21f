package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;

/** Rows get their entries from a log in which each entry's sequence equals its index. */
class LogJoinTest {
  private static final int SLOTS = 20;
  private static final int PER_SLOT = 100;

  private record Row(List<Long> wanted) implements LogJoin.Row<List<Long>> {
    @Override
    public void indexes(LongConsumer to) {
      wanted.forEach(to::accept);
    }

    @Override
    public List<Long> join(LongFunction<Entry> entries) {
      return wanted.stream().map(index -> entries.apply(index).sequence()).toList();
    }
  }

  private final List<Long> slotsRead = new ArrayList<>();

  @Test
  void scatteredEntriesCostOneReadOfEachBatch() throws SQLException {
    assertJoins(scatteredRows(), Long.MAX_VALUE);
    assertThat(slotsRead).hasSize(SLOTS).isSorted();
  }

  @Test
  void rowsThatExceedTheBufferTakeFurtherPasses() throws SQLException {
    assertJoins(scatteredRows(), 10_000);
    assertThat(slotsRead).hasSize(3 * SLOTS);
  }

  @Test
  void batchesThatNoRowNeedsAreNotRead() throws SQLException {
    assertJoins(List.of(new Row(List.of())), 0);
    assertJoins(List.of(new Row(List.of(701L, 100L, 701L))), 0);
    assertThat(slotsRead).containsExactly(1L, 8L);
  }

  private static List<Row> scatteredRows() {
    Random random = new Random(1);
    return Stream.generate(() -> random.longs(random.nextInt(4), 1, SLOTS * PER_SLOT + 1))
        .map(indexes -> new Row(indexes.boxed().toList()))
        .limit(3_000)
        .toList();
  }

  private void assertJoins(List<Row> rows, long bufferBytes) throws SQLException {
    List<List<Long>> joined = new ArrayList<>();
    new LogJoin(this::slotContaining, bufferBytes).join(rows, joined::add);
    assertThat(joined).isEqualTo(rows.stream().map(Row::wanted).toList());
  }

  private EffectiveSlot slotContaining(long index) {
    long slot = (index - 1) / PER_SLOT + 1;
    long first = (slot - 1) * PER_SLOT + 1;
    slotsRead.add(slot);
    List<Entry> entries =
        LongStream.range(first, first + PER_SLOT)
            .mapToObj(sequence -> new Entry(1, sequence, new Command.Follow("ann", "bob")))
            .toList();
    return new EffectiveSlot(slot, first, PER_SLOT, EntryCodec.encode(entries));
  }
}
