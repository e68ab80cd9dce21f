package parley.acceptance.fake;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RawBytes;
import parley.acceptance.cluster.StoredPost;
import parley.client.ServerAddress;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.hw2.Reply;
import parley.proto.hw2.Request;

/**
 * Three "hosts" inside this process over one timeline, cheap enough to find out what the test's own
 * clients can do.
 */
public final class FakeHosts implements AutoCloseable {
  private static final int PORT = 3055;

  private final FakeTimeline timeline;
  private final Server[] frontends = new Server[LocalCluster.COUNT];

  /**
   * The beginning of their addresses. At 127.0.0.1, a connection could take the port of a frontend
   * that is killed, before it is started again.
   */
  private final String network;

  private final Set<Chat> chats = ConcurrentHashMap.newKeySet();

  public FakeHosts(FakeTimeline timeline) {
    this.timeline = timeline;
    ThreadLocalRandom random = ThreadLocalRandom.current();
    network = "127.%d.%d.".formatted(random.nextInt(1, 255), random.nextInt(256));
  }

  public void start() throws IOException {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      startFrontend(host);
    }
  }

  private void startFrontend(int host) throws IOException {
    frontends[host - 1] =
        NettyServerBuilder.forAddress(new InetSocketAddress(network + host, PORT))
            .directExecutor()
            .addService(service(host))
            .build()
            .start();
  }

  @Override
  public void close() {
    for (Server frontend : frontends) {
      if (frontend != null) {
        frontend.shutdownNow();
      }
    }
  }

  public ServerAddress frontend(int host) {
    return new ServerAddress(network + host, PORT);
  }

  public void killFrontend(int host) throws IOException, InterruptedException {
    // First, so that nobody who comes back is refused.
    chats.stream().filter(chat -> chat.host == host).forEach(Chat::disconnect);
    frontends[host - 1].shutdownNow().awaitTermination();
    startFrontend(host);
  }

  public List<StoredPost> storedPosts(int host) {
    return timeline.posts();
  }

  private ServerServiceDefinition service(int host) {
    MethodDescriptor<Request, Reply> login = MessengerServerGrpc.getLoginMethod();
    MethodDescriptor<Request, Reply> join = MessengerServerGrpc.getJoinMethod();
    MethodDescriptor<byte[], byte[]> chat =
        MessengerServerGrpc.getChatMethod().toBuilder(RawBytes.AS_THEY_ARE, RawBytes.AS_THEY_ARE)
            .build();
    return ServerServiceDefinition.builder(MessengerServerGrpc.SERVICE_NAME)
        .addMethod(
            login,
            ServerCalls.asyncUnaryCall(
                (request, answer) -> reply(answer, timeline.login(request.getUsername()))))
        .addMethod(
            join,
            ServerCalls.asyncUnaryCall(
                (request, answer) ->
                    reply(answer, timeline.join(request.getUsername(), request.getArguments(0)))))
        .addMethod(chat, ServerCalls.asyncBidiStreamingCall(reader -> new Chat(host, reader)))
        .build();
  }

  private static void reply(StreamObserver<Reply> answer, String text) {
    answer.onNext(Reply.newBuilder().setMsg(text).build());
    answer.onCompleted();
  }

  private final class Chat implements StreamObserver<byte[]> {
    private final int host;
    private final StreamObserver<byte[]> reader;
    private volatile String user;

    Chat(int host, StreamObserver<byte[]> reader) {
      this.host = host;
      this.reader = reader;
      chats.add(this);
    }

    void disconnect() {
      if (user != null) {
        timeline.disconnect(user, reader);
      }
    }

    @Override
    public void onNext(byte[] message) {
      if (user == null) {
        Message opening = FakeTimeline.parse(message);
        user = opening.getUsername();
        timeline.listen(user, reader);
      } else {
        timeline.post(message);
      }
    }

    @Override
    public void onError(Throwable gone) {
      disconnect();
      chats.remove(this);
    }

    @Override
    public void onCompleted() {
      timeline.leave(user, reader);
      chats.remove(this);
    }
  }
}
