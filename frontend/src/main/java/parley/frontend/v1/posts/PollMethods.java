package parley.frontend.v1.posts;

import java.util.List;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PostPlace;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Precondition;
import parley.log.TokenScope;
import parley.proto.store.SheetAction;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetPollRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.VoteRequest;

/**
 * Answers GetPoll and Vote. A vote reads the post first, because the state machine knows neither
 * options nor old votes.
 *
 * <p>Concurrent votes of one user count once ({@code PollMethodsTest}):
 *
 * <ol>
 *   <li>Two frontends find no vote of Bob up to index 90, and each sends one.
 *   <li>The first gets index 95. The log remembers its key, and refuses the second.
 *   <li>If the log may have forgotten keys after 90, it refuses the second as out of sequence. That
 *       frontend reads again, and finds the first.
 * </ol>
 *
 * <p>An edit that arrives together with the first vote can still replace the question.
 */
public record PollMethods(PollWatches watches) {
  public static final List<Rpc<PollMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetPollMethod(), "GET /v1/posts/{index}/poll", PollMethods::get)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(ParleyGrpc.getVoteMethod(), "POST /v1/posts/{index}/poll/votes", PollMethods::vote)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES));

  private Poll get(Call call, GetPollRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    call.sync();
    Tally tally = Tally.read(call, request.getIndex());
    if (call.caller() instanceof Principal.SignedIn user && user.proves(request.getViewer())) {
      watches.onRead(user, tally);
    }
    return tally.encode(call, request.getViewer());
  }

  private Poll vote(Call call, VoteRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("index", request.getIndex());
    if (request.getChoicesCount() == 0) {
      throw new InvalidInput(
          "choices", ErrorReason.INVALID_CHOICE, "the vote is empty: choose an option");
    }
    while (true) {
      call.sync();
      // An operator's key is not enough, because a refusal would reveal that the user has voted.
      call.requireOwnToken(user, "vote");
      Tally tally = Tally.read(call, request.getIndex());
      if (maybeCast(call, user, tally, request.getChoicesList())) {
        return Tally.current(call, tally.post().index(), user.name());
      }
    }
  }

  /** Returns false if the tally is too old to rule out an earlier vote. */
  private static boolean maybeCast(Call call, NamedUser user, Tally tally, List<Integer> choices) {
    ApiError repeated =
        new ApiError(
            ErrorReason.ALREADY_VOTED, "you have already voted, and a vote can't be changed");
    if (!tally.results().getOwnChoicesList().isEmpty() || tally.results().getOwnAnswer() != 0) {
      throw tally.poll().sheet().isPresent() ? SheetMethods.conflict() : repeated;
    }
    tally.requireOpen(call);
    tally.checkChoices(choices);
    if (tally.poll().sheet().isPresent()) {
      return maybeAnswer(call, user, tally, choices);
    }
    PostPlace post = tally.post();
    Command vote =
        new Command.Vote(
            user.name(),
            post.author(),
            post.index(),
            choices.stream().sorted().toList(),
            tally.poll().endsMs(),
            tally.checkedIndex(),
            0);
    return tally
        .submit(call, Write.of(vote))
        .failWith(repeated, CommandResult.Kind.DUPLICATE)
        .checkOrConflict();
  }

  /** Also notifies a voter who gets no place, because some apps hide the error. */
  private static boolean maybeAnswer(
      Call call, NamedUser user, Tally tally, List<Integer> choices) {
    try {
      return NewAnswer.of(tally, choices).maybeSend(call, user, Precondition.ANY_STATE);
    } catch (ApiError e) {
      PostPlace post = tally.post();
      var action = SheetAction.newBuilder().setRefused(SheetAction.Bare.getDefaultInstance());
      Command notice =
          new Command.SheetWork(post.author(), post.index(), action, 0)
              .telling(List.of(user.name()));
      if (e.reason() == ErrorReason.OPTION_FULL && call.services().writer().isKnown(notice)) {
        call.submit(Write.of(notice).by(Principal.OPERATOR).in(post.group()));
      }
      throw e;
    }
  }
}
