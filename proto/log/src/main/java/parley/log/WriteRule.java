package parley.log;

import parley.log.CommunitySettings.Messages;

/**
 * Decides who may post to an audience. The state machine applies it to each post. Frontends apply
 * it to a post that is scheduled or moved, so that its author hears the same answer early.
 *
 * <p>Replaying the log depends on these outcomes, so a change needs a new log format.
 */
public final class WriteRule {
  private WriteRule() {}

  /**
   * Judges a new post by the settings of the community.
   *
   * @param isOfficial whether the author is staff or an administrator
   */
  public static Outcome inCommunity(
      CommunitySettings settings, GroupRef audience, boolean isReply, boolean isOfficial) {
    boolean isReserved =
        settings.onlyStaffStartPosts() && !isReply && (audience.isNone() || audience.isFollowers());
    return isReserved && !isOfficial ? Outcome.NOT_STAFF : Outcome.DONE;
  }

  /**
   * Judges a post or an edit in a group.
   *
   * @param isClosing whether this is a new post, and the deletion of the group has begun
   */
  public static Outcome inGroup(
      GroupRole role, boolean managersOnly, boolean isClosing, boolean announces) {
    if (role == GroupRole.MANAGER) {
      return isClosing ? Outcome.NO_SUCH_GROUP : Outcome.DONE;
    }
    if (!role.isMember()) {
      return Outcome.NOT_IN_GROUP;
    }
    return managersOnly || announces ? Outcome.NOT_MANAGER : Outcome.DONE;
  }

  /**
   * Returns whether a manager or an administrator may close or reopen a thread. Its author cannot
   * overrule another one.
   *
   * @param closedBy empty for an open thread
   */
  public static boolean mayModerateThread(String moderator, String author, String closedBy) {
    return !moderator.equals(author) || closedBy.isEmpty() || closedBy.equals(author);
  }

  /** Returns whether a conversation accepts messages, given whether it includes staff now. */
  public static boolean allowsTalk(CommunitySettings settings, boolean hasStaff) {
    return settings.messages() == Messages.ALLOWED
        || settings.messages() == Messages.WITH_STAFF && hasStaff;
  }

  /** Judges the first post of a thread for the author's followers. */
  public static Outcome toOwnFollowers(boolean isLocked) {
    return isLocked ? Outcome.DONE : Outcome.NOT_IN_GROUP;
  }
}
