import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Scanner;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.hw2.Request;

/**
 * A minimal hw2 client for design/tour.md. It posts each line of its input, and prints the posts of
 * the users that it follows. Like existing hw2 clients, it never reconnects or resends.
 */
class Chat implements StreamObserver<Message> {
  public static void main(String[] args) throws InterruptedException {
    if (args.length < 2) {
      System.err.println("usage: Chat.java HOST:PORT NAME [USER-TO-FOLLOW...]");
      System.exit(2);
    }
    ManagedChannel channel =
        Grpc.newChannelBuilder(args[0], InsecureChannelCredentials.create()).build();
    String name = args[1];
    try {
      logIn(channel, name, List.of(args).subList(2, args.length));
    } catch (StatusRuntimeException e) {
      fail("Cannot log in at " + args[0] + ": " + e.getMessage());
    }

    StreamObserver<Message> posts = MessengerServerGrpc.newStub(channel).chat(new Chat());
    posts.onNext(message(name, "Set Stream"));
    Scanner input = new Scanner(System.in);
    while (input.hasNextLine()) {
      String line = input.nextLine();
      if (!line.isBlank()) {
        posts.onNext(message(name, line));
      }
    }
    posts.onCompleted();
    Thread.currentThread().join(); // The end of the stream ends the process.
  }

  private static void logIn(ManagedChannel channel, String name, List<String> followed) {
    var server = MessengerServerGrpc.newBlockingStub(channel);
    Request user = Request.newBuilder().setUsername(name).build();
    String reply = server.login(user).getMsg();
    if (reply.equals("Invalid Username")) {
      fail(reply + ": " + name + " is connected already, or needs a password. Try another name.");
    }
    System.out.println(reply);
    for (String other : followed) {
      System.out.println(server.join(user.toBuilder().addArguments(other).build()).getMsg());
    }
  }

  private static Message message(String name, String text) {
    Message.Builder message = Message.newBuilder().setUsername(name).setMsg(text);
    message.getTimestampBuilder().setSeconds(Instant.now().getEpochSecond());
    return message.build();
  }

  private static void fail(String reason) {
    System.err.println(reason);
    System.exit(1);
  }

  @Override
  public void onNext(Message post) {
    // Posts from before the stream opened have their author in the text.
    String author = post.getUsername().isEmpty() ? "" : post.getUsername() + ": ";
    System.out.println((author + post.getMsg()).replaceAll("\\p{Cc}", " "));
  }

  @Override
  public void onError(Throwable error) {
    fail("The chat failed, and its last posts may be lost: " + error.getMessage());
  }

  @Override
  public void onCompleted() {
    System.out.println("All posts are committed.");
    System.exit(0);
  }
}
