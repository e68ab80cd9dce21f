package parley.frontend.v1.steps;

import parley.frontend.call.Destination;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.WriteRule;
import parley.proto.store.Profile;
import parley.proto.v1.ErrorReason;

/** Predicts whether the state machine would accept a post, and explains its refusals. */
public final class PostingRights {
  private PostingRights() {}

  /**
   * Applies {@link WriteRule} to the current state. The caller may act as the author. {@code
   * PostReferences} checks the right to reply.
   */
  public static Outcome predict(Call call, String author, Destination to, boolean isReply) {
    GroupRef audience = to.group();
    if (!audience.isNone() && !audience.isFollowers()) {
      return call.ask(Queries.group(audience.id()))
          .map(
              it ->
                  WriteRule.inGroup(
                      it.role(),
                      it.reply().getManagersOnly(),
                      it.reply().getDeleting(),
                      to.isDeed()))
          .orElse(Outcome.NO_SUCH_GROUP);
    }
    Profile own =
        call.profile(call.readerAs(author), author, "")
            .orElseThrow(() -> CallError.noUser(new NamedUser("author", author)));
    boolean administers = Standing.of(own.getStandingValue()) == Standing.ADMINISTRATOR;
    if (to.isDeed() && !administers) {
      return Outcome.NOT_PROVEN;
    }
    Outcome outcome =
        WriteRule.inCommunity(
            call.services().settings(), audience, isReply, administers || own.getStaff());
    return outcome == Outcome.DONE && audience.isFollowers() && !isReply
        ? WriteRule.toOwnFollowers(own.getLocked())
        : outcome;
  }

  /** Returns the error for a post that has not taken effect, or would not. */
  public static ApiError refusal(
      Principal caller, Destination to, Command.Post post, Outcome outcome) {
    return switch (outcome) {
      case INVALID_USER -> CallError.noUser(new NamedUser("author", post.author()));
      case NOT_PROVEN ->
          to.isDeed() && to.group().isNone()
              ? mayNotAnnounce(caller, post.author())
              : CallError.mayNotActAs(caller, post.author());
      case NOT_STAFF -> Refusals.postReserved();
      case NO_SUCH_POST -> CallError.noReferredPost("", post);
      default ->
          GroupAccess.refusal(to.group(), outcome).orElseGet(() -> CallError.unexpected(outcome));
    };
  }

  /**
   * Returns the error for a post that was not sent.
   *
   * @param path the path of the request's fields, such as "post."
   */
  public static ApiError refusal(String path, Denial denial) {
    if (denial instanceof Denial.GroupNamed named) {
      return GroupAccess.namedInText(path + "text", named.group());
    }
    return switch ((Denial.Rule) denial) {
      case THREAD_CLOSED ->
          new ApiError(
              ErrorReason.THREAD_CLOSED,
              "A moderator has closed this thread, so nobody can reply or edit in it.");
      case REPLIES_LIMITED ->
          new ApiError(
              ErrorReason.REPLIES_LIMITED, "The author of this thread has limited who can reply.");
      case QUOTES_LIMITED ->
          new ApiError(
              ErrorReason.QUOTES_LIMITED, "The author of that post has limited who can quote it.");
    };
  }

  private static ApiError mayNotAnnounce(Principal caller, String author) {
    if (caller.mayActAs(author)) {
      return new ApiError(
          ErrorReason.ADMINISTRATORS_ONLY,
          "only administrators can post announcements, and '{name}' is none",
          author);
    }
    return caller.administers()
        ? CallError.mayNotActAs(caller, author)
        : CallError.notAdministrator(caller);
  }
}
