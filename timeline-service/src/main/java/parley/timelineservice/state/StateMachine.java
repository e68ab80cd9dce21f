package parley.timelineservice.state;

import java.util.List;
import java.util.OptionalLong;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Hash64;
import parley.log.Outcome;
import parley.log.PostingKeys;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.community.Expectations;
import parley.timelineservice.state.community.FreedPlaces;
import parley.timelineservice.state.community.Permissions;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.core.StateSink;
import parley.timelineservice.state.groups.GroupAccess;
import parley.timelineservice.state.values.Change;

/**
 * The replicated state machine. It turns committed slots, in order, into users, follows and indexes
 * in the timeline (R11–R13). It looks at nothing but the slots. So all replicas with the same
 * applied slots are in the same state. Every entry has a result.
 *
 * <p>The replica's loop owns it. It never does input or output.
 *
 * <p>Invariants: {@code appliedSlot} and {@code appliedIndex} only grow; indexes have no gaps; an
 * entry has an index if and only if it took effect.
 */
public final class StateMachine {

  private final StateChecksum checksum = new StateChecksum();
  private final Producers producers = new Producers(checksum);
  private final Community community;
  private final Permissions permissions;
  private final Dispatch dispatch;
  private final GroupAccess groupAccess;
  private final Expectations expectations;
  private final FreedPlaces freedPlaces;
  private final ChangeApplier applier;
  private long appliedSlot;
  private long appliedIndex;

  /** A running hash of all commands that took effect. */
  private long digest;

  /** The newest format that the log may hold (R18). Every host knows it. It only grows. */
  private int format;

  /** Creates the state before slot 1. */
  public StateMachine() {
    this(0, 0, 0, 0, 0);
  }

  /**
   * Creates a state from storage, which {@link #restorer} completes.
   *
   * @param digest the {@link AppliedSlot#digest} of the applied slot
   * @param format the format of the log after that slot
   */
  public StateMachine(long appliedSlot, long appliedIndex, long posts, long digest, int format) {
    this.appliedSlot = appliedSlot;
    this.appliedIndex = appliedIndex;
    this.digest = digest;
    this.format = format;
    community = Community.create(checksum, posts);
    permissions =
        new Permissions(
            community.users(), community.standings(), community.settings(), community.accounts());
    dispatch = new Dispatch(community);
    groupAccess = community.groupAccess();
    expectations = new Expectations(community);
    freedPlaces =
        new FreedPlaces(
            community.users(), community.records(), community.groups(), community.sheets());
    applier = new ChangeApplier(community, producers);
  }

  /** Returns the sink that takes the stored state, before any slot is applied. */
  public StateSink restorer() {
    return applier;
  }

  /** Must follow the last {@link StateSink#restoreFollows}. One further thread may call both. */
  public void finishFollows() {
    community.follows().indexRestored();
  }

  /** Must follow the last {@link StateSink#restoreAccountCommand}. */
  public void finishAccounts() {
    community.accounts().indexRestored();
  }

  /**
   * Counts posts of a user, after all removals are restored. Any thread may call this while the
   * loop applies slots.
   */
  public void restorePosts(int author, int count) {
    community.posts().add(author, count);
  }

  /**
   * Applies the next slot.
   *
   * @param slot {@code appliedSlot() + 1}
   * @throws IllegalArgumentException if it is another slot's turn
   * @throws ApplyFailure after a bug; this state is then of no further use
   */
  public AppliedSlot apply(long slot, List<Entry> entries) {
    if (slot != appliedSlot + 1) {
      throw new IllegalArgumentException(
          "slot " + slot + " cannot be applied after slot " + appliedSlot);
    }
    SlotInProgress progress = new SlotInProgress(slot, appliedIndex + 1, entries);
    for (Entry entry : entries) {
      try {
        apply(entry, progress);
      } catch (RuntimeException e) {
        throw ApplyFailure.of(slot, List.of(entry), e);
      }
    }
    producers.settle(progress);
    community.posts().writers().settle(progress::changed);
    community.posts().reactions().settle(progress::changed);
    appliedSlot = slot;
    appliedIndex = progress.nextIndex() - 1;
    return progress.finished(posts(), digest, format, stateHash());
  }

  private void apply(Entry entry, SlotInProgress slot) {
    switch (entry.command().commandCase()) {
      case REGISTER -> register(entry.producerId(), (Command.Register) entry.command(), slot);
      case RAISE_FORMAT -> {
        format = Math.max(format, ((Command.RaiseFormat) entry.command()).format());
        slot.ineffective(new Result.FormatRaised());
      }
      default -> applyInSequence(entry, slot);
    }
  }

  private void register(long producerId, Command.Register register, SlotInProgress slot) {
    producers.register(producerId, register, slot);
    slot.ineffective(new Result.Registered(producers.current(register.host())));
  }

