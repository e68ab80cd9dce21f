package parley.frontend.call;

import parley.frontend.error.ApiError;
import parley.frontend.replicas.Denial;
import parley.log.GroupRef;
import parley.proto.v1.ErrorReason;

/** Creates the errors for what a group, a followers-only audience or a thread does not allow. */
public final class AudienceErrors {
  private AudienceErrors() {}

  public static ApiError noGroup(String field, String name) {
    return new ApiError(ErrorReason.GROUP_NOT_FOUND, "there is no group named '{group}'", name)
        .at(field);
  }

  /**
   * Returns the error for a member of a group that awaits deletion. Others get {@link #noGroup}.
   */
  public static ApiError deletedGroup(String name) {
    return new ApiError(ErrorReason.GROUP_NOT_FOUND, "the group '{group}' was deleted", name)
        .with("deletion_pending", true)
        .at("group");
  }

  public static ApiError notMember(GroupRef group) {
    return new ApiError(
        ErrorReason.NOT_GROUP_MEMBER,
        "only members of '{group}' can do this: join the group first",
        group.name());
  }

  public static ApiError notManager(GroupRef group) {
    return new ApiError(
        ErrorReason.NOT_GROUP_MANAGER, "only managers of '{group}' can do this", group.name());
  }

  /** The text names a group, and would be posted outside it. */
  private static ApiError namedInText(String field, String group) {
    return new InvalidInput(
        field,
        ErrorReason.GROUP_NAMED_IN_TEXT,
        "the text names the group '{group}', but people outside it could read it: leave out the @,"
            + " or post it in the group if you are a member",
        group);
  }

  /**
   * Returns the error for a post that was not sent.
   *
   * @param path the path of the request's fields, such as "post."
   */
  public static ApiError of(String path, Denial denial) {
    if (denial instanceof Denial.GroupNamed named) {
      return namedInText(path + "text", named.group());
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

  static ApiError notAdmitted(GroupRef audience) {
    if (!audience.isFollowers()) {
      return notMember(audience);
    }
    return audience.thread() == 0
        ? new ApiError(
            ErrorReason.ACCOUNT_NOT_LOCKED,
            "anybody can follow '{name}': lock the account before posting to followers only",
            audience.followersOf())
        : new ApiError(
                ErrorReason.POST_NOT_FOUND, "there is no post at index {index}", audience.thread())
            .at("index");
  }
}
