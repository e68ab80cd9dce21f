package parley.acceptance.online;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import parley.acceptance.cluster.ProgressWait;

/** Browser tabs or apps, spread evenly over the hosts. One thread serves all their connections. */
public final class Crowd implements Audience {
  private static final int OPENING_AT_FIRST = 30;
  private static final int OPENING_AT_ONCE = 300;
  private static final int TIMEOUT_CHECK_MS = 250;
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(90));

  private final Dialer dialer;
  private final List<StreamClient> clients = new ArrayList<>();
  private final StreamClient.Totals totals = new StreamClient.Totals();

  private Crowd(Dialer dialer) {
    this.dialer = dialer;
  }

  /**
   * Creates a tab of the hosts' own web UI for each member.
   *
   * @param https makes the tabs use TLS and HTTP/2
   */
  public static Crowd ofTabs(
      Frontends frontends, Optional<Https> https, List<Login> members, DeliveryLog log) {
    Crowd crowd = new Crowd(new Dialer(frontends, https));
    return crowd.fill(members, n -> new Tab(n, members.get(n), crowd.dialer, log, crowd.totals));
  }

  /** Creates a Mastodon app for each member. */
  public static Crowd ofApps(Frontends frontends, List<Login> members, DeliveryLog log) {
    Crowd crowd = new Crowd(new Dialer(frontends, Optional.empty()));
    return crowd.fill(members, n -> new App(n, members.get(n), crowd.dialer, log, crowd.totals));
  }

  private Crowd fill(List<Login> members, IntFunction<StreamClient> create) {
    IntStream.range(0, members.size()).mapToObj(create).forEach(clients::add);
    dialer
        .loop()
        .scheduleWithFixedDelay(this::checkTimeouts, 0, TIMEOUT_CHECK_MS, TimeUnit.MILLISECONDS);
    return this;
  }

  /** One pass costs less than a timer for each read. */
  private void checkTimeouts() {
    long now = System.nanoTime();
    clients.forEach(client -> client.checkTimeout(now));
  }

  @Override
  public void open() throws IOException {
    for (int n = 0; n < clients.size(); n++) {
      // Cold hosts would let a full window time out, which spreads the streams unevenly.
      int window = Math.min(OPENING_AT_ONCE, OPENING_AT_FIRST + n / 8);
      await("streams are open (see ulimit -Hn)", totals.open, n - window);
      dialer.loop().execute(clients.get(n)::start);
    }
    await("streams have their first events", totals.complete, clients.size());
  }

  private void await(String what, AtomicLong count, long wanted) throws IOException {
    // Streams that keep breaking and returning are no progress.
    AtomicLong highest = new AtomicLong();
    try {
      PATIENCE.await(
          what,
          () -> count.get() >= wanted,
          () -> highest.accumulateAndGet(count.get(), Math::max));
    } catch (ProgressWait.StallException e) {
      throw new IOException(e.getMessage() + "; " + this, e);
    }
  }

  /** Closes all streams. {@link #open} resumes them after their cursors. */
  public void suspend() {
    dialer.loop().submit(() -> clients.forEach(StreamClient::stop)).syncUninterruptibly();
  }

  /** Closes all streams. {@link #open} opens new ones, without cursors. */
  public void reload() {
    suspend();
    dialer.loop().submit(() -> clients.forEach(StreamClient::forget)).syncUninterruptibly();
  }

  /** Returns how often a stream has opened so far. */
  public long openings() {
    return totals.opened.get();
  }

  @Override
  public long streamsAt(int host) {
    return onLoop(() -> clients.stream().filter(client -> client.isOpenAt(host)).count());
  }

  @Override
  public double takeLongestOutageSeconds() {
    return onLoop(
        () -> clients.stream().mapToLong(StreamClient::takeOutageNanos).max().orElse(0) / 1e9);
  }

  private <T> T onLoop(Callable<T> query) {
    return dialer.loop().submit(query).syncUninterruptibly().getNow();
  }

  @Override
  public String toString() {
    return "%,d open, %,d complete; so far %,d broke, and attempts failed with %s"
        .formatted(totals.open.get(), totals.complete.get(), totals.broken.get(), totals.failures);
  }

  @Override
  public void close() {
    suspend();
    dialer.close();
  }
}
