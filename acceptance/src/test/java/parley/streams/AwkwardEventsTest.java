package parley.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.gson.Gson;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.client.v1.ParleyClient;
import parley.client.v1.PostDetails;
import parley.frontend.call.Connections;
import parley.frontend.fake.IdleMeter;
import parley.frontend.fake.ManualPlatform;
import parley.frontend.loop.Congestion;
import parley.frontend.presence.LocalPresence;
import parley.frontend.web.Web;
import parley.frontend.web.WebSettings;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.streams.AwkwardEvents.Case;

/** Whatever a field of a live event contains, the event arrives unchanged, and so does the next. */
@Tag("system")
class AwkwardEventsTest {
  private static final List<Case> CASES = AwkwardEvents.draw(1);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** A line of {@code read-stream.js}. */
  private record PageResult(
      List<String> parsed,
      List<String> parsedByLines,
      String newestText,
      List<String> errors,
      int connections) {}

  private final BlockingQueue<StreamObserver<WatchHomeTimelineResponse>> streams =
      new LinkedBlockingQueue<>();

  private final ParleyGrpc.ParleyImplBase service =
      new ParleyGrpc.ParleyImplBase() {
        @Override
        public void watchHomeTimeline(
            WatchHomeTimelineRequest request, StreamObserver<WatchHomeTimelineResponse> stream) {
          streams.add(stream);
        }
      };

  @Test
  void theWalkReachesNestedFields() {
    assertThat(CASES)
        .extracting(Case::field)
        .contains(
            "post.text",
            "post.quote.post.poll.sheet.event.location",
            "message.pictures.description",
            "removed.author",
            "inbox.unread");
  }

  @Test
  void thePageShowsEachEventAndTheNext(@TempDir Path folder) throws Exception {
    Path pieces = Files.write(folder.resolve("stream"), serverSentEvents());
    Path script = Path.of("../frontend/check_page.sh").toAbsolutePath();
    List<String> command =
        List.of(script.toString(), "--run", "src/test/js/live/read-stream.js", pieces.toString());
    CommandRun.Result run = CommandRun.start(command, folder).await(PATIENCE).orThrow();
    assumeFalse(run.errors().contains("Skipping"), run.errors());

    List<String> lines = List.of(run.output().split("\n"));
    assertThat(lines.size()).isEqualTo(CASES.size());
    SoftAssertions softly = new SoftAssertions();
    for (int i = 0; i < CASES.size(); i++) {
      Case sent = CASES.get(i);
      PageResult page = new Gson().fromJson(lines.get(i), PageResult.class);
      for (List<String> data : List.of(page.parsed, page.parsedByLines)) {
        softly
            .assertThat(parse(data).equals(List.of(sent.event(), sent.next())))
            .as("%s is unchanged", sent.field())
            .isTrue();
      }
      softly.assertThat(page.errors).as(sent.field()).isEmpty();
      softly.assertThat(page.newestText).isEqualTo(sent.next().getPost().getText());
      softly.assertThat(page.connections).as(sent.field()).isOne();
    }
    softly.assertAll();
  }

  @Test
  void theLibraryDeliversEachEventAndTheNext() throws Exception {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(service)
            .addService(new HealthStatusManager().getHealthService())
            .build()
            .start();
    try (ParleyClient client = ParleyClient.connect("127.0.0.1:" + server.getPort())) {
      BlockingQueue<PostDetails> posts = new LinkedBlockingQueue<>();
      client.conversations("ann").watch(Optional.empty(), Set.of(), posts::add);
      StreamObserver<WatchHomeTimelineResponse> timeline = take(streams);
      BlockingQueue<String> messages = new LinkedBlockingQueue<>();
      client.talks("ann").watch(Optional.empty(), it -> messages.add(it.toString()));
      StreamObserver<WatchHomeTimelineResponse> talks = take(streams);

      for (Case sent : CASES) {
        for (WatchHomeTimelineResponse event : List.of(sent.event(), sent.next())) {
          timeline.onNext(event);
          talks.onNext(event);
          if (event.hasPost()) {
            PostDetails received = take(posts);
            assertThat(received.post().text()).isEqualTo(event.getPost().getText());
            readAllDetails(received);
          } else if (event.hasMessage() && event.getMessage().getKindValue() != 0) {
            assertThat(take(messages)).as(sent.field()).contains(event.getMessage().getText());
          }
        }
      }
    } finally {
      server.shutdownNow();
    }
  }

  /** The library converts a detail only when a listener asks for it. */
  private static void readAllDetails(PostDetails post) throws Exception {
    for (Method detail : PostDetails.class.getMethods()) {
      if (detail.getParameterCount() == 0) {
        assertThat(detail.invoke(post)).as(detail.getName()).isNotNull();
      }
    }
  }

  private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(next).as("the next event or stream").isNotNull();
    return next;
  }

  private static List<WatchHomeTimelineResponse> parse(List<String> data) throws Exception {
    List<WatchHomeTimelineResponse> events = new ArrayList<>();
    for (String json : data) {
      WatchHomeTimelineResponse.Builder event = WatchHomeTimelineResponse.newBuilder();
      JsonFormat.parser().merge(json, event);
      events.add(event.build());
    }
    return events;
  }

  /** Returns the bytes that the frontend's HTTP interface sends for each case, in Base64. */
  private List<String> serverSentEvents() throws Exception {
    EmbeddedChannel host = new LoopbackChannel();
    EmbeddedChannel browser = new EmbeddedChannel(new HttpResponseDecoder());
    try (Web web =
        new Web(
            new ManualPlatform(),
            new Connections(Runnable::run, new LocalPresence()),
            new Congestion(() -> 0),
            IdleMeter.create(),
            List.of(service.bindService()),
            List.of(),
            null,
            new WebSettings(false, Set.of(), 64, 4_096, false),
            () -> 0,
            () -> 0)) {
      web.serve(host, bytes -> {});
      String request = "GET /v1/users/ann/home/events HTTP/1.1\r\nHost: x\r\n\r\n";
      host.writeInbound(Unpooled.copiedBuffer(request, StandardCharsets.US_ASCII));
      receive(host, browser);
      StreamObserver<WatchHomeTimelineResponse> stream = streams.remove();

      List<String> pieces = new ArrayList<>();
      for (Case sent : CASES) {
        stream.onNext(sent.event());
        stream.onNext(sent.next());
        pieces.add(Base64.getEncoder().encodeToString(receive(host, browser)));
      }
      return pieces;
    } finally {
      host.finishAndReleaseAll();
      browser.finishAndReleaseAll();
    }
  }

  /** Lets the host work, and returns the body that it has sent meanwhile. */
  private static byte[] receive(EmbeddedChannel host, EmbeddedChannel browser) {
    host.runPendingTasks();
    while (!host.outboundMessages().isEmpty()) {
      browser.writeInbound(host.<ByteBuf>readOutbound());
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    while (!browser.inboundMessages().isEmpty()) {
      if (browser.readInbound() instanceof HttpContent part) {
        body.writeBytes(ByteBufUtil.getBytes(part.content()));
        part.release();
      }
    }
    return body.toByteArray();
  }

  private static final class LoopbackChannel extends EmbeddedChannel {
    @Override
    protected SocketAddress remoteAddress0() {
      return new InetSocketAddress("127.0.0.1", 1);
    }

    @Override
    protected SocketAddress localAddress0() {
      return remoteAddress0();
    }
  }
}
