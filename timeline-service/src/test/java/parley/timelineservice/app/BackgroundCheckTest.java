package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.log.Command;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.tables.StateCheck;

/** Checks tables that take two steps. The first ends within table {@code accounts}. */
class BackgroundCheckTest {
  private static final int USERS = 6_000;

  private HostFolder host;
  private TestReplica replica;

  @BeforeEach
  void createAccounts(@TempDir Path folder) {
    host = HostFolder.of(folder, 1);
    replica = new TestReplica(host.timeline());
    storeForEvery(1, name -> new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1));
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void writesBetweenStepsNeitherWaitNorLookLikeDamage() {
    StateCheck check = replica.storage.newCheck();
    check.step();
    assertThat(check.holdsSnapshot()).isTrue();

    long before = replica.timeline.appliedIndex();
    for (int round = 0; round < 10; round++) {
      storeForEvery(20, name -> new Command.SetPassword(name, "other"));
    }
    storeForEvery(20, name -> new Command.Follow(name, "user1"));
    assertThat(replica.timeline.appliedIndex()).isEqualTo(before + 11 * USERS / 20);

    while (check.step()) {
      assertThat(check.holdsSnapshot()).isFalse();
    }
  }

  @Test
  void restIsPostponedUntilTheSnapshotIsClosed() throws IOException {
    StorageRepair repair =
        new StorageRepair(host, OptionalInt.of(1), () -> false, () -> 1, vacant -> {});
    BackgroundCheck check =
        new BackgroundCheck(replica.storage::newCheck, repair, () -> false, Assertions::fail);
    for (long rest : new long[] {9, 90 + 99, 99}) {
      check.step();
      assertThat(check.restNanos(1)).isEqualTo(rest);
    }
  }

  private void storeForEvery(int nth, Function<String, Command> command) {
    replica.commitProven(
        IntStream.range(0, USERS / nth)
            .mapToObj(i -> command.apply("user" + i * nth))
            .toArray(Command[]::new));
    replica.store();
  }
}
