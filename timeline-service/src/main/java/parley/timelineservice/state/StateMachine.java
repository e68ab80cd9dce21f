package parley.timelineservice.state;

import java.util.List;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.Hash64;
import parley.log.Outcome;
import parley.log.PostingKeys;
import parley.timelineservice.state.sheets.SheetChanges;
import parley.timelineservice.state.sheets.SheetRules;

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
public final class StateMachine implements StateSink {

  private final StateChecksum checksum = new StateChecksum();
  private final Removals removals = new Removals(checksum);
  private final SocialGraph graph = new SocialGraph(checksum, removals);
  private final Producers producers = new Producers(checksum);
  private final Writers writers = Writers.ofPosts(checksum);
  private final Writers reactions = Writers.ofReactions(checksum);
  private final RecentEdits edits = new RecentEdits();
  private final Permissions permissions = new Permissions(graph);
  private final SheetChanges sheets = new SheetChanges(graph);
  private final ChangeMaker maker = new ChangeMaker();
  private long appliedSlot;
  private long appliedIndex;
  private long posts;

  /** A running hash of all commands that took effect. */
  private long digest;

  /** The newest format that the log may hold (R18). Every host knows it. It only grows. */
  private int format;

  /** Creates the state before slot 1. */
  public StateMachine() {}

  /**
   * Creates a state from storage, which {@link #restore} completes.
   *
   * @param digest the {@link AppliedSlot#digest} of the applied slot
   * @param format the format of the log after that slot
   */
  public StateMachine(long appliedSlot, long appliedIndex, long posts, long digest, int format) {
    this.appliedSlot = appliedSlot;
    this.appliedIndex = appliedIndex;
    this.posts = posts;
    this.digest = digest;
    this.format = format;
  }

  @Override
  public void restore(Change stored) {
    if (stored instanceof Change.UserCreated user) {
      graph.restore(user);
    } else {
      stored.passTo(maker);
    }
  }

  @Override
  public void restoreAccount(int user, PackedAccount.Header account) {
    graph.unguardedAccounts().restore(user, account);
  }

  @Override
  public void restoreAccountCommand(long index, int position, byte[] batch, int from, int to) {
    graph.unguardedAccounts().restoreCommand(index, position, batch, from, to);
  }

  @Override
  public void restoreFollows(int follower, byte[] packed) {
    graph.unguardedFollows().restore(follower, packed);
  }

  @Override
  public void restoreMutes(int user, Mutes mutes) {
    graph.restore(user, mutes);
  }

  @Override
  public void restoreEdit(long post, long editIndex) {
    edits.add(post, editIndex);
  }

  /** Must follow the last {@link #restoreFollows}. One further thread may call both. */
  public void finishFollows() {
    graph.unguardedFollows().indexRestored();
  }

  /** Must follow the last {@link #restoreAccountCommand}. */
  public void finishAccounts() {
    graph.unguardedAccounts().indexRestored();
  }

  /**
   * Counts posts of a user, after all removals are restored. Any thread may call this while the
   * loop applies slots.
   */
  public void restorePosts(int author, int count) {
    graph.addPosts(author, count);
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
    SlotInProgress progress = new SlotInProgress(slot, appliedIndex + 1, entries.size());
    for (Entry entry : entries) {
      try {
        apply(entry, progress);
      } catch (RuntimeException e) {
        throw ApplyFailure.of(slot, List.of(entry), e);
      }
    }
    producers.settle(progress);
    writers.settle(progress);
    reactions.settle(progress);
    appliedSlot = slot;
    appliedIndex = progress.nextIndex() - 1;
    return progress.finished(posts, digest, format, stateHash());
  }

