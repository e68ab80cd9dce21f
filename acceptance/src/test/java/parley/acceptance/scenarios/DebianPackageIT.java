package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;
import parley.testing.Release;

/**
 * The Debian package leaves a service as its operator wants it. Each test sees this machine's
 * files, and changes copies of them that vanish with it. A stand-in for {@code systemctl} writes
 * down what it is told, and can start nothing. For a restart, it runs the stop command of the
 * installed unit.
 */
@Tag("operations")
class DebianPackageIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(120);
  private static final String FIRST_WITH_SUDO_RULE = "1.0";

  /** Packages without libraries: parley 1 and 2, and one whose file parley 3 has, too. */
  private static final String PACKAGES =
      """
      set -e
      cd '%2$s'
      mkdir -p home/lib other/DEBIAN other/usr/share/parley/lib
      cp -r '%1$s'/{scripts,zk-conf,README.md} home
      touch home/lib/a.jar other/usr/share/parley/lib/b.jar
      '%1$s/scripts/debian/build.sh' home 1 1.deb
      echo '# new in 2' | tee -a home/zk-conf/{zoo.cfg,parley.conf}
      echo '# new in 2' >>home/scripts/debian/sudoers
      ln -s '%1$s/design' home/design
      home/scripts/debian/build.sh home 2 2.deb
      touch home/lib/b.jar
      '%1$s/scripts/debian/build.sh' home 3 3.deb
      printf '%%s\\n' 'Package: other' 'Version: 1' 'Architecture: all' 'Maintainer: me' 'Description: x' >other/DEBIAN/control
      dpkg-deb --build other other.deb
      """;

  private static final String RELEASED_PACKAGE =
      """
      set -e
      mkdir -p '%2$s/%3$s/lib'
      cd '%2$s/%3$s'
      git -C '%1$s' archive %4$s scripts zk-conf design README.md | tar -x
      scripts/debian/build.sh . %3$s ../%3$s.deb
      """;

  /** A stand-in for a service, which shows whether its exit hooks run. */
  private static final String SERVICE =
      """
      class Service {
        public static void main(String[] name) throws Exception {
          Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook " + name[0])));
          System.out.println("ready " + name[0]);
          Thread.sleep(120_000);
        }
      }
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
      cp '%s'/*.{deb,class} root
      cat >root/usr/bin/systemctl <<'END'
      #!/bin/sh
      echo "$*" >>/calls
      case $* in
        *preset*) ln -s /lib/systemd/system/parley.service /etc/systemd/system/multi-user.target.wants ;;
        *try-restart*) $(sed -n 's/^ExecStop=//p' /lib/systemd/system/parley.service) >/stopped; exit 1 ;;
        *) exit 1 ;;
      esac
      END
      chmod 755 root/usr/bin/systemctl
      rm -f root/usr/sbin/policy-rc.d # containers have one that forbids all
      mkdir -p root/run/systemd/system
      mount --rbind /proc root/proc
      mount --rbind /dev root/dev
      cat >root/steps <<'END'
      # Without input, dpkg fails if it has a question.
      install() { dpkg --force-depends --force-unsafe-io --install "$@" </dev/null >/dev/null 2>&1; }
      set_up() {
        echo https.name=talk.example.org >>/etc/parley/parley.conf
        sed -i '/^server.[23]/d' /etc/parley/zoo.cfg
        echo key >/etc/parley/cluster.p12
        md5sum /etc/parley/{parley.conf,zoo.cfg,cluster.p12} >/sums
      }
      kept() { md5sum --quiet --check /sums && echo "kept by $1"; }
      calls() { grep -oE '(start|restart|try-restart|stop|enable) .*' /calls; rm -f /calls; }
      rule=/etc/sudoers.d/parley
      rm -f $rule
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
    Path source = Files.writeString(packages.resolve("Service.java"), SERVICE);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();
  }

  /** Builds NUMBER.deb with the release's own scripts and settings. */
  private static void buildPackage(Release release) throws Exception {
    String probe = "git -C '%s' cat-file -e %s".formatted(RealHosts.home(), release.commit());
    assumeTrue(
        "true".equals(System.getenv("CI")) || bash(probe).status() == 0, "needs the Git history");
    bash(RELEASED_PACKAGE.formatted(RealHosts.home(), packages, release.number(), release.commit()))
        .orThrow();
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
    assertThat(modes)
        .contains(
            "/usr/share/doc/parley/design/page/pictures.png",
            "/usr/share/doc/parley/zk-conf",
            "/usr/share/bash-completion/completions/parley",
            "/usr/share/zsh/vendor-completions/_parley");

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

  /** A stand-in for {@code parley sql} gives the answer. ClusterKeyIT asks the real one. */
  @Test
  void upgradeOfSeveralMachinesWithPrivateDataNeedsTheKey() throws Exception {
    String steps =
        """
        install 1.deb; cd /etc/parley; rm -f /calls
        mkdir -p /var/lib/parley/host1/timeline; touch /var/lib/parley/host1/timeline/timeline.mv.db
        attempt() {
          printf '#!/bin/sh\\n%s\\n' "$1" >/usr/share/parley/scripts/parley
          dpkg --force-depends --force-unsafe-io --install /2.deb </dev/null >/told 2>&1
          echo $(dpkg-query --show --showformat '${Version} ${Status} ' parley; grep -c 'parley certs' /told; calls 2>/dev/null)
        }
        attempt 'echo passwords'; attempt 'echo closed'; attempt 'exit 1'
        echo oidc.issuer=https://id.example >parley.conf; attempt 'echo public'
        : >parley.conf; attempt 'echo public'
        touch cluster.p12; attempt 'echo passwords'
        rm cluster.p12; sed -i s/192.0.2./127.0.0./ zoo.cfg; attempt 'echo passwords'
        """;
    // After a refusal, dpkg runs the postinst of the installed release, which restarts its host.
    String refused = "1 install ok installed 1 try-restart parley.service";
    String upgraded = "2 install ok installed 0 try-restart parley.service";
    assertThat(on(steps).lines())
        .containsExactly(refused, refused, refused, refused, upgraded, upgraded, upgraded);
  }

  @Test
  void settingsSurviveEverythingButAPurge() throws Exception {
    String steps =
        """
        install 1.deb; set_up
        install 2.deb && kept upgrade
        dpkg --remove parley >/dev/null && install 2.deb && kept reinstallation
        dpkg --purge parley >/dev/null && test ! -e /etc/parley && echo purged
        install 2.deb && tail -qn 1 /etc/parley/{parley.conf,zoo.cfg}
        """;
    assertThat(on(steps))
        .isEqualTo("kept by upgrade\nkept by reinstallation\npurged\n# new in 2\n# new in 2\n");
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void upgradeOfAReleaseAsksNothingAndKeepsTheSettings(Release release) throws Exception {
    buildPackage(release);
    String steps =
        """
        rm -r /run/systemd/system # 0.1 fails if systemctl does
        install %1$s.deb || exit
        set_up
        install 2.deb && kept upgrade
        install %1$s.deb && kept rollback
        dpkg --remove parley >/dev/null && install 1.deb && kept reinstallation
        install 2.deb && kept 'the next upgrade'
        dpkg --purge parley >/dev/null && test ! -e /etc/parley && echo purged
        """;
    assertThat(on(steps.formatted(release.number())).lines())
        .containsExactly(
            "kept by upgrade",
            "kept by rollback",
            "kept by reinstallation",
            "kept by the next upgrade",
            "purged");
  }

  @Test
  void operatorsOwnFilesModesAndDeletionsAreRespected() throws Exception {
    String steps =
        """
        mkdir /etc/parley; cd /etc/parley
        echo mine | tee zoo.cfg >own.pem
        dpkg-statoverride --add root adm 660 /etc/parley/parley.conf
        install /1.deb && cat zoo.cfg && stat -c '%U:%G %a' parley.conf
        rm zoo.cfg
        install /2.deb && test ! -e zoo.cfg && echo deleted
        dpkg --purge parley >/dev/null && ls
        """;
    assertThat(on(steps)).isEqualTo("mine\nroot:adm 660\ndeleted\nown.pem\n");
  }

  /** Release 1.0 had the rule among its files, which dpkg replaces or deletes without asking. */
  @ParameterizedTest
  @ValueSource(strings = {"1", "1.0"})
  void upgradeReplacesOnlyAnUnchangedSudoRule(String version) throws Exception {
    if (version.equals(FIRST_WITH_SUDO_RULE)) {
      buildPackage(Release.of(FIRST_WITH_SUDO_RULE));
    }
    String steps =
        """
        for change in : 'rm $rule' 'echo "# mine" >>$rule' 'ln -sf /dev/null $rule'; do
          install %s.deb && eval "$change" && install 2.deb && install 2.deb || exit
          dpkg --remove parley >/dev/null && install 2.deb || exit
          if [ -f $rule ]; then echo $(stat -c '%%U:%%G %%a' $rule; tail -n 1 $rule); else readlink $rule || echo none; fi
          dpkg --purge parley >/dev/null
          ls -d $rule* /var/lib/misc/parley* 2>/dev/null
        done
        true
        """;
    assertThat(on(steps.formatted(version)).lines())
        .containsExactly("root:root 440 # new in 2", "none", "root:root 440 # mine", "/dev/null");
  }

  @Test
  void failedUpgradeLeavesNoCopyOfTheSudoRule() throws Exception {
    buildPackage(Release.of(FIRST_WITH_SUDO_RULE));
    String steps =
        """
        install 1.0.deb other.deb
        install 3.deb || ls -d $rule* /var/lib/misc/parley* 2>/dev/null
        rm $rule
        install 2.deb && test ! -e $rule && echo deleted
        """;
    assertThat(on(steps)).isEqualTo("/etc/sudoers.d/parley\ndeleted\n");
  }

  @Test
  void upgradeFromAReleaseWithoutTheSudoRuleAddsIt() throws Exception {
    buildPackage(Release.of("0.4"));
    assertThat(on("install 0.4.deb && install 2.deb && tail -n 1 $rule")).isEqualTo("# new in 2\n");
  }

  /** The package of 0.1 stops its host before any script of the new package runs. */
  @ParameterizedTest
  @ValueSource(strings = {"0.2", "0.3", "0.4"})
  void upgradeSkipsTheExitHooksOfAReleasedTimelineService(String number) throws Exception {
    buildPackage(Release.of(number));
    assertThat(upgradeRunningHost(number)).isEqualTo("3 ended\nhook frontend\nhook coordinator\n");
  }

  @Test
  void upgradeStopsLaterProcessesWithSigterm() throws Exception {
    assertThat(upgradeRunningHost("1"))
        .isEqualTo("3 ended\nhook frontend\nhook timeline-service\nhook coordinator\n");
  }

  private String upgradeRunningHost(String version) throws Exception {
    String steps =
        """
        install %s.deb || exit
        # The stop script sees the processes of other test runs too, so the path must be unique.
        run=/var/lib/parley/host$$/run
        mkdir -p $run
        echo taken >${run%%/run}.reserve
        for name in coordinator timeline-service frontend; do
          bash /usr/share/parley/scripts/process.sh start $run/$name.lock /out - - '%s/bin/java' -cp / Service $name >&2
          timeout 60 sh -c "until grep -q 'ready $name' /out; do sleep 0.05; done" || exit
        done
        install 2.deb || exit
        echo "$(grep -c ^ended /stopped) ended"
        grep ^hook /out
        """;
    return on(steps.formatted(version, System.getProperty("java.home")));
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
