package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.proto.store.ReachReply;
import parley.proto.store.ReachRequest;
import parley.timelineservice.store.TestReplica;

/** A replica's storage names the boosters of a post, also after its deletion. */
class ReachQueryTest {
  @TempDir Path folder;
  private TestReplica replica;
  private long post;
  private long writer = 1;

  @BeforeEach
  void post() {
    replica = new TestReplica(folder);
    List.of("ann", "bob", "cy").forEach(name -> replica.commit(new Command.CreateUser(name)));
    post = replica.commit(new Command.Post("ann", "Tea?", 1, 0, true)).lastIndex();
  }

  @AfterEach
  void stop() {
    replica.close();
  }

  @Test
  void aDeletedPostKeepsTheBoostsThatHadNotEnded() {
    boost("bob", 0);
    boost("cy", boost("cy", 0));
    replica.commit(new Command.RemovePost("ann", post));
    assertThat(reach(post))
        .isEqualTo(
            ReachReply.newBuilder()
                .addBoosters(replica.reads.community().users().id("bob"))
                .build());
  }

  @Test
  void aViralPostReachesEverybody() {
    for (int i = 0; i <= ReachQuery.BOOSTS_MAX; i++) {
      boost("bob", 0);
    }
    assertThat(reach(post).getEverybody()).isTrue();
  }

  @Test
  void anIndexOutsideTheLogIsRefused() {
    assertThatThrownBy(() -> reach(0)).hasMessageContaining("post is 0");
    assertThatThrownBy(() -> reach(post + 1)).isInstanceOf(QueryException.class);
  }

  private long boost(String user, long ends) {
    return replica
        .commit(
            new Command.React(
                user, "ann", post, Command.React.Kind.BOOST, ends, ends == 0 ? writer++ : 0, 1))
        .lastIndex();
  }

  private ReachReply reach(long index) {
    return new ReachQuery(1, replica.reads)
        .answer(
            ReachRequest.newBuilder()
                .setPost(index)
                .setAppliedIndex(replica.reads.appliedIndex())
                .build());
  }
}
