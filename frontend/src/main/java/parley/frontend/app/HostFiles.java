package parley.frontend.app;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.host.PictureFolder;
import parley.frontend.clips.ClipConverter;

/**
 * A frontend's access to users' files on its own host.
 *
 * @param pictures the folder in which the timeline service keeps all stored files
 * @param uploads the folder for the originals of clips. The frontend deletes it at its start
 * @param journal the memory of the {@link parley.frontend.replicas.PostJournal}
 */
public record HostFiles(
    PictureFolder pictures, Path uploads, ClipConverter converter, ByteBuffer journal) {
  private static final Logger LOG = LoggerFactory.getLogger(HostFiles.class);

  /** Holds about 2,000 posts of the longest default text, or 100,000 short ones. */
  static final int JOURNAL_BYTES = 8 << 20;

  /**
   * Maps the journal's file into memory, and creates it if it is missing. If the disk is full, it
   * returns plain memory, because users can be served without the file.
   */
  static ByteBuffer mapJournal(Path path) {
    try (FileChannel file =
        FileChannel.open(
            path,
            Set.of(CREATE, READ, WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      // With holes in the file, a disk that fills up later would fail a store into the mapping.
      ByteBuffer zeros = ByteBuffer.allocate(64 << 10);
      while (file.size() < JOURNAL_BYTES) {
        file.write(zeros.clear(), file.size());
      }
      return file.map(FileChannel.MapMode.READ_WRITE, 0, JOURNAL_BYTES);
    } catch (IOException e) {
      LOG.warn(
          "{} cannot be used: {}. Until this frontend is restarted, its crash would lose"
              + " uncommitted hw2 posts.",
          path,
          FileProblem.words(e));
      return ByteBuffer.allocate(JOURNAL_BYTES);
    }
  }
}
