package parley.timelineservice.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Outcome;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.SeatModel;

/**
 * What users may believe, judged by a second and plain reading of R11 to R14: each command takes
 * effect at most once, in its producer's order, and exactly once if it was answered, and so does
 * each vote, and each post or reaction with a key, through whichever frontends it came; replicas in
 * the same slot are in the same state; reads see all that was answered before they were asked; what
 * is delivered has no gap. Since the chosen slots are one order of all commands, a history is
 * linearizable when each answer agrees with that order and no later question is answered from
 * before it.
 */
final class History {

  private static final String NAME = "history";

  private record Judged(long firstIndex, List<Result> results) {}

  /** The producers that are fenced, each host's current one, and the last sequence of each. */
  private final Set<Long> fenced = new HashSet<>();

  private final Map<Integer, Long> current = new HashMap<>();
  private final Map<Long, Long> lastSequences = new HashMap<>();
  private final Map<Long, List<Outcome>> outcomes = new HashMap<>();

  private final Set<String> users = new HashSet<>();
  private final Set<String> removedUsers = new HashSet<>();

  /** The indexes of posts, reactions and pictures that are gone. */
  private final Set<Long> removed = new HashSet<>();

  private final Set<List<String>> follows = new HashSet<>();
  private final SeatModel seats =
      new SeatModel(users::contains, SimulatedFrontend::hasPassword, (one, other) -> false);

  /** By user and key. */
  private final Set<List<Object>> reactions = new HashSet<>();

  /** By user and post. */
  private final Set<List<Object>> votes = new HashSet<>();

  /** By author and writer: the sequence of its last post. */
  private final Map<List<Object>, Long> written = new HashMap<>();

  /** What took effect: the one at position i has index i + 1. */
  private final List<Entry> effective = new ArrayList<>();

  private final Map<Long, List<Command>> invoked = new HashMap<>();
  private final Set<Entry> placeholders = new HashSet<>();
  private final List<Judged> slots = new ArrayList<>();
  private final List<Long> hashes = new ArrayList<>();
  private long firstIndexOfSlot;

  /** The highest index that anyone has been told of. */
  private long seenIndex;

  /** What the producers of a backup have sent before it was made. */
  void onRestored(History before) {
    invoked.putAll(before.invoked);
    placeholders.addAll(before.placeholders);
  }

  /** Allows either this placeholder or the original command to use up the sequence. */
  void onAbandoned(Entry placeholder) {
    placeholders.add(placeholder);
  }

  /** A producer's next command, before it is sent for the first time. */
  void onInvoked(long producerId, Command command) {
    invoked.computeIfAbsent(producerId, first -> new ArrayList<>()).add(command);
  }

  /** The next slot is chosen. */
  void onChosen(List<Entry> entries) {
    firstIndexOfSlot = effective.size() + 1L;
    List<Result> results = new ArrayList<>();
    for (Entry entry : entries) {
      results.add(judge(entry));
    }
    slots.add(new Judged(firstIndexOfSlot, results));
  }

  private Result judge(Entry entry) {
    long producerId = entry.producerId();
    if (entry.command() instanceof Command.Register register) {
      register(producerId, register);
      return new Result.Registered(current.getOrDefault(register.host(), 0L));
    }
    if (entry.command() instanceof Command.RaiseFormat) {
      return new Result.FormatRaised();
    }
    if (!current.containsValue(producerId)) {
      return new Result.UnknownProducer();
    }
    long last = lastSequences.get(producerId);
    if (entry.sequence() > last + 1) {
      return new Result.SequenceGap(last + 1);
    }
    if (entry.sequence() <= last) {
      return new Result.Duplicate(outcome(producerId, entry.sequence()));
    }
    Command sent = invoked.get(producerId).get(Math.toIntExact(last));
    boolean isPlaceholder = placeholders.contains(entry);
    Violation.unless(
        isPlaceholder || sent.equals(entry.command()), NAME, "%s was sent as %s", entry, sent);
    Outcome outcome = isPlaceholder ? Outcome.INVALID_USER : effect(entry.command());
    lastSequences.put(producerId, last + 1);
    outcomes.get(producerId).add(outcome);
    if (outcome == Outcome.DONE) {
      effective.add(entry);
    }
    return new Result.Executed(outcome, outcome == Outcome.DONE ? effective.size() : 0);
  }

  private void register(long producerId, Command.Register register) {
    long before = current.getOrDefault(register.host(), 0L);
    if (before != register.replaces() || lastSequences.containsKey(producerId)) {
      return;
    }
    fenced.add(before);
    current.put(register.host(), producerId);
    lastSequences.put(producerId, 0L);
    outcomes.put(producerId, new ArrayList<>());
  }

