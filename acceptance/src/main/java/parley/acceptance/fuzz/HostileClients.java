package parley.acceptance.fuzz;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RawBytes;
import parley.client.ServerAddress;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.replication.ReplicationGrpc;
import parley.proto.store.StoreGrpc;
import parley.proto.v1.ParleyGrpc;

/**
 * Clients that reach the hosts, know their interfaces, and mean no good. They call any method with
 * nearly right messages, in any number and order. They speak nearly HTTP, send bytes to any port,
 * and try to write into ZooKeeper. One thread calls.
 */
final class HostileClients implements AutoCloseable {
  private static final int CALLS_PER_CONNECTION = 100;
  private static final Pattern WRONG_NUMBER =
      Pattern.compile("Too many requests|Half-closed without a request");
  private static final int TIMEOUT_MS = 500;
  private static final byte[] HTTP2 =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

  private static final List<ServiceDescriptor> PUBLIC =
      List.of(
          MessengerServerGrpc.getServiceDescriptor(),
          ParleyGrpc.getServiceDescriptor(),
          ParleyGrpc.getServiceDescriptor(),
          HealthGrpc.getServiceDescriptor(),
          ServerReflectionGrpc.getServiceDescriptor());
  private static final List<ServiceDescriptor> INTERNAL =
      List.of(StoreGrpc.getServiceDescriptor(), ReplicationGrpc.getServiceDescriptor());
  private static final List<String> METHODS =
      List.of("GET", "POST", "PUT", "DELETE", "PATCH", "HEAD", "OPTIONS", "X");

  /** A star stands for something drawn. */
  private static final List<String> HEADERS =
      """
      Authorization: Bearer *
      Content-Type: application/json
      Content-Type: application/x-www-form-urlencoded
      Content-Type: multipart/form-data; boundary=*
      Transfer-Encoding: chunked
      Content-Length: *
      Expect: 100-continue
      Upgrade: websocket
      Connection: Upgrade
      Sec-WebSocket-Key: *
      Sec-WebSocket-Version: 13
      Host: *
      Accept-Encoding: gzip
      Range: bytes=*
      """
          .lines()
          .toList();

  private final LocalCluster hosts;
  private final Vocabulary vocabulary;
  private final MessageGenerator draw;
  private final Map<String, String> failures = new ConcurrentHashMap<>();
  private final AtomicLong answers = new AtomicLong();
  private final List<ClientCall<?, ?>> callsOfConnection = new ArrayList<>();
  private ManagedChannel connection;
  private ServiceDescriptor service;
  private ZooKeeper zooKeeper;
  private long calls;

  /** Empty for strangers. */
  private String token = "";

  /** The seed draws everything but the answers. */
  HostileClients(LocalCluster hosts, long seed) throws IOException {
    this.hosts = hosts;
    this.vocabulary = Vocabulary.read(hosts.program("frontend"), PUBLIC);
    this.draw = new MessageGenerator(seed);
  }

  /** Says how many calls and answers there were since the last time. */
  String takeCounts() {
    String counts = "%,d calls, %,d answers".formatted(calls, answers.getAndSet(0));
    calls = 0;
    return counts;
  }

  /** Sends this user's token from now on, and mostly the user's name. */
  void actAs(String user, String newToken) {
    token = newToken;
    draw.actAs(user);
  }

  /** Returns what a host could not cope with: the last such error of each method. */
  Map<String, String> failures() {
    return failures;
  }

  /** Does one more thing. */
  void act() throws InterruptedException {
    if (calls++ % CALLS_PER_CONNECTION == 0) {
      reconnect();
    }
    switch (draw.below(20)) {
      case 0, 1, 2, 3, 4, 5, 6 -> speakHttp();
      case 7 -> sendBytes();
      case 8 -> writeIntoZooKeeper();
      default -> call(draw.any(List.copyOf(service.getMethods())));
    }
  }

  private ServerAddress any(IntFunction<ServerAddress> port) {
    return port.apply(1 + draw.below(LocalCluster.COUNT));
  }

