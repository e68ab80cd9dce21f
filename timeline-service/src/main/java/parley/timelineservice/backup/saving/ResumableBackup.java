package parley.timelineservice.backup.saving;

import com.google.common.base.Stopwatch;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import parley.common.host.AtomicFiles;
import parley.proto.store.BackupCheckpoint;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlots;
import parley.timelineservice.backup.file.BackupDisk;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FileList;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;

/**
 * The daily backup that is under way, which survives the death of its process. The log is written
 * in segments. Each is a gzip member that is read back, and then gets a checkpoint in a second
 * file.
 */
final class ResumableBackup {
  static final int SEGMENT_BYTES = 16 << 20;

  /** An older attempt would keep deleted content longer than members are told. */
  private static final long PAUSE_MS_MAX = TimeUnit.DAYS.toMillis(1);

  /** A replay lives in memory, and cannot resume. After so many, the next backup tries again. */
  private static final int REPLAYS_MAX = 4;

  private final BackupDisk disk;
  private final Path file;
  private final Path checkpoints;
  private final long startMs;
  private final Stopwatch running = Stopwatch.createStarted();
  private final NavigableSet<String> pictures = new TreeSet<>();
  private final List<LogSlots> segment = new ArrayList<>();
  private long segmentBytes;
  private BackupCheckpoint last = BackupCheckpoint.getDefaultInstance();

  /** Resumes the folder's unfinished backup if it is recent and of this log, or else begins one. */
  ResumableBackup(BackupDisk disk, BackupHeader now) throws IOException {
    this.disk = disk;
    file = disk.folder().resolve("backup" + AtomicFiles.UNFINISHED);
    checkpoints = disk.folder().resolve("checkpoints" + AtomicFiles.UNFINISHED);
    startMs = now.getTimeMs();
    readCheckpoints();
    BackupHeader begun = last.getHeader();
    Path written = Files.exists(file) ? file : target().map(FullBackup::file).orElse(file);
    if (!last.hasHeader()
        || begun.getLogHash() == 0 // Release 1.4 has left less room for the header.
        || begun.getCluster() != now.getCluster()
        || begun.getLogFormat() != now.getLogFormat()
        || Math.abs(startMs - begun.getEndMs()) > PAUSE_MS_MAX
        || written.toFile().length() < last.getBytes()) {
      discard();
      pictures.clear();
      last =
          BackupCheckpoint.newBuilder()
              .setHeader(now)
              .setBytes(BackupFile.headerMember(now).length)
              .build();
    }
  }

  private void readCheckpoints() throws IOException {
    if (Files.notExists(checkpoints)) {
      return;
    }
    byte[] bytes = Files.readAllBytes(checkpoints);
    ByteArrayInputStream in = new ByteArrayInputStream(bytes);
    int valid = 0;
    for (var next = next(in); next.isPresent(); next = next(in)) {
      last = next.get();
      pictures.addAll(last.getFilesList());
      valid = bytes.length - in.available();
    }
    try (FileChannel channel = FileChannel.open(checkpoints, StandardOpenOption.WRITE)) {
      channel.truncate(valid);
    }
  }

  private static Optional<BackupCheckpoint> next(InputStream in) throws IOException {
    try {
      return Optional.ofNullable(BackupCheckpoint.parseDelimitedFrom(in))
          .filter(BackupCheckpoint::hasHeader);
    } catch (InvalidProtocolBufferException tornByACrash) {
      return Optional.empty();
    }
  }

  private BackupCheckpoint.Builder nextCheckpoint() {
    return last.toBuilder().clearFiles();
  }

  private void save(BackupCheckpoint.Builder checkpoint) throws IOException {
    last = checkpoint.build();
    try (OutputStream out =
        Channels.newOutputStream(
            Files.newByteChannel(
                checkpoints,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                BackupFile.OWN))) {
      last.writeDelimitedTo(out);
    }
    disk.sync(checkpoints);
  }

  /** Returns the backup's place in the folder; empty until it is written and verified. */
  Optional<FullBackup> target() {
    return last.getName().isEmpty()
        ? Optional.empty()
        : Optional.of(new FullBackup(disk.folder().resolve(last.getName())));
  }

