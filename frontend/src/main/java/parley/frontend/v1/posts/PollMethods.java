package parley.frontend.v1.posts;

import java.util.List;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.PollResults;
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
 */
public record PollMethods() {
  public static final List<Rpc<PollMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetPollMethod(), "GET /v1/posts/{index}/poll", PollMethods::get)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(ParleyGrpc.getVoteMethod(), "POST /v1/posts/{index}/poll/votes", PollMethods::vote)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES)
              .since(EntryCodec.POLL_FORMAT));

  /** A poll with all votes up to {@code checkedIndex}. */
  private record Tally(
      PostPlace post, parley.log.Poll poll, PollResults results, long checkedIndex) {}

  private Poll get(Call call, GetPollRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    return current(call, request.getIndex(), request.getViewer());
  }

  private static Poll current(Call call, long index, String viewer) {
    call.sync();
    Tally tally = read(call, index);
    return PollMapping.withResults(
        PollMapping.encode(tally.poll),
        tally.results,
        call.caller().proves(viewer),
        call.services().time().nowMs());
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
      Tally tally = read(call, request.getIndex());
      if (maybeCast(call, user, tally, request.getChoicesList())) {
        return current(call, tally.post.index(), user.name());
      }
    }
  }

  /** Returns false if the tally is too old to rule out an earlier vote. */
  private static boolean maybeCast(Call call, NamedUser user, Tally tally, List<Integer> choices) {
    ApiError repeated =
        new ApiError(
            ErrorReason.ALREADY_VOTED, "you have already voted, and a vote can't be changed");
    ApiError late = new ApiError(ErrorReason.POLL_ENDED, "the poll has ended");
    if (!tally.results.getOwnChoicesList().isEmpty()) {
      throw repeated;
    }
    if (tally.poll.hasEnded(call.services().time().nowMs())) {
      throw late;
    }
    if (!tally.poll.allows(choices)) {
      throw new InvalidInput(
          "choices",
          ErrorReason.INVALID_CHOICE,
          "the choices '{}' don't fit this poll: choose {} from 0 to {}",
          choices,
          tally.poll.multiple() ? "different options" : "one option",
          tally.poll.options().size() - 1);
    }
    PostPlace post = tally.post;
    Command vote =
        new Command.Vote(
            user.name(),
            post.author(),
            post.index(),
            choices.stream().sorted().toList(),
            tally.poll.endsMs(),
            tally.checkedIndex,
            0);
    return call.submit(Write.of(vote).in(post.group()).sizedBy("choices"))
        .failWith(repeated, CommandResult.Kind.DUPLICATE)
        .failWith(late, Outcome.POLL_ENDED)
        .failWith(
            CallError.noPost("index", post.index()),
            Outcome.NO_SUCH_POST,
            Outcome.INVALID_USER,
            Outcome.NO_SUCH_GROUP,
            Outcome.NOT_IN_GROUP)
        .checkOrConflict();
  }

  /** Reads as the caller. The index may be that of a boost. */
  private static Tally read(Call call, long index) {
    ApiError noPoll = CallError.nothingAt(ErrorReason.POLL_NOT_FOUND, "poll", index);
    if (!call.knows(EntryCodec.POLL_FORMAT)) {
      throw noPoll;
    }
    long asOf = call.asOf();
    Lookup.Found found = call.ask(new Lookup().command(index).poll(index));
    PostPlace place = found.post(index);
    if (place.isNone()) {
      throw CallError.noPost("index", index);
    }
    if (!(found.commands().get(index) instanceof Command.Post post)) {
      return read(call, place.index());
    }
    return More.decode(post.more())
        .poll()
        .filter(poll -> found.reply().getPollsMap().containsKey(index))
        .map(poll -> new Tally(place, poll, found.reply().getPollsMap().get(index), asOf))
        .orElseThrow(() -> noPoll);
  }
}
