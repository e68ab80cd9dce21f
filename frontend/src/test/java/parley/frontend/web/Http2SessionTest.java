package parley.frontend.web;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.local.LocalServerChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameReader;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.call.Connections;
import parley.frontend.fake.IdleMeter;
import parley.frontend.fake.ManualPlatform;
import parley.frontend.loop.Congestion;
import parley.frontend.presence.LocalPresence;

/**
 * The limits, timeouts and orderly end of an HTTP/2 connection, frame by frame. The test sets the
 * clock.
 */
class Http2SessionTest {
  private static final int FRAME_BYTES = 16 << 10;
  private static final String FIRST_GOAWAY = "GOAWAY " + Integer.MAX_VALUE + " NO_ERROR";

  private final AtomicLong held = new AtomicLong();
  private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
  private final Connections connections = new Connections(Runnable::run, new LocalPresence());
  private final Web web =
      new Web(
          new ManualPlatform(),
          connections,
          new Congestion(() -> 0),
          IdleMeter.create(),
          List.of(),
          List.of(),
          null,
          new WebSettings(false, Set.of(), 64, 4_096, false),
          () -> 0,
          () -> 0);
  private final EmbeddedChannel server =
      // Netty recognizes a server by its parent.
      new EmbeddedChannel(new LocalServerChannel(), DefaultChannelId.newInstance(), true, false) {
        @Override
        protected SocketAddress remoteAddress0() {
          return new InetSocketAddress("127.0.0.1", 1);
        }

        @Override
        protected SocketAddress localAddress0() {
          return remoteAddress0();
        }
      };
  private final EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
  private final ChannelHandlerContext out = client.pipeline().firstContext();
  private final Http2FrameWriter writer = new DefaultHttp2FrameWriter();
  private final Http2FrameReader reader = new DefaultHttp2FrameReader();

  // The requests to /wait and /upload, and their common answer.
  private final List<Request> waiting = new ArrayList<>();
  private final CompletableFuture<Response> answer = new CompletableFuture<>();
  private int nextStream = 1;
  private long lastPing;

  @BeforeEach
  void connect() throws Exception {
    Router.Handler wait =
        request -> {
          waiting.add(request);
          return answer;
        };
    web.router()
        .add("POST /wait", wait)
        .add("GET /wait", wait)
        .addStreamed("POST /upload", "", wait)
        .add(
            "GET /events",
            request -> completedStage(Response.live("text/event-stream", outlet -> {})))
        .add(
            "GET /text/{length}",
            request ->
                completedStage(
                    Response.live(
                        "text/event-stream",
                        outlet ->
                            outlet.add("\n".repeat(Integer.parseInt(request.part("length")))))))
        .add("GET /broken", request -> completedStage(Response.file(9, Response.Outlet::abort)))
        .add("GET /large", request -> completedStage(Response.of("image/png", new byte[1 << 20])));
    server.freezeTime();
    server.config().setAllocator(buffers);
    Http2Session.serve(server, web, new HttpPeer(server, held::addAndGet, connections, Set.of()));
    out.write(Http2CodecUtil.connectionPrefaceBuf());
    writer.writeSettings(out, new Http2Settings(), out.newPromise());
    exchange();
  }

  @AfterEach
  void closingFreesEverything() {
    server.finishAndReleaseAll();
    client.finishAndReleaseAll();
    assertThat(held).hasValue(0);
    assertThat(bufferBytes()).isZero();
    assertThat(web.isDrained()).isTrue();
    assertThat(waiting).allMatch(request -> request.ended().isDone());
  }

  @Test
  void aWaitingRequestBlocksNoOther() throws Exception {
    send(head("POST /wait").add("cookie", "a=1").add("cookie", "b=2"));
    send(head("GET /livez"));
    assertThat(exchange()).containsExactly("3 status 200", "3 data 3 end");
    assertThat(waiting.get(0).origin()).endsWith("://talk.test");
    assertThat(waiting.get(0).header("cookie")).contains("a=1; b=2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD"})
  void manyReadsTakeTurns(String method) throws Exception {
    IntStream.range(0, 100).forEach(i -> send(head(method + " /wait")));
    exchange();
    assertThat(waiting).hasSize(Http2Session.READS_MAX);
    answer.complete(Response.json("{}"));
    assertThat(exchange()).filteredOn(frame -> frame.contains("status 200")).hasSize(100);
  }

