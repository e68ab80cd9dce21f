package parley.acceptance.load;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import parley.client.ServerAddress;
import parley.proto.hw2.ListReply;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.hw2.MessengerServerGrpc.MessengerServerBlockingStub;
import parley.proto.hw2.Request;

/**
 * A client of {@code hw2.MessengerServer} as they exist: one connection to one frontend, and
 * nothing is sent again. Any thread may call. Each call blocks until the answer, and throws the
 * server's error.
 */
public final class Messenger implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MS = 1_000;
  private static final long CALL_TIMEOUT_S = 20;
  // gRPC raises anything shorter to 10 s.
  private static final long KEEP_ALIVE_S = 10;
  private static final long KEEP_ALIVE_TIMEOUT_S = 3;

  private final ServerAddress frontend;
  private final long callTimeoutS;
  private final ManagedChannel channel;

  /** One that notices by itself, within seconds, that its frontend has gone silent. */
  public Messenger(ServerAddress frontend) {
    this(frontend, true, CALL_TIMEOUT_S);
  }

  /**
   * @param watchful whether it notices by itself that its frontend has gone silent; others notice
   *     nothing before TCP does
   */
  Messenger(ServerAddress frontend, boolean watchful, long callTimeoutS) {
    this.frontend = frontend;
    this.callTimeoutS = callTimeoutS;
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(frontend.host(), frontend.port())
            .usePlaintext()
            .directExecutor()
            .disableRetry()
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS);
    if (watchful) {
      builder
          .keepAliveTime(KEEP_ALIVE_S, TimeUnit.SECONDS)
          .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_S, TimeUnit.SECONDS);
    }
    this.channel = builder.build();
  }

  /**
   * Returns a client without pings. With them, gRPC also lets TCP end a connection whose data is
   * not acknowledged for 3 s. An outage of 2 s is enough for that, since TCP doubles its pauses.
   */
  public static Messenger patient(ServerAddress frontend) {
    return new Messenger(frontend, false, CALL_TIMEOUT_S);
  }

  /** Returns the server's answer, such as {@code Login Successful!}. */
  public String login(String user) throws IOException {
    return call("Login", user, stub -> stub.login(request(user)).getMsg());
  }

  /** Makes a user follow another one, and returns the server's answer. */
  public String join(String user, String other) throws IOException {
    return call("Join", user, stub -> stub.join(request(user, other)).getMsg());
  }

  /** Makes a user follow another one no more, and returns the server's answer. */
  public String leave(String user, String other) throws IOException {
    return call("Leave", user, stub -> stub.leave(request(user, other)).getMsg());
  }

  /** All users, and whom a user follows. */
  public ListReply list(String user) throws IOException {
    return call("List", user, stub -> stub.list(request(user)));
  }

  /** Opens a user's Chat. The listener hears messages on the connection's thread. */
  public ChatClient chat(String user, Consumer<Message> listener) {
    return chat(user, listener, () -> {});
  }

  /** The same; {@code onChange} runs whenever the Chat can take more, and when it has ended. */
  ChatClient chat(String user, Consumer<Message> listener, Runnable onChange) {
    return ChatClient.open(MessengerServerGrpc.newStub(channel), user, listener, onChange);
  }

  private <T> T call(String method, String user, Function<MessengerServerBlockingStub, T> call)
      throws IOException {
    try {
      return call.apply(
          MessengerServerGrpc.newBlockingStub(channel)
              .withDeadlineAfter(callTimeoutS, TimeUnit.SECONDS));
    } catch (StatusRuntimeException e) {
      throw new IOException(
          "%s of '%s' at %s: %s".formatted(method, user, frontend, e.getStatus()), e);
    }
  }

  private static Request request(String user, String... arguments) {
    return Request.newBuilder().setUsername(user).addAllArguments(List.of(arguments)).build();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
