package parley.acceptance.evaluation;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;

/** The yardstick for writes: etcd on three hosts, with a channel to each. Any thread may write. */
final class Etcd implements AutoCloseable {
  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(100));

  // On the wire its PutRequest is an Any: field 1 is the key, field 2 the value.
  private static final MethodDescriptor<Any, Empty> PUT =
      MethodDescriptor.<Any, Empty>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("etcdserverpb.KV/Put")
          .setRequestMarshaller(ProtoUtils.marshaller(Any.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
          .build();

  private final List<Process> members = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();

  private final LocalCluster hosts;

  private Etcd(LocalCluster hosts) {
    this.hosts = hosts;
  }

  /**
   * Starts a member on each host, and waits until a write succeeds.
   *
   * @throws IOException also if it is not installed
   */
  static Etcd start(LocalCluster hosts) throws IOException {
    Etcd etcd = new Etcd(hosts);
    try {
      String all =
          IntStream.rangeClosed(1, LocalCluster.COUNT)
              .mapToObj(host -> "host" + host + "=" + url(hosts, host, PEER_PORT))
              .collect(Collectors.joining(","));
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        etcd.add(host, all);
      }
      PATIENCE.await("etcd takes a write", etcd::takesWrite);
      return etcd;
    } catch (IOException | RuntimeException e) {
      etcd.close();
      throw e;
    }
  }

  private static String url(LocalCluster hosts, int host, int port) {
    return "http://" + hosts.address(host) + ":" + port;
  }

  private void add(int host, String all) throws IOException {
    String clients = url(hosts, host, CLIENT_PORT);
    String peers = url(hosts, host, PEER_PORT);
    List<String> command =
        List.of(
            "etcd",
            "--name=host" + host,
            "--data-dir=" + hosts.data(host).resolve("etcd"),
            "--listen-client-urls=" + clients,
            "--advertise-client-urls=" + clients,
            "--listen-peer-urls=" + peers,
            "--initial-advertise-peer-urls=" + peers,
            "--initial-cluster=" + all);
    ProcessBuilder member =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(hosts.data(host).resolve("etcd.log").toFile());
    try {
      members.add(member.start());
    } catch (IOException e) {
      throw new IOException(
          "etcd cannot be started; Debian has it in the package etcd-server, and without it there"
              + " is EXPERIMENTS=latency,followers,kills,growth",
          e);
    }
    channels.add(
        NettyChannelBuilder.forAddress(hosts.address(host), CLIENT_PORT)
            .usePlaintext()
            .directExecutor()
            .build());
  }

  /** Returns the address of a member's JSON gateway. */
  String url(int host) {
    return url(hosts, host, CLIENT_PORT);
  }

  /** Returns the members' processes by name. */
  Map<String, ProcessHandle> processes() {
    return IntStream.range(0, members.size())
        .boxed()
        .collect(Collectors.toMap(i -> "etcd " + (i + 1), i -> members.get(i).toHandle()));
  }

  private boolean takesWrite() {
    return put(0, "key", "value").handle((done, failure) -> failure == null).join();
  }

  /** Puts a value through one of the members; completes when a majority has synced it. */
  CompletableFuture<Void> put(int client, String key, String value) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Any request = Any.newBuilder().setTypeUrl(key).setValue(ByteString.copyFromUtf8(value)).build();
    ClientCalls.asyncUnaryCall(
        channels.get(client % channels.size()).newCall(PUT, CallOptions.DEFAULT),
        request,
        new StreamObserver<>() {
          @Override
          public void onNext(Empty answer) {
            // Its end says the same.
          }

          @Override
          public void onError(Throwable failure) {
            done.completeExceptionally(failure);
          }

          @Override
          public void onCompleted() {
            done.complete(null);
          }
        });
    return done;
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    members.forEach(Process::destroyForcibly);
    members.forEach(member -> member.onExit().join());
  }
}
