package parley.log;

/**
 * What a command needs in a group or a followers-only thread: its option {@code in_group} in {@code
 * log.proto}. Such a thread has members, but no managers.
 */
public enum InGroup {
  FORBIDDEN,
  /** A host sends the command, or its own outcome checks the group. */
  UNCHECKED,
  /** The right to post: see {@link WriteRule#inGroup}. */
  NEEDS_WRITER,
  NEEDS_MEMBER,
  /** The acting user, or in a deed a manager or an administrator. */
  NEEDS_AUTHOR_OR_MANAGER,
  /** An administrator's deed counts too. */
  NEEDS_MANAGER,
  NEEDS_ADMINISTRATOR,
  /** The state machine has a rule for this command. */
  BY_FIELDS;

  /** Returns the option, or its exception for a command's fields in a log of this format. */
  public static InGroup of(Command command, int format) {
    if (command.isAmendment()) {
      return UNCHECKED;
    }
    boolean isOnlyPublic =
        command instanceof Command.React react && react.kind() == Command.React.Kind.BOOST
            || format < EntryCodec.POLL_FORMAT && command instanceof Command.RecordWrite;
    return isOnlyPublic ? FORBIDDEN : CommandType.of(command).inGroup;
  }
}
