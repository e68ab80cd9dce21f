package parley.frontend.push;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.loop.Platform;

/**
 * Sends messages to push services, on threads of its own. It follows no redirect, and gives each
 * attempt one deadline. It has no thread and no connection while nothing is sent. Any thread may
 * call.
 */
public final class PushClient implements PushTransport {
  /** So many messages are under way at once. As many more may wait for a thread. */
  public static final int AT_ONCE = 32;

  /** An attempt ends after this time. */
  public static final int DEADLINE_MS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(PushClient.class);
  private static final long IDLE_MS = 20_000;

  private final PushSettings settings;
  private final Dialer dialer;
  private final int deadlineMs;
  private final ThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor timer;
  private final Set<ServiceConnection> busy = ConcurrentHashMap.newKeySet();

  /** The last used one is first. Guarded by this. */
  private final Deque<Idle> idle = new ArrayDeque<>();

  private record Idle(ServiceConnection connection, Future<?> end) {}

  /** Creates a client that uses the proxies and the trusted authorities of this Java. */
  public PushClient(PushSettings settings) {
    this(settings, Dialer.OF_JAVA, DEADLINE_MS);
  }

  PushClient(PushSettings settings, Dialer dialer, int deadlineMs) {
    this.settings = settings;
    this.dialer = dialer;
    this.deadlineMs = deadlineMs;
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
    timer = new ScheduledThreadPoolExecutor(1, named);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(IDLE_MS, TimeUnit.MILLISECONDS);
    timer.allowCoreThreadTimeOut(true);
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
      ServiceConnection.Response response = post(endpoint.get(), request.encode(endpoint.get()));
      ServiceConnection.Head head = response.head();
      return Answer.of(head.status(), head.header("retry-after"), request.nowMs())
          .because(RefusalReason.of(response, endpoint.get()));
    } catch (Dialer.NotPublicException e) {
      return new Answer(Answer.Kind.UNSENT, e.getMessage());
    } catch (IOException e) {
      return new Answer(Answer.Kind.SILENCE, e.toString());
    } catch (GeneralSecurityException | RuntimeException e) {
      return new Answer(Answer.Kind.UNSENT, e.toString());
    }
  }

  private ServiceConnection.Response post(Endpoint endpoint, byte[] request) throws IOException {
    long deadlineNanos = Platform.SYSTEM.nanoTime() + TimeUnit.MILLISECONDS.toNanos(deadlineMs);
    Optional<ServiceConnection> kept = takeIdle(endpoint.origin());
    if (kept.isPresent()) {
      try {
        return exchange(kept.get(), request, deadlineNanos);
      } catch (SocketTimeoutException e) {
        throw e;
      } catch (IOException e) {
        LOG.debug("{} may have closed an idle connection, so a new one is tried", endpoint, e);
      }
    }
    return exchange(open(endpoint, deadlineNanos), request, deadlineNanos);
  }

  private ServiceConnection open(Endpoint endpoint, long deadlineNanos) throws IOException {
    Socket plain = dialer.connect(endpoint, deadlineNanos);
    try {
      return new ServiceConnection(endpoint.origin(), plain, dialer.secure(endpoint, plain));
    } catch (IOException | RuntimeException e) {
      plain.close();
      throw e;
    }
  }

  /** A timer ends the exchange. A limit for each read would let an answer drip in for hours. */
  private ServiceConnection.Response exchange(
      ServiceConnection connection, byte[] request, long deadlineNanos) throws IOException {
    busy.add(connection);
    try {
      Future<?> end =
          timer.schedule(
              connection::close, deadlineNanos - Platform.SYSTEM.nanoTime(), TimeUnit.NANOSECONDS);
      ServiceConnection.Response response = connection.exchange(request);
      if (end.cancel(false) && connection.isOpen()) {
        keepIdle(connection);
      }
      return response;
    } catch (IOException | RuntimeException e) {
      connection.close();
      if (Platform.SYSTEM.nanoTime() - deadlineNanos >= 0) {
        throw new SocketTimeoutException("no answer within %d ms".formatted(deadlineMs));
      }
      throw e;
    } finally {
      busy.remove(connection);
    }
  }

  private synchronized Optional<ServiceConnection> takeIdle(String origin) {
    idle.removeIf(one -> !one.connection().isOpen());
    Optional<Idle> found =
        idle.stream().filter(one -> one.connection().origin().equals(origin)).findFirst();
    found.ifPresent(idle::remove);
    return found.filter(one -> one.end().cancel(false)).map(Idle::connection);
  }

  private synchronized void keepIdle(ServiceConnection connection) {
    idle.addFirst(
        new Idle(connection, timer.schedule(connection::close, IDLE_MS, TimeUnit.MILLISECONDS)));
    if (idle.size() > AT_ONCE) {
      Idle oldest = idle.removeLast();
      oldest.end().cancel(false);
      oldest.connection().close();
    }
  }

  /** Ends all connections. Do not send afterwards. */
  @Override
  public synchronized void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    busy.forEach(ServiceConnection::close);
    idle.forEach(one -> one.connection().close());
  }
}
