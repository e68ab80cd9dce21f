package parley.acceptance.online;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks a late host, as {@code checkHost} in {@code transport/hosts.js} does. Unlike a browser, it
 * opens a new connection to the late host. On the loop only.
 */
final class HostCheck {
  /** The first other host that has answered, and the idle connection to it. */
  record Answer(int host, Connection connection) {}

  private final Dialer dialer;
  private final int client;
  private final int late;
  private final Consumer<Answer> onGone;
  private final long startNanos = System.nanoTime();
  private final List<Probe> probes = new ArrayList<>();
  private final Future<?> spareProbe;
  private Future<?> end;
  private boolean isAlive;

  /** Null until another host has answered. */
  private Answer answer;

  /**
   * Starts the check. If only other hosts show a sign of life, {@code onGone} takes the answer, and
   * must close its connection.
   */
  HostCheck(Dialer dialer, int client, int late, List<Integer> others, Consumer<Answer> onGone) {
    this.dialer = dialer;
    this.client = client;
    this.late = late;
    this.onGone = onGone;
    probe(late);
    probe(others.get(0));
    spareProbe =
        dialer
            .loop()
            .schedule(() -> probe(others.get(1)), HostOrder.LATE_MS, TimeUnit.MILLISECONDS);
    end = dialer.loop().schedule(this::finish, HostOrder.ANSWER_S, TimeUnit.SECONDS);
  }

  private void probe(int host) {
    Probe probe = new Probe(host);
    probe.connection = dialer.connect(client, host, probe);
    probes.add(probe);
  }

  /** Notes a sign of life of the late host. */
  void noteLife() {
    isAlive = true;
  }

  boolean isDone() {
    return end.isDone();
  }

  private void finish() {
    boolean isGone = answer != null && !isAlive;
    for (Probe probe : probes) {
      if (!isGone || probe.host != answer.host()) {
        probe.connection.close("checked");
      }
    }
    if (isGone) {
      onGone.accept(answer);
    }
  }

  private final class Probe implements Connection.Listener {
    private final int host;
    private Connection connection;

    Probe(int host) {
      this.host = host;
    }

    @Override
    public void onConnected() {
      connection.send("GET", "/livez", Map.of());
    }

    @Override
    public void onStatus(int status) {
      if (host == late) {
        noteLife();
      } else if (status == HttpURLConnection.HTTP_OK && answer == null) {
        answer = new Answer(host, connection);
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        long graceMs = Math.max(HostOrder.LATE_MS, tookMs);
        spareProbe.cancel(false);
        end.cancel(false);
        end = dialer.loop().schedule(HostCheck.this::finish, graceMs, TimeUnit.MILLISECONDS);
      }
    }

    @Override
    public void onData(String data) {}

    @Override
    public void onResponseEnd() {}

    @Override
    public void onClosed(String reason) {}
  }
}
