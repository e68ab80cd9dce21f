package parley.timelineservice.backup.file;

import com.google.common.base.Stopwatch;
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
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import parley.common.FileProblem;
import parley.common.host.AtomicFiles;
import parley.log.EntryCodec;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;

/**
 * A cluster's whole log in one file, from which replicas are restored. The file is compressed and
 * checksummed by gzip. It begins with a {@link BackupHeader}. Then come {@link LogSlots}. Each
 * message follows its length.
 *
 * <p>The last slot is known only at the end. So in a file, the header is a gzip member of its own
 * with a fixed size, and is written again then. Every release reads that. A stream's header names
 * no last slot, and has another format number. So has an increment, which holds only the slots
 * after its predecessor.
 *
 * <p>Only its owner may read the file. It gets its own name only when it is whole. Backups travel,
 * so it has zeros in place of the tokens that push subscriptions hold.
 */
public final class BackupFile implements Backup {

  private static final String KIND = "parley backup";
  private static final int FILE_FORMAT = 1;
  private static final int STREAM_FORMAT = 2;
  private static final int INCREMENT_FORMAT = 3;
  public static final FileAttribute<?> OWN =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private enum Kind {
    FULL,
    WITH_SECRETS,
    INCREMENT
  }

  /** Passes on a whole log. */
  public interface Log {
    void copyTo(SlotReceiver to) throws IOException;
  }

  /** Reads a new file back. */
  public interface Check<T> {
    T of(BackupFile file) throws IOException;
  }

  /** The name as people have typed it. */
  private final Path name;

  private final FilePlace place;
  private final Kind kind;

  /**
   * @throws IOException in one line for people, if there can be no file of this name
   */
  public BackupFile(Path name) throws IOException {
    this(name, new FilePlace(name), Kind.FULL);
  }

  private BackupFile(Path name, FilePlace place, Kind kind) throws IOException {
    this.kind = kind;
    this.name = name;
    this.place = place;
    if (Files.isDirectory(place.path())) {
      throw new IOException(name + " is a folder; name a file in it");
    }
  }

  /** Returns a file that is written with its secrets, and so must stay on the cluster's hosts. */
  public static BackupFile withSecrets(Path name) throws IOException {
    return new BackupFile(name, new FilePlace(name), Kind.WITH_SECRETS);
  }

  public static BackupFile increment(Path name) throws IOException {
    return new BackupFile(name, new FilePlace(name), Kind.INCREMENT);
  }

  /** Returns whether it is a pipe or a device. That can be read only once, and keeps nothing. */
  public boolean isStream() {
    return place.isStream();
  }

  public long size() throws IOException {
    return Files.size(place.path());
  }

  public void delete() throws IOException {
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
  public LogSummary write(BackupHeader header, Log log) throws IOException {
    return isStream() ? writeOn(header, log) : writeAndCheck(header, log, BackupFile::verify);
  }

  /** Writes a regular file likewise, with another check in place of the replay. */
  public <T> T writeAndCheck(BackupHeader header, Log log, Check<T> check) throws IOException {
    Stopwatch copying = Stopwatch.createStarted();
    Path path = place.path();
    Path unfinished = path.resolveSibling(path.getFileName() + AtomicFiles.UNFINISHED);
    Files.deleteIfExists(unfinished);
    Set<StandardOpenOption> options =
        Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    try {
      try (FileChannel file = FileChannel.open(unfinished, options, OWN)) {
        OutputStream out = Channels.newOutputStream(file);
        out.write(headerMember(header));
        BackupHeader.Builder end = header.toBuilder().setLastSlot(header.getPreviousSlot());
        compress(new byte[0], log, out, end);
        long endMs =
            header.getEndMs() != 0
                ? header.getEndMs()
                : header.getTimeMs() + copying.elapsed().toMillis();
        file.position(0);
        out.write(headerMember(end.setEndMs(endMs).build()));
        file.force(true);
      }
      T result = check.of(new BackupFile(unfinished, new FilePlace(unfinished), kind));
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
              log.copyTo(slots -> {
                summary.onSlots(slots);
                to.onSlots(slots);
              }),
          out,
          header.toBuilder());
    } catch (IOException e) {
      throw new IOException(
          "the backup in %s is incomplete: %s".formatted(name, FileProblem.words(e)), e);
    }
    return requireConsistent(summary.build(header));
  }

