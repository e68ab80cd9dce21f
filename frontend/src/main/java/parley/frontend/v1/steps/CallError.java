package parley.frontend.v1.steps;

import com.google.rpc.PreconditionFailure;
import com.google.rpc.ResourceInfo;
import parley.common.InvitationCode;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.error.ApiError;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.User;

/** Creates the errors that several methods share. */
public final class CallError {
  private static final String USER_TYPE = User.getDescriptor().getFullName();

  /** Each conflict means that another call has succeeded, so this many calls at once all do. */
  public static final int CONFLICTS_MAX = 100;

  private CallError() {}

  /** Returns the error for a write that has lost against others {@link #CONFLICTS_MAX} times. */
  public static ApiError tooManyConflicts() {
    return new ApiError(
        ErrorReason.HOST_BUSY, "other calls keep changing the same thing; try again later");
  }

  /** The user does not exist, or is hidden from the caller. */
  public static ApiError noUser(NamedUser user) {
    String template =
        user.id().isPresent() ? "no user has the id {id}" : "there is no user named '{name}'";
    return ofUser(ErrorReason.USER_NOT_FOUND, template, user);
  }

  /** The caller has not authenticated as this user. */
  public static ApiError mayNotActAs(Principal principal, String user) {
    return ApiError.of(principal.refusal(user));
  }

  /** The caller may not do what administrators do, or no longer. */
  public static ApiError notAdministrator(Principal principal) {
    return ApiError.of(Refusals.notAdministrator(principal));
  }

  /** The post does not exist, is hidden from the caller, or has another author. */
  public static ApiError noPost(String field, String author, long index) {
    return new ApiError(
            ErrorReason.POST_NOT_FOUND,
            "there is no post by '{name}' at index {index}",
            author,
            index)
        .at(field);
  }

  /** The post does not exist, or is hidden from the caller. */
  public static ApiError noPost(String field, long index) {
    return new ApiError(ErrorReason.POST_NOT_FOUND, "there is no post at index {index}", index)
        .at(field);
  }

  /**
   * A new post cannot answer or quote the post that it names.
   *
   * @param path the path of the request's fields, such as "post."
   */
  public static ApiError noReferredPost(String path, Command.Post post) {
    More more = More.decode(post.more());
    if (!more.isQuote()) {
      return noPost(path + "reply_to", more.replyTo());
    }
    String why = "post {index} can't be quoted: it was deleted, or not all members may read it";
    return new ApiError(
            ErrorReason.POST_NOT_QUOTABLE,
            more.isReply() ? why + "; or the answered post is gone" : why,
            more.quoteOf())
        .at(path + "quote_of");
  }

  /** Nothing of this kind, such as "open report", is at the request's index. */
  public static ApiError nothingAt(ErrorReason reason, String what, long index) {
    return new ApiError(reason, "there is no {} at index {index}", what, index).at("index");
  }

  /** The user has uploaded no picture with this id, or it was removed. */
  public static ApiError noPicture(String field, String user, long id) {
    return new ApiError(
            ErrorReason.PICTURE_NOT_FOUND, "'{name}' has no picture with the id {id}", user, id)
        .at(field);
  }

  /** The post is neither the writer's next one nor one that was committed before. */
  public static ApiError outOfSequence(String field, long sequence) {
    String text =
        "post {sequence} is out of order: an earlier post of this writer is missing, or the writer"
            + " is unknown";
    return unmet("SEQUENCE", field, new ApiError(ErrorReason.OUT_OF_SEQUENCE, text, sequence));
  }

  /** The acting user blocks the other one. */
  public static ApiError blocked(NamedUser other) {
    return unmet(
        ErrorReason.USER_BLOCKED, "you have blocked '{name}': unblock this user first", other);
  }

  /** The link has ended, was used up or withdrawn, or never existed. The text omits its code. */
  public static ApiError linkRefused(String code) {
    ErrorReason reason =
        InvitationCode.looksMistyped(code)
            ? ErrorReason.INVITATION_MISTYPED
            : ErrorReason.INVITATION_ENDED;
    return new ApiError(reason, InvitationCode.explainRefusal(code)).at("invitation");
  }

  /** Creates an error about whether a user exists. The template takes the name. */
  public static ApiError ofUser(ErrorReason reason, String template, NamedUser user) {
    ApiError error = new ApiError(reason, template, user.asWritten());
    ResourceInfo.Builder who =
        ResourceInfo.newBuilder().setResourceType(USER_TYPE).setResourceName(user.name());
    return error.with(who.setDescription(error.getMessage()).build()).at(user.field());
  }

  /**
   * Creates an error about a precondition that a user does not meet. The template takes the name.
   */
  public static ApiError unmet(ErrorReason reason, String template, NamedUser user) {
    return unmet(USER_TYPE, user.field(), new ApiError(reason, template, user.name()));
  }

  /** Adds the failed precondition to an error. */
  public static ApiError unmet(String type, String field, ApiError error) {
    PreconditionFailure.Builder failure = PreconditionFailure.newBuilder();
    failure
        .addViolationsBuilder()
        .setType(type)
        .setSubject(field)
        .setDescription(error.getMessage());
    return error.with(failure.build());
  }

  /** Returns the error for a condition of the request that no longer holds. */
  public static ApiError stateChanged(String field, String whatIsTrue) {
    return new ApiError(
            ErrorReason.STATE_CHANGED,
            "{}, so nothing was changed: read it again, and decide again",
            whatIsTrue)
        .at(field);
  }
}
