package parley.timelineservice.backup.restoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.common.config.ClosedMarker;
import parley.common.config.HostFolder;
import parley.common.host.BackupCopy;
import parley.common.host.BackupLag;
import parley.common.host.FileTrees;
import parley.common.host.RestoreReceipt;
import parley.common.host.Restriction;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.store.BackupHeader;
import parley.testing.Sampled;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.saving.BackedUpHost;
import parley.timelineservice.query.RestoreQuery;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.testing.CommandRun;
import parley.timelineservice.testing.TestLog;

/** No way to restore gives anybody access back. */
@Tag("exhaustive")
class RestoredAccessTest {
  private static final Deed OPERATOR = new Deed(Deed.host(1), 0);
  private static final String ENDED = "All sign-ins, tokens and webhooks have ended";
  private static final String KEPT = "Sign-ins, tokens and webhooks are kept";
  private static final List<TokenRights> KINDS =
      List.of(
          TokenRights.WHOLE,
          TokenRights.CALENDAR,
          TokenRights.of(List.of(TokenScope.WRITE_ACCOUNTS)),
          TokenRights.ofScript(TokenScope.WRITE_ACCOUNTS));

  @TempDir Path root;
  private Path old;
  private Path fresh;
  private BackedUpHost host;
  private boolean runs = true;
  private int signIns;

  @BeforeEach
  void backUpAnOpenCommunity() throws IOException {
    old = root.resolve("old");
    fresh = root.resolve("new");
    host = new BackedUpHost(old, 0xA);
    KINDS.forEach(rights -> host.replica.commitProven(signIn("ann", rights)));
    host.backUpNextDay();
    host.post("in an increment");
    host.poll();
  }

  @AfterEach
  void stop() {
    if (runs) {
      runs = false;
      host.close();
    }
  }

  private Command signIn(String user, TokenRights rights) {
    ByteString digest = ByteString.copyFrom(Hashing.sha256().hashInt(signIns++).asBytes());
    return new Command.AddToken(
        user,
        new Command.Token(digest, "phone", 0, Long.MAX_VALUE, ByteString.EMPTY, false, rights));
  }

  private void restrict(boolean closed, Joiners joiners) {
    long current = host.replica.timeline.community().settings().current().index();
    host.replica.commit(
        OPERATOR, new Command.SetCommunity(CommunitySettings.OPEN.with(closed, joiners), current));
  }

  private static ClosedMarker marker(Path machine) {
    return ClosedMarker.of(machine.resolve("conf"), 1);
  }

  private static String restore(Path machine, Object... arguments) throws IOException {
    CommandRun run = BackedUpHost.restore(machine, arguments);
    assertThat(run.exitCode()).as("%s", run).isZero();
    return run.out();
  }

  private static HostFolder folder(Path machine) {
    return HostFolder.of(machine.resolve("data"), 1);
  }

  private static <T> T read(Path machine, Function<ReplicaStorage, T> what) {
    try (ReplicaStorage storage = ReplicaStorage.open(folder(machine).timeline(), () -> 0)) {
      return what.apply(storage);
    }
  }

  private static int tokens(Path machine) {
    return read(
        machine,
        storage -> {
          Community community = storage.timeline().community();
          return IntStream.range(0, community.users().created())
              .map(user -> community.accounts().of(user).tokens().size())
              .sum();
        });
  }

  private static Restriction restriction(Path machine) {
    return read(machine, it -> Restriction.of(it.timeline().community().settings().values()));
  }

  private static long id(Path machine) {
    return read(machine, storage -> storage.durableState().backup());
  }

  private static long hash(Path machine) {
    return read(machine, storage -> storage.timeline().stateHash());
  }

  @Test
  @Sampled
  void fileFromBeforeASignOutAndTheClosingUndoesNeither() throws IOException {
    Restriction.STRICTEST.writeTo(marker(fresh));

    assertThat(restore(fresh, host.newest().file()))
        .contains(
            "; closed, 1 member",
            "stays restricted",
            "--review-members",
            ENDED,
            "Later changes of passwords");

    assertThat(tokens(fresh)).isZero();
    assertThat(restriction(fresh)).isEqualTo(Restriction.STRICTEST);
    var receipt = RestoreReceipt.read(folder(fresh).timeline());
    var status =
        read(
            fresh,
            it ->
                RestoreQuery.of(it.timeline().community().settings().lastRestore(), receipt, 0xB));
    assertThat(status.orElseThrow().getSignOut().getFinished()).isTrue();
  }

