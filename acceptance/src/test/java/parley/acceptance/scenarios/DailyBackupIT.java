package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.common.host.BackupControl;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;
import parley.common.host.FileTrees;

/** Runs backups on three hosts with a real restic, from the settings to the loss of every disk. */
@Tag("operations")
class DailyBackupIT {
  /** Backups have low priority, and may wait for class archives. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final ProgressWait PATIENCE =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofSeconds(1));
  private static final List<Integer> HOSTS = List.of(1, 2, 3);

  @TempDir Path folder;
  private LocalCluster hosts;

  @BeforeEach
  void create() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  @Test
  void clusterIsRestoredFromWhatResticHasCarriedAway() throws Exception {
    assumeThat(Path.of("/usr/bin/restic")).exists();
    Path password = Files.writeString(folder.resolve("password"), "only for this test");
    String restic =
        "restic --no-cache -r %s -p %s".formatted(folder.resolve("repository"), password);
    run(restic + " init");
    start();
    PostedDocument document = new PostedDocument(hosts);
    document.requireOnEveryHost();
    hosts.stop();

    configure(
        "backup.folder=backups\nbackup.command=%1$s unlock && %1$s backup . && %1$s forget --keep-last 1 --prune --max-unused 0"
            .formatted(restic));
    try (ProcessCounter counter = new ProcessCounter(hosts, Duration.ofMillis(100))) {
      start();
      for (int host : HOSTS) {
        PATIENCE.await(
            "host " + host + " has a complete backup",
            () -> state(host).filter(state -> state.completeMs() != 0).isPresent());
      }
      counter.requireNoViolation();
      assertThat(counter.highest()).isEqualTo(10);
    }
    awaitStatus("host 3: last backup 0 h");
    awaitStatus("--keep-last 1");
    requireOldBackupIsReported();

    hosts.stop();
    configure("backup.folder=none");
    Path fetched = folder.resolve("fetched");
    run(restic + " restore latest --target " + fetched);
    String backup =
        fetched.toFile().listFiles((parent, name) -> name.endsWith(".backup"))[0].toString();
    for (int host : HOSTS) {
      hosts.loseDisk(host);
      String[] arguments =
          Stream.concat(Stream.of("restore", backup), Stream.of(hosts.hostOptions(host)))
              .toArray(String[]::new);
      assertThat(hosts.scriptOn(host, "parley", arguments).await(TIMEOUT).orThrow().output())
          .contains("Left out: 1 file");
    }
    start();
    awaitStatus("no host has 1 file");
    run("cp -rn %s %s".formatted(fetched.resolve("pictures"), home(1)));
    for (int host : HOSTS) {
      PATIENCE.await(
          "host " + host + " finds the file",
          () -> Monitoring.metrics(hosts, host).contains("parley_pictures_lost 0.0"));
    }
    document.requireOnEveryHost();
  }

  @Test
  void threeHostsTakeTurnsAtOneRepositoryAndRestoreTheSameState() throws Exception {
    assumeThat(Path.of("/usr/bin/restic")).exists();
    configure("backup.increment.seconds=2");
    onHost1("destination", "--same-disk", "local:" + folder.resolve("repository"));
    PostedDocument document;
    try (ProcessCounter counter = new ProcessCounter(hosts, Duration.ofMillis(100))) {
      start();
      awaitCopies(1);
      document = new PostedDocument(hosts);
      hosts.awaitLevel();
      awaitCopies(hosts.committedSlot());
      counter.requireNoViolation();
    }
    hosts.stop();

    hosts
        .script(
            "parley",
            "drill",
            "--keep",
            "--conf=" + hosts.conf(),
            "--data=" + folder.resolve("new"))
        .awaitSuccess(TIMEOUT);
    Path fetched = folder.resolve("new/drill/fetched/backups");
    String file = folder.resolve("state").toString();
    onHost1("restore", fetched.toString(), "--to-file", file);
    for (int host : HOSTS) {
      hosts.loseDisk(host);
      onHost(host, "restore", host == 1 ? fetched.toString() : file);
    }
    start();
    document.requireOnEveryHost();
  }

  @Test
  void onlyAFaultOfTheCopyCountsAgainstIt() throws Exception {
    assumeThat(Path.of("/usr/bin/restic")).exists();
    Path repository = folder.resolve("repository");
    onHost1("destination", "--same-disk", "local:" + repository);
    hosts.startSingleHost();
    PATIENCE.await(
        "the host has a copy", () -> !BackupLag.read(home(1)).progress().getPruned().isEmpty());
    hosts.stop(1).orThrow();
    BackupControl control = new BackupControl(home(1));

    requireSecondDrillLeavesTheFirstAlone();
    assertThat(control.hasDrillFailed()).isFalse();

    assertThat(drill("RESTIC_PASSWORD=of another repository").await(TIMEOUT).orThrow().output())
        .contains("The drill has passed.");
    Path secrets = hosts.conf().resolve("backup.secrets");
    String stored = Files.readString(secrets);
    Files.writeString(secrets, "RESTIC_PASSWORD=wrong");
    assertThat(drill().await(TIMEOUT).errors()).contains("password is wrong");
    assertThat(control.hasDrillFailed()).as("the copy was not read").isFalse();

    Files.writeString(secrets, stored);
    FileTrees.delete(repository.resolve("snapshots"));
    Files.createDirectory(repository.resolve("snapshots"));
    assertThat(drill().await(TIMEOUT).errors()).contains("no finished copy");
    assertThat(control.hasDrillFailed()).isTrue();
  }

  /** The first drill's restic waits at a gate until the second drill has ended. */
  private void requireSecondDrillLeavesTheFirstAlone() throws Exception {
    Path gate = folder.resolve("gate");
    Path restic = Files.createDirectory(folder.resolve("bin")).resolve("restic");
    Files.writeString(
        restic,
        """
        #!/bin/sh
        if [ "$3" = restore ]; then
          touch %1$s
          while [ -e %1$s ]; do sleep 0.1; done
        fi
        PATH=${PATH#*:} exec restic "$@"
        """
            .formatted(gate));
    run("chmod +x " + restic);
    CommandRun first = drill("PATH=%s:%s".formatted(restic.getParent(), System.getenv("PATH")));
    PATIENCE.await("the first drill fetches", () -> Files.exists(gate) || !first.isRunning());
    assertThat(drill().await(TIMEOUT).errors()).contains("another drill is running");
    Files.delete(gate);
    assertThat(first.await(TIMEOUT).orThrow().output()).contains("The drill has passed.");
  }

