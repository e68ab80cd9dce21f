package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Sets;
import io.grpc.netty.shaded.io.netty.buffer.AbstractByteBuf;
import io.grpc.netty.shaded.io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;

/** The library releases its network buffers. Only the library uses the shaded Netty here. */
@Tag("system")
class BufferLeakTest {
  /** More than a subscription requests ahead, so gRPC buffers the rest. */
  private static final int POSTS = 600;

  private final ResourceLeakDetector.Level level = ResourceLeakDetector.getLevel();
  private final CompletableFuture<Void> listenerMayReturn = new CompletableFuture<>();
  @AutoClose private final FakeCluster cluster = Loopback.cluster(Map.of("webPort", 0));

  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  @AutoClose("shutdownNow")
  private final ExecutorService relay = Executors.newCachedThreadPool();

  private ServerSocket relayPort;
  @AutoClose private ParleyClient client;
  private Set<?> earlierBuffers;

  @BeforeEach
  void connectThroughARelay() throws Exception {
    cluster.store().createUsers("alice", "bob");
    cluster.store().follow("alice", "bob");
    int frontend = cluster.frontend(1).port();
    relayPort = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    relay.submit(() -> {
      while (true) {
        Socket toClient = relayPort.accept();
        Socket toFrontend = new Socket("127.0.0.1", frontend);
        copy(toClient, toFrontend);
        copy(toFrontend, toClient);
      }
    });
    client = ParleyClient.connect("127.0.0.1:" + relayPort.getLocalPort());
    await().until(() -> client.frontend().isPresent());
    // Netty's static buffers exist by now.
    earlierBuffers = unreleasedBuffers();
    ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
  }

  private void copy(Socket from, Socket to) {
    sockets.add(from);
    relay.submit(() -> from.getInputStream().transferTo(to.getOutputStream()));
  }

  @AfterEach
  void stopTracking() throws IOException {
    breakConnection();
    listenerMayReturn.complete(null);
    ResourceLeakDetector.setLevel(level);
  }

  @Test
  void aConnectionBreaksWhileAListenerLags() throws Exception {
    letAListenerLag();
    breakConnection();
    await().until(() -> client.frontend().isEmpty());
    client.close();

    await().until(this::newBuffers, count -> count == 0);
  }

  @Test
  void aClientClosesWhileAListenerLags() throws Exception {
    letAListenerLag();
    client.close();

    await().until(this::newBuffers, count -> count == 0);
  }

  /** Sends no GOAWAY, like a killed frontend. */
  private void breakConnection() throws IOException {
    relayPort.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void letAListenerLag() throws Exception {
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    Subscription lagging =
        client.watch("alice", Optional.empty(), post -> listenerMayReturn.join());
    ParleyClient.await(lagging.started());
    Subscription quick =
        client.watch(
            "alice",
            Optional.empty(),
            post -> {
              if (post.text().equals("post " + POSTS)) {
                arrived.complete(null);
              }
            });
    ParleyClient.await(quick.started());
    for (int i = 1; i <= POSTS; i++) {
      cluster.store().post("bob", "post " + i);
    }
    await().until(arrived::isDone);
    assertThat(newBuffers()).as("buffers of the lagging subscription").isPositive();
  }

  private int newBuffers() throws ReflectiveOperationException {
    return Sets.difference(unreleasedBuffers(), earlierBuffers).size();
  }

  /** Reads Netty's own list, because its reports depend on when the collector finds a buffer. */
  private static Set<?> unreleasedBuffers() throws ReflectiveOperationException {
    Field detector = AbstractByteBuf.class.getDeclaredField("leakDetector");
    Field tracked = ResourceLeakDetector.class.getDeclaredField("allLeaks");
    detector.setAccessible(true);
    tracked.setAccessible(true);
    return Set.copyOf((Set<?>) tracked.get(detector.get(null)));
  }
}
