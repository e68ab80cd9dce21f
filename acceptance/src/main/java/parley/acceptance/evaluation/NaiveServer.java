package parley.acceptance.evaluation;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.client.ServerAddress;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc.MessengerServerImplBase;
import parley.proto.hw2.Reply;
import parley.proto.hw2.Request;

/**
 * The yardstick for deliveries: a first version of {@code hw2} as many would write it. It has one
 * process, one lock, everything in memory, and a file that it never syncs.
 *
 * <p>Arguments: the address and the port to listen at, and the file.
 */
final class NaiveServer extends MessengerServerImplBase {
  private static final int PORT = 4055;
  private static final int SHOWN_MAX = 20;
  private static final int CLIENTS_ASK_EVERY_S = 5; // At most: they do so every ten seconds.
  private static final int WARM_UP_ROUNDS = 5;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));

  private final Writer file;
  // All guarded by this.
  private final Map<String, Set<String>> followers = new HashMap<>();
  private final Map<String, Deque<Message>> shown = new HashMap<>();
  private final Map<String, StreamObserver<Message>> streams = new HashMap<>();

  private NaiveServer(Writer file) {
    this.file = file;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    NettyServerBuilder.forAddress(new InetSocketAddress(args[0], Integer.parseInt(args[1])))
        .permitKeepAliveTime(CLIENTS_ASK_EVERY_S, TimeUnit.SECONDS)
        .addService(new NaiveServer(Files.newBufferedWriter(Path.of(args[2]))))
        .build()
        .start()
        .awaitTermination();
  }

  /**
   * Starts one in a process of its own on the first host, and waits until it listens. Closing it
   * ends it.
   */
  static Running start(LocalCluster hosts) throws IOException, InterruptedException {
    ServerAddress address = new ServerAddress(hosts.address(1), PORT);
    Path file = hosts.data(1).resolve("naive-server.posts");
    Process process =
        new ProcessBuilder(
                CommandRun.java(
                    NaiveServer.class, address.host(), Integer.toString(PORT), file.toString()))
            .inheritIO()
            .start();
    Running running = new Running(address, process);
    try {
      PATIENCE.await("the naive server listens", running::listens);
      for (int round = 0; round < WARM_UP_ROUNDS; round++) {
        Fanout.warmUpRound(host -> address);
      }
      return running;
    } catch (IOException | InterruptedException | RuntimeException e) {
      running.close();
      throw e;
    }
  }

  /** One that runs until it is closed. */
  record Running(ServerAddress address, Process process) implements AutoCloseable {
    private boolean listens() {
      try (Socket socket = new Socket(address.host(), address.port())) {
        return socket.isConnected();
      } catch (IOException notYet) {
        return false;
      }
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public synchronized void login(Request request, StreamObserver<Reply> answer) {
    followers.putIfAbsent(request.getUsername(), new LinkedHashSet<>());
    shown.putIfAbsent(request.getUsername(), new ArrayDeque<>());
    answer(answer, "Login Successful!");
  }

  @Override
  public synchronized void join(Request request, StreamObserver<Reply> answer) {
    followers.get(request.getArguments(0)).add(request.getUsername());
    answer(answer, "Join Successful");
  }

  private static void answer(StreamObserver<Reply> answer, String text) {
    answer.onNext(Reply.newBuilder().setMsg(text).build());
    answer.onCompleted();
  }

  @Override
  public StreamObserver<Message> chat(StreamObserver<Message> out) {
    return new StreamObserver<>() {

      private boolean open;

      @Override
      public void onNext(Message message) {
        if (open) {
          post(message);
        } else {
          open = true;
          listen(message.getUsername(), out);
        }
      }

      @Override
      public void onError(Throwable gone) {
        leave(out);
      }

      @Override
      public void onCompleted() {
        leave(out);
        out.onCompleted();
      }
    };
  }

  private synchronized void listen(String user, StreamObserver<Message> out) {
    shown.get(user).forEach(post -> out.onNext(old(post)));
    streams.put(user, out);
  }

  private static Message old(Message post) {
    String text =
        "%s :: %s:%s"
            .formatted(
                Instant.ofEpochSecond(
                    post.getTimestamp().getSeconds(), post.getTimestamp().getNanos()),
                post.getUsername(),
                post.getMsg());
    return Message.newBuilder().setMsg(text).build();
  }

  private synchronized void leave(StreamObserver<Message> out) {
    streams.values().remove(out);
  }

  private synchronized void post(Message post) {
    try {
      file.write(post.getUsername() + " " + post.getMsg() + "\n");
      file.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (String follower : followers.get(post.getUsername())) {
      Deque<Message> last = shown.get(follower);
      last.add(post);
      if (last.size() > SHOWN_MAX) {
        last.remove();
      }
      if (streams.containsKey(follower)) {
        streams.get(follower).onNext(post);
      }
    }
  }
}
