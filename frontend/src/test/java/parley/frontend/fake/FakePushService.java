package parley.frontend.fake;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A stand-in for a push service, with the phones behind it. It is strict: a request that a real
 * service or phone would refuse fails the test, when the stand-in closes.
 *
 * <pre>
 * FakePushService service = FakePushService.inMemory();
 * FakeCluster cluster = service.cluster();
 * FakePhone phone = service.phone();
 * bob.call(getSetPushMethod(), phone.request("bob") + " alerts: 'mention'");
 * phone.runUntilRung(1).get(0).text("title");
 * </pre>
 *
 * <p>Real hosts need {@code push.local=} and the {@link #origin} in their {@code parley.conf}.
 */
public final class FakePushService implements AutoCloseable {
  private static final int BACKLOG = 200;

  private final Map<String, FakePhone> phones = new ConcurrentHashMap<>();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final int port;
  private final Runnable stop;
  private volatile boolean hasVanished;

  /** Listens at a loopback address, for real hosts. */
  public FakePushService() {
    HttpServer server = listen();
    port = server.getAddress().getPort();
    stop = () -> server.stop(0);
  }

  private FakePushService(int port) {
    this.port = port;
    stop = () -> {};
  }

  /** Creates a service that only its own {@link #cluster} reaches. */
  public static FakePushService inMemory() {
    return new FakePushService(9_000);
  }

  public boolean hasVanished() {
    return hasVanished;
  }

  /** Returns the service as {@code push.local} names it. */
  public String origin() {
    return "http://127.0.0.1:" + port;
  }

  /** Creates a cluster in which push is on, and may reach this service. */
  public FakeCluster cluster() {
    return new FakeCluster(
        new MemoryNetwork(this), Map.of("push", true, "pushLocal", Set.of(origin())));
  }

  /** Creates a phone with new keys. */
  public synchronized FakePhone phone() {
    String path = "/phones/" + (phones.size() + 1);
    FakePhone phone = new FakePhone(origin(), path);
    phones.put(path, phone);
    return phone;
  }

  /** Returns how many requests have come, whatever became of them. */
  public int requests() {
    return requests.get();
  }

  /**
   * Lets each request end its connection without an answer. The port stays open, because another
   * program could take it.
   */
  public void vanish() {
    hasVanished = true;
  }

  /** Answers again. */
  public void comeBack() {
    hasVanished = false;
  }

  @Override
  public void close() {
    stop.run();
    if (!faults.isEmpty()) {
      throw new AssertionError("the push service got wrong requests: " + faults);
    }
  }

  private HttpServer listen() {
    try {
      HttpServer made = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), BACKLOG);
      made.createContext("/", this::answer);
      made.start();
      return made;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    if (hasVanished) {
      exchange.close();
      return;
    }
    byte[] body = exchange.getRequestBody().readAllBytes();
    FakePhone.Reply reply =
        take(
            exchange.getRequestMethod(),
            exchange.getRequestURI().toString(),
            exchange.getRequestHeaders(),
            body);
    if (reply != FakePhone.Reply.NONE) {
      reply.headers().forEach(exchange.getResponseHeaders()::add);
      exchange.sendResponseHeaders(reply.status(), -1);
      exchange.close();
    }
  }

  /** Checks a request, and passes it on to its phone. */
  public FakePhone.Reply take(
      String method, String path, Map<String, List<String>> sent, byte[] body) {
    Map<String, String> headers = new HashMap<>();
    sent.forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
    try {
      FakePhone phone = phones.get(path);
      if (phone == null || !method.equals("POST")) {
        throw new IllegalArgumentException("no phone takes this");
      }
      return phone.take(headers, body);
    } catch (GeneralSecurityException | RuntimeException | AssertionError e) {
      faults.add(method + " " + path + ": " + e);
      return new FakePhone.Reply(400, Map.of());
    } finally {
      requests.incrementAndGet();
    }
  }
}
