package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.tables.DatabaseFile;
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

  @Test
  void usersWhoAreReadInSeveralPartsPassTheCheckAndAreRebuilt() {
    long stateHash;
    try (TestReplica replica = new TestReplica(folder)) {
      for (int first = 0; first < 2_100; first += 100) {
        replica.commitProven(
            IntStream.range(first, first + 100)
                .mapToObj(id -> "user" + id)
                .<Command>flatMap(name ->
                    Stream.of(
                        new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1),
                        new Command.Follow(name, "user0"),
                        new Command.Follow("user0", name)))
                .toArray(Command[]::new));
      }
      replica.store();
      assertThat(replica.timeline.community().users().id("user2099")).isEqualTo(2_099);
      StateCheck check = replica.storage.newCheck();
      while (check.step()) {}
      stateHash = replica.timeline.stateHash();
    }
    try (ReplicaStorage storage = TableRebuild.run(new DatabaseFile(folder), OptionalInt.empty())) {
      assertThat(storage.timeline().stateHash()).isEqualTo(stateHash);
    }
  }

  private static void assertRebuilds(LossyDisk disk, StorageScript script) {
    try (ReplicaStorage storage = TableRebuild.run(StorageScript.file(disk), OptionalInt.empty())) {
      assertThat(StorageScript.Contents.of(storage)).isEqualTo(script.contents());
    }
  }
}
