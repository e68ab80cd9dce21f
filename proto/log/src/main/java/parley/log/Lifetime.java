package parley.log;

/** How long a command counts for readers. */
public enum Lifetime {
  /** Until the command or its user is removed. */
  UNTIL_REMOVED,
  /** Until it is closed, even if its users are removed. */
  REPORT,
  /** Also ends when its text is erased. */
  POST,
  /** Also ends when its text is erased. */
  MESSAGE,
  /** Also ends with its post or that post's author. */
  REACT,
  /** Also ends with its poll or that poll's author. */
  VOTE,
  /** While it is pending. */
  FOLLOW_REQUEST,
  /** Also ends with an unfollow, or with the followee. */
  FOLLOW;

  /** Classifies a command. A new command compiles only once it is listed here. */
  public static Lifetime of(Command command) {
    return switch (command.commandCase()) {
      case REPORT -> REPORT;
      case POST -> POST;
      case MESSAGE -> MESSAGE;
      case REACT -> REACT;
      case VOTE -> VOTE;
      case FOLLOW -> FOLLOW;
      case REQUEST_FOLLOW -> FOLLOW_REQUEST;
      case REGISTER,
          CREATE_USER,
          UNFOLLOW,
          SET_LOCKED,
          ANSWER_FOLLOW,
          REMOVE_POST,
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
          MARK_READ,
          RAISE_FORMAT,
          MUTE,
          ADD_PICTURE,
          REMOVE_PICTURE,
          SET_COMMUNITY,
          SET_STANDING,
          SET_STAFF,
          ADD_LINKS,
          REMOVE_LINKS,
          CLOSE_REPORT,
          REMOVE_MESSAGE,
          LEAVE_TALK,
          SET_PUSH,
          MARK_PUSHED,
          SET_PUSH_KEY,
          END_POLL,
          ANSWER,
          SHEET_STEP,
          EDIT_POST,
          SET_JOIN_REASON,
          USE_LINK,
          PUT,
          DROP,
          CREATE_GROUP,
          SET_GROUP,
          SET_MEMBERSHIP,
          CLOSE_THREAD,
          SET_ASSET,
          NOTE_RESTORE,
          SIGN_OUT_EVERYBODY,
          SET_RETENTION,
          SET_RETENTION_CLOCK,
          MARK_EXPIRED,
          SET_DELETION,
          COMMAND_NOT_SET ->
          UNTIL_REMOVED;
    };
  }
}
