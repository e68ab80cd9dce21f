package parley.acceptance.scenarios;

import static org.assertj.core.api.Assumptions.assumeThat;
import static parley.acceptance.scenarios.Machine.TIMEOUT;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.TestsInLaboratoryMain;

/**
 * Installs the package on a minimal Debian, once. As an extension, it must precede the laboratory,
 * which cannot reach Debian's packages.
 */
abstract sealed class DebianImage implements BeforeAllCallback {
  /** Debian 13, without an init system. */
  static final class Minimal extends DebianImage {
    Minimal() {
      super("minimal", "", "debootstrap");
    }
  }

  /** Debian 13, with systemd. */
  static final class WithSystemd extends DebianImage {
    WithSystemd() {
      super("systemd", "systemd-sysv", "debootstrap systemd-nspawn");
    }
  }

  private final String name;
  private final String packages;
  private final String tools;

  private DebianImage(String name, String packages, String tools) {
    this.name = name;
    this.packages = packages;
    this.tools = tools;
  }

  Path folder() {
    return RealHosts.home().toAbsolutePath().resolve("target/empty-debian").resolve(name);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    ExtensionContext.Store installed =
        context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
    if (TestsInLaboratoryMain.isRunning() || installed.get(getClass()) != null) {
      return;
    }
    Path folder = Files.createDirectories(folder());
    assumeRootAnd(tools, folder);
    CommandRun.start(
            List.of(
                RealHosts.home() + "/acceptance/empty_debian.sh",
                folder.toString(),
                "trixie",
                packages),
            folder)
        .awaitSuccess(TIMEOUT);
    installed.put(getClass(), true);
  }

  /** Skips the test without namespaces, Pebble, or one of these space-separated programs. */
  static void assumeRootAnd(String tools, Path output) throws Exception {
    List<String> probe =
        List.of("bash", "-c", "type %s && unshare --mount --net true".formatted(tools));
    assumeThat(Pebble.isInstalled() && CommandRun.start(probe, output).await(TIMEOUT).status() == 0)
        .as("needs root, pebble, %s", tools)
        .isTrue();
  }
}
