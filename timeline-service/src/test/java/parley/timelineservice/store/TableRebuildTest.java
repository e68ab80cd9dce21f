package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.tables.StateCheck;

/** Checks and rebuilds random logs, with edits, deletions and replaced slots. */
@Tag("system")
class TableRebuildTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void checkAcceptsAWritingReplicaAndARebuildSurvivesPowerCuts(long seed) {
    StorageScript script = StorageScript.after(seed, 0);
    try (LossyDisk disk = LossyDisk.mount(folder.resolve("disk"), Map.of())) {
      try (ReplicaStorage storage = StorageScript.open(disk)) {
        while (script.steps() < 120) {
          script.next().writeTo(storage);
          StateCheck check = storage.newCheck();
          while (check.step()) {}
        }
      }
      int before = disk.moment();
      assertRebuilds(disk, script);

      Random random = new Random(seed);
      for (int cut = 0; cut < 6; cut++) {
        int at = before + random.nextInt(disk.moment() - before);
        try (LossyDisk left =
            LossyDisk.mount(folder.resolve("cut" + cut), disk.leftAt(at, random))) {
          assertRebuilds(left, script);
        }
      }
    }
  }

  private static void assertRebuilds(LossyDisk disk, StorageScript script) {
    try (ReplicaStorage storage = TableRebuild.run(StorageScript.file(disk), OptionalInt.empty())) {
      assertThat(StorageScript.Contents.of(storage)).isEqualTo(script.contents());
    }
  }
}
