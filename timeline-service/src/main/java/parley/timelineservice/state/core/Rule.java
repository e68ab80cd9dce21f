package parley.timelineservice.state.core;

import java.util.List;
import java.util.function.Supplier;
import parley.log.Outcome;
import parley.timelineservice.state.values.Change;

/**
 * A domain's rule for one command. The state machine asks for the parts in their order here, each
 * only if those before it have passed. Nothing but {@code tally} changes the state.
 *
 * @param checksGroup whether the sender needs the role that the option {@code in_group} names
 * @param changes for storage and memory, in order
 * @param tally updates the counters and idempotency keys, which storage gets once for each slot
 */
public record Rule(
    Senders senders,
    Supplier<Outcome> outcome,
    boolean checksGroup,
    Supplier<List<Change>> changes,
    Runnable tally) {

  /** How a command's fields change who may send it, compared with the option {@code sent_by}. */
  public enum Senders {
    AS_DECLARED,
    /** Without a deed, anybody: the outcome checks a proof. */
    ANYBODY,
    /** The acting user also while waiting or suspended. */
    ANY_STANDING,
    ALSO_SUSPENDED,
    NOT_SUSPENDED,
    NO_DEED,
    /** A deed is too much for one administrator. */
    ONLY_HOSTS,
    ALSO_MANAGERS,
    /** The domain has allowed the sender of this deed. */
    THIS_SENDER
  }

  public static Rule of(Supplier<Outcome> outcome, Supplier<List<Change>> changes) {
    return new Rule(Senders.AS_DECLARED, outcome, true, changes, () -> {});
  }

  /** Creates the rule of a command that only the log and its indexes keep. */
  public static Rule of(Supplier<Outcome> outcome) {
    return of(outcome, List::of);
  }

  /** Returns this rule with an exception for its senders, if that applies. */
  public Rule sentBy(Senders exception, boolean applies) {
    return applies ? new Rule(exception, outcome, checksGroup, changes, tally) : this;
  }

  public Rule withoutGroupCheck() {
    return new Rule(senders, outcome, false, changes, tally);
  }

  public Rule thenTally(Runnable counters) {
    return new Rule(senders, outcome, checksGroup, changes, counters);
  }

  /** Returns {@link Outcome#DONE} if a condition holds. */
  public static Outcome require(boolean condition, Outcome otherwise) {
    return condition ? Outcome.DONE : otherwise;
  }
}
