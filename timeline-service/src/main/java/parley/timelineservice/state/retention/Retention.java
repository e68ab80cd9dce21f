package parley.timelineservice.state.retention;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.PendingDeletion;
import parley.log.RetentionPolicy;
import parley.log.RetentionPolicy.Clock;
import parley.log.RetentionPolicy.Rule;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The retention rules, the pending deletions, their clock, and how far each rule has examined the
 * log. All follow from entries in force. The replica's loop changes them, and any thread may read
 * them meanwhile. Each read is atomic.
 */
public final class Retention {

  /** The end of a pin, whose post a rule may have passed over. */
  public record Unpinned(long index, long post) {}

  private record Mark(long index, long throughIndex) {
    static final Mark NONE = new Mark(0, 0);
  }

  private final Map<Integer, Rule> byGroup = new TreeMap<>();
  private final Map<Long, Rule> byIndex = new TreeMap<>();
  private final Map<Long, Mark> marksByRule = new TreeMap<>();
  private final NavigableMap<Long, Unpinned> unpinned = new TreeMap<>();
  private final NavigableMap<Long, PendingDeletion> deletions = new TreeMap<>();
  private final Map<String, PendingDeletion> deletionsByName = new TreeMap<>();

  /** The index at which a deletion became final, by its name. */
  private final Map<String, Long> erasures = new TreeMap<>();

  private Clock start = Clock.NONE;
  private Clock clock = Clock.NONE;

  public Retention(InForce inForce) {
    inForce
        .on(
            Command.SetRetention.class,
            (set, at) -> new Effect(begin(new Rule(at.index(), at.entry().group(), set))))
        .on(
            Command.SetRetentionClock.class,
            (set, at) -> new Effect(begin(new Clock(at.index(), set))))
        .on(Command.MarkExpired.class, (mark, at) -> new Effect(begin(at.index(), mark)))
        .on(
            Command.Drop.class,
            (unpin, at) -> new Effect(begin(new Unpinned(at.index(), unpin.key()))));
  }

  /** Returns all rules. */
  public synchronized RetentionPolicy policy() {
    return new RetentionPolicy(List.copyOf(byGroup.values()), clock, hasDeletions());
  }

  /** Returns the rules that apply in a group, or outside groups. */
  public synchronized RetentionPolicy policyIn(GroupRef group) {
    return new RetentionPolicy(
        Stream.of(GroupRef.NONE, group)
            .distinct()
            .map(this::ruleOf)
            .filter(rule -> rule.index() != 0)
            .toList(),
        clock,
        hasDeletions());
  }

  /** Returns a group's own rule, or for {@link GroupRef#NONE} that of the community. */
  public synchronized Rule ruleOf(GroupRef group) {
    return byGroup.getOrDefault(group.id(), Rule.none(group));
  }

  /** Returns the rule whose command has this index, if it is in force. */
  public synchronized Rule ruleAt(long index) {
    return byIndex.getOrDefault(index, Rule.none(GroupRef.NONE));
  }

  public synchronized Clock clock() {
    return clock;
  }

  /** Returns why nothing is deleted, and what to do; empty unless the clock is suspended. */
  public synchronized Optional<String> problem() {
    String paused =
        hasDeletions() ? "pending deletions are paused (see parley deletions), and " : "";
    return clock.problem().map(paused::concat);
  }

  /** Returns the clock as of its first command. */
  public synchronized Clock start() {
    return start;
  }

  /**
   * Returns the index up to which a rule has deleted everything but pinned posts and open polls.
   */
  public synchronized long examinedIndex(Rule rule) {
    return marksByRule.getOrDefault(rule.index(), Mark.NONE).throughIndex();
  }

  /** Returns the highest index that any rule has examined. */
  public synchronized long examinedIndex() {
    return marksByRule.values().stream().mapToLong(Mark::throughIndex).max().orElse(0);
  }

  /** Returns the oldest ends of pins that are not examined yet. */
  public synchronized List<Unpinned> unpinned(int limit) {
    return unpinned.values().stream().limit(limit).toList();
  }

  public synchronized boolean hasDeletions() {
    return !deletions.isEmpty();
  }

  /** Finds the pending deletion of the user or the group with exactly this name. */
  public synchronized Optional<PendingDeletion> deletionOf(String name) {
    return Optional.ofNullable(deletionsByName.get(name));
  }

