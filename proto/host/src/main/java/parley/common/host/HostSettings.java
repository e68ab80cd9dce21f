package parley.common.host;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import parley.common.config.BackupSettings;
import parley.common.config.Host;
import parley.common.config.Settings;

/**
 * One host's copy of all hosts' {@linkplain Settings#perHost own settings}, so that they do not
 * vanish unnoticed with a machine. The timeline service writes it to the host's folder.
 *
 * <p>The hosts agree on whether backups are expected by a number that only grows:
 *
 * <ol>
 *   <li>A new cluster with {@code backup.folder=none} is in era 0, and expects no backups.
 *   <li>Host 2 gets a folder, which begins era 1. The others adopt it.
 *   <li>Host 2 is replaced by a machine with {@code none}. The backups {@link #haveBackupsEnded
 *       have ended}.
 *   <li>An operator confirms that on any host, which begins era 2. The others adopt it.
 * </ol>
 *
 * <p>The file is outside the log, so a restore does not change it. It is lost only if all hosts
 * lose their folders at once.
 *
 * @param backupEra odd while daily backups are expected
 * @param byHost the last settings that each host has reported. Here, an empty {@code backup.folder}
 *     means no backups, because hosts of all releases exchange these values
 */
public record HostSettings(long backupEra, Map<Integer, Map<String, String>> byHost) {

  /** The state of a host that has heard nothing yet. */
  public static final HostSettings NONE = new HostSettings(0, Map.of());

  private static final String FILE = "host-settings.state";
  private static final String FOLDER = "backup.folder";
  private static final String ERA = "backup.era";

  public HostSettings {
    byHost = Map.copyOf(byHost);
  }

  /**
   * Reads the state from a host's folder, including an operator's confirmation.
   *
   * @throws IOException if the file is unreadable or corrupt
   */
  public static HostSettings read(Path host) throws IOException {
    Properties values = new Properties();
    try (Reader in = Files.newBufferedReader(host.resolve(FILE))) {
      values.load(in);
      long era = Long.parseLong((String) values.remove(ERA));
      Map<Integer, Map<String, String>> byHost = new HashMap<>();
      for (String name : values.stringPropertyNames()) {
        int slash = name.indexOf('/');
        byHost
            .computeIfAbsent(Integer.parseInt(name, 0, slash, 10), id -> new HashMap<>())
            .put(name.substring(slash + 1), values.getProperty(name));
      }
      return new HostSettings(Files.exists(confirmation(host, era)) ? era + 1 : era, byHost);
    } catch (NoSuchFileException e) {
      return NONE;
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(host.resolve(FILE) + " is corrupt; the running host replaces it", e);
    }
  }

  /** Replaces the state in a host's folder atomically. For one writer at a time. */
  public void write(Path host) throws IOException {
    Properties values = new Properties();
    values.setProperty(ERA, Long.toString(backupEra));
    byHost.forEach(
        (id, own) -> own.forEach((key, value) -> values.setProperty(id + "/" + key, value)));
    Path next = host.resolve(FILE + ".unfinished");
    try (Writer out =
        Files.newBufferedWriter(
            next,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.SYNC)) {
      values.store(out, null);
    }
    Files.move(next, host.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Records in a host's folder that an operator expects no further backups in this era. It has a
   * file of its own, because the running host may be writing the state.
   */
  public void confirmEndOfBackups(Path host) throws IOException {
    if (expectsBackups()) {
      Files.write(confirmation(host, backupEra), new byte[0]);
    }
  }

  private static Path confirmation(Path host, long era) {
    return host.resolve("backups-ended-" + era + ".confirmed");
  }

  /** Returns this state after a host has reported its settings and its era. */
  public HostSettings with(Host host, Map<String, String> settings, long itsEra) {
    Map<Integer, Map<String, String>> next = new HashMap<>(byHost);
    Map<String, String> own = new HashMap<>(settings);
    own.replace(FOLDER, BackupSettings.OFF, "");
    next.put(host.id(), Map.copyOf(own));
    long era = Math.max(backupEra, itsEra);
    return new HostSettings(!host.observes() && hasBackupFolder(own) ? era | 1 : era, next);
  }

  /** Returns this state without the hosts that have left the cluster. */
  public HostSettings only(Collection<Integer> hosts) {
    Map<Integer, Map<String, String>> next = new HashMap<>(byHost);
    next.keySet().retainAll(hosts);
    return new HostSettings(backupEra, next);
  }

  /** Returns whether a voter has made daily backups since the last confirmation. */
  public boolean expectsBackups() {
    return backupEra % 2 == 1;
  }

  /** Returns the voters that make daily backups, or whose settings are unknown. */
  public List<Integer> mayMakeBackups(Collection<Integer> voters) {
    return voters.stream()
        .filter(id -> !byHost.containsKey(id) || hasBackupFolder(byHost.get(id)))
        .toList();
  }

  /** Returns whether daily backups are expected, but each voter has reported that it makes none. */
  public boolean haveBackupsEnded(Collection<Integer> voters) {
    return expectsBackups() && mayMakeBackups(voters).isEmpty();
  }

  private static boolean hasBackupFolder(Map<String, String> settings) {
    return !settings.getOrDefault(FOLDER, "").isEmpty();
  }

  /** Returns a host's settings that other settings would change. Hidden values may all differ. */
  public Map<String, String> lostBy(int host, Settings next) {
    Map<String, String> lost = new TreeMap<>(byHost.getOrDefault(host, Map.of()));
    lost.replace(FOLDER, "", BackupSettings.OFF);
    next.perHost()
        .forEach((key, value) -> {
          if (!value.equals(Settings.HIDDEN)) {
            lost.remove(key, value);
          }
        });
    return lost;
  }
}
