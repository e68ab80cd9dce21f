package parley.frontend.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse.Removal;

/** Removed posts and users are gone from pages, and live streams say so. */
class RemovalTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final ParleyClient client = cluster.parleyClient(1);
  private WatchStream watch;

  @BeforeEach
  void watch() {
    client.createUsers("ann", "bob", "reader");
    client.follow("reader", "ann");
    watch = cluster.parleyClient(2).watch("reader", "");
    runUntil(() -> !watch.received().isEmpty());
  }

  private void deleteUser(String name) {
    client.call(ParleyGrpc.getDeleteUserMethod(), "name: '%s'".formatted(name));
  }

  private List<String> page() {
    return client
        .call(ParleyGrpc.getListHomeTimelineMethod(), "user: 'reader'")
        .getPostsList()
        .stream()
        .map(Post::getText)
        .toList();
  }

  private void awaitRemoval(Removal removal) {
    runUntilAsserted(
        () -> assertThat(watch.received()).anyMatch(told -> told.getRemoved().equals(removal)));
  }

  @Test
  void removedPostIsGoneAndFollowersAreTold() {
    long post = client.post("ann", "secret", "1").getIndex();
    client.post("ann", "open", "2");
    assertRefused(Code.NOT_FOUND, "no post by 'bob'", () -> client.deletePost("bob", post));
    client.deletePost("ann", post);
    assertThat(page()).containsExactly("open");
    awaitRemoval(Removal.newBuilder().setAuthor("ann").setIndex(post).build());
    assertRefused(Code.NOT_FOUND, "no post by 'ann'", () -> client.deletePost("ann", post));
  }

  @Test
  void removedUserIsGoneAndNobodyGetsTheName() {
    TestClient old = cluster.client(1);
    assertThat(old.list("reader").getAllRoomsList()).containsExactly("ann", "bob", "reader");
    client.post("ann", "secret", "1");
    deleteUser("ann");
    assertThat(page()).isEmpty();
    awaitRemoval(Removal.newBuilder().setAuthor("ann").build());
    assertRefused(Code.NOT_FOUND, "'ann'", () -> deleteUser("ann"));
    assertRefused(Code.ALREADY_EXISTS, "deleted user", () -> client.createUsers("ann"));
    assertRefused(Code.NOT_FOUND, "'ann'", () -> client.post("ann", "me again", "2"));
    assertThat(old.login("ann")).isEqualTo("Invalid Username");
    runUntil(() -> !cluster.store().isHeld("ann"));
    assertThat(old.list("reader").getAllRoomsList()).containsExactly("bob", "reader");
  }

  @Test
  void streamsOfTheRemovedUserEnd() {
    ChatStream chat = cluster.client(1).chat("reader");
    runUntil(() -> cluster.store().isHeld("reader"));
    client.post("ann", "seen", "1");
    runUntil(() -> !chat.received().isEmpty());
    deleteUser("reader");
    assertThat(chat.end().getCode()).isEqualTo(Code.NOT_FOUND);
    assertThat(watch.end().getCode()).isEqualTo(Code.NOT_FOUND);
  }
}
