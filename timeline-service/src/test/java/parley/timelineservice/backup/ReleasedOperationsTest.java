package parley.timelineservice.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.host.Restriction;
import parley.testing.Release;
import parley.testing.Sampled;
import parley.timelineservice.backup.saving.BackedUpHost;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.store.ReleasedDataTest;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.StoreDescription;
import parley.timelineservice.testing.CommandRun;

/** Operators keep their backups and settings when they upgrade from any release. */
class ReleasedOperationsTest {

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  @Sampled
  void backupIsRestoredWhole(Release release) throws Exception {
    release.unpack(folder);
    Files.writeString(folder.resolve("zoo.cfg"), "server.1=127.30.0.1:2888:3888\n");
    Path data = folder.resolve("restored");
    CommandRun run =
        CommandRun.of(
            BackupMain.commandLine(),
            "restore",
            "--keep-sign-ins",
            "--conf=" + folder,
            "--data=" + data,
            "--host=1",
            folder.resolve("backup").toString());
    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(run.out()).doesNotContain("lost");

    HostFolder host = HostFolder.of(data, 1);
    try (ReplicaStorage storage =
        ReplicaStorage.open(host.timeline(), host.acknowledged(), () -> 0)) {
      assertThat(storage.durableState().backup()).isNotZero();
      assertThat(StoreDescription.ofTimeline(storage)).isEqualTo(release.lines("timeline.txt"));
    }
    assertThat(StoreDescription.ofSql(host.timeline()))
        .isEqualTo(ReleasedDataTest.expectedSql(release));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  @Tag("exhaustive")
  void backupIsRestoredWithoutAnybodysAccess(Release release) throws Exception {
    release.unpack(folder);
    Path machine = folder.resolve("machine");
    CommandRun run =
        BackedUpHost.restore(
            machine, folder.resolve("backup"), "--readers=members", "--joiners=invited");
    assertThat(run.exitCode()).as("%s", run).isZero();

    Path timeline = HostFolder.of(machine.resolve("data"), 1).timeline();
    try (ReplicaStorage storage = ReplicaStorage.open(timeline, () -> 0)) {
      Community community = storage.timeline().community();
      assertThat(Restriction.of(community.settings().values())).isEqualTo(Restriction.STRICTEST);
      assertThat(IntStream.range(0, community.users().created()))
          .noneMatch(user -> community.accounts().packed(user).hasTokens());
    }
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void allSettingsAreKnown(Release release, @TempDir Path conf) throws Exception {
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
    release.copy("parley.conf", conf);
    assertThatCode(() -> ClusterConfig.load(conf)).doesNotThrowAnyException();
  }
}
