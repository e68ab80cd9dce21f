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
 * A stand-in for a push service at a loopback address, with the phones behind it. It is strict: a
 * request that a real service or phone would refuse fails the test, when the stand-in closes.
 *
 * <pre>
 * FakePushService service = new FakePushService();
 * FakeCluster cluster = service.cluster();
 * FakePhone phone = service.phone();
 * bob.call(getSetPushMethod(), phone.request("bob") + " alerts: 'mention'");
 * phone.await(1).get(0).text("title");
 * </pre>
 *
 * <p>Real hosts need {@code push.local=} and the {@link #origin} in their {@code parley.conf}.
 */
public final class FakePushService implements AutoCloseable {
  private static final int BACKLOG = 200;

  private final Map<String, FakePhone> phones = new ConcurrentHashMap<>();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final HttpServer server = listen();
  private final int port = server.getAddress().getPort();
  private volatile boolean hasVanished;

  /** Returns the service as {@code push.local} names it. */
  public String origin() {
    return "http://127.0.0.1:" + port;
  }

  /** Creates a cluster in which push is on, and may reach this service. */
  public FakeCluster cluster() {
    return FakeCluster.with(Map.of("push", true, "pushLocal", Set.of(origin())));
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
    server.stop(0);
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
    Map<String, String> headers = new HashMap<>();
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
    FakePhone.Reply reply;
    try {
      FakePhone phone = phones.get(exchange.getRequestURI().toString());
      if (phone == null || !exchange.getRequestMethod().equals("POST")) {
        throw new IllegalArgumentException("no phone takes this");
      }
      reply = phone.take(headers, body);
    } catch (GeneralSecurityException | RuntimeException | AssertionError e) {
      faults.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + ": " + e);
      reply = new FakePhone.Reply(400, Map.of());
    }
    requests.incrementAndGet();
    if (reply != FakePhone.Reply.NONE) {
      reply.headers().forEach(exchange.getResponseHeaders()::add);
      exchange.sendResponseHeaders(reply.status(), -1);
      exchange.close();
    }
  }
}
