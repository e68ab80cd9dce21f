package parley.client.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import parley.client.v1.Post;

/** A follower's log notices each post that is missing, doubled, out of order or not for it. */
class FollowerLogTest {

  private static final String RUN = "run-1";

  private final Anomalies anomalies = new Anomalies();
  private final List<Long> delivered = new ArrayList<>();
  private final PostIndexes indexes = new PostIndexes();
  private final FollowerLog log =
      new FollowerLog("alice", Set.of("bob", "carl"), RUN, indexes, anomalies, delivered::add);

  @Test
  void isContentWithEachPostOnceAndInOrder() {
    log.onPost(post("bob", 1, 10));
    log.onPost(post("carl", 1, 11));
    log.onPost(post("bob", 2, 12));
    log.checkAllHaveCome(Map.of("bob", 2L, "carl", 1L));
    assertThat(anomalies.first()).isEmpty();
    assertThat(delivered).containsExactly(10_000L, 11_000L, 12_000L);
  }

  @Test
  void ignoresPostsOfOtherRuns() {
    log.onPost(new Post("bob", "hello", Optional.empty(), 1));
    log.onPost(new Post("bob", new PostTag(7, 0).toText("run-2"), Optional.empty(), 2));
    assertThat(anomalies.count()).isZero();
    assertThat(delivered).isEmpty();
  }

  @Test
  void noticesAPostThatComesTwice() {
    log.onPost(post("bob", 1, 10));
    log.onPost(post("bob", 1, 10));
    assertThat(anomalies.first()).contains("alice received post 1 by bob after post 1");
  }

  @Test
  void noticesAGap() {
    log.onPost(post("bob", 2, 10));
    assertThat(anomalies.first()).containsExactly("alice received post 2 by bob after post 0");
  }

  @Test
  void noticesAnotherOrderThanTheOneThatAllSee() {
    log.onPost(post("bob", 1, 10));
    log.onPost(post("carl", 1, 9));
    assertThat(anomalies.first()).containsExactly("alice received index 9 after index 10");
  }

  @Test
  void noticesAPostThatStandsElsewhereForOthers() {
    FollowerLog other = new FollowerLog("dora", Set.of("bob"), RUN, indexes, anomalies, post -> {});
    log.onPost(post("bob", 1, 10));
    other.onPost(post("bob", 1, 10));
    assertThat(anomalies.count()).isZero();
    log.onPost(post("bob", 2, 11));
    other.onPost(post("bob", 2, 12));
    assertThat(anomalies.first())
        .containsExactly("dora received post 2 by bob at index 12, and others at another one");
  }

  @Test
  void noticesAPostByNobodyWhoIsFollowed() {
    log.onPost(post("dora", 1, 10));
    assertThat(anomalies.first()).containsExactly("alice received a post by dora");
  }

  @Test
  void noticesWhatIsMissingAtTheEnd() {
    log.onPost(post("bob", 1, 10));
    log.checkAllHaveCome(Map.of("bob", 2L, "carl", 0L));
    assertThat(anomalies.first())
        .containsExactly("alice received posts by bob up to 1, but not up to 2");
  }

  private static Post post(String author, long number, long index) {
    return new Post(
        author, new PostTag(number, index * 1_000).toText(RUN), Optional.empty(), index);
  }
}
