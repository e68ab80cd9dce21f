package parley.acceptance.scenarios;

import static parley.acceptance.scenarios.Machine.TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.TestsInLaboratoryMain;

/**
 * Runs Podman on private storage in target/podman, so that tests never see this machine's
 * containers. As an extension, it builds the image, and must precede the laboratory, which cannot
 * reach Debian's packages.
 */
final class Podman implements BeforeAllCallback {
  private static final Path HOME = RealHosts.home().toAbsolutePath().normalize();
  private static final Path FOLDER = HOME.resolve("target/podman");

  /** Also works on a build machine that has no systemd, and may not raise its limits. */
  private static final String SETTINGS =
      """
      [containers]
      cgroups = "disabled"
      default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
      log_driver = "k8s-file"
      [engine]
      cgroup_manager = "cgroupfs"
      events_logger = "file"
      lock_type = "file"
      runtime = "crun"
      tmp_dir = "%1$s/tmp"
      """;

  private static final String STORAGE =
      """
      [storage]
      driver = "overlay"
      graphroot = "%1$s/storage"
      runroot = "/run/parley-podman-%2$x"
      """;

  private static final String BUILD =
      """
      mkdir '%2$s/parley'
      cp -r '%1$s'/{target/parley/lib,scripts,zk-conf,design,README.md} '%2$s/parley'
      make -C '%1$s' packages HOME_BUILT='%2$s/parley'
      BUILDAH_ISOLATION=chroot '%1$s/scripts/container/build.sh' '%2$s'/parley-*.tar.gz
      """;

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    if (TestsInLaboratoryMain.isRunning()) {
      return;
    }
    DebianImage.assumeRootAnd("debootstrap podman crun", Files.createDirectories(FOLDER));
    run("rm -rf --one-file-system '%s'/{parley*,storage,tmp}".formatted(FOLDER));
    Files.writeString(FOLDER.resolve("containers.conf"), SETTINGS.formatted(FOLDER));
    Files.writeString(FOLDER.resolve("storage.conf"), STORAGE.formatted(FOLDER, FOLDER.hashCode()));
    start("unshare", "--mount", "bash", "-ec", BUILD.formatted(HOME, FOLDER)).awaitSuccess(TIMEOUT);
  }

  /** Starts a program whose environment selects the private storage. */
  static CommandRun start(String... command) throws IOException {
    List<String> environment =
        List.of(
            "env",
            "CONTAINERS_CONF=" + FOLDER + "/containers.conf",
            "CONTAINERS_STORAGE_CONF=" + FOLDER + "/storage.conf");
    return CommandRun.start(
        Stream.concat(environment.stream(), Stream.of(command)).toList(), FOLDER);
  }

  /** Returns the output of shell commands that must succeed. */
  static String run(String commands) throws IOException, InterruptedException {
    return start("bash", "-ec", commands).await(TIMEOUT).orThrow().output().strip();
  }
}
