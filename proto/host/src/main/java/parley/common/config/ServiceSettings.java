package parley.common.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The {@code service.*} settings of {@code parley.conf}, which lead clients to a serving host.
 *
 * @param address service.address: the IPv4 address that one serving host holds at a time, or empty
 * @param command service.command: runs when the holder or the serving hosts change, and may contain
 *     credentials
 */
public record ServiceSettings(String address, Secret command) {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern UNICAST =
      Pattern.compile("(?!(0|127|22[4-9]|2[3-5]\\d)\\.)" + OCTET + "(\\." + OCTET + "){3}");

  static ServiceSettings read(Settings.Keys keys, KeyValueFile file) throws ConfigException {
    String address = keys.text("service.address");
    if (!address.isEmpty() && !UNICAST.matcher(address).matches()) {
      throw file.wrong(
          "service.address",
          "is not an IPv4 address that a host can hold; give an unused one in the hosts' subnet,"
              + " like 10.0.0.50.");
    }
    String command = keys.text("service.command");
    if (BackupSettings.SHELL_SYNTAX.matcher(command).find()) {
      throw new ConfigException(
          file.path()
              + ": service.command runs without a shell; write one program with plain arguments, or"
              + " name a script.");
    }
    return new ServiceSettings(address, new Secret(command));
  }

  void refuseConflicts(Path file, Collection<Host> hosts) throws ConfigException {
    for (Host host : hosts) {
      if (host.address().equals(address)) {
        throw new ConfigException(
            "%s: service.address=%s is the address of host %d in zoo.cfg; give an unused one."
                .formatted(file, address, host.id()));
      }
      if (hasAddress() && host.address().matches("localhost|127\\.[\\d.]+")) {
        throw new ConfigException(
            "%s: service.address=%s needs hosts on a network, but host %d is at %s; remove the setting."
                .formatted(file, address, host.id(), host.address()));
      }
    }
  }

  /** Returns whether Parley itself moves an address. */
  public boolean hasAddress() {
    return !address.isEmpty();
  }

  /** Returns whether the frontends choose a holder. */
  public boolean isOn() {
    return hasAddress() || !command.isEmpty();
  }

  /** Returns the command's program and its arguments; empty if there is no command. */
  public List<String> program() {
    return command.isEmpty() ? List.of() : List.of(command.text().strip().split("\\s+"));
  }
}