  private Outcome effect(Command command) {
    if (command instanceof Command.CreateUser create) {
      if (removedUsers.contains(create.name())) {
        return Outcome.USER_REMOVED;
      }
      if (!users.add(create.name())) {
        return Outcome.USER_EXISTS;
      }
      if (!create.password().isEmpty()) {
        // The account needs this command, so nobody can remove it.
        removed.add(effective.size() + 1L);
      }
      return Outcome.DONE;
    }
    if (command instanceof Command.RemoveUser remove) {
      if (removedUsers.contains(remove.name())) {
        return Outcome.USER_REMOVED;
      }
      follows.removeIf(pair -> pair.contains(remove.name()));
      seats.remove(remove.name());
      return users.remove(remove.name()) && removedUsers.add(remove.name())
          ? Outcome.DONE
          : Outcome.INVALID_USER;
    }
    if (command instanceof Command.RemovePost remove) {
      return remove(remove.author(), remove.index());
    }
    if (command instanceof Command.RemovePicture remove) {
      return remove(remove.name(), remove.index());
    }
    if (command instanceof Command.AddPicture add) {
      if (!users.contains(add.name())) {
        return Outcome.INVALID_USER;
      }
      return add.again() == 0 || isThere(add.again()) ? Outcome.DONE : Outcome.NO_SUCH_POST;
    }
    if (command instanceof Command.EditPost || command instanceof Command.InTalk) {
      return users.contains(command.user()) ? editOrTalk(command) : Outcome.INVALID_USER;
    }
    if (command instanceof Command.Vote vote) {
      return users.contains(vote.name()) ? cast(vote) : Outcome.INVALID_USER;
    }
    if (command instanceof Command.React react) {
      return react.ends() == 0 ? begin(react) : remove(react.name(), react.ends());
    }
    if (command instanceof Command.Post post) {
      return users.contains(post.author()) ? effect(post) : Outcome.INVALID_USER;
    }
    if (command instanceof Command.Follow follow) {
      if (!arePeople(follow.follower(), follow.followee())) {
        return Outcome.INVALID_USER;
      }
      boolean isNew = follows.add(List.of(follow.follower(), follow.followee()));
      return isNew ? Outcome.DONE : Outcome.ALREADY_FOLLOWING;
    }
    Command.Unfollow unfollow = (Command.Unfollow) command;
    if (!arePeople(unfollow.follower(), unfollow.followee())) {
      return Outcome.INVALID_USER;
    }
    boolean was = follows.remove(List.of(unfollow.follower(), unfollow.followee()));
    return was ? Outcome.DONE : Outcome.NOT_FOLLOWING;
  }

  private Outcome effect(Command.Post post) {
    if (post.key().writer() == 0) {
      return Outcome.DONE;
    }
    List<Object> writer = List.of(post.author(), post.key().writer());
    long last = written.getOrDefault(writer, 0L);
    if (post.key().sequence() > last + 1) {
      return Outcome.OUT_OF_SEQUENCE;
    } else if (post.key().sequence() <= last) {
      return Outcome.ALREADY_POSTED;
    }
    written.put(writer, post.key().sequence());
    return Outcome.DONE;
  }

  private Outcome editOrTalk(Command command) {
    if (command instanceof Command.EditPost edit) {
      return isThere(edit.index()) ? Outcome.DONE : Outcome.NO_SUCH_POST;
    }
    return command instanceof Command.TalkMessage message
        ? seats.send(message, effective.size() + 1L)
        : seats.leave((Command.LeaveTalk) command);
  }

  /** Returns the seats after all chosen slots. */
  SeatModel seats() {
    return seats;
  }

  private Outcome begin(Command.React react) {
    if (!users.contains(react.name()) || !users.contains(react.author())) {
      return Outcome.INVALID_USER;
    }
    if (!isThere(react.index())) {
      return Outcome.NO_SUCH_POST;
    }
    boolean isNew = reactions.add(List.of(react.name(), react.writer()));
    return isNew ? Outcome.DONE : Outcome.ALREADY_POSTED;
  }

  private Outcome cast(Command.Vote vote) {
    List<Object> ballot = List.of(vote.name(), vote.index());
    if (!SimulatedFrontend.hasPassword(vote.name())) {
      return Outcome.NOT_PROVEN;
    }
    if (!users.contains(vote.author()) || !isThere(vote.index())) {
      return Outcome.NO_SUCH_POST;
    }
    if (vote.timeMs() < vote.endsMs() && votes.add(ballot)) {
      return Outcome.DONE;
    }
    return votes.contains(ballot) ? Outcome.ALREADY_POSTED : Outcome.POLL_ENDED;
  }