  @Test
  void headGetsNoBody() throws Exception {
    send(head("HEAD /livez"));
    assertThat(exchange()).containsExactly("1 status 200 end");
  }

  @Test
  void anAbortedDownloadResetsOnlyItsStream() throws Exception {
    send(head("GET /broken"));
    assertThat(exchange()).containsExactly("1 status 200", "1 reset CANCEL");
    assertThat(server.isOpen()).isTrue();
  }

  @Test
  void badRequestsFailAlone() throws Exception {
    send(head("GET /" + "a".repeat(21 << 10)));
    send(head("GET /livez").add("x", "a".repeat(17 << 10)));
    begin(head("POST /wait").addInt("content-length", 129 << 10));
    send(head("GET /a\r\nb"));
    send(head("GET /events").add("upgrade", "websocket"));
    send(head("GET /livez").add("x", "a".repeat(40 << 10)));
    send(head("GET /livez"));
    send(head("GET /a b"));
    assertThat(exchange())
        .contains(
            "1 status 414",
            "3 status 431",
            "5 status 413",
            "7 reset PROTOCOL_ERROR",
            "9 reset PROTOCOL_ERROR",
            "11 status 431 end",
            "13 status 200",
            "15 status 400");
  }

  @Test
  void aLongBodyWithoutALengthIsRefusedAndDiscarded() throws Exception {
    int stream = begin(head("POST /wait"));
    assertThat(sendFrames(stream, 9)).contains("1 status 413");
    assertThat(sendFrames(stream, 20)).containsOnly("1 window");
    assertThat(held.get()).isLessThan(100);
    assertThat(advance(20)).containsExactly("1 reset NO_ERROR");
  }

  @Test
  void anUnreadUploadGetsNoWindowAndEndsWithItsReset() throws Exception {
    writer.writeSettingsAck(out, out.newPromise());
    int stream = begin(head("POST /upload"));
    assertThat(sendFrames(stream, Http2Session.WINDOW_BYTES / FRAME_BYTES)).isEmpty();
    assertThat(bufferBytes()).isGreaterThanOrEqualTo(Http2Session.WINDOW_BYTES);
    assertThat(sendFrames(begin(head("POST /wait")), 6)).containsExactly("3 window");

    reset(stream);
    exchange();
    assertThat(waiting.get(0).ended()).isDone();
  }

  @Test
  void aClientThatExceedsItsWindowLosesTheStream() throws Exception {
    assertThat(sendFrames(begin(head("POST /upload")), 10)).contains("1 reset FLOW_CONTROL_ERROR");
  }

  @Test
  void headersAndPathsCountUntilTheRequestIsAbandoned() throws Exception {
    Http2Headers head = head("POST /wait?" + "a".repeat(20_000));
    IntStream.range(0, 100).forEach(i -> head.add("a", "b"));
    int stream = send(head);
    exchange();
    assertThat(held.get()).isBetween(36_000L, 38_000L);

    reset(stream);
    exchange();
    assertThat(held).hasValue(0);
    assertThat(waiting.get(0).ended()).isDone();
  }

