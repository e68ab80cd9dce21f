package parley.log;

/**
 * One command in the log.
 *
 * @param producerId the producer that sent it; 0 only for a {@code RaiseFormat}
 * @param sequence numbers the producer's entries without gaps from 1 (R12); 0 only for a {@code
 *     Register} or {@code RaiseFormat}
 * @param authenticated whether the caller has proved with a password or a token to be the acting
 *     user, or the sender of the deed. An operator's key proves this for any name
 * @param group the group in which the command acts. Edits, reactions and deletions repeat that of
 *     their post, except the end of a reaction to a post that its user can no longer read
 */
public record Entry(
    long producerId,
    long sequence,
    boolean authenticated,
    Deed deed,
    GroupRef group,
    Precondition precondition,
    Command command) {

  /** Creates an entry without a precondition. */
  public Entry(
      long producerId,
      long sequence,
      boolean authenticated,
      Deed deed,
      GroupRef group,
      Command command) {
    this(producerId, sequence, authenticated, deed, group, Precondition.NONE, command);
  }

  /** Creates an entry outside groups. */
  public Entry(long producerId, long sequence, boolean authenticated, Deed deed, Command command) {
    this(producerId, sequence, authenticated, deed, GroupRef.NONE, command);
  }

  /** Creates an entry that is no deed. */
  public Entry(long producerId, long sequence, boolean authenticated, Command command) {
    this(producerId, sequence, authenticated, Deed.NONE, command);
  }

  /** Creates an entry whose caller has not proved to be the acting user. */
  public Entry(long producerId, long sequence, Command command) {
    this(producerId, sequence, false, command);
  }

  /**
   * Returns an entry that uses up a sequence and has no other effect (R12). Every log format
   * rejects its command, because nobody can unfollow themselves.
   */
  public static Entry placeholder(long producerId, long sequence) {
    return new Entry(producerId, sequence, true, new Command.Unfollow("", ""));
  }

  /** Returns whether the command is a post, with or without its text. */
  public boolean isPost() {
    return command instanceof Command.Post || command instanceof Command.RemovedPost;
  }

  /** Returns whether an administrator has sent this post to everybody, or a manager to a group. */
  public boolean isAnnouncement() {
    return isPost() && !deed.isNone() && command.user().equals(deed.by());
  }

  /**
   * Returns whether this edit announces its post again. That ends when a later edit or a deletion
   * erases its text.
   */
  public boolean isCorrection() {
    return command instanceof Command.EditPost edit
        && !edit.removed()
        && !edit.isAmendment()
        && More.decode(edit.more()).isCorrected();
  }

  /** Returns the command for readers, to whom an announcement shows as one without its entry. */
  public Command shownCommand() {
    return isAnnouncement() && command instanceof Command.Post post
        ? post.asAnnouncement()
        : command;
  }

  /** Returns whether an administrator, a manager or a host has sent the entry for others. */
  public boolean isAdministration() {
    return !deed.isNone() && Deed.isPossibleFor(command);
  }

  /** Returns who has sent the entry: the sender of its deed, or else the acting user. */
  public String sender() {
    return deed.isNone() ? command.user() : deed.by();
  }

  /** Returns whether SQL shows only the entry's kind. */
  public boolean isPrivate() {
    return command.revealsTalk() || CommandType.of(command).isPrivate || !group.isNone();
  }
}
