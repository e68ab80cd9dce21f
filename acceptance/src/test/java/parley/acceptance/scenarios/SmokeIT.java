package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.Outbox;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.Post;

/** The only test of {@code make test} that starts real hosts. */
class SmokeIT {
  @Test
  @Timeout(300)
  void acknowledgedPostSurvivesPrimaryKill() throws Exception {
    try (LocalCluster hosts = LocalCluster.create(RealHosts.home())) {
      hosts.start();
      hosts.awaitServing();
      try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
        ParleyClient.await(client.createUser("alice"));
        try (Outbox outbox = client.outbox("alice")) {
          ParleyClient.await(outbox.post("before").committed());
          hosts.killPrimary();
          ParleyClient.await(outbox.post("after").committed());
        }
        assertThat(ParleyClient.await(client.posts("alice", PageRequest.first(10))).items())
            .extracting(Post::text)
            .containsExactly("after", "before");
      }
    }
  }
}
