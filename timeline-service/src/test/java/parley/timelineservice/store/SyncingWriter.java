package parley.timelineservice.store;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Scanner;
import java.util.stream.IntStream;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * A process to be killed: checks what the one before it left, then writes step after step of a
 * script and tells of each one that is durable. Prints {@code found N} once it has checked, then
 * the number of each step; or {@code lost} and what it found instead.
 */
public final class SyncingWriter {

  static final String FOUND = "found ";
  static final int EXIT_STATUS = 7;

  private SyncingWriter() {}

  /**
   * Arguments: the data folder, the script's seed, the last step that was told to be durable, and
   * the {@link Crash.Ending}.
   */
  public static void main(String[] arguments) {
    Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> tell("lost: " + e));
    exitAtEndOfInput();
    DatabaseFile file = new DatabaseFile(Path.of(arguments[0]));
    long seed = Long.parseLong(arguments[1]);
    int told = Integer.parseInt(arguments[2]);
    ReplicaStorage storage =
        ReplicaStorage.open(file, () -> StorageScript.INCARNATION, StorageScript.SIZES);
    if (arguments[3].equals(Crash.Ending.START_FAILURE.name())) {
      System.exit(EXIT_STATUS);
    }
    StorageScript.Contents contents = StorageScript.Contents.of(storage);
    int found =
        IntStream.rangeClosed(told, told + 1)
            .filter(steps -> StorageScript.after(seed, steps).contents().equals(contents))
            .findFirst()
            .orElse(-1);
    tell(found < 0 ? "lost: found " + contents : FOUND + found);
    if (found < 0) {
      return;
    }
    StorageScript script = StorageScript.after(seed, found);
    while (true) {
      script.next().writeTo(storage);
      tell(Integer.toString(script.steps()));
    }
  }

  private static void exitAtEndOfInput() {
    Thread exit =
        new Thread(() -> {
          new Scanner(System.in, StandardCharsets.US_ASCII).forEachRemaining(word -> {});
          System.exit(EXIT_STATUS);
        });
    exit.setDaemon(true);
    exit.start();
  }

  private static void tell(String line) {
    System.out.println(line);
    System.out.flush();
  }
}
