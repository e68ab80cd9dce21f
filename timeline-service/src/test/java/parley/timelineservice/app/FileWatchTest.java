package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.RepairNotes;
import parley.coordinator.supervision.StartFailure;
import parley.testing.Sampled;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.tables.DatabaseFile;

/** A host whose files vanish under it keeps its process, and saves all that it has acknowledged. */
@Tag("exhaustive")
class FileWatchTest {

  private static final long INCARNATION = 7;

  enum Loss {
    ONE_FILE_DELETED,
    ONE_FILE_REPLACED,
    FOLDER_DELETED,
    FOLDER_MOVED,
    HOST_FOLDER_DELETED,
    HOST_FOLDER_MOVED
  }

  @TempDir Path data;

  private final List<String> halts = new ArrayList<>();
  private final List<String> suspensions = new ArrayList<>();
  private HostFolder host;
  private ReplicaStorage storage;
  private FileWatch watch;
  private boolean othersVote;
  private long slots;

  @BeforeEach
  void createHostFolder() throws IOException {
    host = HostFolder.of(data, 1);
    host.create();
  }

  @AfterEach
  void closeStorage() {
    storage.close();
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void singleHostContinuesWithEveryAcknowledgedSlot(Loss loss) throws Exception {
    OperatorKey key = OperatorKey.renew(host, "127.0.0.1:3055");
    start(Optional.empty());
    lose(loss);
    accept();
    watch.halt("A check has failed", null);
    look(3 * FileWatch.LOOKS_PER_ATTEMPT);

    assertThat(halts).isEmpty();
    assertThat(status()).contains("accepts no writes", "has saved them in " + host.rescued());
    assertThat(OperatorKey.read(host)).isEqualTo(key);
    storage.close();
    assertThatThrownBy(() -> new RescuedCopy(host).admit(() -> false))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("chown --reference=%s %s", host.path(), host.timeline())
        .hasMessageContaining("mv %s/* %s", host.rescued(), host.timeline());

    Files.createDirectories(host.timeline());
    for (Path file : MoreFiles.listFiles(host.rescued())) {
      Files.move(
          file, host.timeline().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
    DurableState state = restart();
    assertThat(state.incarnation()).isEqualTo(INCARNATION);
    assertThat(state.tail()).hasSize(2);
  }

  @Test
  void linkedFolderIsNoLossEvenIfItsTargetIsRenamed() throws Exception {
    Path disk = Files.createDirectory(data.resolve("disk"));
    Files.createSymbolicLink(host.timeline(), disk);
    start(Optional.empty());
    Files.delete(host.timeline());
    Files.createSymbolicLink(host.timeline(), Files.move(disk, data.resolve("renamed")));
    look(1);
    watch.halt("The disk is full", null);

    assertThat(suspensions).isEmpty();
    assertThat(halts).containsExactly("The disk is full");
  }

  @Test
  void hostRejoinsOnlyWithItsCopySavedAndWhileTheOthersVote() throws Exception {
    start(Optional.of(() -> othersVote));
    lose(Loss.FOLDER_DELETED);
    Files.createFile(host.rescued());
    othersVote = true;
    look(2 * FileWatch.LOOKS_PER_ATTEMPT);
    assertThat(status()).contains("Do not stop it: it cannot save them");
    Files.delete(host.rescued());
    othersVote = false;
    look(2 * FileWatch.LOOKS_PER_ATTEMPT);
    assertThat(status()).contains("rejoins as soon as all other hosts vote");
    assertThat(halts).isEmpty();

    othersVote = true;
    look(FileWatch.LOOKS_PER_ATTEMPT);
    assertThat(halts).hasSize(1);
    storage.close();
    DurableState state = restart();
    assertThat(state.lostData()).isTrue();
    assertThat(state.incarnation()).isNotEqualTo(INCARNATION);
    assertThat(host.rescued()).doesNotExist();
    assertThat(host.timeline().resolve("timeline.mv.db.damaged")).isNotEmptyFile();
    assertThat(new RepairNotes(host.timeline()).repairs()).isOne();
  }

  @Test
  void othersGetTimeToNoticeTheSameLoss() throws Exception {
    start(Optional.of(() -> true));
    lose(Loss.FOLDER_DELETED);
    look(FileWatch.LOOKS_PER_ATTEMPT);
    assertThat(halts).isEmpty();
  }

  @Test
  void deletedCopyIsSavedAgain() throws Exception {
    start(Optional.empty());
    lose(Loss.FOLDER_DELETED);
    look(1);
    lose(Loss.HOST_FOLDER_DELETED);
    look(FileWatch.LOOKS_PER_ATTEMPT);
    assertThat(new RescuedCopy(host).isComplete()).isTrue();
  }

  @Test
  void runFolderIsCreatedAgainAfterTheCopyIsSaved() throws Exception {
    start(Optional.empty());
    lose(Loss.FOLDER_DELETED);
    look(1);
    MoreFiles.deleteRecursively(host.run());
    look(FileWatch.LOOKS_PER_ATTEMPT);
    assertThat(host.run()).isDirectory();
  }

  @Test
  void filesThatComeBackRestartTheHostWithoutTheCopy() throws Exception {
    start(Optional.empty());
    lose(Loss.FOLDER_MOVED);
    look(1);
    Files.move(data.resolve("moved"), host.timeline());
    look(1);
    assertThat(halts).singleElement().asString().contains("are back");
    assertThat(host.rescued()).doesNotExist();
  }

  @Test
  void stopBeforeTheNextLookSavesTheCopy() throws Exception {
    start(Optional.empty());
    lose(Loss.HOST_FOLDER_DELETED);
    watch.beforeStop(suspensions::add);
    assertThat(new RescuedCopy(host).isComplete()).isTrue();
  }

  @Test
  void interruptedCopyFoundsNothingAndIsNotOffered() throws Exception {
    start(Optional.empty());
    Files.createFile(Files.createDirectory(host.rescued()).resolve("incomplete"));
    assertThatThrownBy(() -> new RescuedCopy(host).admit(() -> false))
        .hasMessageContaining("holds only a part");
  }

  @Test
  void probeThatWaitsForTheLoopIsAnsweredAfterALoss() throws Exception {
    start(Optional.empty());
    CompletionStage<?> probe = watch.probe(CompletableFuture::new).turn();
    assertThat(probe).isNotDone();
    lose(Loss.ONE_FILE_DELETED);
    look(1);
    assertThat(probe).isCompleted();
  }

  private void start(Optional<BooleanSupplier> others) throws IOException {
    storage = ReplicaStorage.open(host.timeline(), host.acknowledged(), () -> INCARNATION);
    watch = new FileWatch(host, storage, others, (why, cause) -> halts.add(why));
    accept();
    look(1);
    assertThat(suspensions).isEmpty();
  }

  private DurableState restart() throws IOException, StartFailure {
    new RescuedCopy(host).admit(() -> othersVote);
    storage = ReplicaStorage.open(host.timeline(), host.acknowledged(), () -> INCARNATION + 1);
    return storage.durableState();
  }

  private void accept() {
    storage.write(
        List.of(new Write.Accepted(++slots, new Epoch(1, 1, INCARNATION), Batch.EMPTY, 0)),
        List.of());
  }

  private void lose(Loss loss) throws IOException {
    Path database = new DatabaseFile(host.timeline()).path();
    switch (loss) {
      case ONE_FILE_DELETED -> Files.delete(host.timeline().resolve("timeline.log1"));
      case ONE_FILE_REPLACED ->
          Files.move(
              Files.createFile(data.resolve("other")),
              database,
              StandardCopyOption.REPLACE_EXISTING);
      case FOLDER_DELETED -> MoreFiles.deleteRecursively(host.timeline());
      case FOLDER_MOVED -> Files.move(host.timeline(), data.resolve("moved"));
      case HOST_FOLDER_DELETED -> MoreFiles.deleteRecursively(host.path());
      case HOST_FOLDER_MOVED -> Files.move(host.path(), data.resolve("moved"));
    }
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      watch.look(suspensions::add);
    }
  }

  private String status() {
    return suspensions.get(suspensions.size() - 1);
  }
}
