package parley.timelineservice.store.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;

/**
 * The folder that holds a replica's files, so that tests can replace the disk with one that loses
 * power. Any thread may call it, and every call may block.
 *
 * <p>After a power cut, a file holds what it held at its last {@link FileChannel#force}. Of later
 * writes it may hold any sectors, and one of them may be torn. Creating, renaming and deleting a
 * file are durable only after the next {@link #sync}.
 *
 * <p>The caller closes the channels, and reads and writes them only at explicit positions. An
 * interrupt during a call closes the channel for all threads.
 */
public interface Folder {

  /** Opens a file for reading and writing. Creates an empty one if there is none. */
  FileChannel open(String name) throws IOException;

  /** Opens a file that must exist. */
  FileChannel openForReading(String name) throws IOException;

  /** Returns the names of all files, in any order. */
  List<String> names() throws IOException;

  /** Renames a file in one step, and replaces any file that has the new name. */
  void rename(String name, String newName) throws IOException;

  /** Deletes a file if it exists. Open channels can still read it. */
  void delete(String name) throws IOException;

  /** Makes the names of the files durable, but not their contents. */
  void sync() throws IOException;

  /** Copies a file that nobody writes. The copy gets its name once its contents are durable. */
  default void copy(String name, String copyName) throws IOException {
    String partial = copyName + ".partial";
    delete(partial);
    try (FileChannel from = openForReading(name);
        FileChannel to = open(partial)) {
      ByteBuffer bytes = ByteBuffer.allocate(64 << 10);
      for (long at = 0; from.read(bytes.clear(), at) > 0; at += bytes.limit()) {
        writeAll(to, bytes.flip(), at);
      }
      to.force(true);
      rename(partial, copyName);
    } finally {
      delete(partial);
    }
  }

  /**
   * Writes all bytes. A disk that is nearly full takes a part first, and fails only when asked for
   * the rest.
   */
  static void writeAll(FileChannel file, ByteBuffer bytes, long position) throws IOException {
    long at = position;
    while (bytes.hasRemaining()) {
      at += file.write(bytes, at);
    }
  }

  /** Fills the buffer from this position on. Returns false if the file ends before. */
  static boolean readAll(FileChannel file, ByteBuffer bytes, long position) throws IOException {
    long start = position - bytes.position();
    while (bytes.hasRemaining()) {
      if (file.read(bytes, start + bytes.position()) < 0) {
        return false;
      }
    }
    return true;
  }

  /** Throws if this thread is interrupted, before it can close a file that others use. */
  static void refuseInterrupted() {
    if (Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException(
          "interrupted thread at the database: it would close the file under everybody's hands");
    }
  }
}
