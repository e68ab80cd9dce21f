package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.CtClass;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.EarlierRelease;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.StoredPost;
import parley.client.v1.ParleyClient;
import parley.common.config.ProcessKind;
import parley.log.EntryCodec;
import parley.testing.Release;

/** Recovers from a faulty release: by cutting the log, or with a backup and the release before. */
@Tag("operations")
class BadDayIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ProgressWait PATIENCE = new ProgressWait(TIMEOUT);
  private static final Pattern ADVICE =
      Pattern.compile("\\(CreateUser\\) cannot be applied.*--before-slot (\\d+)");

  @TempDir private Path folder;
  @AutoClose private LocalCluster hosts;

  /** Returns a copy of this build in which a method throws if its argument names "poison". */
  private Path releaseWithBug(String type, String method) throws Exception {
    Path home = folder.resolve("parley");
    String built = RealHosts.home().resolve("target/parley").toString();
    CommandRun.start(List.of("cp", "-r", built, home.toString()), folder).await(TIMEOUT).orThrow();
    CtClass broken = new ClassPool(true).get("parley.timelineservice." + type);
    broken
        .getDeclaredMethod(method)
        .insertBefore(
            "if ($1.toString().indexOf(\"poison\") >= 0) throw new IllegalStateException();");
    try (DirectoryStream<Path> jars =
            Files.newDirectoryStream(home.resolve("lib"), "parley-timeline-service-*.jar");
        FileSystem jar = FileSystems.newFileSystem(jars.iterator().next())) {
      Files.write(jar.getPath(broken.getName().replace('.', '/') + ".class"), broken.toBytecode());
    }
    return home;
  }

  @ParameterizedTest
  @CsvSource({"state.StateMachine, take", "store.tables.StateTables, write"})
  void logIsCutBeforeAnEntryThatHaltsEveryHost(String type, String method) throws Exception {
    hosts = LocalCluster.create(releaseWithBug(type, method));
    hosts.start();
    hosts.awaitServing();
    int first = hosts.awaitPrimary();
    try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
      ParleyClient.await(client.createUser("ann"));
      ParleyClient.await(client.outbox("ann").post("before").committed());
      client.createUser("poison");
      PATIENCE.await("the log names the slot", () -> ADVICE.matcher(log(first)).find());
    }
    hosts.stop();
    Matcher advice = ADVICE.matcher(log(first));
    assertThat(advice.find()).isTrue();

    String file = folder.resolve("cut").toString();
    assertThat(onHost(first, "recover", file, "--yes", "--before-slot", advice.group(1)))
        .contains("CreateUser of poison", "timeline.before-1");
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      assertThat(log(host)).doesNotContain("Repairing");
      if (host != first) {
        onHost(host, "restore", file, "--yes");
      }
    }
    hosts.start();
    hosts.awaitServing();
    assertThat(hosts.storedPosts(1)).extracting(StoredPost::text).containsExactly("before");
  }

  @Test
  void releaseBeforeRestoresAFileThatWasWrittenDuringPosts() throws Exception {
    Release last = Release.last();
    Path old = EarlierRelease.build(last.number());
    hosts = LocalCluster.create(RealHosts.home());
    hosts.addSettings("format.max=" + last.format());
    hosts.startSingleHost();
    String file = folder.resolve("backup").toString();
    try (ParleyClient client = ParleyClient.connect(hosts.frontend(1).toString())) {
      ParleyClient.await(client.createUser("ann"));
      var outbox = client.outbox("ann");
      CommandRun backup = begin(1, "backup", file);
      while (backup.isRunning()) {
        ParleyClient.await(outbox.post("meanwhile").committed());
      }
      backup.await(TIMEOUT).orThrow();
    }
    String summary =
        hosts
            .script("parley", "verify", file)
            .await(TIMEOUT)
            .orThrow()
            .output()
            .replaceAll("(?s).*whole: |(;|\\. Taken).*", "");
    hosts.stop(1).orThrow();

    hosts.install(1, old);
    assertThat(onHost(1, "restore", file, "--yes")).contains("Host 1 holds " + summary);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void formatRisesOnlyAfterADailyBackupOrWhenTheOperatorSkipsIt(boolean skips) throws Exception {
    assumeThat(EntryCodec.FORMAT).isGreaterThan(EntryCodec.FLOOR_FORMAT);
    hosts = LocalCluster.create(RealHosts.home());
    Path backups = folder.resolve("unmounted");
    hosts.addSettings("backup.folder=" + backups, "format.max=" + EntryCodec.FLOOR_FORMAT);
    hosts.startSingleHost();
    awaitStatus("log format " + EntryCodec.FLOOR_FORMAT);

    hosts.stop(1).orThrow();
    hosts.addSettings("format.max=newest");
    hosts.start(1).orThrow();
    awaitStatus("stays in format %d until".formatted(EntryCodec.FLOOR_FORMAT));
    if (skips) {
      onHost(1, "backup", "--skip-for-upgrade");
    } else {
      Files.createDirectory(backups);
    }
    awaitStatus("log format " + EntryCodec.FORMAT);
    if (!skips) {
      assertThat(backups.resolve("host1")).isDirectoryContaining("glob:**.backup");
    }
  }

  private void awaitStatus(String words) {
    String[] status = {
      "status", "--server", hosts.frontend(1).toString(), "--data", hosts.data(1).toString()
    };
    PATIENCE.await(
        words, () -> hosts.script("parley", status).await(TIMEOUT).output().contains(words));
  }

  private String log(int host) throws IOException {
    return Files.readString(hosts.log(ProcessKind.TIMELINE_SERVICE, host));
  }

  private String onHost(int host, String... command) throws Exception {
    return begin(host, command).await(TIMEOUT).orThrow().output();
  }

  private CommandRun begin(int host, String... command) throws Exception {
    return hosts.scriptOn(
        host,
        "parley",
        Stream.concat(Stream.of(command), Stream.of(hosts.hostOptions(host)))
            .toArray(String[]::new));
  }
}
