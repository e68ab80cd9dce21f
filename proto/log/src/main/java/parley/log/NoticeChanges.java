package parley.log;

import java.util.List;

/** Complements {@link PostingKeys#noticed} with the commands that change or end notifications. */
public final class NoticeChanges {
  private NoticeChanges() {}

  /** Returns the users whose notifications change, although the command is no notification. */
  public static List<String> users(Command command) {
    return switch (command.commandCase()) {
      case REACT ->
          command instanceof Command.React react && react.isEnd()
              ? List.of(react.author())
              : List.of();
      // The follower loses the notifications of a post alert.
      case UNFOLLOW -> command.users();
      // A removal also ends the author's notifications about likes and boosts of the post.
      case REMOVE_POST, MARK_READ -> List.of(command.user());
      case ANSWER_FOLLOW -> List.of(command.user());
      case EDIT_POST -> More.decode(((Command.EditPost) command).more()).mentions();
      case MUTE -> command instanceof Command.Block ? command.users() : List.of(command.user());
      case PUT, DROP -> ScheduledPosts.isWrite(command) ? command.users() : List.of();
      case REGISTER,
          CREATE_USER,
          FOLLOW,
          SET_LOCKED,
          REQUEST_FOLLOW,
          POST,
          REMOVE_USER,
          SET_PROFILE,
          SET_PASSWORD,
          ADD_TOKEN,
          RENEW_TOKEN,
          REMOVE_TOKEN,
          SET_SECOND_FACTORS,
          USE_SECOND_FACTORS,
          REMOVE_SECOND_FACTORS,
          SET_CHALLENGE_KEY,
          RAISE_FORMAT,
          ADD_PICTURE,
          REMOVE_PICTURE,
          SET_COMMUNITY,
          SET_STANDING,
          SET_STAFF,
          ADD_LINKS,
          REMOVE_LINKS,
          REPORT,
          CLOSE_REPORT,
          MESSAGE,
          REMOVE_MESSAGE,
          LEAVE_TALK,
          SET_PUSH,
          MARK_PUSHED,
          SET_PUSH_KEY,
          END_POLL,
          ANSWER,
          SHEET_STEP,
          SHEET_WORK,
          SET_JOIN_REASON,
          USE_LINK,
          CREATE_GROUP,
          SET_GROUP,
          SET_MEMBERSHIP,
          VOTE,
          CLOSE_THREAD,
          SET_ASSET,
          NOTE_RESTORE,
          SIGN_OUT_EVERYBODY,
          SET_RETENTION,
          SET_RETENTION_CLOCK,
          MARK_EXPIRED,
          SET_DELETION,
          COMMAND_NOT_SET ->
          List.of();
    };
  }
}
