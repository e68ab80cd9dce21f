package parley.acceptance.failover;

import com.google.common.collect.Comparators;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records what one client experiences in one trial. An operation is a read or a post, with all its
 * retries. Thread-safe.
 */
final class Experience {
  /** No failover may take longer, so such a request is left to the client's own timeout. */
  static final Duration HUNG_AFTER = Duration.ofSeconds(20);

  private final Set<String> sent = new HashSet<>();
  private final Set<String> acknowledged = new HashSet<>();
  private final List<String> errors = new ArrayList<>();
  private Duration longestWait = Duration.ZERO;
  private int hung;

  synchronized void sent(String text) {
    sent.add(text);
  }

  synchronized void acknowledged(String text) {
    acknowledged.add(text);
  }

  /** Records a request. It has no outcome if the trial ended first. */
  synchronized void requestEnded(Optional<String> outcome, Duration request, Duration operation) {
    outcome.filter(text -> !text.equals(Client.OK)).ifPresent(errors::add);
    if (outcome.equals(Optional.of(Client.TIMEOUT)) || request.compareTo(HUNG_AFTER) > 0) {
      hung++;
    }
    longestWait = Comparators.max(longestWait, operation);
  }

  synchronized Duration longestWait() {
    return longestWait;
  }

  synchronized List<String> errors() {
    return List.copyOf(errors);
  }

  synchronized int hung() {
    return hung;
  }

  synchronized int posts() {
    return acknowledged.size();
  }

  synchronized int duplicates(Multiset<String> stored) {
    return sent.stream().mapToInt(text -> Math.max(0, stored.count(text) - 1)).sum();
  }

  synchronized int lost(Multiset<String> stored) {
    return Sets.difference(acknowledged, stored.elementSet()).size();
  }
}
