package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.timelineservice.state.values.Change;

/** Each sentence of R11 to R13, and that all replicas come to the same state (R17). */
class StateMachineTest extends TimelineTest {

  private static final long F3 = 0xF3;

  private Result only(List<Entry> entries) {
    List<Result> results = apply(entries).results();
    assertThat(results).hasSize(1);
    return results.get(0);
  }

  private void register(long producerId, int host, long replaces, long current) {
    assertThat(only(Script.register(producerId, host, replaces)))
        .isEqualTo(new Result.Registered(current));
  }

  // R11: "That takes effect only if the replaced one is still the host's current one"

  @Test
  void registerTakesEffectOnlyIfItNamesTheHostsCurrentProducer() {
    register(F1, 1, 77, 0);
    assertThat(timeline.knows(F1)).isFalse();
    register(F1, 1, 0, F1);
    assertThat(timeline.nextSequence(F1)).isEqualTo(1);
    register(F2, 1, F1, F2);
    register(F3, 1, F1, F2);
    register(F3, 1, 0, F2);
    assertThat(List.of(timeline.knows(F1), timeline.knows(F2), timeline.knows(F3)))
        .containsExactly(false, true, false);
  }

  // R11: "registering the current one again changes nothing"

  @Test
  void registeringTheCurrentOneAgainChangesNothing() {
    registeredWithUsers("ann");
    AppliedSlot again = apply(Script.register(F1, 1, 0));
    assertThat(again.results()).containsExactly(new Result.Registered(F1));
    assertThat(again.changes()).isEmpty();
    assertThat(timeline.nextSequence(F1)).isEqualTo(2);
  }

  // R11: "The answer tells the last sequence that the fenced producer has used up"

  @Test
  void theLastSequenceOfAFencedProducerIsKept() {
    register(F1, 1, 0, F1);
    apply(Script.of(F1, 1).create("ann").create("ann").entries());
    assertThat(timeline.lastOfFenced(F1)).isEmpty();
    register(F2, 1, F1, F2);
    register(F3, 1, F2, F3);
    apply(Script.of(F1, 3).create("bob").entries());
    assertThat(timeline.lastOfFenced(F1)).hasValue(2);
    assertThat(timeline.lastOfFenced(F2)).hasValue(0);
  }

  // R11: "A fenced or unknown producer is refused for ever, never taken for a new one"

  @Test
  void unknownAndFencedProducersAreRefusedForEver() {
    AppliedSlot unknown = apply(Script.of(F1, 1).create("ann").entries());
    assertThat(unknown.results()).containsExactly(new Result.UnknownProducer());
    assertThat(unknown.count()).isZero();
    register(F1, 1, 0, F1);
    register(F2, 1, F1, F2);
    register(F1, 1, F2, F2);
    register(F1, 2, 0, 0);
    assertThat(only(Script.of(F1, 1).create("ann").entries()))
        .isEqualTo(new Result.UnknownProducer());
    assertThat(timeline.community().users().created()).isZero();
  }

  @Test
  void aProducerSpeaksForOneHostOnly() {
    register(F1, 1, 0, F1);
    register(F1, 2, 0, 0);
    register(F2, 1, 0, F1);
  }

  // R12: "A lower one returns the stored outcome"

  @Test
  void lowerSequenceReturnsTheStoredResultAndChangesNothing() {
    registeredWithUsers("ann", "ann");
    AppliedSlot again = apply(Script.of(F1, 1).create("ann", "ann").entries());
    assertThat(again.results())
        .containsExactly(
            new Result.Duplicate(Outcome.DONE), new Result.Duplicate(Outcome.USER_EXISTS));
    assertThat(again.changes()).isEmpty();
    assertThat(again.count()).isZero();
    assertThat(timeline.outcome(F1, 2)).isEqualTo(Outcome.USER_EXISTS);
    assertThatThrownBy(() -> timeline.outcome(F1, 3)).isInstanceOf(IllegalArgumentException.class);
  }

  // R12: "A higher one has no effect, and its producer sends again from last + 1"

  @Test
  void onlyTheNextSequenceOfEachProducerTakesEffect() {
    registeredWithUsers("ann");
    register(F2, 2, 0, F2);
    for (long sequence : new long[] {3, 0, -1, Long.MIN_VALUE, Long.MAX_VALUE}) {
      assertThat(only(Script.of(F1, sequence).post("ann", "early").entries()))
          .isEqualTo(new Result.SequenceGap(2));
    }
    assertThat(only(Script.of(F1, 2).post("ann", "right").entries()))
        .isEqualTo(new Result.Executed(Outcome.DONE, 2));
    assertThat(only(Script.of(F2, 1).create("bob").entries()))
        .isEqualTo(new Result.Executed(Outcome.DONE, 3));
  }

