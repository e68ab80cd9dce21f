package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;

import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;

/** A post that replicas cannot read fails only the calls that need it. */
class DataLossTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient client;
  private long damaged;
  private long intact;

  @BeforeEach
  void post() {
    store.createUsers("ann", "bob", "eve");
    damaged = store.post("ann", "damaged");
    intact = store.post("ann", "intact");
    client = cluster.parleyClient(1);
    read(intact);
  }

  @Test
  void anotherReplicaAnswers() {
    store.damage(damaged, 1, 3);
    assertThat(read(damaged)).isEqualTo("damaged");
  }

  @Test
  void theCallFailsAfterOneAttemptAtEachReplica() throws Exception {
    store.damage(damaged, 1, 2, 3);
    long startNanos = Simulation.platform().nanoTime();
    var other = client.begin(ParleyGrpc.getGetPostMethod(), "index: " + intact);

    assertRefused(Code.DATA_LOSS, "stored data is damaged", () -> read(damaged));

    assertThat(Duration.ofNanos(Simulation.platform().nanoTime() - startNanos))
        .isLessThan(Duration.ofMillis(500));
    assertThat(finished(other).get().getText()).isEqualTo("intact");
    Simulation.advance(Duration.ofSeconds(3));
    assertThat(store.damagedReads()).containsExactlyInAnyOrder(1, 2, 3);
  }

  @Test
  void httpClientsLearnTheCause() throws Exception {
    store.damage(damaged, 1, 2, 3);
    for (String path : List.of("/v1/posts/", "/api/v1/statuses/")) {
      var response = cluster.browser(1).get(path + damaged);
      assertThat(response.statusCode()).isEqualTo(500);
      assertThat(response.body()).contains("DATA_LOSS", "stored data is damaged");
    }
  }

  @Test
  void aReplyFailsAndLeavesNoCommandUnderWay() throws Exception {
    store.damage(damaged, 1, 2, 3);
    String reply = "text: 'so' reply_to: " + damaged;
    assertRefused(
        Code.DATA_LOSS,
        "damaged",
        () ->
            client.call(
                ParleyGrpc.getCreatePostMethod(), "author: 'bob' request_id: '1' " + reply));
    var stream = client.posting("bob", 7);
    stream.say("post { sequence: 1 " + reply + " }");
    assertThat(stream.end().getCode()).isEqualTo(Code.DATA_LOSS);
    assertThat(cluster.browser(1).get("/metrics").body()).contains("commands_under_way 0.0");
  }

  @Test
  void aLiveTimelineSkipsTheBoostOfADamagedPost() {
    store.follow("eve", "bob");
    var watch = client.watch("user: 'eve' with_boosts: true");
    Simulation.settle();
    store.damage(damaged, 1, 2, 3);

    store.react("bob", Command.React.Kind.BOOST, damaged);
    store.react("bob", Command.React.Kind.BOOST, intact);

    Simulation.runUntil(() -> watch.received().toString().contains("intact"));
    assertThat(store.damagedReads()).hasSize(3);
  }

  @Test
  void aStreamCatchesUpAtAnotherReplica() {
    String cursor = cursorBeforeDamageAt(1, 2);
    var watch = cluster.parleyClient(2).watch("eve", cursor);
    Simulation.runUntil(watch::texts, List.of("missed")::equals);
  }

  @Test
  void streamsThatCannotCatchUpEndAndFreeTheirReadings() {
    String cursor = cursorBeforeDamageAt(1, 2, 3);
    ParleyClient later = cluster.parleyClient(2);
    // There are four readings.
    var watches = Stream.generate(() -> later.watch("eve", cursor)).limit(5).toList();
    assertThat(watches).extracting(watch -> watch.end().getCode()).containsOnly(Code.DATA_LOSS);
  }

  @Test
  void anEventStreamEndsWithTheCause() throws Exception {
    String cursor = cursorBeforeDamageAt(1, 2, 3);
    assertThat(cluster.browser(2).get("/v1/users/eve/home/events?cursor=" + cursor).body())
        .containsPattern("event: lost\ndata: .*DATA_LOSS.*\n\n$");
  }

  /** The frontend of host 2 has not started yet, so it will find the post only in the log. */
  private String cursorBeforeDamageAt(int... hosts) {
    store.follow("eve", "ann");
    var watch = client.watch("eve", "");
    Simulation.runUntil(() -> !watch.received().isEmpty());
    String cursor = watch.cursor();
    long missed = store.post("ann", "missed");
    Simulation.runUntil(watch::texts, List.of("missed")::equals);
    store.damage(missed, hosts);
    return cursor;
  }

  private String read(long index) {
    return client.call(ParleyGrpc.getGetPostMethod(), "index: " + index).getText();
  }
}
