package parley.frontend.cost;

import static java.util.stream.Collectors.joining;

import java.io.Serializable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** What {@link WorkMeter} has counted, by unit and by the method that caused it. */
record Work(Map<Unit, Map<String, Long>> counts) implements Serializable {
  private static final int METHODS_SHOWN = 4;

  /**
   * Each tolerance allows for longer ids, deeper trees and random keys. It is absolute, so that an
   * expensive request cannot hide a scan.
   */
  enum Unit {
    /** Method entries, loop iterations, and elements that a library copies or streams. */
    STEPS(1_400),
    /** Postings, commands and counts that the storage returns or filters. */
    STORAGE_READS(20),
    REPLICA_CALLS(1),
    REPLICA_BYTES(4_000),
    /** The steps of the queries that a replica runs one at a time. */
    EXPENSIVE_LANE_STEPS(1_400),
    /** The steps of the largest other query of each type. */
    LARGEST_ORDINARY_QUERY(1_400);

    private final long tolerance;

    Unit(long tolerance) {
      this.tolerance = tolerance;
    }
  }

  long total(Unit unit) {
    return counts.get(unit).values().stream().mapToLong(Long::longValue).sum();
  }

  boolean hasGrown(Unit unit, Work small) {
    return total(unit) - small.total(unit) > unit.tolerance;
  }

  /** Describes each unit that has grown beyond its tolerance, and the methods that grew most. */
  List<String> growthSince(Work small) {
    return Arrays.stream(Unit.values())
        .filter(unit -> hasGrown(unit, small))
        .map(unit ->
            "%s %d -> %d (%s)".formatted(unit, small.total(unit), total(unit), causes(unit, small)))
        .toList();
  }

  private String causes(Unit unit, Work small) {
    Map<String, Long> before = small.counts.get(unit);
    return counts.get(unit).entrySet().stream()
        .map(it -> Map.entry(it.getKey(), it.getValue() - before.getOrDefault(it.getKey(), 0L)))
        .filter(it -> it.getValue() > 0)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(METHODS_SHOWN)
        .map(it -> it.getKey() + " +" + it.getValue())
        .collect(joining(", "));
  }
}
