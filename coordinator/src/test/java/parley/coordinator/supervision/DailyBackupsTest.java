package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.BackupSettings;
import parley.common.config.Secret;
import parley.common.host.BackupControl;
import parley.common.host.BackupState;
import parley.common.host.UpgradeBackup;
import parley.coordinator.supervision.ClusterLock.Claim;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;

class DailyBackupsTest {
  private static final List<String> ALL = List.of("parley", "copy", "prune");

  @TempDir Path data;
  private HostArguments host;
  private DailyBackups backups;
  private long nowMs = 1_893_456_000_000L;
  private String command = "copy . && prune";
  private String folder = "backups";
  private String failing = "";
  private final CompletableFuture<Void> preempted = new CompletableFuture<>();
  private Path newest;
  private int made;
  private Result failure = new Result(Outcome.POSTPONED, "");

  @BeforeEach
  void restart() throws IOException {
    host = new HostArguments(data, 1, data);
    host.folder().create();
    backups =
        new DailyBackups(
            Path.of("parley"),
            host,
            new BackupSettings(folder, 7, new Secret(command), 120, new Secret(""), true),
            () -> nowMs);
  }

  @Test
  void backupIsMadeAtOnceAndThenDailyAcrossRestarts() throws Exception {
    assertThat(runAfter(0)).isEqualTo(ALL);
    restart();
    assertThat(runAfter(23)).isEmpty();
    assertThat(runAfter(1)).isEqualTo(ALL);
  }

