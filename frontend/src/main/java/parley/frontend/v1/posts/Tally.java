package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.writing.PostChange;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PublishedPost;
import parley.log.Command;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Poll;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.v1.ErrorReason;

/** A poll or a sign-up sheet as its caller reads it, with all votes up to {@code checkedIndex}. */
record Tally(
    PostPlace post, Command.Post content, Poll poll, PollResults results, long checkedIndex) {
  /** This many posts of any length fit into one answer of a replica. */
  private static final int POSTS_AT_ONCE = 50;

  /** The index may be that of a boost. */
  static Tally read(Call call, long index) {
    ApiError noPoll = CallError.nothingAt(ErrorReason.POLL_NOT_FOUND, "poll", index);

    long asOf = call.asOf();
    Lookup.Found found = call.ask(lookup(index));
    PostPlace place = found.post(index);
    if (place.isNone()) {
      throw CallError.noPost("index", index);
    }
    if (!(found.commands().get(index) instanceof Command.Post)) {
      return read(call, place.index());
    }
    return in(found, index, asOf).orElseThrow(() -> noPoll);
  }

  static Lookup lookup(long index) {
    return new Lookup().command(index).poll(index);
  }

  /** Reads those of these indexes at which the caller finds a poll. */
  static List<Tally> readAll(Call call, List<Long> indexes) {
    List<Tally> all = new ArrayList<>();
    for (List<Long> some : Lists.partition(indexes, POSTS_AT_ONCE)) {
      long asOf = call.asOf();
      Lookup lookup = new Lookup().commands(some);
      some.forEach(lookup::poll);
      Lookup.Found found = call.ask(lookup);
      some.forEach(index -> in(found, index, asOf).ifPresent(all::add));
    }
    return all;
  }

  /** Returns empty unless a {@link #lookup} has found a post with a poll. */
  static Optional<Tally> in(Lookup.Found found, long index, long asOf) {
    if (!(found.commands().get(index) instanceof Command.Post post)) {
      return Optional.empty();
    }
    PollResults results = found.reply().getPollsMap().get(index);
    return Poll.in(post)
        .filter(poll -> results != null)
        .map(poll -> new Tally(found.post(index), post, poll, results, asOf));
  }

  /** Returns the same tally with a member's answer in place of the caller's own. */
  Tally withAnswer(SheetReply.Row row) {
    PollResults.Builder hers =
        results.toBuilder()
            .setOwnAnswer(row.getIndex())
            .setOwnRevision(row.getRevision())
            .clearOwnClaims()
            .addAllOwnClaims(row.getClaimsList());
    return new Tally(post, content, poll, hers.build(), checkedIndex);
  }

  Sheet sheet() {
    return poll.sheet().orElseThrow();
  }

  /** Reads the results after all acknowledged writes. */
  static parley.proto.v1.Poll current(Call call, long index, String viewer) {
    call.sync();
    return read(call, index).encode(call, viewer);
  }

  parley.proto.v1.Poll encode(PendingCall call, String viewer) {
    return PollMapping.withResults(
        PollMapping.encode(poll, More.decode(content.more()).language()),
        results,
        call.caller().proves(viewer),
        call.services().time().nowMs());
  }

  /** Changes the post. Returns false if this tally is outdated. */
  boolean maybeChange(Call call, NamedUser user, PostChange change) {
    return PostPipeline.change(call, user.name(), published(), change).isPresent();
  }

  /** Returns the write for a change, or throws if the user may not make it. */
  Write write(Call call, NamedUser user, PostChange change) {
    return PostPipeline.permitted(call, user.name(), published(), change);
  }

  private PublishedPost published() {
    return new PublishedPost(post.index(), content, post.group(), checkedIndex);
  }

  ApiError ended() {
    return new ApiError(
        ErrorReason.POLL_ENDED,
        poll.sheet().isPresent() ? "the sign-up has ended" : "the poll has ended");
  }

  boolean hasEnded(Call call) {
    return results.getClosed() || poll.hasEnded(call.services().time().nowMs());
  }

  /** Returns whether a sheet can no longer change. */
  boolean isFinal(Call call) {
    return results.getClosed() || call.services().time().nowMs() >= poll.closesMs();
  }

  void requireOpen(Call call) {
    if (hasEnded(call)) {
      throw ended();
    }
  }

  void checkChoices(List<Integer> choices) {
    if (!poll.allows(choices)) {
      throw new InvalidInput(
          "choices",
          ErrorReason.INVALID_CHOICE,
          "the choices '{}' don't fit this {}: choose {} from 0 to {}",
          choices,
          poll.sheet().isPresent() ? "sign-up" : "poll",
          poll.multiple() ? "different options" : "one option",
          poll.options().size() - 1);
    }
  }

  /** Sends a vote or an answer, and fails if the poll has ended or is gone for the caller. */
  CommandResult submit(Call call, Write vote) {
    return call.submit(vote.in(post.group()).sizedBy("choices"))
        .failWith(ended(), Outcome.POLL_ENDED)
        .failWith(
            CallError.noPost("index", post.index()),
            Outcome.NO_SUCH_POST,
            Outcome.INVALID_USER,
            Outcome.NO_SUCH_GROUP,
            Outcome.NOT_IN_GROUP);
  }
}