  @Test
  void keepsABoundedNumberOfOutcomesOtherThanDone() {
    registeredWithUsers("ann");
    int failures = Producers.OUTCOMES_MAX + 1;
    Command[] again =
        Collections.nCopies(failures, new Command.CreateUser("ann")).toArray(Command[]::new);
    AppliedSlot applied = expect(Outcome.USER_EXISTS, again);
    assertThat(applied.changes()).contains(new Change.OutcomeForgotten(F1, 2));
    assertThat(timeline.outcome(F1, 2)).isEqualTo(Outcome.DONE);
    assertThat(timeline.outcome(F1, 3)).isEqualTo(Outcome.USER_EXISTS);
    assertThat(timeline.outcome(F1, failures + 1)).isEqualTo(Outcome.USER_EXISTS);
  }

  // R13: "An entry's index is given when it takes effect: doubles and voids get none"

  @Test
  void indexesHaveNoGapsWhateverElseIsInTheBatch() {
    registeredWithUsers("ann");
    List<Entry> batch = new ArrayList<>();
    batch.addAll(Script.of(F1, 1).create("ann").entries());
    batch.addAll(Script.of(F1, 2).post("ann", "one").entries());
    batch.addAll(Script.of(F1, 9).post("ann", "void").entries());
    batch.addAll(Script.register(F2, 2, 0));
    batch.addAll(Script.of(F3, 1).create("refused").entries());
    batch.addAll(Script.of(F1, 3).follow("ann", "ann").create("bob").entries());
    AppliedSlot applied = apply(batch);
    assertThat(applied.firstIndex()).isEqualTo(2);
    assertThat(applied.count()).isEqualTo(2);
    assertThat(applied.lastIndex()).isEqualTo(3).isEqualTo(timeline.appliedIndex());
    assertThat(applied.ineffective()).containsExactly(0, 2, 3, 4, 5);
    assertThat(applied.keys()).containsExactly(new long[] {PostingKind.POSTS.key(0)}, new long[0]);
    assertThat(applied.changes()).contains(new Change.UserCreated(1, "bob", 3, 0));

    AppliedSlot empty = apply(List.of());
    assertThat(List.of(empty.firstIndex(), (long) empty.count(), empty.lastIndex()))
        .containsExactly(4L, 0L, 3L);
  }

  @Test
  void slotsAreAppliedInOrderOnly() {
    registeredWithUsers();
    assertThatThrownBy(() -> timeline.apply(2, List.of()))
        .hasMessage("slot 2 cannot be applied after slot 2");
    assertThatThrownBy(() -> timeline.apply(4, List.of())).hasMessageContaining("slot 4");
  }

  // All replicas decide alike

  @Test
  void hashTellsStatesApart() {
    registeredWithUsers("ann", "bob");
    StateMachine other = new StateMachine();
    other.apply(1, Script.register(F1, 1, 0));
    other.apply(2, Script.of(F1, 1).create("bob", "ann").entries());
    assertThat(other.stateHash()).isNotEqualTo(timeline.stateHash());
  }

  @Test
  void stateMadeAgainOfItsChangesIsTheSame() {
    RandomEntries random = new RandomEntries(new Random(8));
    StateModel stored = new StateModel();
    long digest = 0;
    for (int i = 0; i < 400; i++) {
      AppliedSlot applied = apply(random.batch(timeline));
      stored.write(applied.changes());
      digest = applied.digest();
    }
    StateMachine again =
        new StateMachine(
            timeline.appliedSlot(),
            timeline.appliedIndex(),
            timeline.posts(),
            digest,
            timeline.format());
    stored.state().forEach(again.restorer()::restore);
    assertThat(again.stateHash()).isEqualTo(timeline.stateHash());
    assertThat(Graphs.users(again.community())).isEqualTo(Graphs.users(timeline.community()));
    assertThat(Graphs.accounts(again.community())).isEqualTo(Graphs.accounts(timeline.community()));
    assertThat(Graphs.community(again.community()))
        .isEqualTo(Graphs.community(timeline.community()));
    for (String user : Graphs.users(timeline.community())) {
      assertThat(Graphs.followees(again.community(), user))
          .isEqualTo(Graphs.followees(timeline.community(), user));
    }
    List<Entry> next = random.batch(timeline);
    assertThat(again.apply(again.appliedSlot() + 1, next))
        .usingRecursiveComparison()
        .isEqualTo(apply(next));
  }

  // R17: what is compared, and all results, are the same for who copied the log without the texts

  @Test
  void logWithoutRemovedTextsMakesTheSameState() {
    StateMachine newcomer = new StateMachine();
    RandomEntries random = new RandomEntries(new Random(9));
    for (long slot = 1; slot <= 300; slot++) {
      List<Entry> entries = random.batch(timeline);
      AppliedSlot applied = apply(entries);
      byte[] left =
          EntryCodec.withoutTexts(EntryCodec.encode(entries), (at, author) -> at % 2 == 0);
      AppliedSlot copied = newcomer.apply(slot, EntryCodec.decode(left));
      assertThat(copied.results()).isEqualTo(applied.results());
      assertThat(copied.digest()).isEqualTo(applied.digest());
      assertThat(newcomer.stateHash()).isEqualTo(timeline.stateHash());
    }
    assertThat(timeline.removals().count()).isGreaterThan(20);
  }
}
