package parley.frontend.oidc;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which account is checked next. It never hands out one whose check is running. Times are
 * cluster time. Not thread-safe.
 */
final class CheckQueue {
  /**
   * A provider that is down or overloaded gets only this many retries a minute, until one succeeds.
   */
  static final int TRIAL_RETRIES = 8;

  private static final long RETRY_MS = 60_000;

  private final long intervalMs;
  private final Set<String> urgent = new LinkedHashSet<>();
  private final Set<String> running = new HashSet<>();

  /** Since when each account is due, oldest first. */
  private final Map<String, Long> due = new LinkedHashMap<>();

  /** When each account becomes due. */
  private final Map<String, Long> later = new HashMap<>();

  /** The least recently tried account is first. */
  private final Map<String, Failure> failed = new LinkedHashMap<>();

  private long retriedMs;
  private boolean isTrial;

  private record Failure(long sinceMs, String cause) {}

  CheckQueue(long intervalMs) {
    this.intervalMs = intervalMs;
  }

  void add(String user, long nowMs) {
    due.putIfAbsent(user, nowMs);
  }

  void addFirst(String user) {
    urgent.add(user);
  }

  /** Queues the postponed checks and the retries whose time has come. */
  void advance(long nowMs) {
    Set<String> reached = Maps.filterValues(later, ms -> ms <= nowMs).keySet();
    reached.forEach(user -> add(user, nowMs));
    reached.clear();
    if (failed.isEmpty()) {
      retriedMs = nowMs;
    } else if (Math.abs(nowMs - retriedMs) >= RETRY_MS) {
      retriedMs = nowMs;
      isTrial = true;
      failed.keySet().stream().limit(TRIAL_RETRIES).forEach(user -> add(user, nowMs));
    }
  }

  /** Takes the next account. Its check runs until {@link #onChecked} or {@link #onFailed}. */
  Optional<String> take() {
    for (String user : Iterables.concat(urgent, due.keySet())) {
      if (running.add(user)) {
        urgent.remove(user);
        due.remove(user);
        later.remove(user);
        return Optional.of(user);
      }
    }
    return Optional.empty();
  }

  int running() {
    return running.size();
  }

  /**
   * @param againMs see {@link AccountCheck#run}
   */
  void onChecked(String user, long againMs, long nowMs) {
    running.remove(user);
    if (againMs - nowMs < intervalMs) {
      later.put(user, againMs);
    }
    if (failed.remove(user) != null && isTrial) {
      isTrial = false;
      Sets.difference(failed.keySet(), running).forEach(other -> add(other, nowMs));
    }
  }

  void onFailed(String user, String cause, long nowMs) {
    running.remove(user);
    Failure earlier = failed.remove(user);
    failed.put(user, new Failure(earlier == null ? nowMs : earlier.sinceMs, cause));
  }

  boolean hasFailures() {
    return !failed.isEmpty();
  }

  /** Forgets all checks but the running ones. */
  void clear() {
    urgent.clear();
    due.clear();
    later.clear();
    failed.clear();
  }

  /**
   * Returns a line for the status, or nothing. It names no user, because strangers can read it.
   *
   * @param shown what the status says already. A cause in it is not repeated
   */
  String problem(long nowMs, String shown) {
    return failed.values().stream()
        .min(Comparator.comparingLong(Failure::sinceMs))
        .or(() -> backlog(nowMs))
        .map(oldest ->
            "leavers have not been checked at oidc.issuer since "
                + Instant.ofEpochMilli(oldest.sinceMs).truncatedTo(ChronoUnit.SECONDS)
                + (shown.contains(oldest.cause) ? "" : ": " + oldest.cause))
        .orElse("");
  }

  private Optional<Failure> backlog(long nowMs) {
    return due.values().stream()
        .findFirst()
        .filter(sinceMs -> nowMs - sinceMs > Math.max(intervalMs, RETRY_MS))
        .map(sinceMs -> new Failure(sinceMs, "the checks take longer than oidc.check.seconds"));
  }
}
