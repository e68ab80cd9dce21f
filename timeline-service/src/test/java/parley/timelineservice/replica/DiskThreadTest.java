package parley.timelineservice.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Effect;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;

/** What shares a transaction, and what must not overtake what. */
class DiskThreadTest {

  private static final Epoch EPOCH = new Epoch(1, 1, 7);
  private static final Batch LARGE = new Batch(1, new byte[700_000]);

  private final RecordingDisk disk = new RecordingDisk();

  @Test
  void effectsOfASlotAreNeverDurableBeforeItsCommit() {
    DiskThread thread =
        new DiskThread(
            disk,
            writeNumber -> {},
            new ReplicaMetrics(),
            (why, cause) -> {
              throw new AssertionError(why, cause);
            });
    thread.start();
    thread.write(new Effect.Persist(1, new Write.Accepted(1, EPOCH, LARGE, 0)));
    disk.first.join();
    for (long slot = 2; slot <= 4; slot++) {
      thread.write(new Effect.Persist(slot, new Write.Accepted(slot, EPOCH, LARGE, 0)));
    }
    thread.write(new Effect.Persist(5, new Write.Committed(1)));
    thread.applied(
        new AppliedSlot(1, 1, 0, List.of(), List.of(), List.of(), 0, List.of(), 0, 0, 0));
    disk.goOn.complete(null);
    thread.close();

    assertThat(disk.transactions).as("transactions").isGreaterThan(2);
    assertThat(disk.appliedBeforeCommitted).isEmpty();
    assertThat(disk.applied).isEqualTo(1);
  }

  @Test
  void whateverADiskThrowsHaltsTheReplica() throws Exception {
    CompletableFuture<Throwable> halted = new CompletableFuture<>();
    Error error = new OutOfMemoryError("as the disk says");
    Disk failing =
        new RecordingDisk() {
          @Override
          public void write(List<Write> writes, List<AppliedSlot> slots) {
            throw error;
          }
        };
    DiskThread thread =
        new DiskThread(
            failing,
            writeNumber -> {},
            new ReplicaMetrics(),
            (why, cause) -> halted.complete(cause));
    thread.start();
    thread.write(new Effect.Persist(1, new Write.Promised(EPOCH)));
    thread.close();
    assertThat(halted).isCompletedWithValue(error);
  }

  @Test
  void failureInTheBackgroundHaltsTheReplicaThoughNothingIsWritten() {
    CompletableFuture<Throwable> halted = new CompletableFuture<>();
    DiskThread thread =
        new DiskThread(
            disk, writeNumber -> {}, new ReplicaMetrics(), (why, cause) -> halted.complete(cause));
    thread.start();
    Error error = new OutOfMemoryError("as the disk says");
    disk.onFailure.accept(error);
    assertThat(halted).isCompletedWithValue(error);
    thread.close();
  }

  @Test
  @Tag("system")
  void peopleLearnOfADiskThatHangsUntilItGoesOn() {
    ReplicaMetrics metrics = new ReplicaMetrics();
    DiskThread thread = new DiskThread(disk, writeNumber -> {}, metrics, (why, cause) -> {});
    thread.start();
    thread.write(new Effect.Persist(1, new Write.Promised(EPOCH)));
    disk.first.join();
    long now = System.nanoTime();
    assertThat(metrics.diskProblem(now + TimeUnit.SECONDS.toNanos(5))).isEmpty();
    assertThat(metrics.diskProblem(now + TimeUnit.SECONDS.toNanos(3_000)).orElseThrow())
        .matches("its disk has not finished a write for 30\\d\\d s");
    disk.goOn.complete(null);
    thread.close();
    assertThat(metrics.diskProblem(now + TimeUnit.SECONDS.toNanos(3_000))).isEmpty();
  }

  /** The first transaction lasts until everything else is queued. */
  private static class RecordingDisk implements Disk {

    final CompletableFuture<Void> first = new CompletableFuture<>();
    final CompletableFuture<Void> goOn = new CompletableFuture<>();
    final List<AppliedSlot> appliedBeforeCommitted = new ArrayList<>();
    Consumer<Throwable> onFailure;
    int transactions;
    long committed;
    long applied;

    @Override
    public void write(List<Write> writes, List<AppliedSlot> slots) {
      first.complete(null);
      goOn.join();
      transactions++;
      for (Write write : writes) {
        if (write instanceof Write.Committed mark) {
          committed = mark.committedSlot();
        }
      }
      for (AppliedSlot slot : slots) {
        applied = slot.slot();
        if (applied > committed) {
          appliedBeforeCommitted.add(slot);
        }
      }
    }

    @Override
    public void onFailure(Consumer<Throwable> listener) {
      onFailure = listener;
    }

    @Override
    public List<AcceptedBatch> committed(long fromSlot, int maxBytes) {
      throw new UnsupportedOperationException("nothing is copied here");
    }
  }
}
