package parley.log;

/** How long a command counts for readers: its option {@code lifetime} in {@code log.proto}. */
public enum Lifetime {
  /** Until the command or its user is removed. */
  UNTIL_REMOVED,
  /** Until it is closed, even if its users are removed. */
  UNTIL_CLOSED,
  /** Also ends when its text is erased. */
  WITH_TEXT,
  /** Also ends with its {@linkplain Command.OfPost post} or that post's author. */
  WITH_POST,
  /** While the state keeps it in force. */
  WHILE_IN_FORCE,
  /** Also ends with an unfollow, or with the followee. */
  WHILE_FOLLOWING;

  public static Lifetime of(Command command) {
    return CommandType.of(command).lifetime;
  }
}
