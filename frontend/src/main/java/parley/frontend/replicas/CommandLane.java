package parley.frontend.replicas;

import com.google.common.collect.Iterables;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import parley.frontend.error.Requester;
import parley.frontend.timing.CallTimer;
import parley.frontend.timing.Wait;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Outcome;

/**
 * Keeps the commands of one stream or call in order until the producer takes them. Lanes take
 * turns. A post with references, such as a reply, waits until {@link PostReferences} has found
 * them. All later commands of its lane wait behind it. Owned by the loop.
 */
public final class CommandLane {
  private static final Verdict NOT_PROVEN = new Verdict.Decided(Outcome.NOT_PROVEN);

  private final CommandProducer producer;
  private final References references;
  private final Sender sender;
  private final OutcomeListener listener;

  /** Commands that the producer may take. */
  private final ArrayDeque<Command> ready = new ArrayDeque<>();

  /** Commands behind the ready ones: a post with references, and all that came after it. */
  private final ArrayDeque<Command> held = new ArrayDeque<>();

  /** The verdict that refuses the first held command; null if there is none. */
  private Verdict refusal;

  /** The number of commands that are ready, or sent and not answered. */
  private int unanswered;

  /** The first sequence of the newest submission with a command of this lane; 0 if none. */
  private long lastSubmission;

  /** How many commands the producer takes at once: 1, or all of a transaction. */
  private int atOnce = 1;

  private boolean isAbandoned;
  private boolean isPaused;

  private Requester owner = Requester.essential();

  /** The timer that waits for the unanswered commands. */
  private CallTimer committing = CallTimer.NONE;

  private LongConsumer sequences = sequence -> {};

  /** Says what the log learns about the caller behind a lane. */
  public interface Sender {

    /** Returns whether a command gets {@link Outcome#NOT_PROVEN} without being sent. */
    boolean isRefused(Command command);

    /** Returns the command with its sender's authority and conditions. */
    Entry entry(long producerId, long sequence, Command command);
  }

  /** Finds the users and posts that new posts refer to. */
  @FunctionalInterface
  public interface References {

    /**
     * Looks up the references. Answers on the loop, unless nobody waits any more.
     *
     * @param commands at most {@link PostReferences#POSTS_MAX}; commands other than posts and edits
     *     stay unchanged
     */
    void find(List<Command> commands, Requester requester, Consumer<Found> then);
  }

  /**
   * The answer to {@link References#find}.
   *
   * @param commands the first commands, completed with their references, ready to be sent
   * @param refusal the verdict on the command after these, if it must not be sent
   */
  public record Found(List<Command> commands, Optional<Verdict> refusal) {}

  CommandLane(
      CommandProducer producer, References references, Sender sender, OutcomeListener listener) {
    this.producer = producer;
    this.references = references;
    this.sender = sender;
    this.listener = listener;
  }

  /** Sets who fails if the listener throws, or if references cannot be read. Returns this lane. */
  public CommandLane ownedBy(Requester requester) {
    owner = requester;
    return this;
  }

  /** Sets who learns each command's sequence, in the lane's order and before it is sent. */
  public void onSequence(LongConsumer listener) {
    sequences = listener;
  }

  /** Returns the entry that a command of this lane would become. */
  public Entry entry(long producerId, long sequence, Command command) {
    return sender.entry(producerId, sequence, command);
  }

  /** Adds a command. This queue has no limit. The caller must limit how many commands it adds. */
  public void add(Command command) {
    add(command, true);
  }

  /** Adds the only commands of a new lane. They are sent side by side, or all are refused. */
  public void addTransaction(List<? extends Command> commands) {
    atOnce = commands.size();
    if (commands.stream().anyMatch(sender::isRefused)) {
      commands.forEach(command -> listener.onOutcome(command, NOT_PROVEN, 0));
    } else {
      commands.forEach(this::add);
    }
  }

  private void add(Command command, boolean isNew) {
    if (sender.isRefused(command)) {
      listener.onOutcome(command, NOT_PROVEN, 0);
      return;
    }
    producer.onTaken(isNew && command instanceof Command.Post);
    if (!isPaused && held.isEmpty() && !PostReferences.areIn(command)) {
      makeReady(command);
      return;
    }
    held.add(command);
    if (!isPaused && held.size() == 1) {
      findReferences();
    }
  }

  /** Makes a new lane hold its commands until {@link #resume}. */
  public void pause() {
    isPaused = true;
  }