  @Test
  void upgradeWaitsUntilAnEarlyBackupSucceeds() throws Exception {
    runAfter(0);
    UpgradeBackup upgrade = new UpgradeBackup(host.folder().path());
    upgrade.request();
    failing = "parley";
    assertThat(runAfter(1)).containsExactly("parley");
    assertThat(upgrade.isRequested()).isTrue();

    failing = "";
    assertThat(runAfter(1)).isEqualTo(ALL);
    assertThat(upgrade.isRequested()).isFalse();
    assertThat(runAfter(1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {-100_000, 100_000})
  void clockJumpCausesOneBackupAndDelaysNone(int hours) throws Exception {
    runAfter(0);
    assertThat(runAfter(hours)).isEqualTo(ALL);
    assertThat(runAfter(23)).isEmpty();
    assertThat(problem()).isEmpty();
    assertThat(runAfter(1)).isEqualTo(ALL);
  }

  @Test
  void restartRepeatsOnlyTheInterruptedStep() throws Exception {
    failing = "parley";
    assertThat(runAfter(0)).containsExactly("parley");
    restart();
    failing = "copy";
    assertThat(runAfter(0)).containsExactly("parley", "copy");
    restart();
    failing = "";
    assertThat(runAfter(0)).containsExactly("copy", "prune");
  }

  @Test
  void hangingCommandIsReportedWithoutItsOutputAndStopsNoLocalBackup() throws Exception {
    runAfter(0);
    failing = "copy";
    failure = new Result(Outcome.TIMED_OUT, "password");
    runAfter(24);
    runAfter(4);
    assertThat(problem()).isEmpty();
    runAfter(4);
    assertThat(problem())
        .startsWith("backups fail: backup.command was killed after 4 hours")
        .doesNotContain("password");
    assertThat(runAfter(16)).containsExactly("parley", "copy");
    assertThat(problem()).startsWith("no complete backup for 48 hours: backup.command");
    failing = "";
    runAfter(1);
    assertThat(problem()).isEmpty();
  }

  @Test
  void backupsThatNeverSucceedBecomeOverdueDespiteRestarts() throws Exception {
    failing = "parley";
    failure = new Result(Outcome.FAILED, "written\nparley: no room");
    for (int i = 0; i < 3; i++) {
      runAfter(13);
    }
    restart();
    assertThat(problem()).isEqualTo("no complete backup for 39 hours: no room");
  }

  @Test
  void incrementsThatLackAFullBackupGetOneAtOnce() throws Exception {
    runAfter(0);
    new BackupControl(host.folder().path()).startOver();
    assertThat(runAfter(0)).isEqualTo(ALL);
    assertThat(runAfter(1)).isEmpty();
  }

  @Test
  void onlyTheBackupIsLimitedByProgressAndOnlyTheCommandStopsIncrements() throws Exception {
    BackupControl control = new BackupControl(host.folder().path());
    backups.attempt(
        (program, limit) -> {
          String name = program.command().get(0);
          assertThat(limit.renews()).isEqualTo(name.equals("parley"));
          if (limit.renews()) {
            control.lock().close();
          } else {
            assertThatThrownBy(control::lock).isInstanceOf(OverlappingFileLockException.class);
          }
          return succeed(name);
        },
        preempted);
    control.lock().close();
  }

  @Test
  void newCommandRunsWithoutAnExtraBackup() throws Exception {
    runAfter(0);
    command = "other";
    restart();
    assertThat(runAfter(5)).containsExactly("other");
    assertThat(runAfter(18)).isEmpty();
    assertThat(runAfter(1)).containsExactly("parley", "other");
  }

  @Test
  void newFolderOrCorruptStateCausesABackup() throws Exception {
    runAfter(0);
    folder = "elsewhere";
    restart();
    assertThat(runAfter(0)).isEqualTo(ALL);
    Files.writeString(host.folder().path().resolve("backup.state"), "days=");
    restart();
    assertThat(runAfter(0)).isEqualTo(ALL);
  }

  @Test
  void deletedBackupIsNoLongerReportedAndIsReplaced() throws Exception {
    runAfter(0);
    Files.delete(newest);
    assertThat(runAfter(1)).isEqualTo(ALL);

    Files.delete(newest);
    Files.delete(newest.getParent());
    restart();
    failing = "parley";
    runAfter(1);
    assertThat(BackupState.read(host.folder().path()).orElseThrow().completeMs()).isZero();
    failing = "";
    assertThat(runAfter(0)).isEqualTo(ALL);
    assertThat(runAfter(1)).isEmpty();
  }

  @Test
  void commandThatMovesBackupsAwayCausesNoFurtherOne() throws Exception {
    command = "move";
    restart();
    assertThat(runAfter(0)).containsExactly("parley", "move");
    assertThat(runAfter(1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"parley", "copy"})
  void preemptionRaisesNoAlarmUntilBackupsAreOverdue(String program) throws Exception {
    failing = program;
    preempted.complete(null);
    for (int i = 0; i < 5; i++) {
      assertThat(runAfter(1)).contains(program);
    }
    assertThat(problem()).isEmpty();
    runAfter(32);
    assertThat(problem()).startsWith("no complete backup for 37 hours");
  }

  @Test
  void yieldsToConversionsThreeTimesForEachBackup() throws Exception {
    failing = "copy";
    preempted.complete(null);
    for (int i = 0; i < 3; i++) {
      assertThat(backups.nextClaim()).isEqualTo(Claim.YIELDING);
      runAfter(0);
    }
    assertThat(backups.nextClaim()).isEqualTo(Claim.IN_TURN);

    failing = "";
    runAfter(0);
    assertThat(backups.nextClaim()).isEqualTo(Claim.YIELDING);
  }

  @Test
  void queuesAfterAnHourOfPollingForTheLock() {
    assertThat(Stream.generate(backups::nextClaim).limit(720)).containsOnly(Claim.YIELDING);
    assertThat(backups.nextClaim()).isEqualTo(Claim.IN_TURN);
  }

  /** Advances the clock, and returns the programs that then run. */
  private List<String> runAfter(int hours) throws Exception {
    nowMs += TimeUnit.HOURS.toMillis(hours);
    List<String> started = new ArrayList<>();
    if (backups.hasWork()) {
      backups.attempt(
          (program, limit) -> {
            String name = program.command().get(0);
            started.add(name);
            return name.equals(failing) ? failure : succeed(name);
          },
          preempted);
    }
    return started;
  }

  private Result succeed(String program) throws IOException {
    if (program.equals("parley")) {
      Path own = Files.createDirectories(data.resolve(folder).resolve("host1"));
      newest = Files.createFile(own.resolve("%06d-2030-01-01.backup".formatted(++made)));
    } else if (program.equals("move")) {
      Files.delete(newest);
    }
    return new Result(Outcome.SUCCEEDED, "");
  }

  private String problem() throws IOException {
    return BackupState.read(host.folder().path()).orElseThrow().problem(nowMs).orElse("");
  }
}
