package parley.frontend.replicas;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.Precondition;

/**
 * Brings every command to the primary exactly once and in order, although streams break and
 * primaries change (R11, R12).
 *
 * <p>Commands wait in lanes. Lanes take turns, one command each, to fill a submission, so a
 * flooding lane cannot delay the others. A command gets its sequence when it enters a submission.
 * The producer keeps each submission, as encoded, until all its outcomes have arrived. It sends the
 * same bytes again on a new stream, or when the primary refuses them, except for {@linkplain
 * CommandLane#abandon abandoned} commands.
 *
 * <p>After a refusal, it sends nothing until the fate of all outstanding submissions is known.
 * Example ({@code CommandProducerTest}):
 *
 * <ol>
 *   <li>Commands 1, 2 and 3 are outstanding, in a submission each. The primary answers the first
 *       one with "resend from 1".
 *   <li>The producer waits. Commands 2 and 3 are behind a gap, so their refusals must be under way.
 *   <li>Both refusals arrive. After a pause, the producer sends 1, 2 and 3 again, in this order.
 * </ol>
 *
 * If it sent them again in step 2, it would take the late refusals for answers to the new copies.
 *
 * <p>{@code answered < sequence of each unanswered command < nextSequence}, without gaps. At most
 * {@link #FLIGHT_COMMANDS} commands are unanswered, because replicas remember the outcomes of the
 * newest 4,096 only. Owned by the loop.
 */
public final class CommandProducer {
  static final int SUBMISSION_COMMANDS = 512;
  static final int FLIGHT_COMMANDS = 3_000;
  static final int FLIGHT_SUBMISSIONS = 4;

  private static final Logger LOG = LoggerFactory.getLogger(CommandProducer.class);
  private static final int FIRST_PAUSE_MS = 5;
  private static final int LONGEST_PAUSE_MS = 200;

  private final long producerId;
  private final int submissionBytesMax;

  private final Delay delay;
  private final LongConsumer onIssued;
  private final ArrayDeque<CommandLane> lanes = new ArrayDeque<>();
  private final ArrayDeque<Submission> unanswered = new ArrayDeque<>();

  /**
   * The first sequences of the submissions that the present stream has taken, and that the primary
   * has neither answered nor refused.
   */
  private final Set<Long> outstanding = new HashSet<>();

  /** The stream to the primary; null if there is none. */
  private SubmitStream stream;

  private long answered;
  private long nextSequence = 1;
  private int inFlight;

  /** The number of commands without a sequence, in all lanes. */
  private long waiting;

  private long postsTaken;

  /** After a refusal: the fate of some outstanding submissions is still unknown. */
  private boolean draining;

  /** After draining: a pause, so that a primary that refuses everything is not flooded. */
  private boolean pausing;

  private int pauseMs = FIRST_PAUSE_MS;

  /** Runs a task on the loop after some milliseconds. */
  public interface Delay {
    void after(long delayMs, Runnable task);
  }

  /**
   * @param producerId the id of this frontend process
   * @param submissionBytesMax the limit for an encoded submission; one command always fits
   * @param onIssued takes the last sequence of each new submission, before that is sent
   */
  public CommandProducer(
      long producerId, int submissionBytesMax, Delay delay, LongConsumer onIssued) {
    this.producerId = producerId;
    this.submissionBytesMax = submissionBytesMax;

    this.delay = delay;
    this.onIssued = onIssued;
  }

  /**
   * Creates a lane, whose commands keep their order.
   *
   * @param references finds the users and posts that posts refer to
   */
  public CommandLane commands(
      CommandLane.References references, CommandLane.Sender sender, OutcomeListener listener) {
    return new CommandLane(this, references, sender, listener);
  }

  /** Returns by how many bytes these commands would exceed one submission; 0 if they fit. */
  public int excessBytes(Deed deed, GroupRef group, List<? extends Command> commands) {
    return excessBytes(
        Lists.transform(
            commands,
            it -> new Entry(-1, Long.MAX_VALUE, true, deed, group, Precondition.LARGEST, it)));
  }

  int excessBytes(List<Entry> entries) {
    return Math.max(0, EntryCodec.encode(entries).length - submissionBytesMax);
  }

  /** Returns how many commands were taken and are not answered. */
  public long underWay() {
    return nextSequence - 1 - answered + waiting;
  }

  /** Returns how many posts were taken since the start. */
  public long postsTaken() {
    return postsTaken;
  }

