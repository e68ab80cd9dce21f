package parley.acceptance.failover;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.hw2.Request;

/**
 * A client with generated stubs, which opens a new channel after an error. Each post has a Chat of
 * its own, because hw2 acknowledges posts only at the end of a stream.
 */
final class Hw2App implements App {
  private static final int DEADLINE_S = 30;

  private final String target;
  private final String user;
  private volatile ManagedChannel channel;

  private Hw2App(String target, String user) {
    this.target = target;
    this.user = user;
    channel = connect();
  }

  /** Takes NAME:PORT and the user. */
  public static void main(String[] args) throws IOException {
    App.serve(() -> new Hw2App(args[0], args[1]));
  }

  private ManagedChannel connect() {
    return ManagedChannelBuilder.forTarget(target).usePlaintext().build();
  }

  @Override
  public void read() throws IOException {
    ManagedChannel used = channel;
    try {
      stub(used).list(Request.newBuilder().setUsername(user).build());
    } catch (StatusException e) {
      throw reconnect(used, e);
    }
  }

  @Override
  public void post(String text) throws IOException {
    ManagedChannel used = channel;
    try {
      BlockingClientCall<Message, Message> chat = stub(used).chat();
      for (String line : List.of("Set Stream", text)) {
        chat.write(Message.newBuilder().setUsername(user).setMsg(line).build());
      }
      chat.halfClose();
      while (chat.hasNext()) {
        chat.read();
      }
    } catch (StatusException e) {
      throw reconnect(used, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while posting " + text, e);
    }
  }

  private static MessengerServerGrpc.MessengerServerBlockingV2Stub stub(ManagedChannel channel) {
    return MessengerServerGrpc.newBlockingV2Stub(channel)
        .withDeadlineAfter(DEADLINE_S, TimeUnit.SECONDS);
  }

  private synchronized IOException reconnect(ManagedChannel failed, StatusException error) {
    if (!failed.isShutdown()) {
      channel = connect();
      failed.shutdown();
    }
    return error.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
        ? new InterruptedIOException(error.getMessage())
        : new IOException(error);
  }

  @Override
  public synchronized void close() {
    channel.shutdownNow();
  }
}
