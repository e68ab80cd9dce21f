package parley.acceptance.fake;

import com.google.protobuf.Timestamp;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Optional;
import parley.client.ServerAddress;
import parley.client.v1.Post;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.hw2.Reply;
import parley.proto.hw2.Request;

/** Puts a {@link Sabotage} between a real frontend and its users of {@code hw2}. */
final class SabotagedMessenger extends MessengerServerGrpc.MessengerServerImplBase {
  private final Sabotage sabotage;
  private final ManagedChannel channel;
  private final MessengerServerGrpc.MessengerServerStub frontend;
  private final Server server;
  private volatile boolean hidesErrors;

  SabotagedMessenger(ServerAddress address, int frontendPort, Sabotage sabotage)
      throws IOException {
    this.sabotage = sabotage;
    channel =
        Grpc.newChannelBuilderForAddress(
                "127.0.0.1", frontendPort, InsecureChannelCredentials.create())
            .directExecutor()
            .build();
    frontend = MessengerServerGrpc.newStub(channel);
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(address.host(), address.port()))
            .directExecutor()
            .addService(this)
            .build()
            .start();
  }

  /** Keeps the users' streams open until {@link #stop}, even if the frontend breaks them. */
  void hideErrors() {
    hidesErrors = true;
  }

  void stop() throws InterruptedException {
    server.shutdownNow().awaitTermination();
    channel.shutdownNow();
  }

  @Override
  public void login(Request request, StreamObserver<Reply> answer) {
    frontend.login(request, answer);
  }

  @Override
  public void join(Request request, StreamObserver<Reply> answer) {
    frontend.join(request, answer);
  }

  @Override
  public StreamObserver<Message> chat(StreamObserver<Message> reader) {
    Deliveries deliveries = new Deliveries(reader);
    StreamObserver<Message> posts = frontend.chat(deliveries);
    return new StreamObserver<>() {
      @Override
      public void onNext(Message message) {
        deliveries.user = message.getUsername();
        posts.onNext(message);
      }

      @Override
      public void onError(Throwable gone) {
        posts.onError(gone);
      }

      @Override
      public void onCompleted() {
        posts.onCompleted();
      }
    };
  }

  private final class Deliveries implements StreamObserver<Message> {
    private final StreamObserver<Message> reader;
    private volatile String user;

    Deliveries(StreamObserver<Message> reader) {
      this.reader = reader;
    }

    @Override
    public void onNext(Message message) {
      if (message.getUsername().isEmpty()) { // An old post.
        reader.onNext(message);
        return;
      }
      Instant time = Instant.ofEpochSecond(message.getTimestamp().getSeconds());
      sabotage
          .deliver(user, new Post(message.getUsername(), message.getMsg(), Optional.of(time), 0))
          .forEach(post -> reader.onNext(message(post)));
    }

    private static Message message(Post post) {
      return Message.newBuilder()
          .setUsername(post.author())
          .setMsg(post.text())
          .setTimestamp(
              Timestamp.newBuilder().setSeconds(post.time().orElseThrow().getEpochSecond()))
          .build();
    }

    @Override
    public void onError(Throwable why) {
      if (!hidesErrors) {
        reader.onError(why);
      }
    }

    @Override
    public void onCompleted() {
      reader.onCompleted();
    }
  }
}