  @Test
  void usersOfEveryStandingAreSignedOutInSeveralSlots() throws IOException {
    List<String> names = IntStream.range(0, 700).mapToObj(number -> "user" + number).toList();
    host.replica.commitProven(
        names.stream()
            .flatMap(
                name -> Stream.of(new Command.CreateUser(name), signIn(name, TokenRights.WHOLE)))
            .toArray(Command[]::new));
    restrict(false, Joiners.APPROVED);
    host.replica.commitProven(
        new Command.CreateUser("waiting"), signIn("waiting", TokenRights.WHOLE));
    host.replica.commitProven(
        new Command.SetPassword("user1", "hash"), signIn("user1", TokenRights.WHOLE));
    host.replica.commit(OPERATOR, new Command.SetStanding("user1", Standing.SUSPENDED));
    host.replica.commitProven(new Command.RemoveUser("user2"));
    host.backUpNextDay();

    assertThat(restore(old.resolve("kept"), host.newest().file(), "--keep-sign-ins"))
        .contains(KEPT);
    assertThat(tokens(old.resolve("kept"))).isEqualTo(KINDS.size() + 699);
    restore(fresh, host.newest().file());
    assertThat(tokens(fresh)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    // What was saved, the marker, and the result.
    "false, ANYBODY,  --joiners invited,                    false, INVITED",
    "false, INVITED,  --readers members --joiners approved, true,  INVITED",
    "true,  APPROVED, --joiners invited,                    true,  INVITED",
    "false, ANYBODY,  '',                                   true,  APPROVED",
  })
  void eachSettingKeepsItsStricterValue(
      boolean wasClosed, Joiners joined, String marked, boolean closed, Joiners joiners)
      throws IOException {
    restrict(wasClosed, joined);
    host.backUpNextDay();
    marker(fresh).create();
    Files.writeString(marker(fresh).path(), marked);

    restore(fresh, host.newest().file());

    assertThat(restriction(fresh)).isEqualTo(new Restriction(closed, joiners));
  }

  @Test
  void hostsFormAClusterOnlyIfTheyHaveAppendedTheSame() throws IOException {
    Path file = host.newest().file();
    Path marked = root.resolve("marked");
    Restriction.STRICTEST.writeTo(marker(marked));
    restore(marked, file);

    restore(fresh, file);
    assertThat(id(fresh)).as("without the marker").isNotEqualTo(id(marked));
    restore(fresh, file, "--readers=members", "--joiners=invited", "--keep-sign-ins");
    assertThat(id(fresh)).as("with the sign-ins").isNotEqualTo(id(marked));
    restore(fresh, file, "--readers=members", "--joiners=invited");
    assertThat(id(fresh)).isEqualTo(id(marked));
    assertThat(hash(fresh)).isEqualTo(hash(marked));
  }

  @Test
  void newMachineNeedsNoMarkerForABackupThatIsClosed() throws IOException {
    restrict(true, Joiners.INVITED);
    host.backUpNextDay();
    Path marked = root.resolve("marked");
    Restriction.STRICTEST.writeTo(marker(marked));

    assertThat(restore(marked, host.newest().file())).doesNotContain("stays restricted");
    restore(fresh, host.newest().file());

    assertThat(id(fresh)).isEqualTo(id(marked));
  }

  @Test
  void earlierStateOfAFolderStaysAsClosedAsItsNewest() throws IOException {
    String until = "--until=" + Instant.ofEpochMilli(host.nowMs + 60_000);
    restrict(true, Joiners.APPROVED);
    host.poll();

    assertThat(restore(fresh, host.folder(), until, "--to-file", root.resolve("state")))
        .contains("on every host with --readers members --joiners approved");
    assertThat(restore(fresh, host.folder(), until)).contains("1 increment", ENDED);
    assertThat(restriction(fresh)).isEqualTo(new Restriction(true, Joiners.APPROVED));
  }

