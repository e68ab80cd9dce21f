package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.call.Connections;
import parley.frontend.fake.IdleMeter;
import parley.frontend.fake.ManualPlatform;
import parley.frontend.loop.Congestion;
import parley.frontend.presence.LocalPresence;

/** A frontend waits a minute for a client that sends half a request. The test sets the clock. */
class SilenceTest {
  private static final int PATIENCE_S = 60;

  private final AtomicLong held = new AtomicLong();
  private final EmbeddedChannel client =
      new EmbeddedChannel() {
        @Override
        protected SocketAddress remoteAddress0() {
          return new InetSocketAddress("127.0.0.1", 1);
        }

        @Override
        protected SocketAddress localAddress0() {
          return remoteAddress0();
        }
      };

  private void serve() {
    client.freezeTime();
    Connections connections = new Connections(Runnable::run, new LocalPresence());
    WebSettings settings = new WebSettings(false, Set.of(), 64, 4_096, false);
    new Web(
            new ManualPlatform(),
            connections,
            new Congestion(() -> 0),
            IdleMeter.create(),
            List.of(),
            List.of(),
            null,
            settings,
            () -> 0,
            () -> 0)
        .serve(client, held::addAndGet);
  }

  private void send(String text) {
    client.writeInbound(
        Unpooled.copiedBuffer(text.replace("\n", "\r\n"), StandardCharsets.US_ASCII));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "GET /li",
        "GET /livez HTTP/1.1\nX: 1\nY",
        "POST /v1/users HTTP/1.1\nContent-Length: 99\n\n{"
      })
  void halfARequestIsWaitedForAMinuteHoweverSlowlyItComes(String half) {
    serve();
    send(half);
    for (int second = 1; second < PATIENCE_S; second++) {
      client.advanceTimeBy(1, TimeUnit.SECONDS);
      client.runPendingTasks();
      assertThat(client.isOpen()).as("after %d s", second).isTrue();
      send(" ");
    }
    client.advanceTimeBy(1, TimeUnit.SECONDS);
    client.runPendingTasks();
    assertThat(client.isOpen()).isFalse();
    assertThat(held).hasValue(0);
  }

  @Test
  void headersCountForWhatTheyTake() {
    serve();
    int count = 3_000;
    send("GET /livez HTTP/1.1\n" + "a:b\n".repeat(count));
    assertThat(held.get()).isBetween(count * 100L, count * 200L);
    send("\n");
    client.runPendingTasks();
    ByteBuf answer = client.readOutbound();
    assertThat(answer.toString(StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 200 OK");
    answer.release();
    assertThat(held.get()).as("the decoder's line buffer").isLessThan(count * 11L);
    client.close();
    assertThat(held).hasValue(0);
  }
}
