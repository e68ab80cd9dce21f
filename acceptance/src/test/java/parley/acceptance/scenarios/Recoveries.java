package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.StoredPost;
import parley.acceptance.fake.DamagedTables;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.common.config.HostFolder;
import parley.common.host.RestoreReceipt;

/** Tests the recovery from a lost majority, as design/operators/recovery.md describes it. */
interface Recoveries extends Scenario {
  Duration OPERATION_TIMEOUT = Duration.ofSeconds(120);

  @Test
  default void backupOfABusyClusterBeginsAnotherHistoryAndOldClientsAreTold(@TempDir Path folder)
      throws Exception {
    String file = folder.resolve("backup").toString();
    String pictures = folder.resolve("pictures").toString();
    ActiveFault dead = inject(Fault.Kind.KILL_HOST.of(2));
    PostedDocument document = new PostedDocument(hosts());
    dead.heal();
    PATIENCE.await("all hosts serve", hosts()::serving);
    document.requireOnEveryHost();
    document.requireSlowReadersAreServed();

    List<String> posted = new ArrayList<>();
    String cursor;
    try (ParleyClient client = ParleyClient.connect(hosts().frontends())) {
      ParleyClient.await(client.createUser("keeper"));
      Outbox outbox = client.outbox("keeper");
      post(outbox, "before", posted);
      CommandRun backup = onHost(1, "backup", file, "--pictures", pictures);
      while (backup.isRunning()) {
        post(outbox, "meanwhile " + posted.size(), posted);
      }
      backup.await(OPERATION_TIMEOUT).orThrow();
      post(outbox, "lost", posted);
      cursor = ParleyClient.await(client.watch("keeper", Optional.empty(), post -> {}).started());
    }
    hosts().script("parley", "verify", file).await(OPERATION_TIMEOUT).orThrow();

    document.delete();

    hosts().stop();
    onHost(1, "restore", file, "--yes", "--pictures", pictures).await(OPERATION_TIMEOUT).orThrow();
    for (int host = 2; host <= LocalCluster.COUNT; host++) {
      onHost(host, "restore", file, "--yes").await(OPERATION_TIMEOUT).orThrow();
    }
    hosts().start();
    PATIENCE.await("all hosts serve", hosts()::serving);

    document.requireSignedOut();
    document.requireOnEveryHost();
    requireRestoreIsVisible();
    List<String> restored = postsBy("keeper", 2);
    assertThat(restored).startsWith("before").doesNotContain("lost");
    assertThat(posted).startsWith(restored.toArray(String[]::new));
    try (ParleyClient client = ParleyClient.connect(hosts().frontends())) {
      assertThatThrownBy(() ->
              ParleyClient.await(client.watch("keeper", Optional.of(cursor), post -> {}).started()))
          .hasMessageContaining("is from before this cluster was restored");
    }
  }

  @Test
  default void oneOfThreeHostsIsEnoughToGoOn(@TempDir Path folder) throws Exception {
    String file = folder.resolve("left").toString();
    List<String> posted = new ArrayList<>();
    try (ParleyClient client = ParleyClient.connect(hosts().frontends())) {
      ParleyClient.await(client.createUser("survivor"));
      post(client.outbox("survivor"), "before the fire", posted);
    }
    PATIENCE.await("all replicas have applied the same", hosts()::level);
    List<String> before = postsBy("survivor", 1);
    hosts().stop();
    hosts().loseDisk(2);
    hosts().loseDisk(3);

    onHost(1, "recover", file, "--yes").await(OPERATION_TIMEOUT).orThrow();
    onHost(2, "restore", file).await(OPERATION_TIMEOUT).orThrow();
    onHost(3, "restore", file).await(OPERATION_TIMEOUT).orThrow();
    hosts().start();
    PATIENCE.await("all hosts serve", hosts()::serving);
    assertThat(postsBy("survivor", 3)).isEqualTo(before).endsWith("before the fire");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE slots SET digest = 0", "DELETE FROM founders"})
  default void hostWithChangedRowsRepairsItself(String change) throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends())) {
      ParleyClient.await(client.createUser("mender"));
      post(client.outbox("mender"), change, new ArrayList<>());
    }
    hosts().awaitLevel();
    // A start brings all committed slots into the tables.
    hosts().stop(2).orThrow();
    hosts().start(2).orThrow();
    double repairs = Monitoring.value(hosts(), 2, "parley_storage_repairs_total");
    hosts().stop(2).orThrow();
    Path timeline = HostFolder.of(hosts().data(2), 2).timeline();
    assertThat(DamagedTables.change(timeline, change)).isPositive();

    hosts().start(2).orThrow();

    PATIENCE.await(
        "host 2 has repaired its data",
        () -> Monitoring.value(hosts(), 2, "parley_storage_repairs_total") > repairs);
    hosts().awaitServing();
    PATIENCE.await(
        "the damaged file is deleted",
        () -> Files.notExists(timeline.resolve("timeline.mv.db.damaged")));
    assertThat(postsBy("mender", 2)).endsWith(change);
  }

  private void requireRestoreIsVisible() throws Exception {
    Path timeline = HostFolder.of(hosts().data(1), 1).timeline();
    long momentMs = RestoreReceipt.momentMs(RestoreReceipt.read(timeline).orElseThrow().header());
    String moment = Instant.ofEpochSecond(momentMs / 1_000).toString();
    String first = hosts().frontend(1).toString();
    String entry = "restored the community to its state of " + moment;
    PATIENCE.await(
        "the audit log names the restore",
        () -> output(first, "community", "--log").contains(entry));
    assertThat(output(first, "community", "--log")).containsOnlyOnce(entry);
    assertThat(output(hosts().frontends(), "status", "--json"))
        .contains("\"restoredTime\":\"" + moment);
  }

  private String output(String server, String... command) throws Exception {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--server", server, "--data", hosts().data(1).toString()));
    return hosts()
        .scriptOn(1, "parley", all.toArray(String[]::new))
        .await(OPERATION_TIMEOUT)
        .orThrow()
        .output();
  }

  private static void post(Outbox outbox, String text, List<String> posted) throws Exception {
    ParleyClient.await(outbox.post(text).committed());
    posted.add(text);
  }

  private List<String> postsBy(String author, int host) throws Exception {
    return hosts().storedPosts(host).stream()
        .filter(post -> post.author().equals(author))
        .map(StoredPost::text)
        .toList();
  }

  private CommandRun onHost(int host, String... command) throws Exception {
    List<String> all = new ArrayList<>(Arrays.asList(command));
    all.addAll(List.of(hosts().hostOptions(host)));
    return hosts().scriptOn(host, "parley", all.toArray(String[]::new));
  }
}
