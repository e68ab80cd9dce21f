package parley.frontend.v1.posts;

import java.util.List;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Precondition;
import parley.log.SheetCommands.SheetWork;
import parley.log.SheetCommands.Step;
import parley.proto.store.PollResults;
import parley.proto.store.SheetAction;
import parley.proto.v1.ErrorReason;

/**
 * Reminds a user whose vote on a sheet found no place, because clients that know only polls may
 * hide the error. The step repeats the time and the progress of the author's last reminder, so it
 * neither delays nor interrupts one.
 */
final class RefusedVotes {
  private static final Reader READER = Reader.HOST.withGroups();

  /** The progress of a round that has reached every member. */
  private static final long FINISHED = Integer.MAX_VALUE;

  /**
   * Others may be refused at the same moment. After the last attempt, the user gets only the error.
   */
  private static final int ATTEMPTS_MAX = 20;

  private RefusedVotes() {}

  /** Does what {@link NewAnswer#maybeSend} does, and sends the reminder before it fails. */
  static boolean maybeAnswer(Call call, NamedUser user, Tally tally, List<Integer> choices) {
    try {
      return NewAnswer.of(tally, choices).maybeSend(call, user, Precondition.ANY_STATE);
    } catch (ApiError e) {
      if (e.reason() == ErrorReason.OPTION_FULL) {
        remind(call, user.name(), tally.post());
      }
      throw e;
    }
  }

  private static void remind(Call call, String user, PostPlace post) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      call.sync();
      PollResults results =
          call.ask(READER, new Lookup().command(post.index()).poll(post.index()))
              .reply()
              .getPollsOrDefault(post.index(), PollResults.getDefaultInstance());
      long last = results.getReminder();
      long next =
          last != 0 && call.commands(READER, List.of(last)).get(last) instanceof Step previous
              ? previous.action().getRemind().getNextUser()
              : FINISHED;
      var round =
          SheetAction.Reminder.newBuilder().setAskedMs(results.getRemindedMs()).setNextUser(next);
      Step step =
          new SheetWork(
                  post.author(), post.index(), SheetAction.newBuilder().setRemind(round), last)
              .telling(List.of(user));
      if (!call.submit(Write.of(step).by(Principal.OPERATOR).in(post.group())).isConflict()) {
        return;
      }
    }
  }
}
