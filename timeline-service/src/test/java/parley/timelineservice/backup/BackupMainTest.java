package parley.timelineservice.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.host.HostSettings;
import parley.common.host.PictureFolder;
import parley.common.tls.ClusterKey;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Picture;
import parley.proto.store.BackupHeader;
import parley.proto.store.Clip;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.LogSlots;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StatusUpdate;
import parley.testing.Sampled;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.PictureCopy;
import parley.timelineservice.backup.restoring.HostData;
import parley.timelineservice.backup.restoring.RestoredAccess;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.state.Script;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.testing.CommandRun;
import parley.timelineservice.testing.TestLog;

/** The commands as operators call them. */
@Tag("exhaustive")
class BackupMainTest {
  /** A restore raises an older log to the floor, and registers its producer. */
  private static final int SLOTS_OF_RAISE = 2;

  @TempDir Path folder;
  private Path conf;
  private Path data;
  private Path file;
  private volatile int picturesToCopy;
  private volatile String role = "primary";
  private volatile List<List<Entry>> batches = TestLog.BATCHES;

  @BeforeEach
  void configure() throws IOException {
    conf = Files.createDirectory(folder.resolve("conf"));
    data = Files.createDirectory(folder.resolve("data"));
    file = folder.resolve("backup");
    Files.writeString(
        conf.resolve("zoo.cfg"),
        """
        server.1=127.30.0.1:2888:3888
        server.2=127.30.0.2:2888:3888
        server.3=127.30.0.3:2888:3888
        """);
  }

  private static CommandRun run(String... arguments) {
    return CommandRun.of(BackupMain.commandLine(), arguments);
  }

  private CommandRun onHost(int host, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--conf=" + conf, "--data=" + data, "--host=" + host));
    return run(all.toArray(String[]::new));
  }

  private Path timeline(int host) {
    return HostFolder.of(data, host).timeline();
  }

  private DurableState stateOf(int host) {
    try (ReplicaStorage storage = ReplicaStorage.open(timeline(host), () -> 0)) {
      return storage.durableState();
    }
  }

  /** All that is left of a cluster: the last of its slots was still under way. */
  private void survivor() {
    TestLog.write(timeline(1), TestLog.BATCHES);
  }

