package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.ALREADY_FOLLOWING;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.NO_SUCH_POST;
import static parley.timelineservice.state.ClosedCommunity.ANN;
import static parley.timelineservice.state.ClosedCommunity.INVITATION;
import static parley.timelineservice.state.ClosedCommunity.LINKS_END_MS;
import static parley.timelineservice.state.ClosedCommunity.links;
import static parley.timelineservice.state.ClosedCommunity.signUp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Standing;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.invitations.Invitations;

/** How long the state keeps finished invitations and their labels. */
class InvitationsTest extends TimelineTest {
  private final Invitations invitations = timeline.community().invitations();

  @BeforeEach
  void close() {
    ClosedCommunity.batches().forEach(this::apply);
  }

  private static List<Entry> raiseFormat() {
    return List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.MODERATION_FORMAT)));
  }

  private static Command labelled(int first, int last) {
    return new Command.AddLinks(
        links(first, last),
        "",
        1,
        LINKS_END_MS,
        7,
        List.of(),
        Collections.nCopies(last - first + 1, "Müller"));
  }

  private long commitAt(long timeMs, Command command) {
    return expect(DONE, F1, true, new Deed("ann", 0, timeMs), command).firstIndex();
  }

  @Test
  void beforeFormat13TheLastUseRemovesAnInvitation() {
    expect(DONE, signUp("eve", 2));
    assertThat(invitations.all()).isEmpty();
  }

  @Test
  void onlyAnExistingLinkWithRoomIsWithdrawn() {
    apply(raiseFormat());
    IntFunction<Command> withdraw = link -> new Command.RemoveLinks(INVITATION, link, false);
    expect(NO_SUCH_POST, F1, true, ANN, withdraw.apply(-1), withdraw.apply(3));
    commitAt(5, withdraw.apply(2));
    expect(ALREADY_FOLLOWING, F1, true, ANN, withdraw.apply(1), withdraw.apply(2));
    assertThat(invitations.working(0)).isEmpty();
  }

  @Test
  void labelsAreErasedByTheFirstInvitationThirtyDaysAfterTheirEnd() {
    apply(raiseFormat());
    long index = commitAt(5, labelled(3, 4));
    long staleMs = LINKS_END_MS + TimeUnit.DAYS.toMillis(30);
    commitAt(staleMs - 1, labelled(5, 5));
    assertThat(timeline.removals().hasText(index)).isFalse();
    commitAt(staleMs, labelled(6, 6));
    assertThat(timeline.removals().hasText(index)).isTrue();
    assertThat(invitations.linksOf(index)).isEmpty();
  }

  @Test
  void onlyTheNewestFinishedInvitationsAreKept() {
    apply(raiseFormat());
    List<Long> made =
        IntStream.rangeClosed(1, 12)
            .mapToObj(i -> commitAt(LINKS_END_MS, labelled(i * 1_000, i * 1_000 + 999)))
            .toList();
    assertThat(invitations.all())
        .extracting(Invitations.Invitation::index)
        .hasSameElementsAs(made.subList(1, 12));
  }

  @Test
  void aRestartedReplicaAndOneWithoutTheLabelsAgree() {
    long index = timeline.appliedIndex() + 1;
    List<List<Entry>> log = new ArrayList<>(ClosedCommunity.batches());
    log.add(raiseFormat());
    log.add(
        Script.of(F1, timeline.nextSequence(F1))
            .add(ANN, labelled(3, 4))
            .add(ANN, new Command.RemoveLinks(index, 1, false))
            .add(signUp("eve", 3))
            .add(signUp("fay", 4))
            .entries());
    StateMachine running = new StateMachine();
    StateMachine erased = new StateMachine();
    StateModel disk = new StateModel();
    long digest = 0;
    for (List<Entry> batch : log) {
      AppliedSlot applied = running.apply(running.appliedSlot() + 1, batch);
      disk.write(applied.changes());
      digest = applied.digest();
      erased.apply(
          running.appliedSlot(),
          EntryCodec.decode(EntryCodec.withoutTexts(EntryCodec.encode(batch), (at, user) -> true)));
    }
    StateMachine restarted =
        new StateMachine(
            running.appliedSlot(),
            running.appliedIndex(),
            running.posts(),
            digest,
            running.format());
    disk.state().forEach(restarted.restorer()::restore);

    for (StateMachine replica : List.of(erased, restarted)) {
      Community community = replica.community();
      assertThat(replica.stateHash()).isEqualTo(running.stateHash());
      assertThat(community.standings().of("eve")).isEqualTo(Standing.WAITING);
      assertThat(community.invitations().linksOf(index))
          .containsExactly(
              new Invitations.Link(index, 0, List.of(), false, true),
              new Invitations.Link(index, 1, List.of("fay"), true, false));
      assertThat(community.invitations().all().get(0).command().label(2))
          .isEqualTo(replica == erased ? "" : "Müller");
    }
  }
}
