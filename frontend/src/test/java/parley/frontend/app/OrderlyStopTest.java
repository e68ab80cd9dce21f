package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.ServiceSettings;
import parley.common.config.Settings;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.RawHttp;
import parley.proto.v1.Post;

/** A frontend that is told to stop refuses new connections, and fails no request. */
@Tag("system")
class OrderlyStopTest {
  private static final int PATIENCE_S = 40;
  private static final String LIVE = "GET /livez HTTP/1.1\nHost: localhost\n\n";

  private final FakeCluster cluster = Loopback.cluster();
  private final Frontend frontend = cluster.frontend(1);
  private final int webPort = frontend.webPort();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void grpcCallIsAnsweredAfterGoawayAndAWatchEnds() throws Exception {
    ParleyClient client = cluster.parleyClient(1);
    client.createUsers("ada");
    ParleyClient.WatchStream watch = client.watch("ada", "");
    await().until(() -> !watch.received().isEmpty());
    cluster.store().holdCommits();
    Future<Post> post = client.beginPost("ada", "last words", "last");
    await().until(() -> cluster.store().waiting() > 0);

    Future<Void> drained = frontend.drain();
    await().until(() -> client.channel().getState(false) != ConnectivityState.READY);
    cluster.store().release();

    assertThat(post.get(PATIENCE_S, TimeUnit.SECONDS).getText()).isEqualTo("last words");
    drained.get(PATIENCE_S, TimeUnit.SECONDS);
    await().until(watch::hasEnded);
  }

  @Test
  void httpRequestOutlivesIdleConnectionsAndItsAnswerAnnouncesTheEnd() throws Exception {
    String token = cluster.store().signUp("ada");
    try (RawHttp idle = new RawHttp(webPort);
        RawHttp writer = new RawHttp(webPort)) {
      assertThat(idle.send(LIVE).readAnswer()).doesNotContain("connection: close");
      String post =
          """
          POST /api/v1/statuses HTTP/1.1
          Host: localhost
          Authorization: Bearer %s
          Content-Type: application/x-www-form-urlencoded
          Content-Length: 10

          status=bye\
          """
              .formatted(token);
      assertThat(writer.send(post).readAnswer()).startsWith("HTTP/1.1 200");
      cluster.store().holdCommits();
      writer.send(post.replace("bye", "end"));
      await().until(() -> cluster.store().waiting() > 0);

      Future<Void> drained = frontend.drain();
      assertThat(idle.isEnded()).isTrue();
      cluster.store().release();

      assertThat(writer.readAnswer()).startsWith("HTTP/1.1 200").contains("connection: close");
      drained.get(PATIENCE_S, TimeUnit.SECONDS);
      assertThat(cluster.store().posts("ada")).containsExactly("bye", "end");
    }
  }

  @Test
  void busyKeepAliveClientGetsEveryAnswerAndIsThenRefused() throws Exception {
    try (RawHttp client = new RawHttp(webPort)) {
      String answer = client.send(LIVE).readAnswer();
      Future<Void> drained = frontend.drain();
      while (!answer.contains("connection: close")) {
        answer = client.send(LIVE).readAnswer();
        assertThat(answer).startsWith("HTTP/1.1 200");
      }
      assertThat(catchThrowable(() -> new RawHttp(webPort).close()))
          .isInstanceOf(ConnectException.class);
      drained.get(PATIENCE_S, TimeUnit.SECONDS);
    }
  }

  @Test
  void holderEndsKeepAliveAndStillAcceptsBeforeItsAddressMoves() throws Exception {
    ServiceSettings service =
        new ServiceSettings("127.0.0.50", Settings.defaults().service().command());
    try (FakeCluster moving = Loopback.cluster(Map.of("service", service))) {
      Frontend holder = moving.frontend(1);
      InetSocketAddress address = new InetSocketAddress(service.address(), holder.webPort());
      try (RawHttp idle = new RawHttp(address)) {
        assertThat(idle.send(LIVE).readAnswer()).doesNotContain("connection: close");
        holder.ports().prepareHandover();
        assertThat(idle.isEnded()).isTrue();
      }
      try (RawHttp late = new RawHttp(address)) {
        assertThat(late.send("GET /readyz HTTP/1.1\n\n").readAnswer())
            .contains("connection: close", "this host is stopping");
      }
    }
  }

  @Test
  void clientThatNeverFinishesItsRequestDoesNotPreventTheStop() throws Exception {
    try (RawHttp slow = new RawHttp(webPort)) {
      slow.send("POST /v1/users HTTP/1.1\nExpect: 100-continue\nContent-Length: 9\n\n");
      assertThat(slow.readAnswer()).startsWith("HTTP/1.1 100");
      frontend.drain().get(PATIENCE_S, TimeUnit.SECONDS);
      assertThat(slow.isEnded()).isTrue();
    }
  }
}
