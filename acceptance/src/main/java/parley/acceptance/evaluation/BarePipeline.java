package parley.acceptance.evaluation;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RawBytes;

/**
 * One process of the yardstick for Parley's speed: a frontend, a primary or a standby that does the
 * least that a replicated post takes on this machine. It passes byte arrays on along gRPC streams.
 * Replicas append them to a file and sync it, once for all that wait. A majority's word goes back.
 * There is no Paxos, no state and no recovery.
 *
 * <p>Arguments: the number of the process, the log file or {@code -}, and the numbers of those
 * behind it.
 */
final class BarePipeline {
  private static final MethodDescriptor<byte[], byte[]> PASS =
      MethodDescriptor.<byte[], byte[]>newBuilder()
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName("bare.Pipeline/Pass")
          .setRequestMarshaller(RawBytes.AS_THEY_ARE)
          .setResponseMarshaller(RawBytes.AS_THEY_ARE)
          .build();

  /** The size of a post of a hundred characters. It begins with its number. */
  private static final int POST_BYTES = 150;

  private static final int FILE_BYTES = 64 << 20;

  private static final int PORT = 4_000;

  /** A post that has come on a stream, and is not stored yet. */
  private record Waiting(byte[] post, Pass stream) {}

  private final FileChannel log;
  private final List<ManagedChannel> behind;
  private final BlockingQueue<Waiting> waiting = new LinkedBlockingQueue<>();

