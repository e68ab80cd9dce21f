package parley.client.traffic;

import java.util.ArrayList;
import java.util.List;

/** Counts broken promises, and keeps the first few as text. Thread-safe. */
final class Anomalies {

  private static final int KEPT = 10;

  private final List<String> first = new ArrayList<>();
  private long count;

  synchronized void add(String fault) {
    count++;
    if (first.size() < KEPT) {
      first.add(fault);
    }
  }

  synchronized long count() {
    return count;
  }

  synchronized List<String> first() {
    return List.copyOf(first);
  }
}
