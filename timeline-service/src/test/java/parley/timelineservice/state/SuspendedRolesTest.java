package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Standing;
import parley.proto.store.SetCommunity;
import parley.timelineservice.state.community.Community;

/** A teacher gets random standings, and the replica restarts after each command. */
class SuspendedRolesTest {
  private final StateModel disk = new StateModel();
  private final Random random = new Random(1);
  private StateMachine state = new StateMachine();

  private void apply(List<Entry> entries) {
    long slot = state.appliedSlot() + 1;
    AppliedSlot applied = state.apply(slot, entries);
    disk.write(applied.changes());
    StateMachine restarted =
        new StateMachine(
            slot, applied.lastIndex(), state.posts(), applied.digest(), state.format());
    disk.state().forEach(restarted.restorer()::restore);
    assertThat(restarted.stateHash()).isEqualTo(state.stateHash());
    assertThat(counts(restarted)).isEqualTo(counts(state));
    state = restarted;
  }

  private void send(Command command) {
    Deed deed = Deed.isPossibleFor(command) ? new Deed(Deed.host(1), random.nextInt(2)) : Deed.NONE;
    apply(List.of(new Entry(1, state.nextSequence(1), true, deed, command)));
  }

  private static boolean counts(StateMachine replica) {
    return replica.community().allowsTalk("tina", List.of());
  }

  @ParameterizedTest
  @ValueSource(ints = {EntryCodec.POLICY_FORMAT - 1, EntryCodec.POLICY_FORMAT})
  void aSuspensionKeepsRolesOnlyForConversations(int format) {
    apply(Script.register(1, 1, 0));
    apply(List.of(new Entry(0, 0, new Command.RaiseFormat(format))));
    send(ClosedCommunity.signUp("tina", 0));
    send(
        new Command.SetCommunity(
            CommunitySettings.of(
                SetCommunity.newBuilder().setMessages(SetCommunity.Messages.WITH_STAFF).build()),
            0));
    Standing standing = Standing.MEMBER;
    boolean isStaff = false;
    boolean wasAdministrator = false;
    for (int step = 0; step < 500; step++) {
      boolean wasCounted = counts(state);
      boolean hasLeft = false;
      if (random.nextInt(3) == 0) {
        isStaff = random.nextBoolean();
        send(new Command.SetStaff("tina", isStaff));
        wasCounted &= isStaff || wasAdministrator;
      } else {
        standing =
            List.of(Standing.MEMBER, Standing.SUSPENDED, Standing.ADMINISTRATOR)
                .get(random.nextInt(3));
        hasLeft = standing == Standing.SUSPENDED && random.nextInt(3) == 0;
        send(new Command.SetStanding("tina", standing, hasLeft));
      }
      isStaff &= standing.isMember();
      wasAdministrator =
          standing.isMember() ? standing == Standing.ADMINISTRATOR : wasAdministrator;
      Community community = state.community();
      assertThat(community.standings().of("tina")).isEqualTo(standing);
      assertThat(community.standings().isStaff("tina")).isEqualTo(isStaff);
      assertThat(counts(state))
          .as("step %d", step)
          .isEqualTo(
              standing.isMember()
                  ? community.standings().isOfficial("tina")
                  : wasCounted && !hasLeft && format == EntryCodec.POLICY_FORMAT);
    }

    send(new Command.SetStanding("tina", Standing.ADMINISTRATOR));
    send(new Command.SetStaff("tina", true));
    send(new Command.SetStanding("tina", Standing.SUSPENDED));
    send(new Command.RemoveUser("tina"));
    assertThat(counts(state)).isFalse();
  }
}