  private void apply(Entry entry, SlotInProgress slot) {
    long producerId = entry.producerId();
    if (entry.command() instanceof Command.Register register) {
      producers.register(producerId, register, slot);
      slot.ineffective(new Result.Registered(producers.current(register.host())));
      return;
    }
    if (entry.command() instanceof Command.RaiseFormat raise) {
      format = Math.max(format, raise.format());
      slot.ineffective(new Result.FormatRaised());
      return;
    }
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

  private void take(Entry entry, SlotInProgress slot) {
    Command command = entry.command();
    Outcome outcome =
        permissions.allow(entry, format)
            ? new CommandOutcomes(
                    graph, removals, writers, reactions, edits, appliedIndex, format, entry)
                .judge()
            : Outcome.NOT_PROVEN;
    producers.take(entry.producerId(), outcome, slot);
    if (outcome != Outcome.DONE) {
      slot.ineffective(new Result.Executed(outcome, 0));
      return;
    }
    if (command instanceof Command.Post post) {
      takePost(post.author(), entry.group(), post.key(), slot);
    } else if (command instanceof Command.RemovedPost post) {
      takePost(post.author(), entry.group(), post.key(), slot);
    } else {
      List<Change> changes =
          command.passTo(new CommandChanges(graph, format, slot.nextIndex(), entry));
      make(sheets.freedBy(entry, changes), slot);
      make(changes, slot);
      if (command instanceof Command.RemovePost remove && entry.group().isNone()) {
        graph.addPosts(graph.id(remove.author()), -1);
      } else if (command instanceof Command.Once once && once.takesKey()) {
        reactions.take(graph.id(once.user()), once.key(), slot.nextIndex());
      } else if (command instanceof Command.SheetStep step
          && step.kind() == Command.SheetStep.Kind.CLOSE) {
        reactions.take(
            graph.id(step.author()), SheetRules.closingKey(step.index()), slot.nextIndex());
      } else if (command instanceof Command.TalkMessage message && message.key().writer() != 0) {
        writers.take(graph.id(message.author()), message.key(), slot.nextIndex());
      }
    }
    digest = digestAfter(digest, entry);
    slot.effective(PostingKeys.of(slot.nextIndex(), entry, graph::idEver));
  }

  /** Returns the running hash after one more entry has taken effect. */
  public static long digestAfter(long digest, Entry entry) {
    return Hash64.mix(digest ^ EntryHash.hashOf(entry));
  }

  private void takePost(String author, GroupRef group, Command.PostKey key, SlotInProgress slot) {
    int id = graph.id(author);
    if (group.isNone()) {
      posts++;
      graph.addPosts(id, 1);
    }
    if (key.scheduled() != 0) {
      make(CommandChanges.erased(key.scheduled()), slot);
    } else if (key.writer() != 0) {
      writers.take(id, key, slot.nextIndex());
    }
  }

  private void make(List<Change> changes, SlotInProgress slot) {
    for (Change change : changes) {
      change.passTo(maker);
      slot.changed(change);
    }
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
    return removals;
  }

  /** Returns how many public posts took effect, including removed ones. */
  public long posts() {
    return posts;
  }

  /** Returns users, accounts and follows. Any thread may read them. */
  public SocialGraph graph() {
    return graph;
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
    hash = Hash64.mix(hash ^ posts);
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

  /** Makes each kind of change in the part of the state that it belongs to. */
  private final class ChangeMaker implements Change.Handler<RuntimeException> {
    @Override
    public void on(Change.UserCreated user) {
      graph.make(user);
    }

    @Override
    public void on(Change.AccountStands account) {
      graph.make(account);
    }

    @Override
    public void on(Change.Followed follow) {
      graph.make(follow);
    }

    @Override
    public void on(Change.Unfollowed end) {
      graph.make(end);
    }

    @Override
    public void on(Change.Muted mute) {
      graph.make(mute);
    }

    @Override
    public void on(Change.Unmuted end) {
      graph.make(end);
    }

    @Override
    public void on(Change.CameIntoForce came) {
      graph.make(came);
    }

    @Override
    public void on(Change.ForceEnded ended) {
      graph.make(ended);
    }

    @Override
    public void on(Change.SeatStands seat) {
      graph.talks().make(seat);
    }

    @Override
    public void on(Change.SeatEnded seat) {
      graph.talks().make(seat);
    }

    @Override
    public void on(Change.GroupCreated group) {
      graph.make(group);
    }

    @Override
    public void on(Change.MembershipSet membership) {
      graph.groups().make(membership);
    }

    @Override
    public void on(Change.PostEdited edited) {
      edits.add(edited.edit().index(), edited.index());
    }

    @Override
    public void on(Change.TextRemoved text) {
      removals.make(text);
    }

    @Override
    public void on(Change.SignUpPartReplaced replaced) {
      // The account has changed already, and only storage has the old texts.
    }

    @Override
    public void on(Change.PicturesHidden pictures) {
      // Only storage keeps pictures.
    }

    @Override
    public void on(Change.UserRemoved user) {
      removals.make(user);
      graph.make(user);
    }

    @Override
    public void on(Change.ProducerAdvanced producer) {
      producers.make(producer);
    }

    @Override
    public void on(Change.ProducerFenced producer) {
      producers.make(producer);
    }

    @Override
    public void on(Change.OutcomeKept outcome) {
      producers.make(outcome);
    }

    @Override
    public void on(Change.OutcomeForgotten outcome) {
      producers.make(outcome);
    }

    @Override
    public void on(Change.WriterAdvanced writer) {
      writers.make(writer);
    }

    @Override
    public void on(Change.WriterForgotten writer) {
      // Writers forget by themselves, and tell storage.
    }

    @Override
    public void on(Change.ReactionBegun reaction) {
      reactions.make(
          new Change.WriterAdvanced(reaction.user(), reaction.key(), 1, reaction.index()));
    }

    @Override
    public void on(Change.ReactionForgotten reaction) {
      // As with writers.
    }
  }
}
