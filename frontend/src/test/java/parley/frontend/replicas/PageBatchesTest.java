package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.frontend.fake.Simulation.finished;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Futures;
import io.grpc.Status;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.CommunitySettings;
import parley.log.Standing;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Pages that are read at the same time share calls, and each reader gets only the own result. */
class PageBatchesTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Map<String, ParleyClient> clients = new LinkedHashMap<>();

  @BeforeEach
  void post() {
    for (int i = 0; i < 12; i++) {
      String name = "user" + i;
      clients.put(name, cluster.parleyClient(1, "Bearer " + store.signUp(name)));
      store.post(name, "by " + name);
    }
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    beginAll().values().forEach(Simulation::finished);
  }

  private Map<String, Future<ListPostsResponse>> beginAll() {
    return Maps.toMap(
        clients.keySet(),
        name ->
            clients
                .get(name)
                .begin(ParleyGrpc.getListPostsMethod(), "page_size: 20 author: '" + name + "'"));
  }

  private static void assertOwn(String name, Future<ListPostsResponse> page) {
    assertThat(Futures.getUnchecked(finished(page)).getPostsList())
        .map(Post::getText)
        .containsExactly("by " + name);
  }

  private int calls() {
    return store.roundTrips();
  }

  @Test
  void fourPagesShareACall() {
    int before = calls();
    beginAll().forEach(PageBatchesTest::assertOwn);
    assertThat(calls() - before).isEqualTo(3);
  }

  @Test
  void aReaderWhomOnlyTheReplicaRefusesCostsTheOthersNothing() {
    store.hold();
    Map<String, Future<ListPostsResponse>> pages = new HashMap<>(beginAll());
    Simulation.settle();
    store.stopTails(1, 2, 3);
    store.beforeNext("History", () -> store.setStanding("user4", Standing.SUSPENDED));
    store.release();
    assertThat(Status.fromThrowable(catchThrowable(finished(pages.remove("user4"))::get)).getCode())
        .isEqualTo(Status.Code.UNAUTHENTICATED);
    // The other answers are ahead of the frontend, and wait for it.
    store.resumeTails();
    pages.forEach(PageBatchesTest::assertOwn);
  }
}
