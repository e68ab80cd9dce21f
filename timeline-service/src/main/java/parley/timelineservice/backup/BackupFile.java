package parley.timelineservice.backup;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import parley.common.terminal.FileProblem;
import parley.log.EntryCodec;
import parley.log.MalformedEntries;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.timelineservice.state.ApplyFailure;

/**
 * A cluster's whole log in one file, from which replicas are restored. The file is compressed and
 * checksummed by gzip. It begins with a {@link BackupHeader}. Then come {@link LogSlots}. Each
 * message follows its length.
 *
 * <p>The last slot is known only at the end. So in a file, the header is a gzip member of its own
 * with a fixed size, and is written again then. Every release reads that. A stream's header names
 * no last slot, and has another format number.
 *
 * <p>Only its owner may read the file. It gets its own name only when it is whole. Backups travel,
 * so it has zeros in place of the tokens that push subscriptions hold.
 */
final class BackupFile {

  private static final String KIND = "parley backup";
  private static final int FILE_FORMAT = 1;
  private static final int STREAM_FORMAT = 2;
  private static final FileAttribute<?> OWN =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  /** Passes on a whole log. */
  interface Log {
    void copyTo(SlotReceiver to) throws IOException;
  }

  /** Reads a new file back. */
  private interface Check<T> {
    T of(BackupFile file) throws IOException;
  }

  /** The name as people have typed it. */
  private final Path name;

  private final FilePlace place;
  private final boolean keepsSecrets;

  /**
   * @throws IOException in one line for people, if there can be no file of this name
   */
  BackupFile(Path name) throws IOException {
    this(name, new FilePlace(name), false);
  }

  private BackupFile(Path name, FilePlace place, boolean keepsSecrets) throws IOException {
    this.keepsSecrets = keepsSecrets;
    this.name = name;
    this.place = place;
    if (Files.isDirectory(place.path())) {
      throw new IOException(name + " is a folder; name a file in it");
    }
  }

  /** Returns a file that is written with its secrets, and so must stay on the cluster's hosts. */
  static BackupFile withSecrets(Path name) throws IOException {
    return new BackupFile(name, new FilePlace(name), true);
  }

  /** Returns whether it is a pipe or a device. That can be read only once, and keeps nothing. */
  boolean isStream() {
    return place.isStream();
  }

  long size() throws IOException {
    return Files.size(place.path());
  }

  void delete() throws IOException {
    Files.deleteIfExists(place.path());
  }

  /**
   * Writes the file, reads it back and replays it. Only then the file gets its name, in place of
   * any older one. A stream gets the same bytes at once.
   *
   * @param header without its kind, format and last slot
   * @return a summary of the log
   * @throws IOException in one line for people; no file is left then
   */
  LogSummary write(BackupHeader header, Log log) throws IOException {
    return isStream() ? writeOn(header, log) : writeAndCheck(header, log, BackupFile::verify);
  }

  /**
   * Writes a regular file likewise, but only reads it back and verifies its checksum.
   *
   * @return the file names of the log's pictures and documents
   */
  Set<String> writeWithoutReplay(BackupHeader header, Log log) throws IOException {
    return writeAndCheck(header.toBuilder().setNotReplayed(true).build(), log, BackupFile::scan);
  }

  private <T> T writeAndCheck(BackupHeader header, Log log, Check<T> check) throws IOException {
    Path path = place.path();
    Path unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
    Files.deleteIfExists(unfinished);
    Set<StandardOpenOption> options =
        Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    try {
      try (FileChannel file = FileChannel.open(unfinished, options, OWN)) {
        OutputStream out = Channels.newOutputStream(file);
        out.write(headerMember(header, 0));
        long lastSlot = compress(new byte[0], log, out);
        file.position(0);
        out.write(headerMember(header, lastSlot));
        file.force(true);
      }
      T result = check.of(new BackupFile(unfinished));
      Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
      sync(path.getParent());
      return result;
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private LogSummary writeOn(BackupHeader header, Log log) throws IOException {
    LogSummary.Builder summary = new LogSummary.Builder();
    ByteArrayOutputStream start = new ByteArrayOutputStream();
    header.toBuilder().setKind(KIND).setFormat(STREAM_FORMAT).build().writeDelimitedTo(start);
    try (OutputStream out = place.writeOn()) {
      compress(
          start.toByteArray(),
          to ->
              log.copyTo(
                  slots -> {
                    summary.onSlots(slots);
                    to.onSlots(slots);
                  }),
          out);
    } catch (IOException e) {
      throw new IOException(
          "the backup in %s is incomplete: %s".formatted(name, FileProblem.words(e)), e);
    }
    return requireConsistent(summary.build(header));
  }

  /** Returns the header of a file, with the same length for every last slot. */
  private static byte[] headerMember(BackupHeader header, long lastSlot) throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    header.toBuilder().setKind(KIND).setFormat(FILE_FORMAT).build().writeTo(message);
    // A varint, padded to its longest form.
    message.write(BackupHeader.LAST_SLOT_FIELD_NUMBER << 3);
    for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
      message.write((int) (lastSlot >>> shift) | 0x80);
    }
    message.write(0);
    ByteArrayOutputStream member = new ByteArrayOutputStream();
    try (OutputStream out = new UncompressedGzip(member)) {
      CodedOutputStream delimited = CodedOutputStream.newInstance(out);
      delimited.writeByteArrayNoTag(message.toByteArray());
      delimited.flush();
    }
    return member.toByteArray();
  }

