package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;

/** Files that are deleted under running hosts cost no acknowledged post. */
@Tag("operations")
class DeletedFilesIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ProgressWait PATIENCE =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofMillis(200));
  private static final List<Integer> ALL = List.of(1, 2, 3);

  private LocalCluster hosts;

  @BeforeEach
  void createHosts() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
  }

  @AfterEach
  void closeHosts() {
    hosts.close();
  }

  @Test
  void singleHostAlertsAndContinuesWithItsSavedCopy() throws Exception {
    hosts.startSingleHost();
    post("before");
    long pid = hosts.running(ProcessKind.TIMELINE_SERVICE, 1).pid();
    shell("rm -rf " + folder(1).path() + " || true"); // The host may be saving its copy already.
    awaitSaved(1);

    assertThat(parley("check", "--timeout", "3").output())
        .contains("PARLEY CRITICAL", "has saved them in " + folder(1).rescued());
    assertThat(metrics(1)).contains("parley_storage_damaged 1");
    assertThat(hosts.running(ProcessKind.TIMELINE_SERVICE, 1).pid()).isEqualTo(pid);

    hosts.stop(1).orThrow();
    assertThat(hosts.start(1).errors()).contains("were lost while this host ran");
    putBack(1);
    hosts.start(1).orThrow();
    post("after");
    assertThat(texts(1)).containsExactly("before", "after");
  }

  @Test
  void oneHostRejoinsButThreeWaitForTheOperator() throws Exception {
    hosts.start();
    post("one");
    int primary = hosts.awaitPrimary();
    shell("rm " + folder(primary).timeline() + "/timeline.*");
    post("two");
    PATIENCE.await(
        "the host has rejoined",
        () -> metrics(primary).contains("parley_storage_repairs_total 1") && allVote());
    post("three");

    shell(
        "rm -r " + folder(1).timeline() + " " + folder(2).timeline() + " " + folder(3).timeline());
    for (int host : ALL) {
      awaitSaved(host);
    }
    assertThat(parley("check", "--timeout", "5").output()).contains("PARLEY CRITICAL");
    assertThat(hosts.replicas()).hasSize(3).allMatch(each -> each.role().equals("suspended"));
    for (int host : ALL) {
      putBack(host);
    }
    hosts.start();
    post("four");
    hosts.awaitLevel();
    assertThat(texts(primary)).containsExactly("one", "two", "three", "four");
  }

  private boolean allVote() throws InterruptedException {
    return hosts.replicas().stream()
            .filter(replica -> List.of("primary", "standby").contains(replica.role()))
            .count()
        == ALL.size();
  }

  private void awaitSaved(int host) {
    String saved = "has saved them in " + folder(host).rescued();
    PATIENCE.await("status says: " + saved, () -> parley("status").output().contains(saved));
  }

  /** Takes the steps that the status names. */
  private void putBack(int host) throws Exception {
    hosts.stop(host).orThrow();
    shell(
        "mkdir -p %2$s && chown --reference=%3$s %2$s && mv %1$s/* %2$s"
            .formatted(folder(host).rescued(), folder(host).timeline(), folder(host).path()));
  }

  private void post(String text) throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
      ParleyClient.await(client.createUser(text));
      try (Outbox outbox = client.outbox(text)) {
        ParleyClient.await(outbox.post(text).committed());
      }
    }
  }

  private List<String> texts(int host) throws Exception {
    return hosts.storedPosts(host).stream().map(post -> post.text()).toList();
  }

  private String metrics(int host) throws IOException {
    try (InputStream page =
        URI.create("http://" + hosts.web(host) + "/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private HostFolder folder(int host) {
    return HostFolder.of(hosts.data(host), host);
  }

  private static void shell(String command) throws Exception {
    assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).as(command).isZero();
  }

  private CommandRun.Result parley(String... command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--conf", hosts.conf().toString(), "--data", hosts.data(1).toString()));
    return hosts.script("parley", words.toArray(String[]::new)).await(TIMEOUT);
  }
}