  /**
   * Sends as much as the stream and the limits allow. The loop calls it at the end of each turn.
   */
  public void flush() {
    if (stream == null || draining || pausing) {
      return;
    }
    for (Submission submission : unanswered) {
      if (!outstanding.contains(submission.firstSequence()) && !send(submission)) {
        return;
      }
    }
    while (!lanes.isEmpty()
        && unanswered.size() < FLIGHT_SUBMISSIONS
        && inFlight + SUBMISSION_COMMANDS <= FLIGHT_COMMANDS
        && stream.isReady()) {
      Submission submission = nextSubmission();
      nextSequence += submission.count();
      inFlight += submission.count();
      unanswered.add(submission);
      onIssued.accept(submission.lastSequence());
      if (!send(submission)) {
        return;
      }
    }
  }

  /** Takes one command or transaction from each lane in turn, and at least one in total. */
  private Submission nextSubmission() {
    ByteString.Output entries = ByteString.newOutput(1_024);
    List<Command> commands = new ArrayList<>();
    List<CommandLane> senders = new ArrayList<>();
    while (!lanes.isEmpty() && commands.size() < SUBMISSION_COMMANDS) {
      CommandLane lane = lanes.peek();
      List<Entry> next = lane.peek(producerId, nextSequence + commands.size());
      byte[] encoded = EntryCodec.encode(next);
      if (!commands.isEmpty()
          && (entries.size() + encoded.length > submissionBytesMax
              || commands.size() + next.size() > SUBMISSION_COMMANDS)) {
        break;
      }
      entries.write(encoded, 0, encoded.length);
      for (Entry entry : next) {
        senders.add(lane);
        commands.add(lane.poll(nextSequence, entry.sequence()));
      }
      lanes.poll();
      if (!lane.isEmpty()) {
        lanes.add(lane);
      }
    }
    waiting -= commands.size();
    return new Submission(nextSequence, entries.toByteString(), commands, senders);
  }

  void onTaken(boolean isNewPost) {
    postsTaken += isNewPost ? 1 : 0;
    waiting++;
  }

  /** Adds a lane that has a command again. */
  void onReady(CommandLane lane) {
    lanes.add(lane);
  }

  void onWithdrawn(CommandLane lane, int commands) {
    lanes.remove(lane);
    waiting -= commands;
  }

  void onRefused() {
    waiting--;
  }

  /** Takes a stream on which this frontend is registered, and sends everything unanswered again. */
  void onPrimaryConnected(SubmitStream opened) {
    stream = opened;
    draining = false;
    outstanding.clear();
  }

  void onPrimaryLost() {
    stream = null;
  }

  /**
   * Takes the outcomes of consecutive commands. Skips outcomes that have arrived before.
   *
   * @param firstIndex the index of the first successful command, which the others follow; 0 if no
   *     replica remembers it
   * @param timeMs the time that the primary gave these commands
   * @return the contradiction between this answer and the commands that were sent, if there is one
   */
  Optional<String> onResults(
      long firstSequence, List<Outcome> outcomes, long firstIndex, long timeMs) {
    long next = firstIndex;
    for (int i = 0; i < outcomes.size(); i++) {
      long sequence = firstSequence + i;
      long index = firstIndex > 0 && outcomes.get(i) == Outcome.DONE ? next++ : 0;
      if (sequence <= answered) {
        continue;
      }
      Submission submission = unanswered.peek();
      if (sequence != answered + 1 || submission == null) {
        return Optional.of(
            "it answered command %d, but the answer to %d is next"
                .formatted(sequence, answered + 1));
      }
      answered = sequence;
      if (sequence == submission.lastSequence()) {
        unanswered.poll();
        outstanding.remove(submission.firstSequence());
        inFlight -= submission.count();
      }
      submission.onOutcome(sequence, outcomes.get(i), index, timeMs);
    }
    pauseMs = FIRST_PAUSE_MS;
    maybeEndDraining();
    return Optional.empty();
  }

  /**
   * Sends all commands from a sequence on again, because a submission left a gap (R12).
   *
   * @return the contradiction between this answer and the commands that were sent, if there is one
   */
  Optional<String> onResend(long firstSequence, long fromSequence) {
    LOG.debug("commands from {} on had no effect, {} is next", firstSequence, fromSequence);
    if (fromSequence <= answered || fromSequence > nextSequence) {
      return Optional.of(
          "it wants command %d next, but %d to %d are unanswered"
              .formatted(fromSequence, answered + 1, nextSequence - 1));
    }
    outstanding.remove(firstSequence);
    draining = true;
    maybeEndDraining();
    return Optional.empty();
  }

  private boolean send(Submission submission) {
    if (!stream.isReady()) {
      return false;
    }
    outstanding.add(submission.firstSequence());
    stream.submit(submission.withPlaceholders(producerId));
    return true;
  }

  private void maybeEndDraining() {
    if (draining && outstanding.isEmpty()) {
      draining = false;
      pausing = true;
      delay.after(pauseMs, () -> pausing = false);
      pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
    }
  }
}
