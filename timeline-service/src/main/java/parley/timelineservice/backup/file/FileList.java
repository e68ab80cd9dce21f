package parley.timelineservice.backup.file;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import parley.log.Picture;
import parley.proto.store.AddPicture;
import parley.proto.store.Entry;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;

/** The names of a log's pictures and documents that were not removed. It decodes only uploads. */
public final class FileList implements SlotReceiver {
  private static final int UPLOAD_TAG =
      Entry.ADD_PICTURE_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private final Set<String> names = new HashSet<>();

  public Set<String> names() {
    return names;
  }

  @Override
  public void onSlots(LogSlots slots) throws IOException {
    for (LogSlot slot : slots.getSlotsList()) {
      CodedInputStream batch = slot.getEntries().newCodedInput();
      while (batch.readTag() != 0) {
        int limit = batch.pushLimit(batch.readRawVarint32());
        scanEntry(batch);
        batch.popLimit(limit);
      }
    }
  }

  private void scanEntry(CodedInputStream entry) throws IOException {
    for (int tag = entry.readTag(); tag != 0; tag = entry.readTag()) {
      if (tag == UPLOAD_TAG) {
        AddPicture upload = AddPicture.parseFrom(entry.readBytes());
        if (!upload.hasRemovedAbout()) {
          names.addAll(Picture.of(upload.getPicture()).names());
        }
      } else {
        entry.skipField(tag);
      }
    }
  }

  /** Writes one name a line, with gzip's checksum. */
  public static void write(Path file, Set<String> names) throws IOException {
    try (OutputStream bytes =
            Channels.newOutputStream(
                Files.newByteChannel(
                    file,
                    Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE),
                    BackupFile.OWN));
        Writer out = new OutputStreamWriter(new GZIPOutputStream(bytes), StandardCharsets.UTF_8)) {
      for (String name : names) {
        out.write(name + "\n");
      }
    }
  }

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws IOException if the file is missing, cut off or corrupt
   */
  public static Set<String> read(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(new GZIPInputStream(bytes), StandardCharsets.UTF_8))) {
      Set<String> names = new HashSet<>();
      for (String name = in.readLine(); name != null; name = in.readLine()) {
        names.add(name);
      }
      return names;
    }
  }
}
