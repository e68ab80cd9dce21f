package parley.frontend.fake;

import com.google.protobuf.Timestamp;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.List;
import parley.proto.hw2.ListReply;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.hw2.Request;

/** A client of the messenger interface, with a connection of its own. */
public final class TestClient implements AutoCloseable {

  private final ManagedChannel channel;

  public TestClient(ManagedChannel channel) {
    this.channel = channel;
  }

  public ManagedChannel channel() {
    return channel;
  }

  public String login(String name) {
    return stub().login(request(name)).getMsg();
  }

  public ListReply list(String name) {
    return stub().list(request(name));
  }

  public String join(String name, String... followee) {
    return stub().join(request(name, followee)).getMsg();
  }

  public String leave(String name, String... followee) {
    return stub().leave(request(name, followee)).getMsg();
  }

  public MessengerServerGrpc.MessengerServerBlockingStub stub() {
    return MessengerServerGrpc.newBlockingStub(channel);
  }

  public MessengerServerGrpc.MessengerServerFutureStub later() {
    return MessengerServerGrpc.newFutureStub(channel);
  }

  /** Returns when the frontend has taken everything that this client has sent before. */
  public void awaitTaken() {
    if (ParleyClient.failure(() -> login("")).getCode() != Status.Code.INVALID_ARGUMENT) {
      throw new AssertionError("an empty name was not refused");
    }
  }

  public static Request request(String name, String... arguments) {
    return Request.newBuilder().setUsername(name).addAllArguments(List.of(arguments)).build();
  }

  /** Opens a Chat with its first message. */
  public ChatStream chat(String name) {
    ChatStream chat = openChat();
    chat.send(name, "Set Stream");
    return chat;
  }

  /** Opens a Chat, and says nothing yet. */
  public ChatStream openChat() {
    return openChat(Integer.MAX_VALUE);
  }

  /** Opens a Chat that takes so many messages and then no more. */
  public ChatStream openChat(int messages) {
    ChatStream chat = new ChatStream(messages);
    MessengerServerGrpc.newStub(channel).chat(chat);
    return chat;
  }

  /** The connection ends as if the process had been killed. */
  @Override
  public void close() {
    channel.shutdownNow();
  }

  /** One Chat. */
  public static final class ChatStream extends ClientStream<Message, Message> {
    ChatStream(int firstRequest) {
      super(firstRequest);
    }

    public void post(String name, String text) {
      send(name, text);
    }

    public void send(String name, String text) {
      send(
          Message.newBuilder()
              .setUsername(name)
              .setMsg(text)
              .setTimestamp(Timestamp.newBuilder().setSeconds(1_704_067_200))
              .build());
    }

    public List<String> texts() {
      return received().stream().map(Message::getMsg).toList();
    }
  }
}