  /** Writes the rest of the log, and verifies the file. */
  void write(LiveLog log, FullBackup target, boolean wantsReplay, PrintWriter out)
      throws IOException {
    boolean replays = wantsReplay && last.getReplaysBegun() < REPLAYS_MAX;
    if (last.getHeader().getLastSlot() > 0) {
      out.printf("Resuming after slot %d.%n", last.getHeader().getLastSlot());
    }
    try (FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
            BackupFile.OWN)) {
      channel.truncate(last.getBytes());
      log.copy(
          last.getHeader().getLastSlot() + 1,
          last.getUpToSlot(),
          slots -> {
            segment.add(slots);
            segmentBytes += slots.getSerializedSize();
            if (segmentBytes >= SEGMENT_BYTES) {
              writeSegment(channel);
            }
          });
      writeSegment(channel);
      Channels.newOutputStream(channel.position(0))
          .write(
              BackupFile.headerMember(
                  last.getHeader().toBuilder().setNotReplayed(!replays).build()));
      channel.force(true);
    }
    if (replays) {
      LogSummary summary = replay();
      out.printf("%s, replayed: %s%n", target.file(), summary);
      summary.lost().report(out);
    } else {
      out.printf(
          "%s, checksummed: %s of the log in %s, and %s%n",
          target.file(),
          LogSummary.count(new BackupFile(file).header().getLastSlot(), "slot"),
          LogSummary.count(last.getBytes(), "byte"),
          LogSummary.count(pictures.size(), "file"));
    }
    save(nextCheckpoint().setName(target.file().getFileName().toString()));
  }

  private void writeSegment(FileChannel channel) throws IOException {
    disk.requireRoomForLog(segmentBytes);
    BackupCheckpoint.Builder next = nextCheckpoint();
    new BackupFile(file)
        .compress(
            new byte[0],
            to -> {
              for (LogSlots chunk : segment) {
                to.onSlots(chunk);
                next.setUpToSlot(Math.max(next.getUpToSlot(), chunk.getUpToSlot()));
              }
            },
            Channels.newOutputStream(channel.position(last.getBytes())),
            next.getHeaderBuilder());
    disk.sync(file);
    segment.clear();
    segmentBytes = 0;
    Set<String> files = scanFrom(last.getBytes());
    pictures.addAll(files);
    next.getHeaderBuilder().setEndMs(startMs + running.elapsed().toMillis());
    save(next.setBytes(channel.size()).addAllFiles(files));
  }

  /** Verifies the checksum of the last segment, and returns its pictures and documents. */
  private Set<String> scanFrom(long offset) throws IOException {
    FileList files = new FileList();
    try (FileChannel channel = FileChannel.open(file);
        InputStream in =
            new BufferedInputStream(
                new GZIPInputStream(Channels.newInputStream(channel.position(offset)), 1 << 16))) {
      BackupFile.readSlots(in, files);
    }
    return files.names();
  }

  private LogSummary replay() throws IOException {
    save(nextCheckpoint().setReplaysBegun(last.getReplaysBegun() + 1));
    try {
      return new BackupFile(file).verify();
    } catch (IOException e) {
      discard();
      throw e;
    }
  }

  /** Gives the verified file its name, unless that is done. */
  FullBackup publish() throws IOException {
    FullBackup backup = target().orElseThrow();
    if (Files.exists(file)) {
      FileList.write(backup.fileList(), pictures);
      Files.move(file, backup.file(), StandardCopyOption.ATOMIC_MOVE);
      disk.sync(disk.folder());
    }
    return backup;
  }

  /** Returns the pictures and documents after the last {@link #copiedUpTo}, in order. */
  Set<String> picturesLeft() {
    return pictures.tailSet(last.getCopiedUpTo(), false);
  }

  void copiedUpTo(String picture) throws IOException {
    save(nextCheckpoint().setCopiedUpTo(picture));
  }

  /** Makes the next backup start from the beginning. A published file stays. */
  void discard() throws IOException {
    Files.deleteIfExists(checkpoints);
    Files.deleteIfExists(file);
  }
}
