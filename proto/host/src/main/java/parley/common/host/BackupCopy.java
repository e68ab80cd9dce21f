package parley.common.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Describes one host's backup folder at a destination. Immutable.
 *
 * @param history the cluster's identity, see {@link #historyName}
 * @param branch 0, unless the host's log has diverged from an earlier copy
 * @param slot the last slot of the log
 * @param hash of the log up to there; 0 in older copies
 * @param id of the backup or increment that ends there
 * @param origin the id from which the history was restored; 0 if unknown
 * @param timeMs the moment of that state, since 1970
 * @param generation changes whenever the folder changes by more than an increment
 * @param days the host's {@code backup.days}
 */
public record BackupCopy(
    String history,
    int host,
    int branch,
    long slot,
    long hash,
    long id,
    long origin,
    long timeMs,
    String generation,
    int days) {
  /** The file that holds the {@link #fields} in a copied folder, one a line. */
  public static final String FILE = "copy.txt";

  /** The file in a work folder that names the faults of a fetched copy, such as lost files. */
  public static final String LOST_FILE = "lost.txt";

  /** Orders the copies of one history from old to new, whatever the clocks have shown. */
  public static final Comparator<BackupCopy> ORDER =
      Comparator.comparingLong(BackupCopy::slot).thenComparingLong(BackupCopy::timeMs);

  /** Returns a cluster's identity as operators see it. */
  public static String historyName(long cluster) {
    return "%016x".formatted(cluster);
  }

  /**
   * Reads what {@link #fields} returns; empty for anything else, such as another program's tags.
   */
  public static Optional<BackupCopy> parse(List<String> fields) {
    Map<String, String> values = new HashMap<>();
    fields.stream()
        .map(field -> field.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.put(pair[0], pair[1]));
    try {
      return Optional.of(
              new BackupCopy(
                  values.getOrDefault("parley-history", ""),
                  Integer.parseInt(values.get("host")),
                  Integer.parseInt(values.getOrDefault("branch", "0")),
                  Long.parseLong(values.get("slot")),
                  Long.parseLong(values.getOrDefault("hash", "0")),
                  Long.parseLong(values.get("id")),
                  Long.parseLong(values.getOrDefault("origin", "0")),
                  Long.parseLong(values.get("time")),
                  values.getOrDefault("generation", ""),
                  Integer.parseInt(values.get("days"))))
          .filter(copy -> copy.history.matches("[0-9a-f]{16}"));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Reads the description in a folder; empty unless it holds a finished copy. */
  public static Optional<BackupCopy> read(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    return Files.notExists(file)
        ? Optional.empty()
        : parse(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
  }

  /** Marks the copy in a folder as finished. */
  public void write(Path folder) throws IOException {
    AtomicFiles.write(
        folder.resolve(FILE),
        (String.join("\n", fields()) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the stored form, as {@code name=value}. */
  public List<String> fields() {
    return List.of(
        "parley-history=" + history,
        "host=" + host,
        "branch=" + branch,
        "slot=" + slot,
        "hash=" + hash,
        "id=" + id,
        "origin=" + origin,
        "time=" + timeMs,
        "generation=" + generation,
        "days=" + days);
  }

  /** Returns the name under which only this host of this history writes. */
  public String name() {
    return history + "-host" + host + (branch == 0 ? "" : "-" + branch);
  }

  public boolean hasWriterOf(BackupCopy other) {
    return history.equals(other.history) && host == other.host;
  }

  public BackupCopy onBranch(int number) {
    return new BackupCopy(history, host, number, slot, hash, id, origin, timeMs, generation, days);
  }

  /** Returns the newest state of each name, ordered by name. */
  public static List<BackupCopy> newestByName(List<BackupCopy> states) {
    Map<String, BackupCopy> newest = new TreeMap<>();
    states.forEach(copy -> newest.merge(copy.name(), copy, BinaryOperator.maxBy(ORDER)));
    return List.copyOf(newest.values());
  }
}
