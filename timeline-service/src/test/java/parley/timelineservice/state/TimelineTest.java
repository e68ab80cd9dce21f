package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.Outcome;

/** A timeline to which tests apply commands, and say at once what is to come of them. */
public abstract class TimelineTest {

  public static final long F1 = 0xF1;
  static final long F2 = 0xF2;

  public final StateMachine timeline = new StateMachine();

  final AppliedSlot apply(List<Entry> entries) {
    return timeline.apply(timeline.appliedSlot() + 1, entries);
  }

  /** Producer F1 speaks for host 1, and has created these users. */
  final void registeredWithUsers(String... names) {
    apply(Script.register(F1, 1, 0));
    apply(Script.of(F1, 1).create(names).entries());
  }

  /** Applies the next commands of F1, whose users have not shown who they are, in one slot. */
  final AppliedSlot expect(Outcome outcome, Command... commands) {
    return expect(outcome, F1, false, commands);
  }

  /** The same for users who have. */
  final AppliedSlot expectProven(Outcome outcome, Command... commands) {
    return expect(outcome, F1, true, commands);
  }

  final AppliedSlot expect(
      Outcome outcome, long producerId, boolean authenticated, Command... commands) {
    return expect(outcome, producerId, authenticated, Deed.NONE, commands);
  }

  final AppliedSlot expect(
      Outcome outcome, long producerId, boolean authenticated, Deed deed, Command... commands) {
    List<Entry> entries = new ArrayList<>();
    long next = timeline.nextSequence(producerId);
    for (Command command : commands) {
      entries.add(new Entry(producerId, next++, authenticated, deed, command));
    }
    AppliedSlot applied = apply(entries);
    for (int i = 0; i < commands.length; i++) {
      Result.Executed result = (Result.Executed) applied.results().get(i);
      assertThat(result.outcome()).as("outcome of %s", commands[i]).isEqualTo(outcome);
      assertThat(result.index() > 0).as("has an index").isEqualTo(outcome == Outcome.DONE);
    }
    return applied;
  }

  static Command post(String author, String text) {
    return new Command.Post(author, text, 0, 0, false);
  }
}
