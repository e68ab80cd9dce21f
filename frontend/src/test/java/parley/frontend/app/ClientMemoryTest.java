package parley.frontend.app;

import static io.grpc.MethodDescriptor.MethodType.BIDI_STREAMING;
import static io.grpc.MethodDescriptor.MethodType.UNARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.Settings;
import parley.frontend.call.EncodedMarshaller;
import parley.frontend.fake.RawConnection;

/** A client that makes the frontend hold too much loses its connection. Others notice nothing. */
@Tag("system")
class ClientMemoryTest {
  private static final int BYTES_MAX = 2 << 20;
  private static final int CONNECTIONS_MAX = 10;
  private static final int ANSWER_BYTES = 100_000;
  private static final Duration SOON = Duration.ofSeconds(40);

  private static final MethodDescriptor<byte[], byte[]> ASK = method("Ask", UNARY);
  private static final MethodDescriptor<byte[], byte[]> TALK = method("Talk", BIDI_STREAMING);

  private final ClientMemory memory = new ClientMemory(BYTES_MAX, CONNECTIONS_MAX);
  private final List<ManagedChannel> channels = new ArrayList<>();
  private PublicServer server;
  private ManagedChannel other;

  private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
    EncodedMarshaller bytes = new EncodedMarshaller();
    return MethodDescriptor.newBuilder(bytes, bytes)
        .setFullMethodName("test/" + name)
        .setType(type)
        .build();
  }

  @BeforeEach
  void start() throws Exception {
    ServerCallHandler<byte[], byte[]> answer =
        (call, headers) -> {
          call.request(2);
          return new ServerCall.Listener<>() {
            @Override
            public void onHalfClose() {
              call.sendHeaders(new Metadata());
              call.sendMessage(new byte[ANSWER_BYTES]);
              call.close(Status.OK, new Metadata());
            }
          };
        };
    ServerCallHandler<byte[], byte[]> take =
        (call, headers) -> {
          call.request(1);
          return new ServerCall.Listener<>() {
            @Override
            public void onMessage(byte[] message) {
              call.close(Status.OK, new Metadata());
            }
          };
        };
    server =
        new PublicServer(
            Settings.defaults().clientAnswerMs(),
            memory,
            new GrpcServices(
                1,
                new ServerTransportFilter() {},
                List.of(
                    ServerServiceDefinition.builder("test")
                        .addMethod(ASK, answer)
                        .addMethod(TALK, take)
                        .build())));
    server.listen(new InetSocketAddress("127.0.0.1", 0), InsecureServerCredentials.create());
    other = connect();
    assertThat(isServed(other)).isTrue();
  }

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    server.close();
  }

  private ManagedChannel connect() {
    return connect("127.0.0.1");
  }

  private ManagedChannel connect(String from) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.ports().get(0))
            .localSocketPicker(
                new NettyChannelBuilder.LocalSocketPicker() {
                  @Override
                  public SocketAddress createSocketAddress(SocketAddress to, Attributes about) {
                    return new InetSocketAddress(from, 0);
                  }
                })
            .usePlaintext()
            .build();
    channels.add(channel);
    return channel;
  }

  private static boolean isServed(ManagedChannel channel) {
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(40, TimeUnit.SECONDS);
    return ClientCalls.blockingUnaryCall(channel, ASK, options, new byte[0]).length == ANSWER_BYTES;
  }

  @Test
  void whoReadsNothingIsWaitedForUntilTheRoomIsNeeded() {
    try (RawConnection greedy = new RawConnection(server.ports().get(0))) {
      IntStream.range(0, 10).forEach(i -> greedy.ask(ASK, new byte[0]));
      await().atMost(SOON).until(() -> memory.held() > 9 * ANSWER_BYTES);
      assertThat(isServed(other)).isTrue();
      assertThat(greedy.isOpen()).isTrue();

      IntStream.range(0, 20).forEach(i -> greedy.ask(ASK, new byte[0]));
      await().atMost(SOON).until(() -> !greedy.isOpen());
    }
    assertThat(isServed(other)).isTrue();
    await().atMost(SOON).until(() -> memory.held() < ANSWER_BYTES);
  }

  @Test
  void whoFinishesNoMessageLosesTheConnection() {
    try (RawConnection half = new RawConnection(server.ports().get(0))) {
      for (int i = 0; i < 100 && half.isOpen(); i++) {
        half.begin(ASK, 4 << 20, 1, 3 << 20);
      }
      await().atMost(SOON).until(() -> !half.isOpen());
    }
    assertThat(isServed(other)).isTrue();
    await().atMost(SOON).until(() -> memory.held() < ANSWER_BYTES);
  }

  @Test
  void piecesCountForWhatTheyTakeAndNotForTheirLength() {
    try (RawConnection crumbs = new RawConnection(server.ports().get(0))) {
      crumbs.begin(ASK, 4 << 20, BYTES_MAX / 100, 1);
      await().atMost(SOON).until(() -> !crumbs.isOpen());
    }
    assertThat(isServed(other)).isTrue();
  }

  @Test
  void streamsThatTheirClientNeverEndsCountAlthoughTheyAreOverHere() {
    try (RawConnection endless = new RawConnection(server.ports().get(0))) {
      for (int i = 0; i < BYTES_MAX / 4_096 && endless.isOpen(); i++) {
        endless.begin(TALK, 1, 1, 1);
      }
      await().atMost(SOON).until(() -> !endless.isOpen());
    }
    assertThat(isServed(other)).isTrue();
  }

  @Test
  void noFurtherConnectionsAreTakenUntilOneHasGone() {
    List<ManagedChannel> all =
        IntStream.range(1, CONNECTIONS_MAX).mapToObj(i -> connect()).toList();
    assertThat(all).allMatch(ClientMemoryTest::isServed);

    ManagedChannel further = connect();
    assertThatThrownBy(() -> isServed(further)).hasMessageStartingWith("UNAVAILABLE");

    assertThat(all).allMatch(ClientMemoryTest::isServed);
    all.get(0).shutdownNow();
    // A refused channel connects again by itself, and could take the place before a new one.
    await().atMost(SOON).ignoreExceptions().until(() -> isServed(further));
  }

  @Test
  void whoConnectsFromElsewhereGetsThePlaceOfASilentConnectionWhereMostAre() throws Exception {
    List<Socket> silent = new ArrayList<>();
    try {
      for (int i = 1; i < 3 * CONNECTIONS_MAX; i++) {
        silent.add(new Socket("127.0.0.1", server.ports().get(0)));
      }
      for (int i = 2; i < 6; i++) {
        assertThat(isServed(connect("127.0.0." + i))).isTrue();
      }
      assertThat(isServed(other)).as("who has said something stays").isTrue();
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  void whoHoldsMuchByManyConnectionsIsFoundByItsAddress() {
    List<RawConnection> greedy = new ArrayList<>();
    try {
      ManagedChannel honest = connect("127.0.0.2");
      assertThat(isServed(honest)).isTrue();
      for (int i = 0; i < CONNECTIONS_MAX - 3; i++) {
        greedy.add(new RawConnection(server.ports().get(0)));
      }
      for (int i = 0; i < 5; i++) {
        greedy.forEach(connection -> connection.ask(ASK, new byte[0]));
      }
      await().atMost(SOON).until(() -> greedy.stream().anyMatch(each -> !each.isOpen()));
      assertThat(isServed(honest)).isTrue();
    } finally {
      greedy.forEach(RawConnection::close);
    }
  }

  @Test
  void whatComesForAMethodThatIsNotThereIsNotKept() {
    // The server's memory also counts connections that come and go meanwhile.
    ClientMemory own = ClientLimits.ofThisProcess(0).newMemory();
    ServerStreamTracer received =
        own.tracers().newServerStreamTracer("test/Unknown", new Metadata());
    long before = own.held();
    received.inboundWireSize(1_000);
    received.streamClosed(Status.UNIMPLEMENTED);
    assertThat(own.held()).isEqualTo(before);
  }

  /** Clients may say that they remember gigabytes of headers, and the server would have to, too. */
  @Test
  void whatAClientHasBeenToldIsNotRememberedForIt() throws Exception {
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
    Http2FrameCodec http2 = Http2FrameCodecBuilder.forServer().build();
    EmbeddedChannel client =
        new EmbeddedChannel(
            new ClientConnection(new ClientMemory.Ends(address, address), memory), http2);
    Http2HeadersEncoder.Configuration headers =
        http2.encoder().configuration().headersConfiguration();
    headers.maxHeaderTableSize(1 << 30);
    http2.connection().remote().createStream(1, false);
    assertThat(headers.maxHeaderTableSize()).isEqualTo(4_096);
    client.finishAndReleaseAll();
  }
}