  /** Returns the header of a file. Its length does not depend on what is known only at the end. */
  public static byte[] headerMember(BackupHeader header) throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    CodedOutputStream fields = CodedOutputStream.newInstance(message);
    header.toBuilder()
        .setKind(KIND)
        .setFormat(header.getPreviousId() == 0 ? FILE_FORMAT : INCREMENT_FORMAT)
        .clearNotReplayed()
        .clearEndMs()
        .clearLastSlot()
        .clearLogHash()
        .build()
        .writeTo(fields);
    fields.writeBool(BackupHeader.NOT_REPLAYED_FIELD_NUMBER, header.getNotReplayed());
    fields.writeSFixed64(BackupHeader.END_MS_FIELD_NUMBER, header.getEndMs());
    fields.writeSFixed64(BackupHeader.LOG_HASH_FIELD_NUMBER, header.getLogHash());
    fields.flush();
    // A varint, padded to its longest form.
    message.write(BackupHeader.LAST_SLOT_FIELD_NUMBER << 3);
    for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
      message.write((int) (header.getLastSlot() >>> shift) | 0x80);
    }
    message.write(0);
    ByteArrayOutputStream member = new ByteArrayOutputStream();
    try (OutputStream out = new GzipMember(member, Deflater.NO_COMPRESSION)) {
      CodedOutputStream delimited = CodedOutputStream.newInstance(out);
      delimited.writeByteArrayNoTag(message.toByteArray());
      delimited.flush();
    }
    return member.toByteArray();
  }

  private static final class GzipMember extends GZIPOutputStream {
    GzipMember(OutputStream out, int level) throws IOException {
      super(out, 1 << 16);
      def.setLevel(level);
    }

    /** Frees the compressor's native memory, and leaves the underlying stream open. */
    @Override
    public void close() throws IOException {
      finish();
      flush();
      def.end();
    }
  }

  /** Writes some bytes and then the log as one gzip member. Moves a header's end past it. */
  public void compress(byte[] start, Log log, OutputStream to, BackupHeader.Builder end)
      throws IOException {
    GzipMember out = new GzipMember(to, Deflater.DEFAULT_COMPRESSION);
    out.write(start);
    log.copyTo(slots -> {
      // One large write costs the compressor less than many small ones.
      ByteArrayOutputStream chunk = new ByteArrayOutputStream(slots.getSerializedSize() + 5);
      (kind == Kind.WITH_SECRETS ? slots : withoutSecrets(slots)).writeDelimitedTo(chunk);
      chunk.writeTo(out);
      end.setLastSlot(end.getLastSlot() + slots.getSlotsCount()).setLogHash(slots.getLogHash());
    });
    out.close(); // Not after a failure, because the member would look complete.
  }

  /** Copies a stream to a file, or a file to a stream. People see the copy under the same name. */
  public BackupFile copyTo(BackupFile other) throws IOException {
    try (InputStream in = place.read();
        OutputStream out = other.isStream() ? other.place.writeOn() : other.create()) {
      in.transferTo(out);
    }
    return new BackupFile(name, other.place, kind);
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

  @Override
  public BackupHeader header() throws IOException {
    try (InputStream in = open()) {
      return header(in);
    }
  }

  @Override
  public BackupHeader read(SlotReceiver to) throws IOException {
    try (InputStream in = open()) {
      BackupHeader header = header(in);
      long lastSlot = header.getLastSlot();
      long slot = header.getPreviousSlot() + readSlots(in, to);
      if (header.getFormat() != STREAM_FORMAT && slot != lastSlot) {
        throw damaged("it ends at slot " + slot + " of " + lastSlot);
      }
      return header;
    } catch (EOFException e) {
      throw damaged("it is cut off");
    } catch (ZipException | InvalidProtocolBufferException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  /** Passes on the slots of an uncompressed stream, and returns their number. */
  public static long readSlots(InputStream in, SlotReceiver to) throws IOException {
    long count = 0;
    for (LogSlots slots = LogSlots.parseDelimitedFrom(in);
        slots != null;
        slots = LogSlots.parseDelimitedFrom(in)) {
      to.onSlots(slots);
      count += slots.getSlotsCount();
    }
    return count;
  }

  private InputStream open() throws IOException {
    InputStream file =
        new FilterInputStream(place.read()) {
          // Otherwise gzip would end at the first member while a pipe is empty.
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
    if (header.getFormat() < FILE_FORMAT || header.getFormat() > INCREMENT_FORMAT) {
      throw new IOException(
          "%s is a backup of format %d, and this release reads up to format %d: take the release that wrote it"
              .formatted(name, header.getFormat(), INCREMENT_FORMAT));
    }
    if (header.getFormat() == INCREMENT_FORMAT && kind != Kind.INCREMENT) {
      throw new IOException(
          name + " is only an increment; name the backup folder, or a full backup");
    }
    return header;
  }

  private IOException noBackup() {
    return new IOException(name + " is no backup of Parley, or damaged from its beginning on");
  }

  @Override
  public Path name() {
    return name;
  }

  /** Makes the names in a folder durable. */
  public static void sync(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
