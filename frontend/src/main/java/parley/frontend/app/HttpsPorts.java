package parley.frontend.app;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.terminal.PortProblem;
import parley.frontend.https.Port80;
import parley.frontend.https.PublicCertificate;
import parley.frontend.loop.FrontendLoop;

/**
 * The ports for HTTPS, if it has its own ({@code https.port}). {@code web.port} then speaks
 * plaintext. Web servers often have these ports already, so the frontend serves without them, and
 * opens them once they are free.
 *
 * <p>Apps try a name's next address only if connecting fails. So the HTTPS port is open only while
 * this host is available and has a certificate. Port 80 stays open for certificate authorities.
 * Owned by the loop.
 */
public final class HttpsPorts {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsPorts.class);

  /** An attempt costs one call of the kernel, so the pause need not grow. */
  private static final int RETRY_MS = 1_000;

  /** The loop waits at most this long for a listening socket to close. */
  private static final int CLOSE_MS = 100;

  private final InetSocketAddress https;
  private final InetSocketAddress http;
  private final Port80 port80;
  private final CompletableFuture<Integer> httpsOpened = new CompletableFuture<>();
  private final CompletableFuture<Integer> httpOpened = new CompletableFuture<>();

  /** Why ports are not open yet, by port. */
  private final Map<Integer, String> obstacles = new TreeMap<>();

  private final List<Listener> listeners = new ArrayList<>();

  /** The HTTPS connections. Their own threads add and remove them. */
  private final Set<Channel> clients = ConcurrentHashMap.newKeySet();

  private volatile boolean available;
  private boolean stopped;

  /**
   * @param https the address for browsers and apps
   * @param http port 80, which browsers try first
   * @param port80 serves port 80, and sends browsers on to HTTPS
   */
  public HttpsPorts(InetSocketAddress https, InetSocketAddress http, Port80 port80) {
    this.https = https;
    this.http = http;
    this.port80 = port80;
  }

  /** Returns the address for browsers and apps. */
  InetSocketAddress https() {
    return https;
  }

  /** Completes with the port for HTTPS when it is open. */
  CompletableFuture<Integer> httpsOpened() {
    return httpsOpened;
  }

  /** Completes when port 80 is open, with its number, which is another one in tests. */
  CompletableFuture<Integer> httpOpened() {
    return httpOpened;
  }

  /**
   * Begins to open both ports. The attempts end with the loop, or with {@link #stopAccepting}.
   *
   * @param page serves HTTPS
   */
  void open(
      FrontendLoop loop,
      PublicServer server,
      PublicCertificate certificate,
      BiConsumer<Channel, LongConsumer> page) {
    ServerBootstrap secure =
        server.http(
            Optional.of(certificate.forHttp()),
            (client, held) -> {
              page.accept(client, held);
              track(client);
            });
    ServerBootstrap plain = server.http(Optional.empty(), port80::serve);
    BooleanSupplier canServe = () -> available && certificate.expiresMs() != 0;
    listeners.add(new Listener(loop, secure, https, canServe, httpsOpened));
    listeners.add(new Listener(loop, plain, http, () -> true, httpOpened));
    certificate.onFirst(() -> loop.execute(this::update));
    loop.every(RETRY_MS, this::update);
    update();
  }

  /** Opens the HTTPS port, or closes it and resets its connections. */
  void setAvailable(boolean isAvailable) {
    available = isAvailable;
    update();
    if (!isAvailable) {
      clients.forEach(HttpsPorts::reset);
    }
  }

  /** Closes both ports for good. Their connections stay. */
  void stopAccepting() {
    stopped = true;
    update();
  }

  private void update() {
    listeners.forEach(Listener::update);
  }

  private void track(Channel client) {
    clients.add(client);
    client.closeFuture().addListener(closed -> clients.remove(client));
    if (!available) {
      reset(client); // accepted just before the port closed
    }
  }

  private static void reset(Channel client) {
    client
        .eventLoop()
        .execute(() -> {
          if (client.isOpen()) {
            client.config().setOption(ChannelOption.SO_LINGER, 0);
            client.pipeline().get(ClientConnection.class).close();
          }
        });
  }

  /** Keeps one listening socket open while it is wanted. */
  private final class Listener {
    private final FrontendLoop loop;
    private final ServerBootstrap server;
    private final BooleanSupplier wanted;
    private final CompletableFuture<Integer> opened;
    private InetSocketAddress address;

    /** Null unless the socket is open or opening. */
    private Channel socket;

    Listener(
        FrontendLoop loop,
        ServerBootstrap server,
        InetSocketAddress address,
        BooleanSupplier wanted,
        CompletableFuture<Integer> opened) {
      this.loop = loop;
      this.server = server;
      this.address = address;
      this.wanted = wanted;
      this.opened = opened;
    }

    void update() {
      if (!stopped && wanted.getAsBoolean()) {
        if (socket == null) {
          ChannelFuture binding = server.bind(address);
          socket = binding.channel();
          binding.addListener(done -> loop.execute(() -> onBound(binding)));
        }
      } else if (socket != null) {
        // A client that is reset reconnects at once, and must find the port closed.
        socket.close().awaitUninterruptibly(CLOSE_MS);
        socket = null;
      } else if (!stopped && address.equals(https)) {
        checkWithoutListening();
      }
    }

    private void onBound(ChannelFuture bound) {
      if (!bound.channel().equals(socket)) {
        return; // closed meanwhile
      }
      if (bound.isSuccess()) {
        if (obstacles.remove(address.getPort()) != null) {
          LOG.info("Port {} is open now.", address.getPort());
        }
        // If the kernel chose the port, reopen the same one.
        int port = ((InetSocketAddress) socket.localAddress()).getPort();
        address = new InetSocketAddress(address.getAddress(), port);
        // Dependent actions may block, so they must not run on the loop.
        socket.eventLoop().execute(() -> opened.complete(port));
      } else {
        socket = null;
        note(address.getPort(), PortProblem.words(bound.cause().getMessage()));
      }
    }

    /** Tells operators of a port that is taken or forbidden before it is needed. */
    private void checkWithoutListening() {
      try (Socket trial = new Socket()) {
        trial.setReuseAddress(true);
        trial.bind(address);
        obstacles.remove(address.getPort());
      } catch (IOException e) {
        note(address.getPort(), PortProblem.words(e.getMessage()));
      }
    }
  }

  private void note(int port, String why) {
    if (!why.equals(obstacles.put(port, why))) {
      LOG.warn("Certificates and HTTPS wait until port {} can be opened: {}", port, why);
    }
  }

  /** Returns a line for people about ports that are not open yet; empty if there are none. */
  String warning() {
    Map<String, String> ports = new TreeMap<>();
    obstacles.forEach((port, why) -> ports.merge(why, "port " + port, "%s and %s"::formatted));
    return ports.entrySet().stream()
        .map(each ->
            "certificates and HTTPS wait until %s can be opened: %s"
                .formatted(each.getValue(), each.getKey()))
        .collect(Collectors.joining("; "));
  }
}