  private Outcome remove(String user, long index) {
    if (!users.contains(user)) {
      return Outcome.INVALID_USER;
    }
    return isThere(index) && removed.add(index) ? Outcome.DONE : Outcome.NO_SUCH_POST;
  }

  private boolean isThere(long index) {
    return index > 0 && index < firstIndexOfSlot && !removed.contains(index);
  }

  private boolean arePeople(String one, String other) {
    return users.contains(one) && users.contains(other) && !one.equals(other);
  }

  private Outcome outcome(long producerId, long sequence) {
    return outcomes.get(producerId).get(Math.toIntExact(sequence - 1));
  }

  /** A replica applied a slot that is chosen: same results, same state everywhere (R9, R12). */
  void onApplied(SimulatedNode node, AppliedSlot applied) {
    int at = Math.toIntExact(applied.slot() - 1);
    Judged judged = slots.get(at);
    boolean same =
        judged.results().equals(applied.results()) && judged.firstIndex() == applied.firstIndex();
    Violation.unless(same, NAME, "%s applied %s, right is %s", node, applied, judged);
    long hash = node.timeline().stateHash();
    if (at == hashes.size()) {
      hashes.add(hash);
    }
    Violation.unless(
        hashes.get(at) == hash, NAME, "%s differs from others after slot %d", node, at + 1);
  }

  /** A restarted replica found this state on its disk. */
  void onStart(SimulatedNode node) {
    long slot = node.timeline().appliedSlot();
    Violation.unless(slot <= hashes.size(), NAME, "%s stored effects not chosen", node);
    boolean same = slot == 0 || hashes.get((int) slot - 1) == node.timeline().stateHash();
    Violation.unless(same, NAME, "%s has stored another state", node);
    checkTimeline(node, 0);
  }

  /** A producer was answered: its commands from this sequence on are done, with these outcomes. */
  void onAnswered(long producerId, long firstSequence, List<Outcome> told) {
    for (int i = 0; i < told.size(); i++) {
      long sequence = firstSequence + i;
      boolean done = lastSequences.getOrDefault(producerId, 0L) >= sequence;
      Violation.unless(done, NAME, "%x:%d answered, without effect", producerId, sequence);
      Outcome right = outcome(producerId, sequence);
      Violation.unless(
          right == told.get(i),
          NAME,
          "%x:%d answered %s, is %s",
          producerId,
          sequence,
          told,
          right);
    }
    seenIndex = Math.max(seenIndex, effectiveUpTo(producerId, firstSequence + told.size() - 1));
  }

  /** The index of a producer's newest effect up to this sequence. */
  private long effectiveUpTo(long producerId, long sequence) {
    for (int at = effective.size() - 1; at >= 0; at--) {
      Entry entry = effective.get(at);
      if (entry.producerId() == producerId && entry.sequence() <= sequence) {
        return at + 1L;
      }
    }
    return 0;
  }

  /** The highest index that anyone has been told of: a read asked for now must see it (R14). */
  long seenIndex() {
    return seenIndex;
  }

  /** A replica answered a read that was asked for when {@code floor} had been seen. */
  void onRead(SimulatedNode node, long floor) {
    long index = node.timeline().appliedIndex();
    Violation.unless(index >= floor, NAME, "%s reads at %d, seen was %d", node, index, floor);
    checkTimeline(node, Math.max(0, index - 20));
    checkGraph(node);
    seenIndex = Math.max(seenIndex, index);
  }

  /** The replica's own timeline is the beginning of the chosen one, from an index on (R13). */
  void checkTimeline(SimulatedNode node, long aboveIndex) {
    List<Entry> own = node.effective();
    Violation.unless(
        own.size() == node.timeline().appliedIndex() && own.size() <= effective.size(),
        NAME,
        "%s has %d entries at index %d",
        node,
        own.size(),
        node.timeline().appliedIndex());
    for (int at = (int) aboveIndex; at < own.size(); at++) {
      Violation.unless(
          own.get(at).equals(effective.get(at)), NAME, "%s has another entry %d", node, at + 1);
    }
  }

  private void checkGraph(SimulatedNode node) {
    Graphs.read(effective.subList(0, node.effective().size()))
        .forEach((user, followees) -> {
          List<String> read = Graphs.followees(node.timeline().community(), user);
          boolean same = read.equals(List.copyOf(followees.keySet()));
          Violation.unless(same, NAME, "%s: %s follows %s", node, user, read);
        });
  }

  /** A follower gets what has this index. */
  void onDelivered(SimulatedNode node, long index, Entry entry) {
    boolean right =
        index <= effective.size() && effective.get(Math.toIntExact(index - 1)).equals(entry);
    Violation.unless(right, NAME, "%s delivers as %d: %s", node, index, entry);
    seenIndex = Math.max(seenIndex, index);
  }

  long effects() {
    return effective.size();
  }
}