  @Test
  void privateDataIsRestoredOnSeveralMachinesOnlyWithTheKeyAndOnlyForItsOwner() throws IOException {
    TestLog.write(timeline(1), ClosedCommunity.batches());
    assertThat(onHost(1, "recover", file.toString(), "--yes").exitCode()).isZero();
    Path zooCfg = conf.resolve("zoo.cfg");
    Files.writeString(zooCfg, Files.readString(zooCfg).replace("127.30.0.", "192.0.2."));

    CommandRun refused = onHost(2, "restore", file.toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("the backup has passwords", "parley certs").hasLineCount(1);
    assertThat(onHost(2, "restore", file.toString(), "--readers", "members").err())
        .contains("would be closed", "parley certs");
    assertThat(timeline(2)).doesNotExist();

    ClusterKey.make(conf);
    assertThat(onHost(2, "restore", file.toString()).exitCode()).isZero();
    assertThat(Files.getPosixFilePermissions(HostFolder.of(data, 2).path()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  @Sampled
  void whatIsLeftOfAClusterIsTheBeginningOfAnotherOnAllHostsIfSomebodySaysSo() throws IOException {
    survivor();
    CommandRun asked = onHost(1, "recover", file.toString());
    assertThat(asked.exitCode()).isEqualTo(1);
    assertThat(asked.err()).contains("Nothing was changed").hasLineCount(1);
    assertThat(onHost(1, "restore", file.toString()).err()).contains("host1/timeline.before-1");
    assertThat(stateOf(1).incarnation()).isEqualTo(11);

    CommandRun recovered = onHost(1, "recover", file.toString(), "--yes");
    assertThat(recovered.err()).isEmpty();
    assertThat(recovered.out())
        .contains("1 user and 2 posts, up to index 3; open to everybody", "The last 1 of 3 slots");
    CommandRun restored = onHost(2, "restore", file.toString());
    assertThat(restored.err()).isEmpty();

    DurableState one = stateOf(1);
    DurableState two = stateOf(2);
    assertThat(one.committedSlot()).isEqualTo(3 + SLOTS_OF_RAISE).isEqualTo(two.committedSlot());
    assertThat(one.backup()).isNotZero().isEqualTo(two.backup());
    assertThat(one.incarnation()).isNotIn(11L, two.incarnation());
    assertThat(one.voter()).isFalse();
    assertThat(one.founders()).isEmpty();
    assertThat(data.resolve("host1/timeline.before-1")).isNotEmptyDirectory();
  }

  @Test
  void survivingObserverIsSavedWithAWarningAndKeepsItsData() throws IOException {
    Files.writeString(
        conf.resolve("zoo.cfg"),
        "server.4=127.30.0.4:2888:3888:observer\n",
        StandardOpenOption.APPEND);
    ReplicaStorage.open(timeline(4), () -> 44).close();
    assertThat(onHost(4, "recover", file.toString()).err()).contains("has copied nothing yet");
    assertThat(file).doesNotExist();

    try (ReplicaStorage storage = ReplicaStorage.open(timeline(4), () -> 44)) {
      for (int slot = 1; slot <= batches.size(); slot++) {
        List<Entry> entries = batches.get(slot - 1);
        Batch batch = new Batch(entries.size(), EntryCodec.encode(entries));
        storage.write(List.of(new Write.Copied(slot, new Epoch(1, 1, 11), batch)), List.of());
      }
    }
    CommandRun saved = onHost(4, "recover", file.toString());
    assertThat(saved.exitCode()).isZero();
    assertThat(saved.err()).contains("the newest posts may be missing");
    assertThat(saved.out()).contains("on every voter");
    assertThat(stateOf(4).backup()).isZero();
    assertThat(onHost(1, "restore", file.toString()).out()).contains("1 user and 2 posts");
  }

  @Test
  void backupThatCannotBeReplayedReplacesNothing() throws IOException {
    survivor();
    LogSlots.Builder log = LogSlots.newBuilder().setUpToSlot(1);
    log.addSlotsBuilder().setSlot(1).setEpoch("1@1").setEntries(ByteString.fromHex("0a00"));
    new BackupFile(file)
        .writeAndCheck(
            BackupHeader.newBuilder().setId(1).build(),
            to -> to.onSlots(log.build()),
            BackupFile::scan);

    assertThat(onHost(1, "restore", file.toString(), "--yes").err()).contains(file + " is damaged");
    assertThat(stateOf(1).incarnation()).isEqualTo(11);
    assertThat(timeline(1).resolveSibling("timeline.unfinished")).doesNotExist();
  }

  @Test
  void closedCommunityIsRestoredAsItWas() {
    TestLog.write(timeline(1), ClosedCommunity.batches());
    onHost(1, "recover", file.toString(), "--yes");
    assertThat(onHost(2, "restore", file.toString()).out())
        .contains("; closed, 5 members, 1 suspended");
    MemoryTimeline before = new MemoryTimeline();
    ClosedCommunity.batches().forEach(before::apply);
    try (ReplicaStorage restored = ReplicaStorage.open(timeline(2), () -> 0)) {
      assertThat(Graphs.community(restored.reads().community()))
          .isEqualTo(Graphs.community(before.reads().community()));
    }
  }

  @Test
  void picturesThatOnlyLostHostsHadAreCounted() throws IOException {
    PictureFolder pictures = new PictureFolder(HostFolder.of(data, 1).pictures());
    for (int i = 1; i < 3; i++) {
      pictures.write(PictureFolder.nameOf(picture(i)), picture(i));
    }
    TestLog.write(timeline(1), logWithPictures(3));

    CommandRun recovered = onHost(1, "recover", file.toString(), "--yes");

    assertThat(recovered.err()).isEmpty();
    assertThat(recovered.out()).contains("Missing here: 1 picture. Posts will show");
    assertThat(pictures.read(PictureFolder.nameOf(picture(1)))).isPresent();
  }

  @Test
  void restoreCountsTheFilesThatItLeavesOutAndRefusesAMissingFolder() {
    TestLog.write(timeline(1), logWithPictures(3));
    onHost(1, "recover", file.toString());

    CommandRun refused =
        onHost(1, "restore", file.toString(), "--yes", "--pictures=" + folder.resolve("typo"));
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err())
        .contains("typo is not a folder", "nothing was changed")
        .hasLineCount(1);
    assertThat(stateOf(1).incarnation()).isEqualTo(11);

    CommandRun restored = onHost(2, "restore", file.toString());
    assertThat(restored.exitCode()).isZero();
    assertThat(restored.out()).contains("Left out: 3 files", "This host lacks 3");
  }

  @Test
  void restoreCopiesOnlyThePicturesOfItsBackup() throws IOException {
    TestLog.write(timeline(1), logWithPictures(2));
    onHost(1, "recover", file.toString(), "--yes");
    PictureFolder saved = new PictureFolder(folder.resolve("pictures"));
    for (int i = 0; i < 3; i++) {
      saved.write(PictureFolder.nameOf(picture(i)), picture(i));
    }

    CommandRun restored = onHost(2, "restore", file.toString(), "--pictures=" + saved.path());

    assertThat(restored.out()).contains("host2/pictures: 2 new pictures\n");
    PictureFolder own = new PictureFolder(HostFolder.of(data, 2).pictures());
    assertThat(own.read(PictureFolder.nameOf(picture(1)))).isPresent();
    assertThat(own.read(PictureFolder.nameOf(picture(2)))).as("of a later backup").isEmpty();
  }

  private static Path damage(PictureFolder pictures, int number) throws IOException {
    String name = PictureFolder.nameOf(picture(number));
    return Files.write(pictures.path().resolve(name.substring(0, 2)).resolve(name), picture(9));
  }

  @Test
  void restoreNamesADamagedPictureAndLeavesItForTheNextBackupToReplace() throws IOException {
    TestLog.write(timeline(1), logWithPictures(3));
    onHost(1, "recover", file.toString());
    PictureFolder own = new PictureFolder(HostFolder.of(data, 1).pictures());
    for (int i = 0; i < 3; i++) {
      own.write(PictureFolder.nameOf(picture(i)), picture(i));
    }
    PictureFolder saved = new PictureFolder(folder.resolve("pictures"));
    new PictureCopy(own, saved).run();
    Path damaged = damage(saved, 1);

    assertThat(onHost(2, "restore", file.toString(), "--pictures=" + saved.path()).out())
        .contains("2 new pictures", "Not restored: " + damaged.getFileName());
    assertThat(damaged).hasBinaryContent(picture(9));

    new PictureCopy(own, saved).run();
    assertThat(damaged).hasBinaryContent(picture(1));
  }

  /** Gives host 1 more committed slots, from slot 4 on, which it has not applied. */
  private void survivorWith(byte[]... more) {
    survivor();
    try (ReplicaStorage storage = ReplicaStorage.open(timeline(1), () -> 0)) {
      List<Write> writes = new ArrayList<>(List.of(new Write.Committed(3)));
      for (byte[] batch : more) {
        writes.add(new Write.Copied(3 + writes.size(), new Epoch(1, 1, 11), new Batch(1, batch)));
      }
      storage.write(writes, List.of());
    }
  }

  private static byte[] post(long sequence) {
    return EntryCodec.encode(Script.of(7, sequence).post("ann", "later").entries());
  }

  @Test
  void logIsCutBeforeASlotThatCannotBeApplied() {
    survivorWith(post(4), new byte[] {0x0a, 0}, post(5));
    assertThatThrownBy(() -> stateOf(1))
        .hasMessageContainingAll("slot 5 (an unknown command)", "recover --before-slot 5")
        .hasFieldOrPropertyWithValue("damage", StorageFailure.Damage.NONE);
    assertThat(onHost(1, "recover", file.toString()).err()).contains("--before-slot 5");
    assertThat(onHost(1, "recover", file.toString(), "--before-slot=0").exitCode()).isEqualTo(2);
    assertThat(onHost(1, "recover", file.toString(), "--before-slot=2").err())
        .contains("has applied the slots up to 2");

    CommandRun asked = onHost(1, "recover", file.toString(), "--before-slot=5");
    assertThat(asked.out()).contains("drops slots 5 to 6", "1 Post of ann", "1 unreadable");
    assertThat(asked.err()).contains("Nothing was changed");

    assertThat(onHost(1, "recover", file.toString(), "--before-slot=5", "--yes").out())
        .contains("1 user and 3 posts");
    assertThat(stateOf(1).committedSlot()).isEqualTo(4 + SLOTS_OF_RAISE);
    assertThat(data.resolve("host1/timeline.before-1")).isNotEmptyDirectory();
  }

  @Test
  void hostThatWasCatchingUpNamesLostValuesAndRefusesACut() {
    survivorWith(EntryCodec.withoutTexts(post(4), (at, user) -> true), post(5));

    assertThat(onHost(1, "recover", file.toString(), "--before-slot=5", "--yes").err())
        .contains("later slots have erased values in force (ann: post)");
    assertThat(file).doesNotExist();
    assertThat(onHost(1, "recover", file.toString(), "--yes").out())
        .contains("  ann: post\n", "begins a new cluster");
    assertThat(onHost(2, "restore", file.toString()).out()).contains("  ann: post\n");
  }

  @Test
  void everyStartAndEveryReplayStopsAtANewerFormat() throws IOException {
    int newer = EntryCodec.FORMAT + 1;
    byte[] raise = EntryCodec.encode(List.of(new Entry(0, 0, new Command.RaiseFormat(newer))));
    survivorWith(raise, post(4));
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> stateOf(1))
          .hasMessageContaining("format %d by now, from slot 5 on", newer);
    }

    LogSlots.Builder log = LogSlots.newBuilder();
    log.addSlotsBuilder().setSlot(1).setEpoch("1@1").setEntries(ByteString.copyFrom(raise));
    new BackupFile(file)
        .writeAndCheck(
            BackupHeader.newBuilder().setId(1).build(),
            to -> to.onSlots(log.build()),
            BackupFile::scan);
    assertThat(run("verify", file.toString()).err()).contains("Use the release that wrote it");
    assertThat(onHost(2, "restore", file.toString()).err())
        .contains("Use the release that wrote it");
  }

  @Test
  void restoreCopiesAllFilesOfAClipAndNamesADamagedOne() throws IOException {
    PictureFolder saved = new PictureFolder(folder.resolve("pictures"));
    List<ByteString> files = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      saved.write(PictureFolder.nameOf(picture(i)), picture(i));
      files.add(ByteString.fromHex(PictureFolder.nameOf(picture(i))));
    }
    Clip clip = Clip.newBuilder().setPoster(files.get(1)).addChunks(files.get(2)).build();
    Script upload = Script.of(7, 4);
    upload.add(new Command.AddPicture("ann", Picture.ofClip(files.get(0), 1, 1, 1, "", clip), 0));
    TestLog.write(timeline(1), logWith(upload));
    onHost(1, "recover", file.toString(), "--yes");

    assertThat(onHost(2, "restore", file.toString(), "--pictures=" + saved.path()).out())
        .contains("host2/pictures: 3 new pictures\n");

    Path chunk = damage(saved, 2);
    assertThat(onHost(3, "restore", file.toString(), "--pictures=" + saved.path()).out())
        .contains("2 new pictures", "Not restored: " + chunk.getFileName());
  }

