package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.log.SheetCommands.SheetWork;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
import parley.timelineservice.query.SheetPlanner.Member;
import parley.timelineservice.query.SheetPlanner.Plan;
import parley.timelineservice.query.SheetPlanner.Status;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.sheets.Sheets;

/** Ann's sheet is posted at hour 0. Its answers end at 72, and its event starts at 80. */
class SheetPlannerTest {
  private static final long HOUR_MS = 3_600_000;
  private static final Sheet SHEET =
      Sheet.newBuilder()
          .addPlaces(1)
          .setWaitingList(true)
          .setReminds(true)
          .setEvent(Sheet.Event.newBuilder().setStartMs(80 * HOUR_MS))
          .build();

  /** Bob has waited, and now holds the place that somebody has given up. Cy is away. */
  private static final class Team implements SheetPlanner.Roster {
    private static final List<String> UNANSWERED = List.of("cy", "dee", "eve", "fay");

    @Override
    public List<Sheets.Held> answers(long fromIndex, int limit) {
      return List.of();
    }

    @Override
    public List<Sheets.Queued> queued(int option, int fromRank, int toRank) {
      return fromRank == 0 ? List.of(new Sheets.Queued(1, "bob", true)) : List.of();
    }

    @Override
    public int rank(int option, long ticket) {
      return ticket > 1 ? 1 : 0;
    }

    @Override
    public List<Integer> freed() {
      return List.of(1);
    }

    @Override
    public Stream<Member> unanswered(long fromId) {
      return IntStream.range((int) fromId, UNANSWERED.size())
          .mapToObj(id -> new Member(id, UNANSWERED.get(id)));
    }

    @Override
    public boolean isAway(String user, Sheet sheet) {
      return user.equals("cy");
    }
  }

  private final Map<KindCase, Sheets.Taken> steps = new EnumMap<>(KindCase.class);
  private Poll poll = new Poll(List.of("Yes"), false, false, 72 * HOUR_MS, Optional.of(SHEET));
  private long clockWaitMs;

  private Plan plan(Status status, int hour) {
    var sheet =
        new Sheets.Snapshot("ann", GroupRef.NONE, List.of(1), 1, true, Optional.empty(), steps);
    Command post =
        new Command.Post("ann", "Match", 0, 0, false, Command.PostKey.NONE)
            .with(More.NONE.withPoll(poll));
    var time = new SheetPlanner.Time(hour * HOUR_MS, clockWaitMs, 9);
    return new SheetPlanner(1, sheet, new Team(), time, 2).next(status, Optional.of(post));
  }

  private SheetWork take(SheetWork step) {
    steps.put(step.action().getKindCase(), new Sheets.Taken(2, step));
    return step;
  }

  /** Takes all steps that are due, and lists those that notify. */
  private List<String> run(int hour) {
    return Stream.generate(() -> plan(Status.PRESENT, hour).step())
        .limit(10)
        .flatMap(Optional::stream)
        .map(this::take)
        .filter(step -> !step.told().isEmpty())
        .map(step -> step.action().getKindCase() + " " + step.told())
        .toList();
  }

  private void remind(long askedMs, long nextUser) {
    var round = SheetAction.Reminder.newBuilder().setAskedMs(askedMs).setNextUser(nextUser);
    take(new SheetWork("ann", 1, SheetAction.newBuilder().setRemind(round), 0));
  }

  /** Ends the steps as if the holder of the place had just given it up. */
  private void dropOut() {
    List.of(KindCase.FREED, KindCase.PROMOTED).forEach(steps::remove);
  }

  @Test
  void theAutomaticReminderSkipsThoseWhoAreAway() {
    run(1);
    assertThat(plan(Status.PRESENT, 30)).isEqualTo(Plan.at(48 * HOUR_MS));
    assertThat(run(48)).containsExactly("REMIND [dee, eve]", "REMIND [fay]");
    assertThat(run(49)).isEmpty();
  }

  @Test
  void anOrganizersReminderSkipsThemToo() {
    run(1);
    remind(HOUR_MS, 0);
    assertThat(run(1)).containsExactly("REMIND [dee, eve]", "REMIND [fay]");
  }

  @Test
  void anOldStepForARefusedVoterIsNoRoundOfReminders() {
    run(1);
    remind(0, IdSet.END);
    assertThat(run(1)).isEmpty();
    assertThat(run(48)).hasSize(2);
  }

  @Test
  void whoLearnsOfAPlaceThatPassesOnDependsOnTheTime() {
    run(1);
    dropOut();
    assertThat(run(2)).containsExactly("PROMOTED [bob]");
    dropOut();
    assertThat(run(73)).containsExactly("PROMOTED [bob]", "FREED [ann]");
    dropOut();
    assertThat(run(80)).isEmpty();
  }

  @Test
  void closingWaitsForTheClockUnlessAnOrganizerHasMadeTheSheetFinal() {
    assertThat(plan(Status.PRESENT, 105).step()).get().matches(it -> it.is(KindCase.CLOSE));

    clockWaitMs = HOUR_MS;
    assertThat(plan(Status.PRESENT, 105)).isEqualTo(Plan.at(106 * HOUR_MS));

    poll = poll.withEvent(Sheet.Event.getDefaultInstance()).endedAt(HOUR_MS);
    assertThat(plan(Status.PRESENT, 2).step()).get().matches(it -> it.is(KindCase.CLOSE));
  }

  @Test
  void aSheetWithoutAFutureIsReleased() {
    assertThat(List.of(Status.OVER, Status.DELETED))
        .allMatch(status -> plan(status, 1).step().orElseThrow().is(KindCase.RELEASE));
  }
}
