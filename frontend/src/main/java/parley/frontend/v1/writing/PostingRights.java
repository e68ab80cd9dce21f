package parley.frontend.v1.writing;

import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Destination;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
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
          .map(it ->
              WriteRule.inGroup(
                  it.role(), it.reply().getManagersOnly(), it.reply().getDeleting(), to.isDeed()))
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

  /** Returns whether the caller's role lets her write to the audience of a post that she reads. */
  static boolean mayWriteIn(Call call, String user, GroupRef audience) {
    return audience.isNone()
        || audience.isFollowers()
        || predict(call, user, new Destination(audience, false), true) == Outcome.DONE;
  }

  /**
   * Returns the error for a post that has not taken effect, or would not.
   *
   * @param path the path of the request's fields, such as "post."
   */
  public static ApiError refusal(String path, CommandResult result) {
    Command.Post post = (Command.Post) result.command();
    if (result.verdict() instanceof Denial denial) {
      return AudienceErrors.of(path, denial);
    }
    boolean toEverybody = result.to().isDeed() && result.to().group().isNone();
    return switch (result.outcome()) {
      case INVALID_USER -> CallError.noUser(new NamedUser("author", post.author()));
      case NOT_PROVEN ->
          toEverybody ? mayNotAnnounce(result.caller(), post.author()) : result.error();
      case NO_SUCH_POST -> CallError.noReferredPost(path, post);
      default -> result.error();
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