  @Test
  void onlyBackupsThatHaveEndedCanBeConfirmed() throws IOException {
    HostFolder host = HostFolder.of(data, 1);
    assertThat(onHost(1, "backup", "--confirm-off").err()).contains("pass the host's --data");
    host.create();
    Map<String, String> on = Map.of("backup.folder", "backups");
    Map<String, String> off = Map.of("backup.folder", "");
    new HostSettings(1, Map.of(1, off, 2, on, 3, off)).write(host.path());
    CommandRun refused = onHost(1, "backup", "--confirm-off");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("parley: host 2 may still make daily backups");

    new HostSettings(1, Map.of(1, off, 2, off, 3, off)).write(host.path());
    assertThat(onHost(1, "backup", "--confirm-off").exitCode()).isZero();
    assertThat(HostSettings.read(host.path()).expectsBackups()).isFalse();
    assertThat(onHost(1, "backup", "--confirm-off").exitCode()).as("repeated").isZero();
    assertThat(onHost(1, "backup", "--confirm-off", file.toString()).exitCode()).isEqualTo(2);
    assertThat(onHost(1, "backup").exitCode()).isEqualTo(2);
  }

  @Test
  void dailyBackupRefusesToKeepNothingOrToUseTheHostsOwnFolder() {
    assertThat(onHost(1, "daily-backup", "--days=0", folder.toString()).err())
        .contains("would keep no backup");
    survivor();
    CommandRun refused = onHost(1, "daily-backup", "--days=7", data.resolve("host1").toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("backup.folder is the data folder");
  }

  private static byte[] picture(int number) {
    return new byte[] {(byte) number};
  }

  /** Returns a log in which pictures from number 0 on are uploaded. */
  private static List<List<Entry>> logWithPictures(int count) {
    Script uploads = Script.of(7, 4);
    for (int i = 0; i < count; i++) {
      ByteString hash =
          ByteString.copyFrom(HexFormat.of().parseHex(PictureFolder.nameOf(picture(i))));
      uploads.add(new Command.AddPicture("ann", new Picture(0, hash, 1, 1, "a cat", 1), 0));
    }
    return logWith(uploads);
  }

  private static List<List<Entry>> logWith(Script uploads) {
    List<List<Entry>> batches = new ArrayList<>(TestLog.BATCHES);
    batches.add(uploads.entries());
    batches.add(List.of());
    return batches;
  }

  @Test
  void verifyAcceptsTheOptionsOfAHostWithoutNeedingOne() throws IOException {
    survivor();
    onHost(1, "recover", file.toString());

    assertThat(onHost(1, "verify", file.toString()).out()).contains("is whole");
    assertThat(run("verify", file.toString(), "--conf", "missing").exitCode()).isZero();
  }

  @Test
  void backupThatIsDamagedOrCutOffIsNeverRestored() throws IOException {
    survivor();
    onHost(1, "recover", file.toString());
    assertThat(run("verify", file.toString()).exitCode()).isZero();
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length < whole.length; length += 7) {
      Files.write(file, Arrays.copyOf(whole, length));
      refused();
    }
    int secondMember = new String(whole, StandardCharsets.ISO_8859_1).indexOf("\037\213\010", 1);
    for (int at = 0; at < whole.length; at += 5) {
      // What a gzip header says of its writer and of time means nothing.
      int inMember = at < secondMember ? at : at - secondMember;
      if (inMember < 3 || inMember > 9) {
        byte[] damaged = whole.clone();
        damaged[at] ^= 1;
        Files.write(file, damaged);
        refused();
      }
    }
    assertThat(onHost(2, "restore", file.toString()).exitCode()).isEqualTo(1);
    assertThat(timeline(2)).doesNotExist();
  }