  private static final class UncompressedGzip extends GZIPOutputStream {
    UncompressedGzip(OutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.NO_COMPRESSION);
    }
  }

  /** Writes some bytes and then the log as one gzip member. Returns the number of slots. */
  private long compress(byte[] start, Log log, OutputStream to) throws IOException {
    GZIPOutputStream out = new GZIPOutputStream(to, 1 << 16);
    out.write(start);
    AtomicLong written = new AtomicLong();
    log.copyTo(
        slots -> {
          // One large write costs the compressor less than many small ones.
          ByteArrayOutputStream chunk = new ByteArrayOutputStream(slots.getSerializedSize() + 5);
          (keepsSecrets ? slots : withoutSecrets(slots)).writeDelimitedTo(chunk);
          chunk.writeTo(out);
          written.addAndGet(slots.getSlotsCount());
        });
    out.finish();
    out.flush();
    return written.get();
  }

  /** Copies a stream to a file, or a file to a stream. People see the copy under the same name. */
  BackupFile copyTo(BackupFile other) throws IOException {
    try (InputStream in = place.read();
        OutputStream out = other.isStream() ? other.place.writeOn() : other.create()) {
      in.transferTo(out);
    }
    return new BackupFile(name, other.place, keepsSecrets);
  }

  private OutputStream create() throws IOException {
    delete();
    Files.createFile(place.path(), OWN);
    return Files.newOutputStream(place.path());
  }

  private static LogSlots withoutSecrets(LogSlots slots) {
    LogSlots.Builder saved = slots.toBuilder();
    for (int i = 0; i < slots.getSlotsCount(); i++) {
      LogSlot slot = slots.getSlots(i);
      byte[] entries = slot.getEntries().toByteArray();
      byte[] erased = EntryCodec.withoutSecrets(entries);
      if (erased != entries) {
        saved.setSlots(i, slot.toBuilder().setEntries(UnsafeByteOperations.unsafeWrap(erased)));
      }
    }
    return saved.build();
  }

  /** Returns the header. Only reading all of it shows that the file is whole. */
  BackupHeader header() throws IOException {
    try (InputStream in = open()) {
      return header(in);
    }
  }

  /**
   * Reads the whole file once and verifies its checksum, without applying the log.
   *
   * @return the file names of the log's pictures and documents
   * @throws IOException as {@link #verify}
   */
  Set<String> scan() throws IOException {
    FileList files = new FileList();
    read(files);
    return files.names();
  }

  /**
   * Does what {@link #replay} does, and also fails if the backup is less consistent than promised.
   */
  LogSummary verify() throws IOException {
    return requireConsistent(replay());
  }

  private LogSummary requireConsistent(LogSummary summary) throws IOException {
    if (summary.header().getConsistent() && summary.lost().isTorn()) {
      throw damaged("values in force are erased in it (%s)".formatted(summary.lost().examples()));
    }
    return summary;
  }

  /**
   * Reads the whole file once, and applies its log in memory.
   *
   * @return a summary of the log
   * @throws IOException in one line for people, if the file is damaged, cut off or no backup
   */
  LogSummary replay() throws IOException {
    LogSummary.Builder summary = new LogSummary.Builder();
    try {
      return summary.build(read(summary));
    } catch (RuntimeException e) {
      throw unusable(e);
    }
  }

  /** Explains why a replay has failed. */
  IOException unusable(RuntimeException e) {
    if (e instanceof ApplyFailure failure) {
      return failure.getCause() instanceof MalformedEntries
          ? damaged(failure.problem())
          : new IOException("%s cannot be replayed: %s".formatted(name, e.getMessage()), e);
    }
    return damaged(String.valueOf(e.getMessage()));
  }

  /**
   * Passes on all slots.
   *
   * @return the header
   * @throws IOException as {@link #verify}; the slots passed on are then worth nothing
   */
  BackupHeader read(SlotReceiver to) throws IOException {
    try (InputStream in = open()) {
      BackupHeader header = header(in);
      long lastSlot = header.getLastSlot();
      long slot = 0;
      for (LogSlots slots = LogSlots.parseDelimitedFrom(in);
          slots != null;
          slots = LogSlots.parseDelimitedFrom(in)) {
        to.onSlots(slots);
        slot += slots.getSlotsCount();
      }
      if (header.getFormat() == FILE_FORMAT && slot != lastSlot) {
        throw damaged("it ends at slot " + slot + " of " + lastSlot);
      }
      return header;
    } catch (EOFException e) {
      throw damaged("it is cut off");
    } catch (ZipException | InvalidProtocolBufferException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  private InputStream open() throws IOException {
    InputStream file =
        new FilterInputStream(place.read()) {
          /** Otherwise gzip would end at the first member while a pipe is empty. */
          @Override
          public int available() {
            return 1;
          }
        };
    try {
      return new BufferedInputStream(new GZIPInputStream(file, 1 << 16));
    } catch (EOFException | ZipException e) {
      file.close();
      throw noBackup();
    }
  }

  private BackupHeader header(InputStream in) throws IOException {
    BackupHeader header;
    try {
      header = BackupHeader.parseDelimitedFrom(in);
    } catch (EOFException | ZipException | InvalidProtocolBufferException e) {
      throw noBackup();
    }
    if (header == null || !header.getKind().equals(KIND)) {
      throw noBackup();
    }
    if (header.getFormat() != FILE_FORMAT && header.getFormat() != STREAM_FORMAT) {
      throw new IOException(
          "%s is a backup of format %d, and this release reads up to format %d: take the release that wrote it"
              .formatted(name, header.getFormat(), STREAM_FORMAT));
    }
    return header;
  }

  private IOException noBackup() {
    return new IOException(name + " is no backup of Parley, or damaged from its beginning on");
  }

  IOException damaged(String why) {
    return new IOException("%s is damaged: %s; take another backup".formatted(name, why));
  }

  /** Makes the names in a folder durable. */
  static void sync(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
