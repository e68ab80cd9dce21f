package parley.client.cli.grow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.terminal.Utf8Input;

/**
 * A change of one server line of zoo.cfg. Applying it twice has the effect of applying it once.
 *
 * @param line the new value of the line; empty to delete it
 */
record HostChange(int id, String line) {

  /** Gives a host another address, or the same one again. */
  static HostChange replace(ClusterConfig config, int id, String address) throws UserError {
    MachineOptions.requireAddress(address);
    Host host = existing(config, id);
    return new HostChange(id, address + config.serverLine(id).substring(host.address().length()));
  }

  /** Adds an observer with the next number, unless an interrupted run has added it here. */
  static HostChange addObserver(ClusterConfig config, String address) throws UserError {
    MachineOptions.requireAddress(address);
    int id =
        config.hosts().values().stream()
            .filter(host -> host.observes() && host.address().equalsIgnoreCase(address))
            .map(Host::id)
            .findFirst()
            .orElse(config.hosts().lastKey() + 1);
    List<String> ports = Ports.ofPeers(config, config.voters().first());
    return new HostChange(id, "%s:%s:observer".formatted(address, String.join(":", ports)));
  }

  /** Accepts a number without a line, because an interrupted run may have deleted it here. */
  static HostChange removeObserver(ClusterConfig config, int id) throws UserError {
    if (config.voters().contains(id)) {
      throw new UserError(
          "host %d votes. parley replace can move it, but the number of voters changes only by backup and restore (see maintenance.md)"
              .formatted(id));
    }
    return new HostChange(id, "");
  }

  private static Host existing(ClusterConfig config, int id) throws UserError {
    if (!config.hosts().containsKey(id)) {
      throw new UserError(
          "%s has no host %d; name one of %s"
              .formatted(config.zooCfg(), id, config.describeHosts()));
    }
    return config.hosts().get(id);
  }

  static HostChange parse(String text) {
    int equals = text.indexOf('=');
    return new HostChange(Integer.parseInt(text.substring(0, equals)), text.substring(equals + 1));
  }

  String text() {
    return id + "=" + line;
  }

  boolean hasNewMachine() {
    return !line.isEmpty();
  }

  /** Returns the configuration as it would be after this change, and changes nothing. */
  ClusterConfig preview(Path conf) throws ConfigException, IOException {
    ClusterConfig config = ClusterConfig.load(conf);
    Path draft = draft(config);
    try {
      return config.withHostsOf(draft);
    } catch (ConfigException e) {
      throw new ConfigException(e.getMessage().replace(draft.toString(), "the new zoo.cfg"));
    } finally {
      Files.delete(draft);
    }
  }

  /** Replaces zoo.cfg atomically and durably. Its other lines, its owner and its mode stay. */
  void apply(Path conf) throws ConfigException, IOException {
    ClusterConfig config = ClusterConfig.load(conf);
    if (!config.serverLine(id).equals(line)) {
      GrowFiles.rename(draft(config), config.zooCfg().toRealPath());
    }
  }

  private Path draft(ClusterConfig config) throws IOException {
    Path file = config.zooCfg().toRealPath();
    Path draft = file.resolveSibling(".zoo.cfg.next");
    String text = Utf8Input.text(file);
    String next = hasNewMachine() ? "server." + text() + "\n" : "";
    Matcher old = Pattern.compile("(?m)^\\h*server\\.0*" + id + "\\b.*\\R?").matcher(text);
    text =
        old.find()
            ? old.replaceFirst(Matcher.quoteReplacement(next))
            : text.stripTrailing() + "\n" + next;
    if (!Pattern.compile("(?m)^\\h*clientPort\\b").matcher(text).find()) {
      // The replaced line may have been the only one that named it.
      text = text.stripTrailing() + "\nclientPort=" + config.zooKeeperClientPort() + "\n";
    }
    Files.copy(
        file, draft, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    return Files.writeString(draft, text);
  }
}
