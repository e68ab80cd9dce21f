package parley.timelineservice.backup.restoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.log.EntryCodec;
import parley.timelineservice.backup.BackupMain;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Lineage;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.testing.CommandRun;
import parley.timelineservice.testing.TalkLog;
import parley.timelineservice.testing.TestLog;

class GrowDataCommandTest {
  @TempDir Path data;

  @Test
  void foundersKeepTheWholeLogItsSecretsAndItsHistory() {
    HostFolder single = HostFolder.of(data, 1);
    try (ReplicaStorage storage = ReplicaStorage.open(single.timeline(), () -> 11)) {
      storage.write(List.of(new Write.Formed(Map.of(1, 11L))), List.of());
      int slot = 0;
      for (var entries : TalkLog.batches()) {
        Batch batch = new Batch(entries.size(), EntryCodec.encode(entries));
        storage.write(
            List.of(new Write.Accepted(slot + 1, new Epoch(1, 1, 11), batch, slot)), List.of());
        slot++;
      }
    }
    Path log = data.resolve("log");
    assertThat(errors("export", single.path(), log)).isEmpty();

    Map<Integer, Long> founders = new TreeMap<>();
    for (int host = 1; host <= 3; host++) {
      Path target = data.resolve("grown" + host);
      assertThat(errors("import", data, host, log, target)).isEmpty();
      try (ReplicaStorage storage = ReplicaStorage.open(target, () -> 0)) {
        TalkLog.assertIsIn(storage.reads().community(), TalkLog.ACCESS_TOKEN);
        assertThat(storage.durableState().committedSlot()).isEqualTo(TalkLog.batches().size());
        founders.put(host, storage.durableState().incarnation());
      }
    }
    assertThat(Lineage.history(founders)).isEqualTo(Lineage.history(Map.of(1, 11L)));
  }

  @Test
  void oneHostOfThreeIsRefused() {
    HostFolder host = HostFolder.of(data, 1);
    TestLog.write(host.timeline(), TestLog.BATCHES);
    assertThat(errors("export", host.path(), data.resolve("log")))
        .contains("not the data of a single host");
  }

  private static String errors(Object... arguments) {
    Stream<String> words =
        Stream.concat(Stream.of("grow-data"), Stream.of(arguments).map(Object::toString));
    return CommandRun.of(BackupMain.commandLine(), words.toArray(String[]::new)).err();
  }
}