  /** Returns the deletions that began after an index, oldest first. It reads them one by one. */
  public Stream<PendingDeletion> deletionsAfter(long index) {
    return Stream.iterate(
            nextDeletion(index), Objects::nonNull, last -> nextDeletion(last.getKey()))
        .map(Map.Entry::getValue);
  }

  private synchronized Map.Entry<Long, PendingDeletion> nextDeletion(long index) {
    return deletions.higherEntry(index);
  }

  /** Returns whether a pending deletion can no longer be undone. */
  public synchronized boolean isErasing(String name) {
    return erasures.containsKey(name);
  }

  public synchronized int rules() {
    return byGroup.size();
  }

  /** Returns whether the rule at an index is in force, and neither waits nor is suspended. */
  public synchronized boolean deletes(long rule) {
    return !clock.last().isSuspended() && ruleAt(rule).daysAt(clock) != 0;
  }

  /** Returns the entries in force that end with a group's rule, unless another replaces it. */
  synchronized List<Long> endingWith(GroupRef group, boolean isReplaced) {
    return ending(ruleOf(group).index(), isReplaced, "");
  }

  /** Returns the entries in force that end with a group. */
  public synchronized List<Long> endingWith(GroupRef group) {
    return ending(ruleOf(group).index(), false, group.name());
  }

  /** Returns the entries in force that end with a name's pending deletion, if it has one. */
  public synchronized List<Long> endingWithDeletion(String name) {
    return ending(0, false, name);
  }

  /** The clock ends when neither a rule nor a pending deletion is left. */
  private List<Long> ending(long rule, boolean isReplaced, String deleted) {
    long deletion = deletionOf(deleted).map(PendingDeletion::index).orElse(0L);
    List<Long> ending = new ArrayList<>(List.of(rule));
    ending.add(marksByRule.getOrDefault(rule, Mark.NONE).index());
    ending.addAll(List.of(deletion, erasures.getOrDefault(deleted, 0L)));
    if (!isReplaced && byGroup.size() == (rule == 0 ? 0 : 1)) {
      if (deletions.size() == (deletion == 0 ? 0 : 1)) {
        ending.addAll(List.of(start.index(), clock.index()));
      }
      ending.addAll(unpinned.keySet());
    }
    return ending.stream().filter(index -> index != 0).distinct().toList();
  }

  /** Returns the entries in force that a mark replaces. */
  public synchronized List<Long> endingWith(Command.MarkExpired mark) {
    return mark.rule() == Command.MarkExpired.UNPINNED
        ? List.copyOf(unpinned.headMap(mark.throughIndex(), true).keySet())
        : Stream.ofNullable(marksByRule.get(mark.rule())).map(Mark::index).toList();
  }

  /** Gives an entry its effect, and returns what ends that effect. So do the other overloads. */
  private synchronized Runnable begin(Rule rule) {
    byGroup.put(rule.group().id(), rule);
    byIndex.put(rule.index(), rule);
    return locked(() -> {
      byGroup.remove(rule.group().id(), rule);
      byIndex.remove(rule.index());
    });
  }

  private synchronized Runnable begin(Clock next) {
    clock = next;
    start = next.last().replaces() == 0 ? next : start;
    return locked(() -> {
      clock = clock.equals(next) ? Clock.NONE : clock;
      start = start.equals(next) ? Clock.NONE : start;
    });
  }

  private synchronized Runnable begin(long index, Command.MarkExpired command) {
    Mark mark = new Mark(index, command.throughIndex());
    marksByRule.put(command.rule(), mark);
    return locked(() -> marksByRule.remove(command.rule(), mark));
  }

  private synchronized Runnable begin(Unpinned end) {
    unpinned.put(end.index(), end);
    return locked(() -> unpinned.remove(end.index()));
  }

  public synchronized Runnable begin(PendingDeletion deletion) {
    deletions.put(deletion.index(), deletion);
    deletionsByName.put(deletion.name(), deletion);
    return locked(() -> {
      deletions.remove(deletion.index());
      deletionsByName.remove(deletion.name(), deletion);
    });
  }

  public synchronized Runnable beginErasure(long index, String name) {
    erasures.put(name, index);
    return locked(() -> erasures.remove(name));
  }

  private Runnable locked(Runnable change) {
    return () -> {
      synchronized (this) {
        change.run();
      }
    };
  }
}