  private CommandRun drill(String... variables) throws IOException {
    Stream<String> command =
        Stream.of(
            hosts.home(1).resolve("scripts/parley").toString(),
            "drill",
            "--conf=" + hosts.conf(),
            "--data=" + hosts.data(1));
    return CommandRun.start(
        hosts.marked(Stream.concat(Stream.of(variables), command).toList()), folder);
  }

  private void awaitCopies(long slot) {
    for (int host : HOSTS) {
      PATIENCE.await(
          "host %d has copied slot %d".formatted(host, slot),
          () -> {
            var progress = BackupLag.read(home(host)).progress();
            return progress.getSavedSlot() >= slot
                && progress.getWaitingMs() == 0
                && progress.getCopyingMs() == 0
                && !progress.getPruned().isEmpty();
          });
    }
  }

  @Test
  void picturesOfALaterBackupAreNotServedAfterARestore() throws Exception {
    String first = folder.resolve("first").toString();
    String pictures = "--pictures=" + folder.resolve("pictures");
    hosts.startSingleHost();
    String kept = upload("ann");
    onHost1("backup", pictures, first);
    String later = upload("bob");
    onHost1("backup", pictures, folder.resolve("second").toString());
    assertThat(mediaStatus(later)).isEqualTo(200);

    hosts.stop(1).orThrow();
    onHost1("restore", "--yes", pictures, first);
    hosts.start(1).orThrow();

    assertThat(mediaStatus(later)).as("although the host still has the file").isEqualTo(404);
    assertThat(mediaStatus(kept)).isEqualTo(200);
  }

  /** Returns the name of a picture that a new user has uploaded. */
  private String upload(String user) throws Exception {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB), "png", png);
    String frontend = hosts.frontend(1).toString();
    try (ParleyClient anybody = ParleyClient.connect(frontend)) {
      ParleyClient.await(anybody.accounts().create(user, Apps.PASSWORD));
      String token = ParleyClient.await(anybody.accounts().signIn(user, Apps.PASSWORD, "test"));
      try (ParleyClient own =
          ParleyClient.connect(frontend, ClientOptions.DEFAULT.withToken(token))) {
        return ParleyClient.await(own.pictures(user).upload(png.toByteArray(), "black")).name();
      }
    }
  }

  private int mediaStatus(String name) throws Exception {
    URI picture = URI.create("http://%s/media/%s".formatted(hosts.web(1), name));
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(picture).build(), BodyHandlers.discarding())
        .statusCode();
  }

  private void onHost1(String... command) throws Exception {
    onHost(1, command);
  }

  private void onHost(int host, String... command) throws Exception {
    String[] arguments =
        Stream.concat(Stream.of(command), Stream.of(hosts.hostOptions(host)))
            .toArray(String[]::new);
    hosts.scriptOn(host, "parley", arguments).await(TIMEOUT).orThrow();
  }

  private void requireOldBackupIsReported() throws Exception {
    BackupState state = state(2).orElseThrow();
    long oldMs = state.madeMs() - TimeUnit.HOURS.toMillis(50);
    state.with(oldMs, oldMs, "").write(home(2));
    awaitStatus("no complete backup for 50 hours");
    assertThat(Monitoring.wholeMetrics(hosts, 2))
        .containsPattern("parley_backup_age_seconds 18\\d{4}");
  }

  private void awaitStatus(String text) {
    PATIENCE.await(
        "the status says: " + text,
        () ->
            hosts
                .script("parley", "status", "--server", hosts.frontends())
                .await(TIMEOUT)
                .output()
                .contains(text));
  }

  private void configure(String lines) throws IOException {
    Path file = hosts.conf().resolve("parley.conf");
    Files.writeString(
        file, Files.readString(file).replaceAll("(?m)^backup\\..*", "") + "\n" + lines);
  }

  private void start() throws Exception {
    hosts.start();
    hosts.awaitServing();
  }

  private Optional<BackupState> state(int host) throws IOException {
    return BackupState.read(home(host));
  }

  private Path home(int host) {
    return hosts.data(host).resolve("host" + host);
  }

  private void run(String command) throws Exception {
    CommandRun.start(List.of(command.split(" ")), folder).await(TIMEOUT).orThrow();
  }
}
