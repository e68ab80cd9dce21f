package parley.frontend.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.CommunitySettings;
import parley.proto.store.BackupStatus;
import parley.proto.store.HostEvent;
import parley.proto.v1.Cluster;
import parley.proto.v1.ParleyGrpc;

/** People see the state of the hosts, and recent events. */
class ClusterMethodsTest {

  private static Cluster ask(ParleyClient client) {
    return client.call(ParleyGrpc.getGetClusterMethod(), "");
  }

  private static List<String> roles(Cluster cluster) {
    return cluster.getHostsList().stream().map(Cluster.Host::getRole).toList();
  }

  private static List<String> events(Cluster cluster) {
    return cluster.getEventsList().stream().map(Cluster.Event::getText).toList();
  }

  @Test
  void tellsHowTheHostsAreAndWhatHasHappened() {
    try (FakeCluster cluster = new FakeCluster()) {
      ParleyClient client = cluster.parleyClient(2);
      // A frontend tells only of changes that it has seen, so it has to know the primary.
      client.createUsers("witness");
      // Any answer may lack a replica that came too late, so keep the complete one.
      Cluster before =
          runUntil(
              () -> ask(client),
              answer -> roles(answer).equals(List.of("primary", "standby", "standby")));
      assertThat(before.getAnsweringHost()).isEqualTo(2);
      assertThat(before.getUsers()).isEqualTo(2);
      assertThat(before.getHosts(1).getPicturesToCopy()).isEqualTo(12);
      assertThat(before.getHosts(1).getSearchNotice())
          .isEqualTo("the search index is being rebuilt");
      assertThat(before.getHosts(1).getProblem()).isEmpty();
      assertThat(before.getHosts(2).getWebAddress()).isEqualTo("http://localhost:8055");
      cluster.store().changePrimary(3);
      cluster.store().stop(1);
      runUntil(() -> roles(ask(client)).equals(List.of("", "standby", "primary")));
      runUntil(() ->
          events(ask(client))
              .containsAll(List.of("Host 3 became primary.", "Host 1 does not answer.")));
    }
  }

  @Test
  void historyHasTheEventsOfAllHostsInOneOrderAndEachChangeOfThePrimaryOnce() {
    try (FakeCluster cluster = new FakeCluster()) {
      FakeStore store = cluster.store();
      store.remember(2, HostEvent.Kind.PRIMARY, "change", 2_000);
      store.remember(2, HostEvent.Kind.SLOW_CALLS, "slow", 3_000);
      store.remember(3, HostEvent.Kind.RESTART, "restart", 1_000);
      store.remember(3, HostEvent.Kind.PRIMARY, "change", 2_004);
      ParleyClient client = cluster.parleyClient(1);
      client.createUsers("witness");

      assertThat(history(client).getHistory().getEventsList())
          .map(event -> event.getHost() + " " + event.getKind() + " " + event.getText())
          .containsExactly("3 RESTART restart", "0 PRIMARY change", "2 SLOW_CALLS slow");
      assertThat(ask(client).hasHistory()).isFalse();

      store.stop(3);
      assertThat(history(client).getHistory().getSilentHostsList()).containsExactly(3);
      assertThat(history(client).getHistory().getEventsCount()).isEqualTo(2);

      store.setCommunity(true, CommunitySettings.Joiners.ANYBODY);
      runUntil(() -> !history(client).hasHistory());
      assertThat(history(cluster.operator(1)).hasHistory()).isTrue();
    }
  }

  private static Cluster history(ParleyClient client) {
    return client.call(ParleyGrpc.getGetClusterMethod(), "with_history: true");
  }

  @Test
  void explainsAMissingPrimaryAlthoughNoReplicaObjects() {
    try (FakeCluster cluster = new FakeCluster()) {
      ParleyClient client = cluster.parleyClient(1);
      client.createUsers("witness");
      cluster.store().dethrone();

      Cluster status =
          runUntil(
              () -> ask(client),
              answer -> roles(answer).equals(List.of("standby", "standby", "standby")));

      assertThat(status.getHosts(0).getProblem()).startsWith("no primary: ");
    }
  }

  @Test
  void nothingHasHappenedOnlyBecauseTheFrontendHasStarted() {
    try (FakeCluster cluster = new FakeCluster()) {
      cluster.store().createUsers("a");
      ParleyClient client = cluster.parleyClient(1);
      runUntil(() -> {
        cluster.store().post("a", "again");
        return ask(client).getPostsPerSecond() > 0;
      });
      assertThat(events(ask(client))).isEmpty();
    }
  }

  @Test
  void hostsWithoutHttpNameNoPage() {
    try (FakeCluster cluster = FakeCluster.with("webPort", 0)) {
      assertThat(ask(cluster.parleyClient(1)).getHostsList())
          .hasSize(3)
          .allMatch(host -> host.getWebAddress().isEmpty());
    }
  }

  @Test
  void allChangesAreCopiedOnlyByAFreshAnswerOfAHostThatIsCurrent() {
    try (FakeCluster cluster = new FakeCluster()) {
      BackupStatus.Builder backups = BackupStatus.newBuilder().setHasDestination(true);
      cluster.store().setBackups(2, backups.setUncopiedSeconds(0).build());
      ParleyClient client = cluster.parleyClient(2);
      Cluster copied = runUntil(() -> ask(client), answer -> !roles(answer).contains(""));
      assertThat(copied.getHosts(1).getBackups().getUncopiedSeconds()).isZero();

      cluster.store().setBackups(2, backups.setUncopiedSeconds(7).build());
      Simulation.advance(Duration.ofMillis(1));
      assertThat(ask(client).getHosts(1).getBackups().getUncopiedSeconds()).isEqualTo(7);

      cluster.store().setBackups(2, backups.setUncopiedSeconds(0).build());
      cluster.store().stop(1);
      Cluster unknown = runUntil(() -> ask(client), answer -> roles(answer).get(0).isEmpty());
      assertThat(unknown.getHosts(1).getBackups().getUncopiedSeconds())
          .as("while the primary does not answer")
          .isOne();
    }
  }

  @Test
  void reportsTheAgeOfTheOldestUncopiedChange() throws Exception {
    try (FakeCluster cluster = new FakeCluster()) {
      cluster
          .store()
          .setBackups(
              1,
              BackupStatus.newBuilder()
                  .setIncrementSeconds(60)
                  .setHasDestination(true)
                  .setUncopiedSeconds(990)
                  .setCopyOverdue(true)
                  .build());
      cluster.store().setBackups(2, BackupStatus.getDefaultInstance());
      ParleyClient client = cluster.parleyClient(1);
      Cluster status = runUntil(() -> ask(client), answer -> !roles(answer).contains(""));

      assertThat(status.getHosts(0).getBackups())
          .isEqualTo(
              Cluster.Backups.newBuilder()
                  .setIncrementSeconds(60)
                  .setHasDestination(true)
                  .setUncopiedSeconds(990)
                  .setCopyOverdue(true)
                  .build());
      assertThat(status.getHosts(1).getBackups().hasUncopiedSeconds()).isFalse();
      assertThat(cluster.browser(1).get("/metrics").body())
          .contains("parley_backup_uncopied_seconds 990", "parley_backup_copy_overdue 1");
      assertThat(cluster.browser(2).get("/metrics").body())
          .contains("parley_backup_uncopied_seconds NaN", "parley_backup_copy_overdue 0");
    }
  }
}
