package parley.acceptance.objects;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The history of one value, and the check that it is linearizable: every operation must seem to
 * happen at one moment between its call and its return. The first value is unknown. Thread-safe.
 */
final class Register {
  /** The return of a write that may still take effect. */
  static final long NEVER = Long.MAX_VALUE;

  private static final int SHOWN_MAX = 12;

  enum Kind {
    READ,
    WRITE,
    /** A write that has failed, and may have taken effect all the same. */
    MAYBE_WRITE
  }

  /**
   * One call. Its moments come from a counter that all clients share.
   *
   * @param what describes it for people
   */
  record Operation(Kind kind, String value, long called, long returned, String what) {
    @Override
    public String toString() {
      return "%d to %s: %s '%s' by %s"
          .formatted(called, returned == NEVER ? "?" : returned, kind, value, what);
    }
  }

  /**
   * A possible state after some operations.
   *
   * @param used the failed writes that have taken effect, and have not returned yet
   * @param value empty until the first operation
   */
  private record State(BitSet done, BitSet used, Optional<String> value) {}

  private final List<Operation> operations = new ArrayList<>();

  synchronized void add(Operation operation) {
    operations.add(operation);
  }

  /** Returns the operations that lead to the first anomaly; empty if there is none. */
  synchronized Optional<String> anomaly() {
    operations.sort(Comparator.comparingLong(Operation::called));
    List<Operation> sure = operations.stream().filter(it -> it.kind != Kind.MAYBE_WRITE).toList();
    List<Operation> unsure = operations.stream().filter(it -> it.kind == Kind.MAYBE_WRITE).toList();
    Set<State> states = Set.of(new State(new BitSet(), new BitSet(), Optional.empty()));
    for (int placed = 0; placed < sure.size(); placed++) {
      Set<State> next = new LinkedHashSet<>();
      states.forEach(state -> addSuccessors(state, sure, unsure, next));
      if (next.isEmpty()) {
        return Optional.of(describeUpTo(firstReturn(states.iterator().next(), sure)));
      }
      states = next;
    }
    return Optional.empty();
  }

  /** Returns the moment by which the next operation must have taken effect. */
  private static long firstReturn(State state, List<Operation> sure) {
    long first = NEVER;
    for (int i = state.done.nextClearBit(0);
        i < sure.size() && sure.get(i).called < first;
        i = state.done.nextClearBit(i + 1)) {
      first = Math.min(first, sure.get(i).returned);
    }
    return first;
  }

  /** A failed write matters only to a read of its value, so it is placed just before that read. */
  private static void addSuccessors(
      State state, List<Operation> sure, List<Operation> unsure, Set<State> next) {
    long deadline = firstReturn(state, sure);
    long now = state.done.isEmpty() ? 0 : sure.get(state.done.length() - 1).called;
    for (int i = state.done.nextClearBit(0);
        i < sure.size() && sure.get(i).called < deadline;
        i = state.done.nextClearBit(i + 1)) {
      Operation operation = sure.get(i);
      BitSet done = (BitSet) state.done.clone();
      done.set(i);
      BitSet used = new BitSet();
      state.used.stream().filter(at -> unsure.get(at).returned > now).forEach(used::set);
      if (operation.kind == Kind.READ
          && !state.value.orElse(operation.value).equals(operation.value)) {
        Optional<Integer> cause =
            IntStream.range(0, unsure.size())
                .filter(at -> !used.get(at) && unsure.get(at).value.equals(operation.value))
                .filter(at -> unsure.get(at).called < deadline && unsure.get(at).returned > now)
                .boxed()
                .min(Comparator.comparingLong(at -> unsure.get(at).returned));
        if (cause.isEmpty()) {
          continue;
        }
        used.set(cause.get());
      }
      next.add(new State(done, used, Optional.of(operation.value)));
    }
  }

  private String describeUpTo(long moment) {
    List<Operation> before = operations.stream().filter(it -> it.called < moment).toList();
    return before.stream()
        .skip(Math.max(0, before.size() - SHOWN_MAX))
        .map(operation -> "\n  " + operation)
        .collect(Collectors.joining());
  }
}