  @Test
  @Tag("system")
  void backupsAreReadFromStandardInputAndPipes() throws Exception {
    survivor();
    onHost(1, "recover", file.toString());
    assertThat(fromInput(() -> run("verify", "/dev/stdin")).out())
        .startsWith("/dev/stdin is whole: 1 user and 2 posts");
    assertThat(fromInput(() -> run("verify", "-")).out()).startsWith("- is whole");

    CommandRun restored = fromInput(() -> onHost(2, "restore", "/dev/stdin"));
    assertThat(restored.err()).isEmpty();
    assertThat(stateOf(2).committedSlot()).isEqualTo(3 + SLOTS_OF_RAISE);
    assertThat(timeline(2).resolveSibling("timeline.backup")).doesNotExist();

    Path pipe = pipe();
    CompletableFuture<CommandRun> verified =
        CompletableFuture.supplyAsync(() -> run("verify", pipe.toString()));
    Files.write(pipe, Files.readAllBytes(file), StandardOpenOption.WRITE);
    assertThat(verified.join().out()).startsWith(pipe + " is whole: 1 user and 2 posts");
  }

  private CommandRun fromInput(Supplier<CommandRun> command) throws IOException {
    InputStream before = System.in;
    try (InputStream backup = Files.newInputStream(file)) {
      System.setIn(backup);
      return command.get();
    } finally {
      System.setIn(before);
    }
  }