  private BarePipeline(FileChannel log, List<ManagedChannel> behind) {
    this.log = log;
    this.behind = behind;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    FileChannel log = null;
    if (!args[1].equals("-")) {
      log = FileChannel.open(Path.of(args[1]), StandardOpenOption.WRITE);
      log.write(ByteBuffer.allocate(FILE_BYTES), 0);
      log.force(true);
    }
    List<ManagedChannel> behind =
        Arrays.stream(args).skip(2).map(node -> connect(Integer.parseInt(node))).toList();
    BarePipeline node = new BarePipeline(log, behind);
    Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(address(Integer.parseInt(args[0])), PORT))
            .directExecutor()
            .addService(
                ServerServiceDefinition.builder("bare.Pipeline")
                    .addMethod(
                        PASS, ServerCalls.asyncBidiStreamingCall(before -> node.new Pass(before)))
                    .build())
            .build()
            .start();
    if (log == null) {
      server.awaitTermination();
    } else {
      node.store();
    }
  }

  /** Returns an address of its own for each process, where no connection can take the port. */
  private static String address(int node) {
    return "127.93.0." + (1 + node);
  }

  private static ManagedChannel connect(int node) {
    return NettyChannelBuilder.forAddress(address(node), PORT)
        .usePlaintext()
        .directExecutor()
        .build();
  }

  /** Opens a stream on which posts are sent, and told of when they are safe. */
  private static StreamObserver<byte[]> open(ManagedChannel channel, LongConsumer onSafe) {
    return ClientCalls.asyncBidiStreamingCall(
        channel.newCall(PASS, CallOptions.DEFAULT.withWaitForReady()),
        new StreamObserver<>() {
          @Override
          public void onNext(byte[] word) {
            onSafe.accept(number(word));
          }

          @Override
          public void onError(Throwable gone) {
            // The whole pipeline is ending.
          }

          @Override
          public void onCompleted() {
            // The same.
          }
        });
  }

  /** Stores posts for ever, with one write and one sync for all that wait, as any log does. */
  private void store() throws IOException, InterruptedException {
    List<Waiting> taken = new ArrayList<>();
    long end = 0;
    while (true) {
      taken.add(waiting.take());
      waiting.drainTo(taken);
      ByteBuffer posts = ByteBuffer.allocate(taken.size() * POST_BYTES);
      taken.forEach(each -> posts.put(each.post));
      end = end + posts.capacity() > FILE_BYTES ? 0 : end;
      end += log.write(posts.flip(), end);
      log.force(false);
      taken.forEach(each -> each.stream.onWord(number(each.post)));
      taken.clear();
    }
  }

  private static long number(byte[] post) {
    return ByteBuffer.wrap(post).getLong();
  }

  /** Passes the posts of one stream on, and their answers back. */
  private final class Pass implements StreamObserver<byte[]> {
    private final StreamObserver<byte[]> before;
    private final List<StreamObserver<byte[]>> next;
    private final Map<Long, Integer> words = new HashMap<>();

    Pass(StreamObserver<byte[]> before) {
      this.before = before;
      next = behind.stream().map(channel -> open(channel, this::onWord)).toList();
    }

    @Override
    public void onNext(byte[] post) {
      next.forEach(stream -> stream.onNext(post));
      if (log != null) {
        waiting.add(new Waiting(post, this));
      }
    }

    /** A node has stored the post. Of three replicas two are enough. */
    private synchronized void onWord(long number) {
      int enough = log == null || next.isEmpty() ? 1 : 2;
      int heard = words.merge(number, 1, Integer::sum);
      if (heard == enough) {
        before.onNext(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
      }
      if (heard == next.size() + (log == null ? 0 : 1)) {
        words.remove(number);
      }
    }

    @Override
    public void onError(Throwable gone) {
      onCompleted();
    }

    @Override
    public void onCompleted() {
      next.forEach(StreamObserver::onCompleted);
      before.onCompleted();
    }
  }

  /** Starts two standbys, a primary and a frontend, in this order. */
  static Running start() throws IOException {
    Running running = new Running(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    try {
      for (int i = 0; i < 4; i++) {
        running.add(i == 3, i == 2 ? List.of(0, 1) : i == 3 ? List.of(2) : List.of());
      }
      return running;
    } catch (IOException e) {
      running.close();
      throw e;
    }
  }

  /** One that runs until it is closed. */
  record Running(List<Process> processes, List<Path> logs, List<ManagedChannel> clients)
      implements AutoCloseable {
    private void add(boolean isFrontend, List<Integer> behind) throws IOException {
      if (!isFrontend) {
        logs.add(Files.createTempFile("parley-bare", ".log"));
      }
      List<String> command =
          CommandRun.java(
              BarePipeline.class,
              Integer.toString(processes.size()),
              isFrontend ? "-" : logs.get(logs.size() - 1).toString());
      behind.forEach(node -> command.add(node.toString()));
      // As Parley's processes with the settings of zk-conf/local.
      command.addAll(1, List.of("-XX:TieredStopAtLevel=1", "-Xmn24m"));
      // Linux shares processors among sessions, and each of Parley's processes has one of its own.
      command.add(0, "setsid");
      processes.add(new ProcessBuilder(command).inheritIO().start());
    }

    List<Long> replicas() {
      return processes.stream().limit(logs.size()).map(Process::pid).toList();
    }

    /** So many clients of the frontend, each with a stream of its own. */
    List<Writers.Client> writers(int count) {
      ManagedChannel channel = connect(processes.size() - 1);
      clients.add(channel);
      return IntStream.range(0, count).mapToObj(i -> writer(channel)).toList();
    }

    private static Writers.Client writer(ManagedChannel channel) {
      AtomicLong posts = new AtomicLong();
      Map<Long, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();
      StreamObserver<byte[]> stream = open(channel, post -> underWay.remove(post).complete(null));
      return () -> {
        CompletableFuture<Void> safe = new CompletableFuture<>();
        long post = posts.incrementAndGet();
        underWay.put(post, safe);
        stream.onNext(ByteBuffer.allocate(POST_BYTES).putLong(post).array());
        return safe;
      };
    }

    @Override
    public void close() throws IOException {
      clients.forEach(ManagedChannel::shutdownNow);
      processes.forEach(process -> process.destroyForcibly().onExit().join());
      for (Path log : logs) {
        Files.delete(log);
      }
    }
  }
}
