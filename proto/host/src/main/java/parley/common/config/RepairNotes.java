package parley.common.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The files in which a timeline service notes damage and repairs, for its next start and for the
 * frontend. They are in the folder {@code timeline}, so they go when the data is replaced. Any
 * thread may call this; I/O errors are thrown as {@link UncheckedIOException}.
 */
public record RepairNotes(Path folder) {

  private static final String BLOCKING = "damaged-state.txt";
  private static final String TOLERATED = "damaged-log.txt";
  private static final String REPAIRS = "repairs.txt";

  /** Returns the damage that is not repaired yet, in one line. */
  public Optional<String> damage() {
    // A crash or a full disk can leave a note empty.
    return read(BLOCKING)
        .or(() -> read(TOLERATED))
        .map(what -> what.isEmpty() ? "a check has failed" : what);
  }

  /** Returns whether the host must not serve before a repair. */
  public boolean blocksServing() {
    return read(BLOCKING).isPresent();
  }

  /** Notes damage durably. */
  public void damaged(String what, boolean blocksServing) {
    write(blocksServing ? BLOCKING : TOLERATED, what);
  }

  /** Returns how often this folder was repaired. */
  public int repairs() {
    return read(REPAIRS)
        .filter(count -> count.matches("\\d{1,9}"))
        .map(Integer::parseInt)
        .orElse(0);
  }

  /** Counts a repair, and removes the notes of damage. */
  public void repaired() {
    write(REPAIRS, Integer.toString(repairs() + 1));
    delete(BLOCKING);
    delete(TOLERATED);
  }

  /** Notes that the host serves despite this damage. */
  public void tolerate(String what) {
    write(TOLERATED, what);
    delete(BLOCKING);
  }

  private Optional<String> read(String name) {
    try {
      return Optional.of(
          new String(Files.readAllBytes(folder.resolve(name)), StandardCharsets.UTF_8).strip());
    } catch (IOException e) {
      if (Files.exists(folder.resolve(name))) {
        throw new UncheckedIOException(e);
      }
      return Optional.empty();
    }
  }

  private void write(String name, String line) {
    try (FileChannel names = FileChannel.open(folder)) {
      Files.writeString(
          folder.resolve(name),
          line + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC);
      names.force(true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void delete(String name) {
    try {
      Files.deleteIfExists(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
