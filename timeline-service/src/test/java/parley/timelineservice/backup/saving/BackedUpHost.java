package parley.timelineservice.backup.saving;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.common.config.BackupSettings;
import parley.common.config.Secret;
import parley.common.host.BackupControl;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;
import parley.common.host.PictureFolder;
import parley.coordinator.supervision.HostArguments;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Picture;
import parley.proto.store.BackupHeader;
import parley.proto.store.StatusReply;
import parley.timelineservice.backup.BackupMain;
import parley.timelineservice.backup.file.BackupDisk;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.state.reads.IdleSlots;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.testing.CommandRun;

/** A real storage with the writers of its backups, whose clock and crashes a test controls. */
public final class BackedUpHost implements BackupDisk, AutoCloseable {
  /** Ends a writer at a step. Its finally blocks delete only temporary files. */
  static final class Crash extends Error {
    private static final long serialVersionUID = 1;
  }

  public final HostArguments arguments;
  public final TestReplica replica;
  public final BackupControl control;
  public final LocalLog log;
  final StringWriter out = new StringWriter();
  public final long cluster;
  public ProgressTracker progress;
  public long nowMs = Instant.parse("2030-01-01T12:00:00Z").toEpochMilli();
  long free = Long.MAX_VALUE;
  public int days = 2;
  int incrementSeconds = 120;
  int stepsBeforeCrash = -1;
  private IncrementWriter writer;

  public BackedUpHost(Path root, long cluster) throws IOException {
    this.cluster = cluster;
    arguments = new HostArguments(configure(root), 1, root.resolve("data"));
    arguments.folder().create();
    Files.createDirectories(folder().getParent());
    replica = new TestReplica(arguments.folder().timeline());
    control = new BackupControl(arguments.folder().path());
    log = new LocalLog(replica.reads, this::status, () -> 0, () -> nowMs, arguments.folder());
    replica.raiseFormat();
    replica.commitProven(new Command.CreateUser("ann"));
    restart();
  }

  private static Path configure(Path root) throws IOException {
    Path conf = Files.createDirectories(root.resolve("conf"));
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.30.0.1:2888:3888\n");
    return conf;
  }

  public static CommandRun run(Object... arguments) {
    return CommandRun.of(
        BackupMain.commandLine(),
        Stream.of(arguments).map(Object::toString).toArray(String[]::new));
  }

  /** Runs parley restore for the host that would be in a folder. */
  public static CommandRun restore(Path root, Object... arguments) throws IOException {
    return run(
        Stream.concat(
                Stream.of(
                    "restore",
                    "--yes",
                    "--host=1",
                    "--conf=" + configure(root),
                    "--data=" + root.resolve("data")),
                Stream.of(arguments))
            .toArray());
  }

  public void restart() {
    progress =
        new ProgressTracker(
            arguments.folder(),
            new BackupSettings(
                "backups", days, new Secret(""), incrementSeconds, new Secret("/place"), true));
    writer = new IncrementWriter(log, backups(), progress);
  }

  private ReplicaStatus status() {
    long slot = replica.timeline.appliedSlot();
    return new ReplicaStatus(
        1,
        1,
        1,
        true,
        replica.timeline.appliedIndex(),
        slot,
        slot,
        0,
        "primary",
        "",
        11,
        cluster,
        EntryCodec.FORMAT,
        "");
  }

  @Override
  public Path folder() {
    return arguments.data().resolve("backups/host1");
  }

  @Override
  public long freeBytes() {
    return free;
  }

  @Override
  public long reserveBytes() {
    return 1_000_000;
  }

  @Override
  public void sync(Path path) {
    if (stepsBeforeCrash-- == 0) {
      throw new Crash();
    }
  }

  public BackupFolder backups() {
    return new BackupFolder(this, arguments.folder());
  }

  public FullBackup newest() throws IOException {
    return FullBackup.newestFirst(folder()).get(0);
  }

  public long post(String text) {
    replica.commitProven(new Command.Post("ann", text, 0, 0, false));
    return replica.timeline.appliedIndex();
  }

  /** Returns the name of the file. */
  public String upload(String content) throws IOException {
    byte[] file = content.getBytes(StandardCharsets.UTF_8);
    String name = PictureFolder.nameOf(file);
    new PictureFolder(arguments.folder().pictures()).write(name, file);
    replica.commitProven(
        new Command.AddPicture("ann", new Picture(0, ByteString.fromHex(name), 1, 1, "", 1), 0));
    return name;
  }

  /** Undoes the last command, an upload. */
  public void removeUpload() {
    replica.commitProven(new Command.RemovePicture("ann", replica.timeline.appliedIndex()));
  }

  /** Lets two minutes pass. */
  public void poll() {
    replica.store();
    nowMs += 120_000;
    writer.poll(nowMs, nowMs);
  }

  public void backUpNextDay() throws IOException {
    nowMs += TimeUnit.DAYS.toMillis(1);
    backUp(log);
  }

  void backUp(LiveLog source) throws IOException {
    replica.store();
    backups().add(source, days, new PrintWriter(out, true));
    new BackupState(0, days, false, 1, nowMs, nowMs, "", "").write(control.host());
    control.clearRequest();
  }

  /** Returns the log, after whose first copy something happens while the backup is still open. */
  LiveLog logThen(Runnable meanwhile) {
    return new LiveLog() {
      @Override
      public BackupHeader header() throws IOException {
        return log.header();
      }

      @Override
      public void copy(long fromSlot, long upToSlot, SlotReceiver to) throws IOException {
        log.copy(fromSlot, upToSlot, to);
        if (fromSlot == 1) {
          meanwhile.run();
        }
      }
    };
  }

  public StatusReply report() throws IOException {
    StatusReply.Builder status = StatusReply.newBuilder();
    status.getBackupsBuilder().setExists(true);
    BackupLag.read(control.host())
        .addTo(status, nowMs, control, true, new IdleSlots(replica.reads)::hasAllChanges);
    return status.build();
  }

  @Override
  public void close() {
    replica.close();
  }
}
