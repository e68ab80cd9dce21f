package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.finished;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SearchPostsResponse;

/** Members who repeat slow searches take turns, and delay nobody else. */
class ReplicaReaderTest {
  /** Released clients ask like this, and then wait for a complete answer. */
  private static final String SEARCH = "query: 'needle' range { oldest: true }";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient ann = member("ann");
  private final Multiset<ParleyClient> served = HashMultiset.create();

  @BeforeEach
  void post() {
    store.post("ann", "needle");
    finished(search(ann));
  }

  @Test
  void aNewSearchPassesThoseWhoKeepSearching() {
    store.delaySearches(Duration.ofMillis(100));
    for (int i = 0; i < 16; i++) {
      repeat(member("user" + i), 4);
    }
    Simulation.stepUntil(() -> served.size() == 20);
    assertThat(served.elementSet()).hasSize(16);

    finished(search(ann));
    assertThat(served.size()).isLessThanOrEqualTo(22);
    Simulation.runUntil(() -> served.size() == 16 * 4);
  }

  @Test
  void aSearchWhoseClientHasGoneFreesItsLane() {
    store.delaySearches(Duration.ofMinutes(1));
    Future<?> gone = search(ann);
    Simulation.advance(Duration.ofMillis(100));
    store.delaySearches(Duration.ZERO);
    Future<?> next = search(ann);
    Simulation.advance(Duration.ofMillis(300));
    assertThat(next).isNotDone();

    gone.cancel(true);
    Simulation.advance(Duration.ofMillis(300));
    assertThat(next).isDone();
  }

  @Test
  void waitingSearchesLeaveThreadsForPages() {
    store.delaySearches(Duration.ofSeconds(1));
    List<Future<?>> searches = new ArrayList<>();
    for (ParleyClient member : List.of(member("bob"), member("eve"))) {
      for (int i = 0; i < 64; i++) {
        searches.add(search(member));
      }
    }
    Simulation.advance(Duration.ofMillis(100));
    assertThat(ann.call(ParleyGrpc.getListPostsMethod(), "author: 'ann'").getPostsList())
        .hasSize(1);
    assertThat(searches).noneMatch(Future::isDone);
  }

  private void repeat(ParleyClient member, int times) {
    ListenableFuture<SearchPostsResponse> answer = search(member);
    answer.addListener(
        () -> {
          served.add(member, Futures.getUnchecked(answer).getPostsCount());
          if (times > 1) {
            repeat(member, times - 1);
          }
        },
        Runnable::run);
  }

  private ParleyClient member(String name) {
    return cluster.parleyClient(1, "Bearer " + store.signUp(name));
  }

  private static ListenableFuture<SearchPostsResponse> search(ParleyClient member) {
    return member.begin(ParleyGrpc.getSearchPostsMethod(), SEARCH);
  }
}
