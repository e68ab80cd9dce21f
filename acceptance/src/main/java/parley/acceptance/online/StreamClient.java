package parley.acceptance.online;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import parley.acceptance.cluster.LocalCluster;

/** Keeps one member's stream open, and tries the next host after a failure. On the loop only. */
abstract class StreamClient implements Connection.Listener {
  /** Sums over a crowd. Any thread may read them. */
  static final class Totals {
    final AtomicLong open = new AtomicLong();

    /** The open streams that have all their first events. */
    final AtomicLong complete = new AtomicLong();

    final AtomicLong opened = new AtomicLong();
    final AtomicLong broken = new AtomicLong();

    /** The reasons of attempts that opened no stream. */
    final Multiset<String> failures = ConcurrentHashMultiset.create();
  }

  private static final String TIMEOUT = "timeout";
  private static final int ORIGIN_ATTEMPTS = 4;
  private static final int ORIGIN_PAUSE_MS = 2_000;

  final int number;
  final Login login;
  final Dialer dialer;
  final DeliveryLog log;
  final int firstHost;

  /** Null between attempts. */
  Connection connection;

  /** The delay that the host of the open stream has asked for; 0 if there is none. */
  int retryMs;

  private final Totals totals;
  private final HostOrder order;

  /** The connection for the next attempt; null if that needs a new one. */
  private Connection idle;

  private int host;
  private int attempt;
  private int originAttempts;
  private boolean isOriginSilent;
  private boolean isInCrowd;
  private boolean isWanted;
  private boolean isOpen;
  private boolean isComplete;
  private long deadlineNanos;
  private long closedNanos;
  private long longestOutageNanos;

  StreamClient(int number, Login login, Dialer dialer, DeliveryLog log, Totals totals) {
    this.number = number;
    this.login = login;
    this.dialer = dialer;
    this.log = log;
    this.totals = totals;
    firstHost = 1 + number % LocalCluster.COUNT;
    order = new HostOrder(firstHost, number);
  }

  /** Prepares a new attempt, and sets its timeout. */
  abstract void onAttempt();

  /** Makes the next stream a new one, as the reload of a page does. */
  void forget() {}

  void onTimeout() {
    connection.close(TIMEOUT);
  }

  final void start() {
    isWanted = true;
    closedNanos = System.nanoTime();
    connect();
  }

  final void stop() {
    isWanted = false;
    if (connection != null) {
      connection.close("stopped");
    } else if (idle != null) {
      idle.close("stopped");
    }
  }

  /** Makes the next attempt share the connection of a probe, as it does in a browser. */
  final void resumeAt(HostCheck.Answer answer) {
    order.prefer(answer.host());
    idle = answer.connection();
  }

  private void connect() {
    if (isWanted && connection == null) {
      host = dialer.frontends().reach(order.current());
      onAttempt();
      if (idle == null || idle.isClosed()) {
        connection = dialer.connect(number, host, this);
      } else {
        connection = idle;
        connection.handOver(this);
      }
      idle = null;
    }
  }

  final void setTimeout(int seconds) {
    deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  void checkTimeout(long nowNanos) {
    if (connection != null && nowNanos - deadlineNanos > 0) {
      onTimeout();
    }
  }

  final void markOpen() {
    if (!isOpen) {
      isOpen = true;
      attempt = 0;
      originAttempts = 0;
      isInCrowd = false;
      longestOutageNanos = Math.max(longestOutageNanos, System.nanoTime() - closedNanos);
      totals.open.incrementAndGet();
      totals.opened.incrementAndGet();
    }
  }

  final void markComplete() {
    if (!isComplete) {
      isComplete = true;
      totals.complete.incrementAndGet();
    }
  }

  /** Returns whether the last open stream had a retry delay. */
  final boolean isInCrowd() {
    return isInCrowd;
  }

  final int host() {
    return host;
  }

  final List<Integer> otherHosts() {
    return order.others(host);
  }

  final boolean isOpenAt(int wanted) {
    return isOpen && host == wanted;
  }

  /** Returns the longest outage since the last call, including one that still lasts. */
  final long takeOutageNanos() {
    long longest = Math.max(longestOutageNanos, isOpen ? 0 : System.nanoTime() - closedNanos);
    longestOutageNanos = 0;
    return longest;
  }

  @Override
  public void onResponseEnd() {
    connection.close("end of the response");
  }

  @Override
  public final void onClosed(String reason) {
    connection = null;
    if (isWanted) {
      if (isOpen) {
        totals.broken.incrementAndGet();
      } else {
        totals.failures.add(reason);
      }
      reconnect(reason.equals(TIMEOUT));
    }
    retryMs = 0;
    if (isOpen) {
      isOpen = false;
      closedNanos = System.nanoTime();
      totals.open.decrementAndGet();
    }
    if (isComplete) {
      isComplete = false;
      totals.complete.decrementAndGet();
    }
  }

  private void reconnect(boolean hasTimedOut) {
    if (order.current() == firstHost) {
      isOriginSilent = hasTimedOut;
    }
    order.leave(order.current());
    originAttempts = isOriginSilent ? 0 : retryMs > 0 ? ORIGIN_ATTEMPTS : originAttempts - 1;
    isInCrowd |= retryMs > 0;
    long delayMs = retryMs;
    if (originAttempts > 0) {
      order.prefer(firstHost);
    }
    if (retryMs == 0) {
      delayMs = originAttempts > 0 ? ORIGIN_PAUSE_MS : order.pauseMs(attempt++);
    }
    dialer.loop().schedule(this::connect, delayMs, TimeUnit.MILLISECONDS);
  }
}
