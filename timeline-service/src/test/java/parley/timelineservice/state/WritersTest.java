package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.PostCommands.PostKey;
import parley.timelineservice.state.core.Writers;
import parley.timelineservice.state.values.Change;

/** A post with a key takes effect at most once, and in its writer's order. */
class WritersTest extends TimelineTest {

  private static final long PEN = 0xA11CE;
  private static final long OTHER_PEN = 0xB0B;

  @BeforeEach
  void registerTwoFrontendsAndTwoUsers() {
    registeredWithUsers("ann", "bob");
    apply(Script.register(F2, 2, 0));
  }

  private static Command post(String author, long writer, long sequence) {
    return new Command.Post(author, "x", 0, 0, false, new PostKey(writer, sequence));
  }

  @Test
  void postsThatAreSentAgainThroughAnotherFrontendTakeEffectOnceAndInOrder() {
    expect(Outcome.DONE, post("ann", PEN, 1), post("ann", PEN, 2));
    expect(Outcome.ALREADY_POSTED, F2, false, post("ann", PEN, 1), post("ann", PEN, 2));
    expect(Outcome.DONE, F2, false, post("ann", PEN, 3));
    expect(Outcome.ALREADY_POSTED, post("ann", PEN, 3));
    assertThat(timeline.posts()).isEqualTo(3);
  }

  @Test
  void postWaitsForTheOneBeforeIt() {
    expect(Outcome.OUT_OF_SEQUENCE, post("ann", PEN, 2));
    expect(Outcome.DONE, post("ann", PEN, 1));
    for (long sequence : new long[] {3, 0, -1, Long.MIN_VALUE, Long.MAX_VALUE}) {
      expect(Outcome.OUT_OF_SEQUENCE, post("ann", PEN, sequence));
    }
    expect(Outcome.DONE, post("ann", PEN, 2));
  }

  @Test
  void writersAreCountedApartForEachAuthorAndRefusedPostsNotAtAll() {
    expect(Outcome.DONE, post("ann", PEN, 1), post("ann", OTHER_PEN, 1), post("bob", PEN, 1));
    expect(Outcome.INVALID_USER, post("cy", PEN, 1));
    expect(Outcome.DONE, new Command.CreateUser("cy"), post("cy", PEN, 1));
    expect(Outcome.DONE, post("ann", "same"), post("ann", "same"));
  }

  @Test
  void slotTellsStorageOfAWriterOnce() {
    AppliedSlot applied = expect(Outcome.DONE, post("ann", PEN, 1), post("ann", PEN, 2));
    assertThat(applied.changes())
        .filteredOn(Change.WriterAdvanced.class::isInstance)
        .containsExactly(new Change.WriterAdvanced(0, PEN, 2, 4));
  }

  @Test
  void writersWhoseLastPostIsOldestAreForgotten() {
    expect(Outcome.DONE, post("ann", PEN, 1), post("ann", OTHER_PEN, 1), post("ann", PEN, 2));
    Script many = Script.of(F1, timeline.nextSequence(F1));
    for (int i = 0; i < Writers.KEPT_MAX - 1; i++) {
      many.add(post("bob", 1 + i, 1));
    }
    assertThat(apply(many.entries()).changes())
        .filteredOn(change -> change instanceof Change.WriterForgotten)
        .containsExactly(new Change.WriterForgotten(0, OTHER_PEN, 4));
    expect(Outcome.OUT_OF_SEQUENCE, post("ann", OTHER_PEN, 2));
    expect(Outcome.ALREADY_POSTED, post("ann", PEN, 2));
  }

  @Test
  void whatIsMadeAgainOfStoredChangesForgetsTheSameWriters() {
    List<Change> state = new ArrayList<>(List.of(new Change.UserCreated(0, "ann", 1, 0)));
    for (int i = 0; i < Writers.KEPT_MAX; i++) {
      // The indexes decide the order, not the ids of the writers.
      state.add(new Change.WriterAdvanced(0, 1 + (i ^ 1), 1, 2L + i));
    }
    StateMachine again = new StateMachine(5, 2L + Writers.KEPT_MAX, 0, 0, 0);
    state.forEach(again.restorer()::restore);
    again.apply(6, Script.register(F1, 1, 0));
    AppliedSlot applied = again.apply(7, Script.of(F1, 1).add(post("ann", PEN, 1)).entries());
    assertThat(applied.changes()).contains(new Change.WriterForgotten(0, 2, 2));
  }
}