  private void disconnect() {
    // Once a host has ended a call, gRPC releases its unread answers only by delivering them.
    callsOfConnection.forEach(call -> call.request(Integer.MAX_VALUE));
    callsOfConnection.clear();
    if (connection != null) {
      connection.shutdownNow();
    }
  }

  private void reconnect() {
    disconnect();
    boolean isPublic = !token.isEmpty() || !draw.oneIn(3);
    service = draw.any(isPublic ? PUBLIC : INTERNAL);
    ServerAddress address = any(isPublic ? hosts::frontend : hosts::timelineService);
    connection =
        NettyChannelBuilder.forAddress(address.host(), address.port()).usePlaintext().build();
  }

  private <Q, R> void call(MethodDescriptor<Q, R> method) {
    if (draw.oneIn(CALLS_PER_CONNECTION / 4)) {
      service = draw.any(PUBLIC.contains(service) ? PUBLIC : INTERNAL);
    }
    Message kind =
        (Message) ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    Message answer =
        (Message) ((PrototypeMarshaller<R>) method.getResponseMarshaller()).getMessagePrototype();
    boolean learns = PUBLIC.contains(service);
    ClientCall<byte[], byte[]> call =
        connection.newCall(
            method.toBuilder(RawBytes.AS_THEY_ARE, RawBytes.AS_THEY_ARE).build(),
            CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS));
    Metadata headers = new Metadata();
    if (!token.isEmpty() || draw.oneIn(3)) {
      headers.put(
          Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
          "Bearer " + (token.isEmpty() ? draw.text().replaceAll("[^ -~]", "?") : token));
      headers.put(Metadata.Key.of("parley-features", Metadata.ASCII_STRING_MARSHALLER), "groups");
    }
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            answers.incrementAndGet();
            if (learns) {
              learn(answer, message);
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            if (tellsOfAFault(status)) {
              failures.put(method.getFullMethodName(), status.toString());
            }
          }
        },
        headers);
    callsOfConnection.add(call);
    call.request(draw.oneIn(5) ? 1 : 1_000);
    int messages = method.getType().clientSendsOneMessage() && !draw.oneIn(30) ? 1 : draw.below(40);
    for (int i = 0; i < messages; i++) {
      byte[] message = draw.message(kind).toByteArray();
      call.sendMessage(draw.oneIn(4) ? draw.mutated(message) : message);
    }
    if (draw.oneIn(20)) {
      call.cancel("a stranger has gone", null);
    } else if (!draw.oneIn(10)) {
      call.halfClose();
    }
  }

  /** An error with a cause comes from this side. So does a wrong number of messages. */
  private static boolean tellsOfAFault(Status status) {
    return switch (status.getCode()) {
      case UNKNOWN -> status.getCause() == null;
      case INTERNAL ->
          status.getCause() == null && !WRONG_NUMBER.matcher(status.getDescription() + "").find();
      default -> false;
    };
  }

  private void learn(Message kind, byte[] message) {
    try {
      draw.learn(kind.getParserForType().parseFrom(message));
    } catch (InvalidProtocolBufferException e) {
      failures.put(kind.getDescriptorForType().getFullName(), "an answer cannot be read: " + e);
    }
  }

  private String escaped(String text) {
    return draw.oneIn(10) ? text : URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String fill(String template, String gap, UnaryOperator<String> text) {
    return Pattern.compile(gap)
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(text.apply(found.group())));
  }

  private void speakHttp() {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    for (int i = draw.oneIn(5) ? draw.below(10) : 0; i >= 0; i--) {
      sent.writeBytes(request());
    }
    if (exchange(any(hosts::web), sent.toByteArray()).contains("HTTP/1.1 500")) {
      String text = sent.toString(StandardCharsets.UTF_8);
      failures.put(text.lines().findFirst().orElse(""), text);
    }
  }

  private byte[] request() {
    String[] route = draw.any(vocabulary.routes()).split(" ");
    String method = route.length == 1 ? "GET" : route[0];
    String path =
        fill(
            route[route.length - 1],
            "\\{\\w+}",
            gap -> escaped(draw.textFor(gap.substring(1, gap.length() - 1))));
    List<String> names = draw.any(vocabulary.names());
    List<String> form = new ArrayList<>();
    List<String> json = new ArrayList<>();
    List<String> headers = new ArrayList<>();
    for (int fields = draw.below(names.size() + 1); fields > 0; fields--) {
      String name = draw.any(names);
      String value = draw.text();
      String inJson = draw.oneIn(4) ? value : draw.oneIn(8) ? "[{}]" : "\"" + value + "\"";
      form.add(name + "=" + escaped(value));
      json.add("\"" + name + "\":" + inJson);
      if (draw.oneIn(4)) {
        headers.add(name + ": " + value);
      }
    }
    for (int i = draw.below(4); i > 0; i--) {
      headers.add(fill(draw.any(HEADERS), "\\*", gap -> draw.text()));
    }
    boolean isQuery = draw.oneIn(2);
    String fields = String.join("&", form);
    String body = isQuery ? "" : draw.oneIn(2) ? "{" + String.join(",", json) + "}" : fields;
    if (!token.isEmpty()) {
      headers.add("Authorization: Bearer " + token);
      headers.add(
          "Content-Type: application/" + (body.startsWith("{") ? "json" : "x-www-form-urlencoded"));
    }
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    if (!draw.oneIn(10)) {
      headers.add("Content-Length: " + content.length);
    }
    String head =
        headers.stream()
            .map(header -> header.replaceAll("[\r\n]", " ") + "\r\n")
            .collect(
                Collectors.joining(
                    "",
                    (draw.oneIn(10) ? draw.any(METHODS) : method)
                        + " %s%s HTTP/1.1\r\n".formatted(path, isQuery ? "?" + fields : ""),
                    "\r\n"));
    byte[] whole = head.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(draw.oneIn(10) ? draw.mutated(whole) : whole);
    request.writeBytes(content);
    return request.toByteArray();
  }

  /** Sends frames of HTTP/2, whatever the port expects. */
  private void sendBytes() {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    if (draw.oneIn(2)) {
      sent.writeBytes(HTTP2);
    }
    for (int frames = draw.below(20); frames > 0; frames--) {
      byte[] load = draw.bytes(100);
      for (int part : new int[] {0, 0, load.length, draw.below(11), draw.below(256), 0, 0, 0}) {
        sent.write(part);
      }
      sent.write(draw.below(8));
      sent.writeBytes(load);
    }
    List<IntFunction<ServerAddress>> ports =
        List.of(hosts::frontend, hosts::web, hosts::timelineService, hosts::zooKeeper);
    exchange(any(draw.any(ports)), sent.toByteArray());
  }

  /** Sends all, and reads what comes within a moment. */
  private String exchange(ServerAddress address, byte[] sent) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), 10 * TIMEOUT_MS);
      socket.setSoTimeout(draw.oneIn(3) ? TIMEOUT_MS : 20);
      socket.getOutputStream().write(sent);
      byte[] answer = socket.getInputStream().readNBytes(16);
      answers.incrementAndGet();
      return new String(answer, StandardCharsets.ISO_8859_1);
    } catch (IOException refusedOrSilent) {
      return "";
    }
  }

  private void writeIntoZooKeeper() throws InterruptedException {
    try {
      if (zooKeeper == null || !zooKeeper.getState().isAlive()) {
        zooKeeper = new ZooKeeper(any(hosts::zooKeeper).toString(), 10 * TIMEOUT_MS, event -> {});
      }
      String services = "/parley/services/frontend";
      List<String> registered = zooKeeper.getChildren(services, false);
      String path =
          registered.isEmpty() || draw.oneIn(3)
              ? "/parley/epoch"
              : services + "/" + draw.any(registered);
      byte[] before = zooKeeper.getData(path, false, null);
      zooKeeper.setData(path, draw.oneIn(5) ? draw.bytes(2_000) : draw.mutated(before), -1);
      if (draw.oneIn(3)) {
        zooKeeper.create(
            services + "/stranger",
            draw.mutated(before),
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL_SEQUENTIAL);
      }
    } catch (KeeperException | IOException refused) {
      // Where addresses tell hosts from others, only hosts may write.
      answers.incrementAndGet();
    }
  }

  @Override
  public void close() {
    disconnect();
    try {
      if (zooKeeper != null) {
        zooKeeper.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
