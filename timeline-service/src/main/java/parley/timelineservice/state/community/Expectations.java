package parley.timelineservice.state.community;

import parley.log.Command;
import parley.log.Entry;
import parley.proto.store.Expected;
import parley.timelineservice.state.members.Standings;

/**
 * Compares the state that an entry expects with the present one. For the replica's loop.
 *
 * <p>A delayed command cannot do more than its sender has decided ({@code ConditionsTest}):
 *
 * <ol>
 *   <li>Ann declines Hans. Her frontend finds an applicant, and sends a RemoveUser that expects
 *       one.
 *   <li>Bob's approval of Hans gets index 90.
 *   <li>The RemoveUser arrives, and is refused.
 * </ol>
 */
public record Expectations(Community community) {
  /** Returns whether the state is as expected. One that does not fit the command never is. */
  public boolean areMet(Entry entry) {
    Expected expected = entry.precondition().expected();
    Command command = entry.command();
    return switch (expected.getStateCase()) {
      case STATE_NOT_SET, TOGETHER -> true;
      case MEMBER -> matches(command.user(), expected.getMember());
      case ROLE ->
          command instanceof Command.SetMembership set
              && expected.getRoleValue()
                  == community
                      .groups()
                      .withHidden(community.users().id(set.member()), entry.group().id())
                      .role()
                      .ordinal();
      case NO_NEWER_ANSWER ->
          command instanceof Command.Answer answer
              && !community.sheets().hasAnswerAfter(answer.index(), answer.readIndex());
    };
  }

  private boolean matches(String user, Expected.Member expected) {
    Standings standings = community.standings();
    Standings.Status status = standings.status(user);
    Expected.State state =
        status
            .standing()
            .state(
                standings.wasMember(user),
                status.membershipEnded(),
                standings.isDeletionPending(user));
    return state == expected.getState() && standings.isStaff(user) == expected.getStaff();
  }
}
