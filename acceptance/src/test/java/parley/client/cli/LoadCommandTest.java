package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import parley.client.FrontendProxy;

/** A load reports what was delivered and how fast, and cleans up after itself. */
class LoadCommandTest extends ClusterCommandTest {
  private static final String WRITER = "load-writer-1";

  @Test
  void reportsLatenciesAndLeavesNothingButUsers() {
    store.createUsers(WRITER, "load-follower-1");
    store.post(WRITER, "mine");
    store.follow("load-follower-1", WRITER);
    CommandRun run = run("load --writers 2 --followers 3 --rate 100 --likes 30 --seconds 1");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("100 posts and 300 deliveries", "p99.9", "####", "exactly once and in order.")
        .containsPattern("[1-9][0-9]* likes, from when each was due: p50");
    assertThat(run.err())
        .contains("100 posts by 2 users, such as load-writer-1", "deleted at the end");
    assertThat(cluster.users()).contains(WRITER, "load-follower-3", "load-liker-30");
    assertThat(cluster.texts(WRITER)).containsExactly("mine");
    assertThat(cluster.texts("load-writer-2")).isEmpty();
    assertThat(cluster.followees("load-follower-1")).containsExactly(WRITER);
    assertThat(cluster.followees("load-follower-2")).isEmpty();
  }

  @Test
  void postsAsFastAsPossibleWhenTheirNumberIsGivenAndKeepsThemIfThatIsWanted() {
    CommandRun run = run("load --posts 80 --keep-posts");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("80 posts and 320 deliveries", "exactly once and in order.");
    assertThat(run.err()).contains("where they stay");
    assertThat(cluster.texts(WRITER)).hasSize(20);
    assertThat(cluster.followees("load-follower-1")).hasSize(4);
  }

  @Test
  void everythingIsDeliveredAlthoughTheFrontendDies() throws Exception {
    // Without acknowledgements, the command cannot end before its frontend dies.
    frontend.dropAcknowledgements(true);
    other.dropAcknowledgements(true);
    CommandRun run = start("load --writers 2 --followers 2 --rate 200 --seconds 1 --json");
    awaitPosts(20);
    FrontendProxy used = used();
    FrontendProxy left = used == frontend ? other : frontend;
    left.dropAcknowledgements(false);
    used.kill();
    assertThat(run.exitCode()).isZero();
    JsonNode report = new ObjectMapper().readTree(run.out());
    assertThat(report.path("posts").asInt()).isEqualTo(200);
    assertThat(report.path("deliveries").asInt()).isEqualTo(400);
    assertThat(report.path("faultCount").asInt(-1)).isZero();
    assertThat(report.path("commitMs").path("max").asDouble()).isPositive();
    assertThat(run.err()).contains("reconnected to ");
  }

  @Test
  void ctrlCEndsItWithoutAReportAndWithoutPostsThatStay() {
    CommandRun run = start("load --seconds 1000");
    awaitPosts(1);
    run.pressCtrlC();
    assertThat(run.exitCode()).isEqualTo(130);
    assertThat(run.out()).isEmpty();
    assertThat(cluster.texts(WRITER)).isEmpty();
  }

  private void awaitPosts(int count) {
    CommandRun.soon().until(() -> cluster.texts(WRITER).size() >= count);
  }
}