  @ParameterizedTest
  @CsvSource({
    "newest, true",
    "host's folder is lost, true",
    "--end-sign-ins, false",
    "--until, false",
    "--partial, false",
    "increments are off, false",
    "increments fail, false",
    "backups are off, false",
  })
  void ownFolderKeepsSignInsOnlyInItsNewestContinuousState(String situation, boolean keeps)
      throws IOException {
    String until = "--until=" + Instant.ofEpochMilli(host.nowMs + 60_000);
    host.post("in the last increment");
    host.poll();
    stop();
    Path settings = old.resolve("conf/parley.conf");
    switch (situation) {
      case "host's folder is lost" -> FileTrees.delete(folder(old).path());
      case "--partial" -> Files.delete(host.newest().increment(2));
      case "increments are off" -> Files.writeString(settings, "backup.increment.seconds=0");
      case "increments fail" -> host.progress.warn(BackupLag.INCREMENTS, "the disk is full");
      case "backups are off" -> Files.writeString(settings, "backup.folder=none");
      default -> {}
    }
    String option =
        situation.startsWith("--")
            ? situation.replace("--until", until)
            : "--history=" + BackupCopy.historyName(0xA);

    assertThat(restore(old, host.folder(), option)).contains(keeps ? KEPT : ENDED);
    assertThat(tokens(old)).isEqualTo(keeps ? KINDS.size() : 0);
  }

  @Test
  void anotherFolderIsContinuousOnlyAsADestinationsCopy() throws IOException {
    assertThat(restore(fresh, host.folder())).contains(ENDED);

    long slot = host.replica.timeline.appliedSlot();
    new BackupCopy(BackupCopy.historyName(0xA), 1, 0, slot, 0, 1, 0, host.nowMs, "", 2)
        .write(host.folder().getParent());
    assertThat(restore(fresh, host.folder())).contains(KEPT);
    assertThat(tokens(fresh)).isEqualTo(KINDS.size());
  }

  @Test
  void recoverSignsOutAsTheOtherHostsRestoreDoes() throws IOException {
    Path survivor = root.resolve("survivor");
    Files.createDirectories(folder(survivor).path());
    var token = new Entry(7, 4, true, signIn("ann", TokenRights.WHOLE));
    TestLog.write(
        folder(survivor).timeline(),
        Stream.concat(TestLog.BATCHES.stream(), Stream.of(List.of(token))).toList());
    Restriction.STRICTEST.writeTo(marker(old));
    Path file = root.resolve("left");

    CommandRun run =
        BackedUpHost.run(
            "recover",
            "--yes",
            "--host=1",
            "--conf=" + old.resolve("conf"),
            "--data=" + survivor.resolve("data"),
            file);

    assertThat(run.out())
        .contains(ENDED, "left --readers members --joiners invited on every other host");
    assertThat(tokens(survivor)).isZero();
    int format = read(survivor, storage -> storage.timeline().format());
    assertThat(format).isEqualTo(EntryCodec.FLOOR_FORMAT);
    restore(fresh, file, "--readers", "members", "--joiners", "invited");
    assertThat(id(fresh)).isEqualTo(id(survivor));
    assertThat(hash(fresh)).isEqualTo(hash(survivor));
    restore(fresh, file, "--keep-sign-ins");
    assertThat(tokens(fresh)).isOne();
  }

  @Test
  void backupOfARestoredCommunityIsSignedOutAgain() throws IOException {
    restore(fresh, host.newest().file(), "--keep-sign-ins", "--joiners=approved");
    Path file = root.resolve("second");
    try (ReplicaStorage storage = ReplicaStorage.open(folder(fresh).timeline(), () -> 0)) {
      new BackupFile(file)
          .write(
              BackupHeader.newBuilder().setId(5).build(),
              to -> RecoverCommand.copy(storage, storage.timeline().appliedSlot(), List.of(), to));
    }

    restore(fresh, file);

    assertThat(tokens(fresh)).isZero();
  }
}