  /** Changes the commands that have waited, and sends them. */
  public void resume(UnaryOperator<Command> change) {
    List<Command> waited = held.stream().map(change).toList();
    withdraw();
    isPaused = false;
    waited.forEach(command -> add(command, false));
  }

  /**
   * Takes back the commands without a sequence. The others will be committed.
   *
   * @return how many commands were taken back; their listener learns nothing of them
   */
  public int withdraw() {
    int withdrawn = ready.size() + held.size();
    addUnanswered(-ready.size());
    ready.clear();
    held.clear();
    refusal = null;
    producer.onWithdrawn(this, withdrawn);
    return withdrawn;
  }

  /**
   * Does what {@link #withdraw} does, and has the producer resend placeholders instead of the
   * commands in this lane's last submission (R12). The listener gets the outcome of whichever copy
   * the log applies first. A placeholder's outcome is a failure.
   */
  public int abandon() {
    isAbandoned = true;
    return withdraw();
  }

  /**
   * Returns whether the submission that begins at this sequence needs placeholders. Earlier
   * submissions stay whole: a replica may hold the last one, which must not take effect without
   * them.
   */
  boolean hasAbandoned(long firstSequence) {
    return isAbandoned && firstSequence == lastSubmission;
  }

  private void addUnanswered(int commands) {
    if (unanswered == 0 && commands > 0) {
      committing = owner.timer();
      committing.begin(Wait.COMMIT);
    } else if (unanswered > 0 && unanswered + commands == 0) {
      committing.end(Wait.COMMIT);
    }
    unanswered += commands;
  }

  private void makeReady(Command command) {
    addUnanswered(1);
    ready.add(command);
    if (ready.size() == atOnce) {
      producer.onReady(this);
    }
  }

  private void findReferences() {
    // The lookup may outlast the owner, because the posts of a broken stream are still committed.
    references.find(
        held.stream().limit(PostReferences.POSTS_MAX).toList(),
        Requester.of(() -> !held.isEmpty(), this::onLookupFailed, owner.timer()),
        found -> {
          for (Command command : found.commands()) {
            held.poll();
            makeReady(command);
          }
          refusal = found.refusal().orElse(null);
          // Its mentions can let a transaction outgrow a submission.
          if (atOnce > 1 && producer.excessBytes(peek(-1, Long.MIN_VALUE)) > 0) {
            refusal = new Verdict.Decided(Outcome.TOO_MANY);
          }
          if (refusal == null && !held.isEmpty()) {
            findReferences();
          }
          maybeRefuse();
        });
  }

  /** Refuses the post that has waited, so that the listener releases its memory. */
  private void onLookupFailed(Status why) {
    owner.abort(why);
    if (!held.isEmpty()) {
      refusal = NOT_PROVEN;
      maybeRefuse();
    }
  }

  /**
   * Refuses the first held command after all earlier commands are answered. The listener must learn
   * of outcomes in order.
   */
  private void maybeRefuse() {
    if (refusal != null && atOnce > 1) {
      Verdict why = refusal;
      List<Command> all = Stream.concat(ready.stream(), held.stream()).toList();
      withdraw();
      all.forEach(command -> owner.guard(() -> listener.onOutcome(command, why, 0)));
    }
    if (refusal == null || unanswered > 0) {
      return;
    }
    Verdict why = refusal;
    refusal = null;
    Command refused = held.poll();
    producer.onRefused();
    if (!held.isEmpty()) {
      findReferences();
    }
    owner.guard(() -> listener.onOutcome(refused, why, 0));
  }

  /** Passes an outcome on to the listener: see {@link OutcomeListener#onOutcome}. */
  void onOutcome(Command command, Outcome outcome, long index) {
    addUnanswered(-1);
    owner.guard(() -> listener.onOutcome(command, new Verdict.Decided(outcome), index));
    maybeRefuse();
  }

  /** Returns whether the producer can take no command now. */
  boolean isEmpty() {
    return ready.isEmpty();
  }

  /** Returns the entries for the next command or transaction, which stays in the lane. */
  List<Entry> peek(long producerId, long sequence) {
    List<Entry> entries = new ArrayList<>(atOnce);
    for (Command command : Iterables.limit(ready, atOnce)) {
      entries.add(entry(producerId, sequence + entries.size(), command));
    }
    return entries;
  }

  /** Removes the next command, for the submission that begins at {@code firstSequence}. */
  Command poll(long firstSequence, long sequence) {
    lastSubmission = firstSequence;
    sequences.accept(sequence);
    return ready.poll();
  }
}
