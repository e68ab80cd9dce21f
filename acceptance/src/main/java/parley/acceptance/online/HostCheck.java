package parley.acceptance.online;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;

/**
 * Checks a late host, as {@code checkHost} in {@code transport/hosts.js} does. It costs more than
 * in a browser, where probes and streams share connections. On the loop only.
 */
final class HostCheck {
  private final Dialer dialer;
  private final int late;
  private final Runnable onGone;
  private final long startNanos = System.nanoTime();
  private final List<Probe> probes = new ArrayList<>();
  private Future<?> end;
  private boolean hasOtherAnswered;
  private boolean isAlive;

  /** Starts the check. It runs {@code onGone} if only other hosts show a sign of life. */
  HostCheck(Dialer dialer, int client, int late, Runnable onGone) {
    this.dialer = dialer;
    this.late = late;
    this.onGone = onGone;
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Probe probe = new Probe(host);
      probe.connection = dialer.connect(client, host, probe);
      probes.add(probe);
    }
    end = dialer.loop().schedule(this::finish, HostOrder.ANSWER_S, TimeUnit.SECONDS);
  }

  /** Notes a sign of life of the late host. */
  void noteLife() {
    isAlive = true;
  }

  boolean isDone() {
    return end.isDone();
  }

  private void finish() {
    probes.forEach(probe -> probe.connection.close("checked"));
    if (hasOtherAnswered && !isAlive) {
      onGone.run();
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
      } else if (status == HttpURLConnection.HTTP_OK && !hasOtherAnswered) {
        hasOtherAnswered = true;
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        long graceMs = Math.max(HostOrder.LATE_MS, tookMs);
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