  private void applyInSequence(Entry entry, SlotInProgress slot) {
    long producerId = entry.producerId();
    if (!producers.knows(producerId)) {
      slot.ineffective(new Result.UnknownProducer());
      return;
    }
    // Why an entry must carry exactly the next sequence (R12, trace 01). Producer P has commands 1
    // to 5 in flight.
    //   1. Primary A puts P:1-3 into slot 3 and P:4-5 into slot 4. It is cut off before any other
    //      replica has them.
    //   2. B becomes primary, commits another producer's command in slot 3, and crashes.
    //   3. A becomes primary again. Slot 3 is taken, but A still holds P:4-5 in slot 4. It must
    //      re-propose them (R4).
    //   4. Slot 4 is applied. P's next sequence is 1, so 4 and 5 have no effect.
    //   5. P sends all five again. They commit in slots 5 and 6, and take effect once and in order.
    // Had 4 and 5 taken effect in step 4, commands 1 to 3 would look like duplicates in step 5 and
    // be lost.
    long last = producers.lastSequence(producerId);
    long sequence = entry.sequence();
    if (sequence == last + 1) {
      take(entry, slot);
    } else if (sequence >= 1 && sequence <= last) {
      slot.ineffective(new Result.Duplicate(producers.outcome(producerId, sequence)));
    } else {
      slot.ineffective(new Result.SequenceGap(last + 1));
    }
  }

  /** Executes a producer's next command. Every command takes this one path. */
  private void take(Entry entry, SlotInProgress slot) {
    long index = slot.nextIndex();
    Rule rule = ruleFor(entry, index);
    Outcome outcome =
        Transactions.sizeOf(entry) == 0
            ? judge(entry, rule)
            : slot.outcomeInTransaction(one -> judge(one, ruleFor(one, index)));
    producers.take(entry.producerId(), outcome, slot);
    if (outcome != Outcome.DONE) {
      slot.ineffective(new Result.Executed(outcome, 0));
      return;
    }
    // Each change also updates the checksum.
    for (Change change : freedPlaces.with(entry, rule.changes().get())) {
      change.passTo(applier);
      slot.changed(change);
    }
    rule.tally().run();
    digest = digestAfter(digest, entry);
    slot.effective(PostingKeys.of(index, entry, community.users()::idEver));
  }

  private Rule ruleFor(Entry entry, long index) {
    return dispatch.ruleFor(new Context(entry, format, index, appliedIndex));
  }

  private Outcome judge(Entry entry, Rule rule) {
    if (!permissions.allow(entry, rule.senders())) {
      return Outcome.NOT_PROVEN;
    }
    Outcome outcome = rule.outcome().get();
    if (outcome == Outcome.DONE && rule.checksGroup()) {
      outcome = groupAccess.judge(entry, format);
    }
    // This comes last, so that it tells nothing to a sender without the right.
    return outcome == Outcome.DONE && !expectations.areMet(entry)
        ? Outcome.OUT_OF_SEQUENCE
        : outcome;
  }

  /** Returns the running hash after one more entry has taken effect. */
  public static long digestAfter(long digest, Entry entry) {
    return Hash64.mix(digest ^ EntryHash.hashOf(entry));
  }

  /** Returns the last applied slot; 0 if none. */
  public long appliedSlot() {
    return appliedSlot;
  }

  /** Returns the index of the last command that took effect; 0 if none. */
  public long appliedIndex() {
    return appliedIndex;
  }

  /** Returns the format of the log (R18). */
  public int format() {
    return format;
  }

  /** Returns the removed texts and users. Any thread may read them. */
  public Removals removals() {
    return community.removals();
  }

  /** Returns how many public posts took effect, including removed ones. */
  public long posts() {
    return community.posts().published();
  }

  /** Returns the memory of all domains. Any thread may read it. */
  public Community community() {
    return community;
  }

  /** Returns whether the producer is the current one of its host. Any other is refused (R11). */
  public boolean knows(long producerId) {
    return producers.knows(producerId);
  }

  /**
   * Returns the only sequence with which the producer's next command takes effect (R12).
   *
   * @param producerId a current producer
   */
  public long nextSequence(long producerId) {
    return producers.lastSequence(producerId) + 1;
  }

  /** Returns the last sequence that a fenced producer has used up; empty for any other (R11). */
  public OptionalLong lastOfFenced(long producerId) {
    return producers.lastOfFenced(producerId);
  }

  /**
   * Returns the outcome of an executed command. An outcome other than DONE becomes DONE after 4,096
   * newer ones, since only those are kept.
   *
   * @param producerId a current producer
   * @param sequence at least 1 and below {@code nextSequence(producerId)}
   */
  public Outcome outcome(long producerId, long sequence) {
    if (sequence < 1 || sequence > producers.lastSequence(producerId)) {
      throw new IllegalArgumentException(
          "sequence "
              + sequence
              + " of a producer whose last is "
              + producers.lastSequence(producerId));
    }
    return producers.outcome(producerId, sequence);
  }

  /**
   * Returns a hash that is equal on replicas in the same state. It finds faults, but does not
   * protect against forgery.
   */
  public long stateHash() {
    long hash = Hash64.mix(appliedSlot);
    hash = Hash64.mix(hash ^ appliedIndex);
    hash = Hash64.mix(hash ^ posts());
    hash = Hash64.mix(hash ^ digest);
    hash = Hash64.mix(hash ^ format);
    return Hash64.mix(hash ^ checksum.value());
  }

  /**
   * Returns a sink that adds the stored state only to the {@link #stateHash}, and so needs no
   * memory. This state machine is of no other use afterwards. For one thread.
   */
  public StateSink hashOnly() {
    return checksum;
  }
}
