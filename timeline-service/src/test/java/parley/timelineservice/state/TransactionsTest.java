package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.INVALID_USER;
import static parley.log.Outcome.OUT_OF_SEQUENCE;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Precondition;
import parley.log.RecordKind;
import parley.proto.store.Expected;

/** Ann changes two posts and a record, together or not at all. */
class TransactionsTest {
  private static final long PRODUCER = 7;
  private static final long FIRST = 2;
  private static final long SECOND = 3;

  private final StateMachine state = new StateMachine();
  private long sequence;

  @BeforeEach
  void post() {
    state.apply(
        1,
        List.of(
            new Entry(PRODUCER, 0, new Command.Register(1, 0)),
            new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FORMAT))));
    alone(new Command.CreateUser("ann", Command.Profile.EMPTY, "hash", 1));
    alone(new Command.Post("ann", "Monday", 0, 0, false));
    alone(new Command.Post("ann", "Tuesday", 0, 0, false));
  }

  private List<Entry> entries(int size, Command... commands) {
    Expected expected =
        size == 0 ? Precondition.ANY_STATE : Expected.newBuilder().setTogether(size).build();
    Precondition together = new Precondition(0, Precondition.ANY_DEFAULTS, expected);
    List<Entry> entries = new ArrayList<>();
    for (Command command : commands) {
      entries.add(
          new Entry(PRODUCER, ++sequence, true, Deed.NONE, GroupRef.NONE, together, command));
    }
    return entries;
  }

  private List<Result> apply(List<Entry> entries) {
    return state.apply(state.appliedSlot() + 1, entries).results();
  }

  private List<Outcome> outcomes(List<Entry> entries) {
    return apply(entries).stream().map(it -> ((Result.Executed) it).outcome()).toList();
  }

  private void alone(Command command) {
    assertThat(outcomes(entries(0, command))).containsExactly(DONE);
  }

  private static Command edit(long post) {
    return new Command.EditPost("ann", post, "Friday", More.NONE, SECOND);
  }

  private static Command put(String owner) {
    return RecordKind.SERIES.put(owner, 1, ByteString.copyFromUtf8("x"), Command.RecordWrite.NEW);
  }

  @Test
  void allTakeEffectAndAResentCopyHasNone() {
    List<Entry> entries = entries(3, edit(FIRST), edit(SECOND), put("ann"));

    assertThat(outcomes(entries)).containsExactly(DONE, DONE, DONE);
    assertThat(apply(entries)).containsOnly(new Result.Duplicate(DONE));
    assertThat(state.appliedIndex()).isEqualTo(SECOND + 3);
  }

  @Test
  void aNewerEditOfOnePostRefusesAll() {
    alone(edit(SECOND));

    assertThat(outcomes(entries(3, edit(FIRST), edit(SECOND), put("ann"))))
        .containsOnly(OUT_OF_SEQUENCE);
    assertThat(state.appliedIndex()).isEqualTo(SECOND + 1);
  }

  @Test
  void theRefusedEntryKeepsItsReasonAndItsNeighborsAreUnaffected() {
    List<Entry> slot = entries(2, edit(FIRST), put("nobody"));
    slot.addAll(entries(2, edit(FIRST), put("ann")));
    slot.addAll(entries(0, edit(SECOND)));

    assertThat(outcomes(slot)).containsExactly(OUT_OF_SEQUENCE, INVALID_USER, DONE, DONE, DONE);
  }

  @Test
  void anIncompleteTransactionHasNoEffect() {
    assertThat(outcomes(entries(3, edit(FIRST), edit(SECOND)))).containsOnly(OUT_OF_SEQUENCE);
    assertThat(outcomes(entries(3, put("ann")))).containsOnly(OUT_OF_SEQUENCE);
    assertThat(outcomes(entries(-1, put("ann")))).containsOnly(OUT_OF_SEQUENCE);
  }

  @Test
  void entriesThatDependOnEachOtherAreRefused() {
    assertThat(outcomes(entries(2, edit(FIRST), edit(FIRST)))).containsOnly(OUT_OF_SEQUENCE);
    assertThat(outcomes(entries(2, put("ann"), put("ann")))).containsOnly(OUT_OF_SEQUENCE);
    assertThat(outcomes(entries(2, edit(FIRST), new Command.RemovePost("ann", FIRST))))
        .containsOnly(OUT_OF_SEQUENCE);
  }
}
