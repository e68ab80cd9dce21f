package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;

/**
 * Replicas have the seats of the {@link SeatModel}, also one that starts again after each slot, and
 * one that gets the log without its texts.
 */
public class TalksRandomTest {
  private static final long PRODUCER = 1;
  private static final List<String> NAMES = List.of("ann", "bob", "cy", "dee", "eve", "old");

  private final Set<String> seen = new TreeSet<>();

  @Test
  void replicasAgreeWithADumbReadingOfTheRules() {
    for (int seed = 1; seed <= 30; seed++) {
      new Run(seed).play();
    }

    assertThat(seen)
        .contains(
            "TalkMessage DONE",
            "TalkMessage INVALID_USER",
            "TalkMessage NOT_PROVEN",
            "TalkMessage NO_SUCH_POST",
            "LeaveTalk DONE",
            "LeaveTalk NO_SUCH_POST",
            "RemoveUser DONE");
  }

  private final class Run {
    private final Set<String> users = new HashSet<>(NAMES);
    private final Set<List<String>> blocks = new HashSet<>();
    private final SeatModel model =
        new SeatModel(
            users::contains,
            name -> !name.equals("old"),
            (one, other) ->
                blocks.contains(List.of(one, other)) || blocks.contains(List.of(other, one)));
    private final StateMachine running = new StateMachine();
    private final StateMachine copy = new StateMachine();
    private final StateModel disk = new StateModel();
    private StateMachine restarted = new StateMachine();
    private final int seed;
    private final Random random;

    Run(int seed) {
      this.seed = seed;
      random = new Random(seed);
    }

    void play() {
      apply(Script.register(PRODUCER, 1, 0));
      Script signUps = Script.of(PRODUCER, 1).create("old");
      NAMES.subList(0, 5).forEach(name -> signUps.add(ClosedCommunity.signUp(name, 0)));
      apply(signUps.entries());
      for (int slot = 0; slot < 100; slot++) {
        Command command = command(any(List.copyOf(new TreeSet<>(users))));
        Entry entry = new Entry(PRODUCER, running.nextSequence(PRODUCER), true, command);
        Result.Executed result = (Result.Executed) apply(List.of(entry)).get(0);
        seen.add(command.getClass().getSimpleName() + " " + result.outcome());
        assertThat(result.outcome())
            .as("seed %d: %s", seed, command)
            .isEqualTo(judge(command, result));
        for (StateMachine replica : List.of(running, copy, restarted)) {
          assertThat(replica.stateHash()).as("seed %d", seed).isEqualTo(running.stateHash());
          assertThat(replica.community().talks().bytes())
              .isEqualTo(running.community().talks().bytes());
          for (String name : NAMES) {
            assertThat(SeatModel.seatsOf(name, replica.community()))
                .as("seed %d: seats of %s", seed, name)
                .isEqualTo(model.seatsOf(name));
          }
        }
      }
    }

    private Command command(String user) {
      List<Long> own = List.copyOf(model.seatsOf(user).keySet());
      long talk = own.isEmpty() || random.nextInt(8) == 0 ? 1 + random.nextInt(40) : any(own);
      List<String> others = random.nextInt(8) == 0 ? some(user) : model.others(user, talk);
      return switch (random.nextInt(12)) {
        case 0, 1, 2 ->
            new Command.TalkMessage(user, 0, some(user), "hi", More.NONE, Command.PostKey.NONE);
        case 3, 4 -> new Command.LeaveTalk(user, talk, others, 0);
        case 5, 6 -> new Command.MarkRead(user, 0, 0, 0, talk, random.nextInt(100));
        case 7 -> new Command.Block(user, any(NAMES), random.nextBoolean());
        case 8 ->
            users.size() > 3 && random.nextInt(5) == 0
                ? new Command.RemoveUser(user)
                : new Command.MarkRead(user, 1);
        default ->
            new Command.TalkMessage(user, talk, others, "yes", More.NONE, Command.PostKey.NONE);
      };
    }

    /** Returns the outcome that the model wants. Other tests judge blocks. */
    private Outcome judge(Command command, Result.Executed result) {
      if (command instanceof Command.TalkMessage message) {
        return model.send(message, result.index());
      } else if (command instanceof Command.LeaveTalk leave) {
        return model.leave(leave);
      } else if (command instanceof Command.MarkRead read) {
        model.read(read, result.index());
      } else if (command instanceof Command.RemoveUser remove) {
        users.remove(remove.name());
        model.remove(remove.name());
      } else if (command instanceof Command.Block block) {
        if (result.outcome() == Outcome.DONE && !blocks.remove(block.users())) {
          blocks.add(block.users());
        }
        return result.outcome();
      }
      return Outcome.DONE;
    }

    private List<Result> apply(List<Entry> entries) {
      long slot = running.appliedSlot() + 1;
      byte[] log = EntryCodec.encode(entries);
      copy.apply(slot, EntryCodec.decode(EntryCodec.withoutTexts(log, (at, user) -> true)));
      AppliedSlot applied = restarted.apply(slot, entries);
      disk.write(applied.changes());
      restarted = new StateMachine(slot, applied.lastIndex(), 0, applied.digest(), 0);
      disk.state().forEach(restarted.restorer()::restore);
      return running.apply(slot, EntryCodec.decode(log)).results();
    }

    private List<String> some(String without) {
      List<String> names = new ArrayList<>(NAMES);
      names.remove(without);
      Collections.shuffle(names, random);
      return names.subList(0, random.nextInt(4));
    }

    private <T> T any(List<T> some) {
      return some.get(random.nextInt(some.size()));
    }
  }
}