  @Test
  void streamsAreLimitedEvenIfTheClientIgnoresTheSettings() throws Exception {
    IntStream.range(0, Http2Session.STREAMS_MAX).forEach(i -> send(head("POST /wait")));
    int excess = send(head("POST /wait"));
    assertThat(exchange()).containsExactly(excess + " reset REFUSED_STREAM");
    assertThat(waiting).hasSize(Http2Session.STREAMS_MAX);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void tooManyResetsEndTheConnection(boolean byClient) throws Exception {
    List<String> frames = new ArrayList<>();
    // Netty counts in real time, so one of its periods may end meanwhile.
    for (int i = 0; i < 3 * Http2Session.RESETS_MAX && server.isOpen(); i++) {
      int stream = send(head("POST /wait"));
      if (byClient) {
        reset(stream);
      } else {
        writer.writeWindowUpdate(out, stream, Integer.MAX_VALUE, out.newPromise());
      }
      frames.addAll(exchange());
    }
    assertThat(waiting.size()).isGreaterThan(Http2Session.RESETS_MAX);
    assertThat(frames).anyMatch(frame -> frame.endsWith("ENHANCE_YOUR_CALM"));
    assertThat(server.isOpen()).isFalse();
  }

  @Test
  void halfARequestAndThenAnIdleConnectionGetAMinuteEach() throws Exception {
    begin(head("POST /wait"));
    assertThat(advance(59)).isEmpty();
    assertThat(advance(1)).containsExactly("1 reset CANCEL");
    assertThat(advance(59)).isEmpty();
    writer.writePing(out, false, 7, out.newPromise());
    assertThat(advance(2)).containsExactly(FIRST_GOAWAY, "PING", "GOAWAY 1 NO_ERROR");
    assertThat(server.isOpen()).isFalse();
  }

  @Test
  void aSlowReaderKeepsItsStreamAndAStuckOneLosesIt() throws Exception {
    int stream = send(head("GET /large"));
    exchange();
    assertThat(bufferBytes()).isGreaterThanOrEqualTo(1 << 20);
    for (int i = 0; i < 5; i++) {
      writer.writeWindowUpdate(out, 0, FRAME_BYTES, out.newPromise());
      writer.writeWindowUpdate(out, stream, FRAME_BYTES, out.newPromise());
      assertThat(advance(50)).containsExactly("1 data " + FRAME_BYTES);
    }
    assertThat(advance(10)).containsExactly("1 reset CANCEL");
    assertThat(bufferBytes()).isLessThan(FRAME_BYTES);
  }

  @Test
  void anEventStreamGetsHeartbeatsAndDelaysNoStop() throws Exception {
    send(head("GET /events"));
    exchange();
    assertThat(advance(120)).hasSize(12).containsOnly("1 data 2");
    web.endKeepAlive();
    assertThat(exchange()).containsExactly(FIRST_GOAWAY, "PING");
    assertThat(acknowledgePing()).containsExactly("GOAWAY 1 NO_ERROR");
    assertThat(web.isDrained()).isTrue();
  }

  @Test
  void frequentHeartbeatsEndWithTheirStreamAndKeepNoStuckOneOpen() throws Exception {
    int reading = send(head("GET /text/1").add("parley-heartbeat", "frequent"));
    exchange();
    assertThat(advance(20)).hasSize(20).containsOnly("1 data 17");
    reset(reading);
    send(head("GET /text/100000").add("parley-heartbeat", "frequent"));
    exchange();
    assertThat(advance(61)).containsExactly("3 reset CANCEL");
  }

  @Test
  void aStopAnswersTheRequestThatCrossesItsGoaway() throws Exception {
    send(head("GET /livez"));
    exchange();
    web.endKeepAlive();
    assertThat(exchange()).containsExactly(FIRST_GOAWAY, "PING");
    send(head("POST /wait"));
    assertThat(acknowledgePing()).containsExactly("GOAWAY 3 NO_ERROR");
    assertThat(web.isDrained()).isFalse();

    answer.complete(Response.json("{}"));
    assertThat(exchange()).containsExactly("3 status 200", "3 data 2 end", "PING");
    assertThat(web.isDrained()).as("before the client has read the response").isFalse();
    acknowledgePing();
    assertThat(server.isOpen()).isFalse();
  }

  @Test
  void aStopLetsANewConnectionSendItsFirstRequest() throws Exception {
    web.endKeepAlive();
    assertThat(exchange()).isEmpty();
    send(head("GET /livez"));
    assertThat(exchange()).containsSubsequence(FIRST_GOAWAY, "1 status 200", "1 data 3 end");
  }

  @Test
  void aStopClosesASilentConnection() throws Exception {
    web.endKeepAlive();
    assertThat(advance(2)).containsExactly(FIRST_GOAWAY, "PING", "GOAWAY 0 NO_ERROR");
    assertThat(server.isOpen()).isFalse();
  }

  @Test
  void theJdkGetsItsGoawayAfterItHasReadAllResponsesExceptLiveStreams() throws Exception {
    sendJdkSettings();
    send(head("GET /events"));
    send(head("POST /wait"));
    exchange();
    web.endKeepAlive();
    assertThat(advance(2)).isEmpty();

    answer.complete(Response.json("{}"));
    assertThat(advance(1)).containsExactly("3 status 200", "3 data 2 end", "PING");
    assertThat(acknowledgePing()).isEmpty();
    assertThat(web.isDrained()).isFalse();
    assertThat(advance(1)).containsExactly("GOAWAY 3 NO_ERROR", "PING");
    acknowledgePing();
    assertThat(web.isDrained()).isTrue();
  }

  @Test
  void theLateRequestOfABusyJdkIsRefusedAndNeverExecuted() throws Exception {
    sendJdkSettings();
    send(head("GET /livez"));
    exchange();
    web.endKeepAlive();
    assertThat(exchange()).containsExactly("PING");
    acknowledgePing();
    send(head("POST /wait"));
    assertThat(advance(1)).isEmpty();

    sendFrames(begin(head("POST /upload")), 2);
    answer.complete(Response.json("{}"));
    assertThat(exchange()).containsExactly("3 status 200", "3 data 2 end", "PING");
    acknowledgePing();
    assertThat(advance(1)).containsExactly("GOAWAY 3 NO_ERROR", "PING");
    acknowledgePing();
    assertThat(server.isOpen()).isFalse();
    assertThat(waiting).hasSize(1);
  }

  @Test
  void cookiesCountAsMemory() throws Exception {
    Http2Headers head = head("POST /wait");
    IntStream.range(0, 15).forEach(i -> head.add("cookie", "a".repeat(1_000)));
    send(head);
    exchange();
    assertThat(held.get()).isBetween(15_000L, 20_000L);
  }

  @Test
  void malformedRequestsReachNoHandler() throws Exception {
    sendFrames(begin(head("POST /wait").addInt("content-length", 1)), 1);
    send(head("POST /wait").addInt("content-length", 1));
    send(head("POST /wait").addInt("content-length", -1));
    send(head("POST /wait").add("transfer-encoding", "chunked"));
    send(head("POST /wait").add("x", "a\r\nb: c"));
    send(head("POST /wait").add("cookie", "a\r\nb: c"));
    send(head("POST /wait").add(":path", "/wait"));
    send(head("POST /wait").method(""));
    send(new DefaultHttp2Headers().method("CONNECT").authority("talk.test"));
    Http2Headers trailers = new DefaultHttp2Headers().add("x", "a".repeat(40 << 10));
    writer.writeHeaders(out, begin(head("POST /wait")), trailers, 0, true, out.newPromise());
    int good = send(head("GET /livez"));
    assertThat(exchange()).contains(good + " status 200");
    assertThat(waiting).isEmpty();
    assertThat(held).hasValue(0);
  }

  @Test
  void anEndlessHeaderBlockEndsTheConnection() throws Exception {
    send(head("GET /livez").add("x", "a".repeat(1 << 20)));
    assertThat(exchange()).contains("GOAWAY " + Integer.MAX_VALUE + " PROTOCOL_ERROR");
    assertThat(server.isOpen()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void resetsAtAnyMomentFreeEverything(int seed) throws Exception {
    Random random = new Random(seed);
    List<String> requests =
        List.of("POST /wait", "POST /upload", "GET /wait", "GET /events", "GET /large", "GET /%");
    for (int i = 0; i < 100; i++) {
      int stream = open(head(requests.get(random.nextInt(requests.size()))), random.nextBoolean());
      for (int step = random.nextInt(4); step > 0; step--) {
        switch (random.nextInt(3)) {
          case 0 -> sendFrames(stream, random.nextInt(12));
          case 1 -> writer.writeWindowUpdate(out, 0, FRAME_BYTES, out.newPromise());
          default -> advance(random.nextInt(12));
        }
      }
      reset(stream);
    }
    int good = send(head("HEAD /livez"));
    assertThat(exchange()).contains(good + " status 200 end");
    assertThat(held).hasValue(0);
    assertThat(bufferBytes()).isLessThan(FRAME_BYTES);
  }

  private void sendJdkSettings() throws Http2Exception {
    reader.configuration().headersConfiguration().maxHeaderTableSize(16_384);
    writer.writeSettings(
        out, new Http2Settings().headerTableSize(16_384).maxFrameSize(16_384), out.newPromise());
  }

  private long bufferBytes() {
    return buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory();
  }

  private static Http2Headers head(String request) {
    String[] words = request.split(" ", 2);
    return new DefaultHttp2Headers(false)
        .method(words[0])
        .path(words[1])
        .scheme("https")
        .authority("talk.test");
  }

  private int send(Http2Headers head) {
    return open(head, true);
  }

  private int begin(Http2Headers head) {
    return open(head, false);
  }

  private int open(Http2Headers head, boolean isEnd) {
    int stream = nextStream;
    nextStream += 2;
    writer.writeHeaders(out, stream, head, 0, isEnd, out.newPromise());
    return stream;
  }

  private void reset(int stream) {
    writer.writeRstStream(out, stream, Http2Error.CANCEL.code(), out.newPromise());
  }

  private List<String> sendFrames(int stream, int count) throws Http2Exception {
    List<String> frames = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      writer.writeData(
          out, stream, Unpooled.wrappedBuffer(new byte[FRAME_BYTES]), 0, false, out.newPromise());
      frames.addAll(exchange());
    }
    return frames;
  }

  private List<String> acknowledgePing() throws Http2Exception {
    writer.writePing(out, true, lastPing, out.newPromise());
    return exchange();
  }

  private List<String> advance(int seconds) throws Http2Exception {
    List<String> frames = exchange();
    for (int i = 0; i < seconds; i++) {
      server.advanceTimeBy(1, TimeUnit.SECONDS);
      frames.addAll(exchange());
    }
    return frames;
  }

  /** Delivers the client's frames, runs all due tasks, and describes the server's new frames. */
  private List<String> exchange() throws Http2Exception {
    client.flush();
    server.writeInbound(takeOutput(client));
    while (server.hasPendingTasks()) {
      server.runPendingTasks();
    }
    ByteBuf bytes = takeOutput(server);
    Transcript transcript = new Transcript();
    reader.readFrame(out, bytes, transcript);
    bytes.release();
    return transcript.frames;
  }

  private ByteBuf takeOutput(EmbeddedChannel channel) {
    ByteBuf all = buffers.buffer();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      all.writeBytes(part);
      part.release();
    }
    return all;
  }

  private final class Transcript extends Http2FrameAdapter {
    private final List<String> frames = new ArrayList<>();

    @Override
    public void onHeadersRead(
        ChannelHandlerContext from, int stream, Http2Headers headers, int padding, boolean isEnd) {
      frames.add(stream + " status " + headers.status() + (isEnd ? " end" : ""));
    }

    @Override
    public int onDataRead(
        ChannelHandlerContext from, int stream, ByteBuf data, int padding, boolean isEnd) {
      frames.add(stream + " data " + data.readableBytes() + (isEnd ? " end" : ""));
      return 0;
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext from, int stream, long error) {
      frames.add(stream + " reset " + Http2Error.valueOf(error));
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext from, int stream, int bytes) {
      frames.add(stream + " window");
    }

    @Override
    public void onPingRead(ChannelHandlerContext from, long content) {
      lastPing = content;
      frames.add("PING");
    }

    @Override
    public void onGoAwayRead(
        ChannelHandlerContext from, int lastStream, long error, ByteBuf details) {
      frames.add("GOAWAY " + lastStream + " " + Http2Error.valueOf(error));
    }
  }
}
