package parley.frontend.push;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import parley.frontend.error.Bugs;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.OutboundClient;
import parley.frontend.outbound.PublicAddresses;

/**
 * Sends messages to push services, on threads of its own. It follows no redirect, and gives each
 * attempt one deadline. It has no thread and no connection while nothing is sent. Any thread may
 * call.
 */
public final class PushClient implements PushTransport {
  /** So many messages are under way at once. As many more may wait for a thread. */
  public static final int AT_ONCE = OutboundClient.CONNECTIONS_MAX;

  /** An attempt ends after this time. */
  public static final int DEADLINE_MS = 10_000;

  private static final long IDLE_MS = 20_000;
  private static final int BODY_BYTES_MAX = 10_000;

  /** A response body only serves the log, so a thread waits no longer for its next byte. */
  private static final int BODY_PAUSE_MS_MAX = 1_000;

  private final PushSettings settings;
  private final Network network;
  private final ThreadPoolExecutor threads;

  /** Connects only to public addresses. */
  private final OutboundClient guarded;

  /** Connects to what the operator has named: {@code push.local}, or a proxy, which must filter. */
  private final OutboundClient unguarded;

  /** The name of an endpoint leads to an address that is not public. */
  static final class NotPublicException extends UnknownHostException {
    NotPublicException() {
      super("its address is not public; name it in push.local if it is your own push service");
    }
  }

  /** Creates a client that uses the proxies and the trusted authorities of this Java. */
  public PushClient(PushSettings settings) {
    this(settings, Network.SYSTEM, DEADLINE_MS);
  }

  PushClient(PushSettings settings, Network network, int deadlineMs) {
    this.settings = settings;
    this.network = network;
    OutboundClient.Policy policy =
        new OutboundClient.Policy(
            deadlineMs, BODY_BYTES_MAX, BODY_PAUSE_MS_MAX, /* mayResend= */ true);
    guarded =
        new OutboundClient(
            new Network(this::resolvePublic, network.proxies(), network.tls()), policy);
    unguarded = new OutboundClient(network, policy);
    ThreadFactory named =
        new ThreadFactoryBuilder().setNameFormat("push-%d").setDaemon(true).build();
    threads =
        new ThreadPoolExecutor(
            AT_ONCE,
            AT_ONCE,
            IDLE_MS,
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(AT_ONCE),
            named);
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Makes one attempt. Calls {@code then} exactly once, on any thread. If too many messages wait,
   * it answers {@link Answer.Kind#LATER} at once.
   */
  @Override
  public void send(PushRequest request, Consumer<Answer> then) {
    try {
      threads.execute(() -> then.accept(attempt(request)));
    } catch (RejectedExecutionException full) {
      then.accept(new Answer(Answer.Kind.LATER, "too many messages wait"));
    }
  }

  private Answer attempt(PushRequest request) {
    Optional<Endpoint> endpoint = settings.endpoint(request.subscription().endpoint());
    if (endpoint.isEmpty()) {
      return new Answer(Answer.Kind.UNSENT, "push.local does not name its push service");
    }
    try {
      OutboundClient.Response response = post(endpoint.get(), request.encode(endpoint.get()));
      return Answer.of(response.status(), response.header("retry-after"), request.nowMs())
          .because(RefusalReason.of(response, endpoint.get()));
    } catch (NotPublicException e) {
      return new Answer(Answer.Kind.UNSENT, e.getMessage());
    } catch (IOException e) {
      return new Answer(Answer.Kind.SILENCE, e.toString());
    } catch (GeneralSecurityException e) {
      return new Answer(Answer.Kind.UNSENT, e.toString());
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report("A push notification", e);
      return new Answer(Answer.Kind.UNSENT, e.toString());
    }
  }

  OutboundClient.Response post(Endpoint endpoint, OutboundClient.Request request)
      throws IOException {
    if (endpoint.isLocal()) {
      return unguarded.send(request, Proxy.NO_PROXY);
    }
    Proxy proxy = network.proxies().apply(URI.create(endpoint.origin()));
    return proxy.type() == Proxy.Type.HTTP
        ? unguarded.send(request, proxy)
        : guarded.send(request, Proxy.NO_PROXY);
  }

  /** The client connects to these very addresses, so a name gains nothing by changing later. */
  private List<InetAddress> resolvePublic(String name) throws UnknownHostException {
    List<InetAddress> addresses = network.resolver().resolve(name);
    if (!PublicAddresses.arePublic(addresses)) {
      throw new NotPublicException();
    }
    return addresses;
  }

  /** Ends all connections. Do not send afterwards. */
  @Override
  public void close() {
    threads.shutdownNow();
    guarded.close();
    unguarded.close();
  }
}
