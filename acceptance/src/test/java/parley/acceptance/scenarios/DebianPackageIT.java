package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/**
 * The Debian package leaves a service as its operator wants it. Each test sees this machine's
 * files, and changes copies of them that vanish with it. A stand-in for {@code systemctl} writes
 * down what it is told, and can start nothing.
 */
@Tag("system")
class DebianPackageIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(120);

  /** Packages without libraries: parley 1 and 2, and one whose file parley 3 has, too. */
  private static final String PACKAGES =
      """
      set -e
      cd '%2$s'
      mkdir -p home/lib other/DEBIAN other/usr/share/parley/lib
      cp -r '%1$s'/{scripts,zk-conf,README.md} home
      touch home/lib/a.jar other/usr/share/parley/lib/b.jar
      '%1$s/scripts/debian/build.sh' home 1 1.deb
      '%1$s/scripts/debian/build.sh' home 2 2.deb
      touch home/lib/b.jar
      '%1$s/scripts/debian/build.sh' home 3 3.deb
      printf '%%s\\n' 'Package: other' 'Version: 1' 'Architecture: all' 'Maintainer: me' 'Description: x' >other/DEBIAN/control
      dpkg-deb --build other other.deb
      """;

  private static final String MACHINE =
      """
      set -e
      mount -t tmpfs none '%1$s'
      cd '%1$s'
      mkdir upper work root
      mount -t overlay none -o "lowerdir=/,upperdir=$PWD/upper,workdir=$PWD/work" root
      """;

  private static final String SYSTEMD =
      """
      cp '%s'/*.deb root
      cat >root/usr/bin/systemctl <<'END'
      #!/bin/sh
      echo "$*" >>/calls
      case $* in
        *preset*) ln -s /lib/systemd/system/parley.service /etc/systemd/system/multi-user.target.wants ;;
        *) exit 1 ;;
      esac
      END
      chmod 755 root/usr/bin/systemctl
      rm -f root/usr/sbin/policy-rc.d # containers have one that forbids all
      mkdir -p root/run/systemd/system
      mount --rbind /proc root/proc
      mount --rbind /dev root/dev
      cat >root/steps <<'END'
      install() { dpkg --force-depends --force-unsafe-io --install "$@" >/dev/null 2>&1; }
      calls() { grep -oE '(start|restart|try-restart|stop|enable) .*' /calls; rm -f /calls; }
      link=/etc/systemd/system/multi-user.target.wants/parley.service
      %s
      END
      chroot root bash /steps
      """;

  @TempDir private static Path packages;
  @TempDir private Path machine;

  @BeforeAll
  static void buildPackages() throws Exception {
    for (String tool : List.of("dpkg-deb", "deb-systemd-helper", "unshare")) {
      assumeTrue(Files.exists(Path.of("/usr/bin", tool)), "needs Debian's " + tool);
    }
    bash(PACKAGES.formatted(RealHosts.home(), packages)).orThrow();
  }

  @Test
  void everybodyMayReadWhatIsUnpackedWhateverTheUmaskOfTheBuildWas() throws Exception {
    String lines =
        """
        set -e
        umask 077
        mkdir '%2$s/parley'
        cp -r '%1$s'/{scripts,zk-conf,design,README.md} '%2$s/home/lib' '%2$s/parley'
        make --silent -C '%1$s' packages HOME_BUILT='%2$s/parley'
        tar --list --verbose --file '%2$s'/parley-*.tar.gz
        dpkg-deb --contents '%2$s'/parley-*.deb
        """;
    String modes = bash(lines.formatted(RealHosts.home(), packages)).orThrow().output();
    assertThat(modes.lines().filter(line -> line.matches("[-dl]r.*")))
        .hasSizeGreaterThan(50)
        .allMatch(line -> line.matches("(-rw-r--r--|-rwxr-xr-x|drwxr-xr-x|lrwxrwxrwx) .*"));
  }

  private static CommandRun.Result bash(String lines) throws Exception {
    return CommandRun.start(List.of("unshare", "--mount", "bash", "-c", lines), packages)
        .await(TIMEOUT);
  }

  /** What steps print on a machine where they may install and remove what they like. */
  private String on(String steps) throws Exception {
    String made = MACHINE.formatted(machine);
    assumeTrue(bash(made).status() == 0, "needs root, and a kernel that has overlays");
    return bash(made + SYSTEMD.formatted(packages, steps)).orThrow().output();
  }

  @Test
  void newHostStartsWithTheMachineButNotBeforeItKnowsTheOthers() throws Exception {
    assertThat(on("install 1.deb && test -L $link && echo enabled; calls")).isEqualTo("enabled\n");
  }

  @Test
  void upgradeRestartsOnlyWhatRunsAndNoFailureOfItBreaksApt() throws Exception {
    assertThat(on("install 1.deb; calls; install 2.deb && echo done; calls"))
        .isEqualTo("done\ntry-restart parley.service\n");
  }

  @Test
  void whatAnOperatorHasDisabledStaysSo() throws Exception {
    String steps =
        """
        install 1.deb
        rm $link || exit
        install 2.deb
        test -L $link || echo disabled
        # As an earlier release left it.
        rm -r /var/lib/systemd/deb-systemd-helper-enabled/parley.service*
        install 1.deb
        test -L $link || echo disabled
        """;
    assertThat(on(steps)).isEqualTo("disabled\ndisabled\n");
  }

  @Test
  void onlyTheServiceReadsTheSettingsAlsoAfterAnUpgrade() throws Exception {
    String steps =
        """
        mode() { stat -c '%U:%G %a' /etc/parley/parley.conf; }
        install 1.deb; mode
        # As an earlier release left it.
        chgrp root /etc/parley/parley.conf; chmod 644 /etc/parley/parley.conf
        install 2.deb; mode
        """;

    assertThat(on(steps)).isEqualTo("root:parley 640\nroot:parley 640\n");
  }

  @Test
  void whatAnOperatorHasMaskedStaysSo() throws Exception {
    String steps =
        """
        install 1.deb
        ln -s /dev/null /etc/systemd/system/parley.service
        install 2.deb && readlink /etc/systemd/system/parley.service
        """;
    assertThat(on(steps)).isEqualTo("/dev/null\n");
  }

  @Test
  void hostSurvivesAPackageThatCannotBeUnpacked() throws Exception {
    String steps =
        """
        install 1.deb other.deb
        rm -f /calls
        install 3.deb || echo failed
        calls
        dpkg-query --show --showformat '${Version} ${Status}\\n' parley
        """;
    assertThat(on(steps)).isEqualTo("failed\ntry-restart parley.service\n1 install ok installed\n");
  }

  @Test
  void removedPackageLeavesOnlyWhatUsersHavePosted() throws Exception {
    String steps =
        """
        install 1.deb
        touch /var/cache/parley/archive /var/lib/parley/posts
        install 2.deb
        ls /var/cache/parley
        rm -f /calls
        dpkg --remove parley >/dev/null 2>&1
        calls
        dpkg --purge parley 2>/dev/null | tail -n 1
        ls -d /var/cache/parley /etc/parley $link /var/lib/systemd/deb-systemd-helper-enabled/parley.service* 2>/dev/null
        ls /var/lib/parley
        """;
    assertThat(on(steps))
        .isEqualTo("archive\nstop parley.service\nThe data stays in /var/lib/parley.\nposts\n");
  }
}
