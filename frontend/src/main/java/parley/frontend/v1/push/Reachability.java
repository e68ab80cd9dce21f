package parley.frontend.v1.push;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.frontend.cache.LruMap;
import parley.frontend.push.Answer;
import parley.frontend.push.PushClient;

/**
 * Knows which push services this host reaches. After three attempts in a row without an answer, a
 * service gets only one attempt at a time, ever more rarely. All its other phones wait. So a dead
 * service does not keep the threads from the living ones. Owned by the loop.
 */
final class Reachability {
  private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);
  private static final int REMEMBERED_MAX = 1_000;
  private static final int SILENCES_MAX = 3;
  private static final long PAUSE_MS = 10_000;
  private static final long PAUSE_MS_MAX = TimeUnit.MINUTES.toMillis(10);

  /** A waiting phone is tried more often than this, so an older attempt concerns nobody. */
  private static final long LATELY_MS = TimeUnit.MINUTES.toMillis(90);

  private final Backoff pauses;
  private final Map<String, Service> services = new LruMap<>(REMEMBERED_MAX);

  private boolean isSilent;

  private static final class Service {
    int silences;
    int pauses;
    long pausedUntilMs;
    boolean isProbed;
    long triedMs;
    boolean hasAnswered;

    boolean isDead() {
      return silences >= SILENCES_MAX;
    }
  }

  Reachability(RandomGenerator random) {
    pauses = new Backoff(PAUSE_MS, PAUSE_MS_MAX, random);
  }

  /** Returns from when on this service may be tried. */
  long readyMs(String name) {
    Service service = services.get(name);
    return service == null ? 0 : service.pausedUntilMs;
  }

  /** Returns whether no service has answered since the last attempt that got no answer. */
  boolean isSilent() {
    return isSilent;
  }

  void onAttempt(String name, long nowMs) {
    Service service = services.get(name);
    if (service != null && service.isDead()) {
      service.isProbed = true;
      service.pausedUntilMs = nowMs + PushClient.DEADLINE_MS;
    }
  }

  void onAnswer(String name, Answer answer, long nowMs) {
    if (answer.kind() == Answer.Kind.UNSENT) {
      return;
    }
    isSilent = answer.kind() == Answer.Kind.SILENCE;
    if (!isSilent) {
      services.remove(name);
    }
    Service service = services.computeIfAbsent(name, first -> new Service());
    service.triedMs = nowMs;
    service.hasAnswered |= !isSilent;
    if (isSilent && ++service.silences == SILENCES_MAX) {
      LOG.warn("The push service {} does not answer, so its phones wait: {}", name, answer.why());
    }
    // Attempts that were under way together lengthen the pause only once.
    if (service.isDead() && (service.isProbed || service.pausedUntilMs <= nowMs)) {
      service.isProbed = false;
      service.pausedUntilMs = nowMs + pauses.afterMs(++service.pauses);
    }
  }

  /**
   * Returns a service that does not answer, if this host seems to reach none. One user's wrong
   * endpoint must not alarm operators. So once a service has answered, only services that have
   * answered count as lost.
   */
  Optional<String> lost(long nowMs) {
    Map<String, Service> lately = new LinkedHashMap<>(services);
    lately.values().removeIf(service -> service.triedMs < nowMs - LATELY_MS);
    if (lately.values().stream().anyMatch(service -> service.silences == 0)) {
      return Optional.empty();
    }
    boolean anyHasAnswered = services.values().stream().anyMatch(service -> service.hasAnswered);
    lately
        .values()
        .removeIf(service -> !service.isDead() || anyHasAnswered && !service.hasAnswered);
    return lately.keySet().stream().findFirst();
  }
}