  @Test
  @Tag("system")
  void standardOutputGetsNothingButTheBackup() throws Exception {
    survivor();
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                BackupMain.class.getName(),
                "recover",
                "-",
                "--yes",
                "--conf=" + conf,
                "--data=" + data,
                "--host=1")
            .redirectOutput(file.toFile())
            .redirectError(folder.resolve("err").toFile())
            .start();
    assertThat(process.waitFor()).isZero();
    assertThat(run("verify", file.toString()).out()).contains("is whole: 1 user and 2 posts");
    assertThat(folder.resolve("err")).content().contains("Host 1 begins a new cluster");
  }

  @Test
  @Tag("system")
  void neitherPipesNorLinksAreReplacedByABackup() throws Exception {
    survivor();
    assertThat(throughPipe("recover").err()).contains("Nothing was changed");

    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("disk/new"));
    assertThat(onHost(1, "recover", link.toString()).err()).contains("disk does not exist");
    Path disk = Files.createDirectory(folder.resolve("disk"));
    onHost(1, "recover", link.toString());
    assertThat(link).isSymbolicLink();
    assertThat(disk).isDirectoryContaining("glob:**/new");
    assertThat(run("verify", link.toString()).exitCode()).isZero();
    assertThat(onHost(1, "recover", disk.toString()).err()).contains("disk is a folder; name a");
  }

  private Path pipe() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    return pipe;
  }

  /** Lets a command of host 1 write to a pipe, from which another program makes the file. */
  private CommandRun throughPipe(String command) throws Exception {
    Path pipe = pipe();
    CompletableFuture<CommandRun> run =
        CompletableFuture.supplyAsync(() -> onHost(1, command, pipe.toString()));
    Files.copy(pipe, file, StandardCopyOption.REPLACE_EXISTING);
    run.join();
    assertThat(Files.readAttributes(pipe, BasicFileAttributes.class).isOther()).isTrue();
    assertThat(run("verify", file.toString()).out()).contains("is whole: 1 user and 2 posts");
    return run.join();
  }

  @Test
  void dataIsReplacedWhereALinkLeads() throws IOException {
    survivor();
    Path disk = Files.createDirectory(folder.resolve("disk"));
    Files.move(timeline(1), disk.resolve("data"));
    Files.createSymbolicLink(timeline(1), disk.resolve("data"));
    Files.createDirectories(timeline(2).getParent());
    Files.createSymbolicLink(timeline(2), disk.resolve("new"));

    CommandRun recovered = onHost(1, "recover", file.toString(), "--yes");
    assertThat(recovered.out()).contains("The old data is in " + disk.resolve("data.before-1"));
    assertThat(onHost(2, "restore", file.toString()).err()).isEmpty();

    for (int host = 1; host <= 2; host++) {
      assertThat(timeline(host)).isSymbolicLink();
      assertThat(timeline(host).resolveSibling("timeline.before-1")).doesNotExist();
      assertThat(stateOf(host).committedSlot()).isEqualTo(3 + SLOTS_OF_RAISE);
    }
    try (Stream<Path> found = Files.list(disk)) {
      assertThat(found.map(each -> each.getFileName().toString()))
          .containsExactlyInAnyOrder("data", "data.before-1", "new");
    }
  }

  @Test
  void aDiskWithoutFoldersGetsOneForTheNewData() throws IOException {
    survivor();
    onHost(1, "recover", file.toString());
    Path disk = Files.createDirectory(folder.resolve("disk"));
    Path others = Files.writeString(disk.resolve("others"), "");
    Files.move(timeline(1), disk.resolve("old"));
    for (Path each : new DatabaseFile(disk.resolve("old")).all()) {
      Files.move(each, disk.resolve(each.getFileName()));
    }
    Path checksums = Files.writeString(disk.resolve("timeline.commands"), "");
    Files.createSymbolicLink(timeline(1), disk);

    StringWriter out = new StringWriter();
    new HostData(HostFolder.of(data, 1), false)
        .replaceBy(new BackupFile(file), RestoredAccess.UNCHANGED, new PrintWriter(out, true));
    Path aside = disk.resolve("timeline.before-1");
    assertThat(out.toString()).contains("The old data is in " + aside);
    assertThat(timeline(1).toRealPath()).isEqualTo(disk.resolve("timeline-1").toRealPath());
    assertThat(stateOf(1).backup()).isNotZero();
    assertThat(others).exists();
    assertThat(checksums).doesNotExist();
    try (ReplicaStorage old = ReplicaStorage.open(aside, () -> 0)) {
      assertThat(old.durableState().incarnation()).isEqualTo(11);
    }

    assertThat(onHost(1, "restore", file.toString(), "--yes").out())
        .contains(disk.resolve("timeline-1.before-1").toString());
  }

  private void refused() {
    CommandRun run = run("verify", file.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(file.toString()).hasLineCount(1);
  }

  @Test
  @Tag("system")
  void runningServiceIsBackedUpForWhoOperatesItsHost() throws Exception {
    Server server = TestLog.serve("127.30.0.1", new Store());
    try {
      Files.writeString(conf.resolve("parley.conf"), "timeline.port=" + server.getPort() + "\n");
      CommandRun stranger = onHost(1, "backup", file.toString());
      assertThat(stranger.exitCode()).isEqualTo(1);
      assertThat(stranger.err()).contains("only who operates a host").hasLineCount(1);

      HostFolder host = HostFolder.of(data, 1);
      host.create();
      OperatorKey.renew(host, "127.30.0.1:3055");
      CommandRun run = onHost(1, "backup", file.toString());
      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains("1 user and 2 posts, up to index 3");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
      assertThat(run("verify", file.toString()).out())
          .contains("2030-01-01 00:00:00 UTC from host 1, of the history 00000000000000ab");

      picturesAreCopiedOnce();

      CommandRun piped = throughPipe("backup");
      assertThat(piped.out()).isEmpty();
      assertThat(piped.err()).contains("1 user and 2 posts, up to index 3").hasLineCount(1);

      picturesThatTheHostLacksAreCounted();
      lastCopyIsSavedWithAWarning();
    } finally {
      server.shutdownNow();
    }
  }

  private void lastCopyIsSavedWithAWarning() throws IOException {
    role = "newcomer";
    assertThat(onHost(1, "backup", file.toString()).err()).contains("does not hear a primary");

    role = "suspended";
    savedWithAWarning();
    assertThat(onHost(1, "daily-backup", "--days=7", folder.resolve("daily").toString()).err())
        .contains("does not hear a primary");

    role = "observer";
    Path zoo = conf.resolve("zoo.cfg");
    Files.writeString(
        zoo,
        Files.readString(zoo).replaceFirst(":3888", ":3888:observer")
            + "server.4=127.30.0.4:2888:3888\n");
    savedWithAWarning();
  }

  private void savedWithAWarning() {
    CommandRun run = onHost(1, "backup", file.toString());
    assertThat(run.err()).contains("the newest posts may be missing").hasLineCount(1);
    assertThat(run.exitCode()).isZero();
  }

  private void picturesAreCopiedOnce() throws IOException {
    PictureFolder pictures = new PictureFolder(HostFolder.of(data, 1).pictures());
    Path saved = folder.resolve("pictures");
    for (int i = 0; i < 3; i++) {
      pictures.write(PictureFolder.nameOf(picture(i)), picture(i));
      CommandRun run = onHost(1, "backup", file.toString(), "--pictures", saved.toString());
      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains(saved + ": 1 new picture\n");
    }

    picturesToCopy = 12;
    CommandRun early = onHost(1, "backup", file.toString(), "--pictures", saved.toString());
    assertThat(early.exitCode()).isEqualTo(1);
    assertThat(early.err()).contains("host 1 has still to copy 12 pictures").hasLineCount(1);
  }

  /** The backup has pictures 0 to 2 already. The host has damaged number 3, and lost number 4. */
  private void picturesThatTheHostLacksAreCounted() throws IOException {
    picturesToCopy = 0;
    batches = logWithPictures(5);
    assertThat(onHost(1, "backup", file.toString()).out()).contains("Left out: 5 files");
    PictureFolder pictures = new PictureFolder(HostFolder.of(data, 1).pictures());
    String damaged = PictureFolder.nameOf(picture(3));
    pictures.write(damaged, picture(3));
    damage(pictures, 3);
    Path saved = folder.resolve("pictures");

    CommandRun run = onHost(1, "backup", file.toString(), "--pictures", saved.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err())
        .contains("host 1 has lost or damaged the files of 2 pictures", "run the backup again")
        .hasLineCount(1);
    assertThat(pictures.takeReport()).as("the service is asked to copy them").isTrue();
    assertThat(onHost(3, "restore", file.toString(), "--pictures", saved.toString()).out())
        .contains("Missing in " + saved + ": 2 pictures. Unless");

    pictures.write(damaged, picture(3));
    pictures.write(PictureFolder.nameOf(picture(4)), picture(4));
    run = onHost(1, "backup", file.toString(), "--pictures", saved.toString());
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains(saved + ": 2 new pictures\n");
  }

  /** Of host 1, which serves. */
  private final class Store extends TestLog {

    @Override
    protected List<List<Entry>> batches() {
      return batches;
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusReply> observer) {
      observer.onNext(
          StatusReply.newBuilder()
              .setRole(role)
              .setPicturesToCopy(picturesToCopy)
              .setStatus(
                  StatusUpdate.newBuilder()
                      .setHost(1)
                      .setAppliedIndex(3)
                      .setCluster(0xab)
                      .setTimeMs(1_893_456_000_000L))
              .build());
      observer.onCompleted();
    }

    @Override
    public void copyLog(CopyLogRequest request, StreamObserver<LogSlots> observer) {
      if (!OperatorKey.isThatOf(HostFolder.of(data, 1), request.getOperatorKey())) {
        observer.onError(Status.PERMISSION_DENIED.asRuntimeException());
      } else {
        super.copyLog(request, observer);
      }
    }
  }
}
