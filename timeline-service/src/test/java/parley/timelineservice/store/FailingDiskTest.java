package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.store.StorageScript.Contents;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.testing.Patience;

/**
 * On a disk that is full or fails, write says so and returns for nothing more; after a restart all
 * that it had returned for is there, and writing goes on.
 */
class FailingDiskTest {

  private static final int STEPS_BEFORE = 20;

  @TempDir Path folder;

  @Test
  void fullDiskIsSaidAndAfterARestartWithSpaceEverythingIsThere() {
    String message = failAndRestart(disk -> disk.limitTo(disk.used() + 40_000));
    assertThat(message).contains("no space is left on the disk of", "free some and start again");
  }

  @Test
  void failingDiskIsSaidAndAfterARestartEverythingIsThere() {
    assertThat(failAndRestart(LossyDisk::failWrites)).contains("could not be written");
  }

  @Test
  @Tag("system")
  void failureIsToldThoughNothingIsWrittenAnyMore() {
    CompletableFuture<Throwable> told = new CompletableFuture<>();
    try (LossyDisk disk = mount("idle", Map.of())) {
      ReplicaStorage storage = StorageScript.open(disk);
      storage.onFailure(told::complete);
      StorageScript.after(3, 0).next().writeTo(storage);
      disk.failWrites();
      assertThat(told)
          .succeedsWithin(Patience.LIMIT)
          .isInstanceOf(StorageFailure.class)
          .extracting(Throwable::getMessage)
          .asString()
          .contains("could not be written");
    }
  }

  /** Returns what write said. */
  private String failAndRestart(Consumer<LossyDisk> fault) {
    StorageScript script = StorageScript.after(3, 0);
    Contents returned = script.contents();
    StorageFailure failure = null;
    Map<String, byte[]> left;
    try (LossyDisk disk = mount("failing", Map.of())) {
      ReplicaStorage storage = StorageScript.open(disk);
      while (failure == null) {
        returned = script.contents();
        if (script.steps() == STEPS_BEFORE) {
          fault.accept(disk);
        }
        StorageScript.Step step = script.next();
        failure = catchThrowableOfType(StorageFailure.class, () -> step.writeTo(storage));
      }
      Write further = new Write.Promised(new Epoch(Long.MAX_VALUE, 1, 1));
      assertThat(
              catchThrowableOfType(
                  StorageFailure.class, () -> storage.write(List.of(further), List.of())))
          .as("nothing is written after a failure")
          .isNotNull();
      left = disk.files();
    }
    assertThat(failure.getMessage()).doesNotContain("\n");
    assertThat(script.steps()).isGreaterThan(STEPS_BEFORE);
    try (LossyDisk disk = mount("restarted", left);
        ReplicaStorage storage = StorageScript.open(disk)) {
      assertThat(Contents.of(storage)).isIn(returned, script.contents());
      storage.write(List.of(new Write.Promised(new Epoch(Long.MAX_VALUE, 1, 1))), List.of());
    }
    return failure.getMessage();
  }

  private LossyDisk mount(String name, Map<String, byte[]> files) {
    return LossyDisk.mount(folder.resolve(name), files);
  }
}
