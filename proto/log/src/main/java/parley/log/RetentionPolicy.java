package parley.log;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Retention rules, and the clock by which they wait and posts age. The clock counts ticks of
 * monotonic time, so no wrong wall clock can hasten it. See {@code
 * design/contributors/background.md}. Immutable.
 *
 * @param rules those that a question has selected
 * @param hasDeletions whether a {@link PendingDeletion} needs the clock
 */
public record RetentionPolicy(List<Rule> rules, Clock clock, boolean hasDeletions) {

  /** The least monotonic time between two ticks. The log's ticks depend on it. */
  public static final Duration TICK = Duration.ofMinutes(10);

  public static final long TICKS_PER_DAY = Duration.ofDays(1).dividedBy(TICK);
  public static final int DAYS_MAX = 36_500;
  public static final int RULES_MAX = 10_000;

  public static final RetentionPolicy OFF = new RetentionPolicy(List.of(), Clock.NONE, false);

  public RetentionPolicy {
    rules = List.copyOf(rules);
  }

  /** The clock's last command and its index; 0 if the clock has not started. */
  public record Clock(long index, Command.SetRetentionClock last) {
    public static final Clock NONE =
        new Clock(0, new Command.SetRetentionClock(0, 0, false, false, 0, 0));

    /**
     * Returns how many ticks are missing until an entry from the time of a tick is so many days
     * old; at most 0 if it is. The entry may have come just before the next tick.
     */
    public long ticksUntilAge(long tick, int days) {
      return tick + 1 + days * TICKS_PER_DAY - last.tick();
    }

    /** Returns why nothing is deleted, and what to do; empty unless retention is suspended. */
    public Optional<String> problem() {
      String cause =
          last.restored()
              ? "a restore: check its rules and the pinned posts"
              : "a jump of the clock or a long outage: check the clock";
      return Optional.of(
              "retention is suspended after %s, then run parley retention --resume"
                  .formatted(cause))
          .filter(any -> last.isSuspended());
    }
  }

  /** The rule of a group, or of the community, and the index of its command; 0 if there is none. */
  public record Rule(long index, GroupRef group, Command.SetRetention set) {

    /** Returns the absence of a rule. */
    public static Rule none(GroupRef group) {
      return new Rule(0, group, new Command.SetRetention(0, 0, 0, 0));
    }

    /** Returns the age at which the rule deletes now; 0 if it does not. */
    public int daysAt(Clock clock) {
      return ticksToWait(clock) > 0 ? set.interimDays() : set.days();
    }

    /** Returns how many ticks the rule still waits; 0 if it applies. */
    public long ticksToWait(Clock clock) {
      return set.days() == set.interimDays() ? 0 : Math.max(0, clock.ticksUntilAge(set.tick(), 1));
    }

    /** Returns the command that changes the rule. Only turning it on or shortening it waits. */
    public Command.SetRetention changeTo(int days, Clock clock) {
      int present = daysAt(clock);
      boolean waits = days != 0 && (present == 0 || days < present);
      return new Command.SetRetention(days, waits ? present : days, clock.last().tick(), index);
    }
  }

  /** Returns a group's own rule, or for {@link GroupRef#NONE} that of the community. */
  public Rule ruleOf(GroupRef group) {
    return rules.stream()
        .filter(rule -> rule.group().equals(group))
        .findFirst()
        .orElse(Rule.none(group));
  }
}
