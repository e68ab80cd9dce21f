package parley.common.config;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code backup.*} settings of {@code parley.conf}.
 *
 * @param folder backup.folder: absolute, or relative to the data folder; or {@link #OFF}
 * @param days backup.days: how many daily backups are kept
 * @param command backup.command: copies the backups off the machine, and may contain credentials
 * @param incrementSeconds backup.increment.seconds: the least time between increments; 0 for none
 * @param destination backup.destination: a folder or a restic repository; may contain credentials
 * @param checks backup.check: whether the host reads a part of the destination back each day
 */
public record BackupSettings(
    String folder,
    int days,
    Secret command,
    int incrementSeconds,
    Secret destination,
    boolean checks) {
  /** The folder that an empty {@code backup.folder} stands for. */
  public static final String DEFAULT_FOLDER = "backups";

  /** The value of {@code backup.folder} that turns backups off. */
  public static final String OFF = "none";

  /** Matches a daily backup's name, such as {@code 000012-2030-01-31.backup}. */
  public static final Pattern FILE_NAME =
      Pattern.compile("(?<number>\\d{6,18})-(?<day>[-+\\d]+)\\.backup");

  private static final Pattern KEEP_LAST = Pattern.compile("--keep-last[=\\s]+1\\b");

  static final Pattern SHELL_SYNTAX = Pattern.compile("[\"'`|;<>$&*]");

  static BackupSettings read(Settings.Keys keys, KeyValueFile file) throws ConfigException {
    String folder = keys.text("backup.folder");
    BackupSettings settings =
        new BackupSettings(
            folder.isEmpty() ? DEFAULT_FOLDER : folder,
            keys.number("backup.days", 7, 1, 365),
            new Secret(keys.text("backup.command")),
            keys.number("backup.increment.seconds", 120, 0, 240),
            new Secret(keys.text("backup.destination")),
            keys.word("backup.check", "yes", "no").equals("yes"));
    if (!settings.destination.isEmpty()
        && !DestinationAddress.isValid(settings.destination.text())) {
      throw new ConfigException(
          "%s: backup.destination must be %s.".formatted(file.path(), DestinationAddress.SYNTAX));
    }
    if (!settings.isOn() && !(settings.command.isEmpty() && settings.destination.isEmpty())) {
      throw new ConfigException(
          "%s: backup.%s has nothing to copy; remove it, or backup.folder=none."
              .formatted(file.path(), settings.command.isEmpty() ? "destination" : "command"));
    }
    if (settings.programs().stream()
        .flatMap(List::stream)
        .anyMatch(word -> word.isEmpty() || SHELL_SYNTAX.matcher(word).find())) {
      throw new ConfigException(
          "%s: backup.command runs without a shell; write programs with plain arguments, joined by &&, or name a script."
              .formatted(file.path()));
    }
    return settings;
  }

  /** Returns whether the host makes daily backups. */
  public boolean isOn() {
    return !folder.equals(OFF);
  }

  /** Returns the folder with one host's backups. Several hosts may share {@code backup.folder}. */
  public Path folderOf(Path data, int hostId) {
    return data.resolve(folder).resolve("host" + hostId);
  }

  /**
   * Returns the command's programs in order, each with its arguments. A shell would be an eleventh
   * process.
   */
  public List<List<String>> programs() {
    return command.isEmpty()
        ? List.of()
        : Stream.of(command.text().split("&&", -1))
            .map(program -> List.of(program.strip().split("\\s+")))
            .toList();
  }

  /** Returns whether the command would let an empty host prune a restic repository to nothing. */
  public boolean keepsOnlyLastSnapshot() {
    return KEEP_LAST.matcher(command.text()).find();
  }
}
