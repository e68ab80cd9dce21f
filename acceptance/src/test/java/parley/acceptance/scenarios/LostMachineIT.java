package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Machine.DOMAIN;
import static parley.acceptance.scenarios.Machine.TIMEOUT;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.common.host.BackupLag;
import parley.proto.store.BackupProgress;

/**
 * Loses a machine under load, and brings its community back on an empty Debian, as backups.md says.
 */
@ExtendWith(DebianImage.Minimal.class)
@InLaboratory
@Tag("operations")
class LostMachineIT {
  private static final String PLACE = "local:/mnt/parley";
  private static final ProgressWait PATIENCE =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofSeconds(1));

  /** The temporary folder may be in memory, where Parley accepts no destination. */
  static final class OnDisk implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
        throws IOException {
      return Files.createTempDirectory(RealHosts.home().resolve("target"), "nas");
    }
  }

  @TempDir Path folder;

  @TempDir(factory = OnDisk.class)
  Path nas;

  private Network network;
  private Pebble authority;

  @Test
  void communityComesBackThroughResticAndThenThroughAFolder() throws Exception {
    try (Network wires = Network.ofThisProcess();
        Pebble pebble = new Pebble(folder, wires.address(1))) {
      network = wires;
      authority = pebble;
      authority.start(86_400);
      DebianMachine old = machine(1);
      old.run(
          "sed -i s/^backup.increment.seconds=.*/backup.increment.seconds=5/"
              + " /etc/parley/parley.conf");
      String setup =
          "parley setup --administrator alice --domain " + DOMAIN + " --destination " + PLACE;
      assertThat(old.fail(setup)).contains("own disk");
      mountDisk(old);
      String paper = old.run(setup + " 2>&1");
      assertThat(paper).contains("sudo parley setup --restore " + PLACE);
      String password = paper.replaceFirst("(?s).*Password of the repository: (\\S+).*", "$1");
      assertThat(old.run("stat -c %U:%a /etc/parley/backup.secrets")).isEqualTo("parley:600");
      int copied = loseUnderLoad(old);

      DebianMachine next = successor(old, 2);
      String listing = "ls -lnR --full-time /mnt";
      String before = next.run(listing);
      assertThat(next.fail("echo wrong | parley drill " + PLACE)).contains("wrong password");
      assertThat(next.run("echo %s | parley drill %s".formatted(password, PLACE)))
          .contains("keys for " + DOMAIN, "has passed");
      assertThat(next.run(listing)).isEqualTo(before);
      assertThat(next.run("ls -A /var/lib/parley")).isEqualTo("drill.lock");

      String restore = "echo %s | parley setup --restore %s".formatted(password, PLACE);
      String restored = next.run(restore + " 2>&1");
      System.out.println(paper + "\n" + restored);
      assertThat(restored).contains("Sign-ins, tokens and webhooks are kept");
      List<Integer> posts = posts(next);
      assertThat(posts)
          .hasSizeGreaterThanOrEqualTo(copied)
          .isEqualTo(IntStream.rangeClosed(1, posts.size()).boxed().toList());
      assertThat(next.accepts(443)).isTrue();
      for (String file :
          List.of("etc/parley/cluster.p12", "var/lib/parley/host1/https/" + DOMAIN + ".pem")) {
        assertThat(next.file(file)).hasSameBinaryContentAs(old.file(file));
      }
      assertThat(next.fail(restore)).contains("already holds a community");
      awaitCopied(next);
      assertThat(next.run("parley status --timeout 30"))
          .containsIgnoringCase("restored")
          .doesNotContain("another history", "only one copy");

      next.run("parley destination /mnt/plain");
      PATIENCE.await(
          "the folder has a copy",
          () -> next.run("parley destination").contains("/mnt/plain: history"));
      powerOff(next);
      assertThat(next.run("find /mnt/plain")).doesNotContain(".zip", ".p12");
      DebianMachine last = successor(old, 3);
      last.addRecord(authority, "new.parley.test", last.address());
      last.run("parley setup --restore /mnt/plain --domain new.parley.test");
      assertThat(posts(last)).isEqualTo(posts);
      assertThat(last.file("var/lib/parley/host1/https/new.parley.test.pem")).exists();
      awaitCopied(last);
      powerOff(last);
    }
  }

  @Test
  void neitherARevertNorATrialNorDamageCostsTheLastCopy() throws Exception {
    try (Network wires = Network.ofThisProcess();
        Pebble pebble = new Pebble(folder, wires.address(1))) {
      network = wires;
      authority = pebble;
      authority.start(86_400);
      DebianMachine real = machine(1);
      real.run("sed -i /^backup.increment.seconds=/s/120/2/ /etc/parley/parley.conf");
      mountDisk(real);
      String setup = "RESTIC_PASSWORD=kettle parley setup ";
      real.run(
          setup + "--administrator alice --domain %s --destination %s".formatted(DOMAIN, PLACE));
      real.run("echo violet kettle 83 moon | parley account bob");
      awaitCopied(real);

      revertAfterFivePosts(real);
      String lost = real.run("parley status || true").replaceFirst("(?s).*the copy (\\S+).*", "$1");
      assertThat(real.run("parley drill --history " + lost)).contains("5 posts");
      real.run("parley destination --yes --remove " + lost);

      DebianMachine spare = successor(real, 2);
      spare.addRecord(authority, "trial.parley.test", spare.address());
      String trial = setup + "--restore %s --trial --domain ".formatted(PLACE);
      damagePicture(real);
      assertThat(spare.fail(trial + "trial.parley.test >&2")).contains("Lost at the", "--partial");
      assertThat(spare.fail(trial + DOMAIN + " --partial")).contains("own domain");
      String listing = "ls -lnR --full-time /mnt";
      powerOff(real);
      String before = spare.run(listing);
      spare.run(trial + "trial.parley.test --partial");
      assertThat(posts(spare)).hasSize(15);
      assertThat(spare.fail("parley destination " + PLACE)).contains("this is a trial");
      assertThat(spare.run(listing)).isEqualTo(before);
      powerOff(spare);

      assertThat(real.fail("parley drill >&2")).contains("Lost at the", "pictures/", "16 posts");
      real.run("parley setup");
      assertThat(real.run("parley check || true")).contains("the last drill has failed");
      PATIENCE.await(
          "the host has uploaded the picture again",
          () -> real.run("parley check || true").contains("PARLEY OK"));
      assertThat(real.run("parley drill")).contains("has passed.");
      powerOff(real);
    }
  }

  private static void revertAfterFivePosts(DebianMachine machine) throws Exception {
    powerOff(machine);
    machine.run("cp -a /var/lib/parley /snapshot; parley setup");
    machine.run("seq -f number-%g 5 | parley post bob");
    awaitPostsCopied(machine, 5);
    powerOff(machine);
    machine.run("rm -r /var/lib/parley; cp -a /snapshot /var/lib/parley; parley setup");
    machine.run("seq -f number-%g 15 | parley post bob");
    awaitPostsCopied(machine, 15);
  }

  private static void awaitPostsCopied(DebianMachine machine, int posts) {
    PATIENCE.await(
        "a drill finds %d posts".formatted(posts),
        () -> machine.run("parley drill || true").contains(" %d posts".formatted(posts)));
  }

  /** Posts noise, and flips a bit in the middle of the largest pack. */
  private static void damagePicture(DebianMachine machine) throws Exception {
    BufferedImage noise = new BufferedImage(900, 900, BufferedImage.TYPE_INT_RGB);
    noise.setRGB(0, 0, 900, 900, new Random(1).ints(900 * 900).toArray(), 0, 900);
    ImageIO.write(noise, "png", machine.file("noise.png").toFile());
    machine.run("parley post bob --picture /noise.png Noise");
    awaitPostsCopied(machine, 16);
    try (Stream<Path> files = Files.walk(machine.file("mnt/parley/data"))) {
      Path pack = files.max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
      byte[] bytes = Files.readAllBytes(pack);
      bytes[bytes.length / 2] ^= 1;
      Files.write(pack, bytes);
    }
  }

  /** Returns how many posts were acknowledged before the host reported them as copied. */
  private int loseUnderLoad(DebianMachine machine) throws Exception {
    awaitCopied(machine);
    machine.run("echo violet kettle 83 moon | parley account bob");
    CommandRun load =
        machine.start(
            "for ((i = 1; ; i++)); do echo number-$i; sleep 0.05; done | parley post bob");
    PATIENCE.await("members post", () -> posts(machine).size() > 100 || !load.isRunning());
    int acknowledged = posts(machine).size();
    // The host polls for changes, and its progress omits those that it has not seen yet.
    PATIENCE.await("the host has seen the posts", () -> progress(machine).getUnsavedMs() != 0);
    awaitCopied(machine);
    assertThat(load.isRunning()).isTrue();
    powerOff(machine);
    return acknowledged;
  }

  /** Waits until no change that the host has seen before this call is only on the machine. */
  private static void awaitCopied(DebianMachine machine) throws Exception {
    long askedMs = System.currentTimeMillis();
    PATIENCE.await(
        "the changes have left the machine",
        () -> {
          BackupProgress progress = progress(machine);
          return !progress.getPruned().isEmpty()
              && LongStream.of(
                      progress.getUnsavedMs(), progress.getWaitingMs(), progress.getCopyingMs())
                  .allMatch(ms -> ms == 0 || ms > askedMs);
        });
  }

  private static BackupProgress progress(DebianMachine machine) throws IOException {
    return BackupLag.read(machine.file("var/lib/parley/host1")).progress();
  }

  private static List<Integer> posts(DebianMachine machine) throws Exception {
    return Pattern.compile("number-(\\d+)")
        .matcher(machine.run("parley timeline bob --posts -n 100000"))
        .results()
        .map(post -> Integer.parseInt(post.group(1)))
        .toList();
  }

  /** Kills each process whose root is the machine's. Those that are left restart the others. */
  private static void powerOff(DebianMachine machine) {
    new ProgressWait(TIMEOUT)
        .await(
            "the machine is off",
            () -> {
              List<ProcessHandle> running =
                  ProcessHandle.allProcesses()
                      .filter(process ->
                          Files.exists(Path.of("/proc/" + process.pid(), "root", marker(machine))))
                      .toList();
              running.forEach(ProcessHandle::destroyForcibly);
              return running.isEmpty();
            });
  }

  private static String marker(DebianMachine machine) {
    return machine.output().getFileName() + "-host" + machine.host();
  }

  private DebianMachine machine(int host) throws Exception {
    DebianMachine machine =
        DebianMachine.create(new DebianImage.Minimal(), network, host, authority, folder);
    machine.addRecord(authority, DOMAIN, machine.address());
    Files.createFile(machine.file(marker(machine)));
    return machine;
  }

  /** Returns an empty machine with the same disk for copies, and another id for Parley's user. */
  private DebianMachine successor(DebianMachine first, int host) throws Exception {
    DebianMachine next = machine(host);
    next.run(
        "sed -i -E 's/^parley:x:[0-9]+/parley:x:%d/' /etc/passwd; chown parley /var/lib/parley /var/cache/parley /etc/parley/state"
            .formatted(900 + host));
    onLaboratory("mount", "--bind", first.file("mnt").toString(), next.file("mnt").toString());
    return next;
  }

  /** A machine's own disk is in memory, so any real disk is another one. */
  private void mountDisk(DebianMachine machine) throws Exception {
    onLaboratory("chmod", "755", nas.toString());
    onLaboratory("mount", "--bind", nas.toString(), machine.file("mnt").toString());
  }

  private void onLaboratory(String... command) throws Exception {
    CommandRun.start(List.of(command), folder).awaitSuccess(TIMEOUT);
  }
}
