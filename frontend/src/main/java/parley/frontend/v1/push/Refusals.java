package parley.frontend.v1.push;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.cache.LruMap;
import parley.frontend.push.Answer;

/**
 * Finds the push services that answer, but accept no notification. Owned by the loop.
 *
 * <p>A service counts after three error responses in a row, until it accepts a notification or is
 * not tried for a day. Errors for a single subscription do not count if the last success was for
 * another one, because then only that subscription is broken.
 */
final class Refusals {
  private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
  private static final int SERVICES_MAX = 1_000;
  private static final int IN_A_ROW_MIN = 3;
  private static final long REPORTED_MS = TimeUnit.DAYS.toMillis(1);
  private static final long NONE = 0;

  /** The least recently tried one is first. */
  private final Map<String, Service> services = new LruMap<>(SERVICES_MAX);

  /** A service that only refuses, with the HTTP status of its last response. */
  record Refusing(String service, int status) {}

  /** The errors of one service since its last success. */
  private static final class Service {
    final long acceptedSubscription;
    long refusedSubscription = NONE;
    boolean isServiceAtFault;
    long errors;
    int status;
    long triedMs;

    Service(long acceptedSubscription) {
      this.acceptedSubscription = acceptedSubscription;
    }

    void onError(long subscription) {
      errors++;
      isServiceAtFault |=
          acceptedSubscription == NONE
              || subscription == acceptedSubscription
              || refusedSubscription != NONE && subscription != refusedSubscription;
      refusedSubscription = subscription;
    }

    boolean onlyRefuses() {
      return isServiceAtFault && errors >= IN_A_ROW_MIN;
    }
  }

  /**
   * Records the result of an attempt.
   *
   * @param subscription the index of the subscription
   */
  void onAnswer(String name, long subscription, Answer answer, long nowMs) {
    if (answer.kind() == Answer.Kind.ACCEPTED) {
      services.put(name, new Service(subscription));
    } else if (answer.status() != Answer.NO_STATUS && answer.kind() != Answer.Kind.GONE) {
      Service service = services.computeIfAbsent(name, first -> new Service(NONE));
      boolean wasReported = service.onlyRefuses() && service.status == answer.status();
      service.onError(subscription);
      service.status = answer.status();
      service.triedMs = nowMs;
      if (service.onlyRefuses() && !wasReported) {
        LOG.warn("The push service {} refuses all notifications: {}", name, answer.why());
      }
    }
  }

  /** Returns the services that only refuse, sorted by name. */
  List<Refusing> refusing(long nowMs) {
    return services.entrySet().stream()
        .filter(it -> it.getValue().onlyRefuses() && it.getValue().triedMs > nowMs - REPORTED_MS)
        .sorted(Map.Entry.comparingByKey())
        .map(it -> new Refusing(it.getKey(), it.getValue().status))
        .toList();
  }
}
