package parley.coordinator.address;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import parley.coordinator.address.HolderRule.Action;
import parley.coordinator.supervision.HostProcess;

/** Runs {@code scripts/service_address.sh} as root, so that no JVM needs network capabilities. */
record AddressScript(Path script, String address, boolean isRoot) {
  private static final int OUTPUT_BYTES_MAX = 1_024;

  static AddressScript of(HostProcess process) {
    UnixSystem user = new UnixSystem();
    return new AddressScript(
        process.script("service_address.sh"),
        process.config().settings().service().address(),
        user.getUid() == 0);
  }

  /**
   * Performs an action, and returns whether another machine answers for the address.
   *
   * @throws IOException with a reason for the operator
   */
  boolean run(Action action) throws IOException, InterruptedException {
    String verb = action.name().toLowerCase(Locale.ROOT);
    List<String> command =
        isRoot
            ? List.of(script.toString(), verb, address)
            : List.of("env", "sudo", "-n", script.toString(), verb);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (InputStream output = process.getInputStream()) {
      if (!process.waitFor(HolderRule.LIFETIME_MS, TimeUnit.MILLISECONDS)) {
        throw new IOException("%s %s timed out; check the machine's load".formatted(script, verb));
      }
      // sudo may print warnings first.
      String text = new String(output.readNBytes(OUTPUT_BYTES_MAX), UTF_8).strip();
      String line = text.substring(text.lastIndexOf('\n') + 1);
      if (process.exitValue() != 0) {
        throw new IOException(
            line.contains("sudo")
                ? "%s needs sudo and its rule (%s); see availability.md".formatted(script, line)
                : line);
      }
      if (!line.endsWith(" " + address)) {
        throw new IOException(
            "/etc/parley/parley.conf names another address; correct it, or restart this host");
      }
      return line.startsWith("answered ");
    } finally {
      process.destroy();
    }
  }
}
