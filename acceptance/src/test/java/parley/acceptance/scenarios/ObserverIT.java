package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.HostProbe;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.common.config.ProcessKind;

/** A fourth host that only follows the others serves its users as they do, and may be gone. */
@Tag("operations")
class ObserverIT {
  private static final int OBSERVER = LocalCluster.COUNT + 1;
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));

  @Test
  void whoIsConnectedToAnObserverLosesNothingWhenThePrimaryDies() throws Exception {
    try (LocalCluster hosts = LocalCluster.create(RealHosts.home())) {
      Path zooCfg = hosts.conf().resolve("zoo.cfg");
      String line = "server.%d=%s:2888:3888:observer%n";
      Files.writeString(
          zooCfg, line.formatted(OBSERVER, hosts.address(OBSERVER)), StandardOpenOption.APPEND);
      hosts.start();
      try (HostProbe observer = hosts.probe(OBSERVER, ANSWER_WITHIN);
          ParleyClient voters = ParleyClient.connect(hosts.frontends())) {
        // Replies need a log format, which a new cluster chooses without its observer (R18).
        ParleyClient.await(voters.createUser("cy"));
        try (Outbox cy = voters.outbox("cy")) {
          long question = ParleyClient.await(cy.post("question").committed());
          ParleyClient.await(cy.post(NewPost.of("reply").inReplyTo(question)).committed());
        }
        hosts.start(OBSERVER).orThrow();
        PATIENCE.await("the observer serves", observer::serves);
        assertThat(observer.replica().orElseThrow().role()).isEqualTo("observer");

        Queue<String> heard = new ConcurrentLinkedQueue<>();
        try (ParleyClient there = ParleyClient.connect(hosts.frontend(OBSERVER).toString())) {
          ParleyClient.await(there.createUser("ann"));
          ParleyClient.await(there.createUser("bob"));
          ParleyClient.await(there.follow("bob", "ann"));
          ParleyClient.await(
              there.watch("bob", Optional.empty(), post -> heard.add(post.text())).started());
          Outbox outbox = there.outbox("ann");
          ParleyClient.await(outbox.post("one").committed());
          hosts.killPrimary();
          ParleyClient.await(outbox.post("two").committed());
          ParleyClient.await(voters.outbox("ann").post("three").committed());
          PATIENCE.await("all posts are heard", () -> heard.size() == 3);
          assertThat(heard).containsExactly("one", "two", "three");
        }

        String withObserver = Files.readString(zooCfg);
        Files.writeString(zooCfg, withObserver.replaceAll("server.*:observer", ""));
        Path log = hosts.log(ProcessKind.TIMELINE_SERVICE, OBSERVER);
        PATIENCE.await(
            "the removed observer says what to erase",
            () -> Files.readString(log).contains("Removed: stop this host, and erase these"));
        assertThat(log).content().doesNotContain("'timeline' away");

        Files.writeString(zooCfg, withObserver); // The scripts need the host's line.
        hosts.stop(OBSERVER).orThrow();
        ParleyClient.await(voters.outbox("ann").post("without it").committed());
      } finally {
        hosts.powerOff(Set.of(OBSERVER));
      }
      List<String> stored = hosts.storedPosts(1).stream().map(post -> post.text()).toList();
      assertThat(stored).containsExactly("question", "reply", "one", "two", "three", "without it");
    }
  }
}
