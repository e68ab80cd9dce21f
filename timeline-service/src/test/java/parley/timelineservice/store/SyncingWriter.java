package parley.timelineservice.store;

import java.nio.file.Path;
import java.util.stream.IntStream;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * A process to be killed: checks what the one before it left, then writes step after step of a
 * script and tells of each one that is durable. Prints {@code found N} once it has checked, then
 * the number of each step; or {@code lost} and what it found instead.
 */
public final class SyncingWriter {

  static final String FOUND = "found ";

  private SyncingWriter() {}

  /**
   * Arguments: the data folder, the script's seed, and the last step that was told to be durable.
   */
  public static void main(String[] arguments) {
    DatabaseFile file = new DatabaseFile(Path.of(arguments[0]));
    long seed = Long.parseLong(arguments[1]);
    int told = Integer.parseInt(arguments[2]);
    ReplicaStorage storage =
        ReplicaStorage.open(file, () -> StorageScript.INCARNATION, StorageScript.SIZES);
    StorageScript.Contents contents = StorageScript.Contents.of(storage);
    int found =
        IntStream.rangeClosed(told, told + 1)
            .filter(steps -> StorageScript.after(seed, steps).contents().equals(contents))
            .findFirst()
            .orElse(-1);
    tell(found < 0 ? "lost: found " + contents : FOUND + found);
    StorageScript script = StorageScript.after(seed, Math.max(found, 0));
    while (found >= 0) {
      script.next().writeTo(storage);
      tell(Integer.toString(script.steps()));
    }
  }

  private static void tell(String line) {
    System.out.println(line);
    System.out.flush();
  }
}
