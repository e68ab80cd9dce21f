package parley.log;

/** The result of a command. The order is that of the numbers on the wire, from 1. */
public enum Outcome {
  /** The command took effect and has an index. */
  DONE,
  /** CreateUser: the user exists already. */
  USER_EXISTS,
  /**
   * All commands except CreateUser: the user does not exist, was deleted, or is the acting user.
   */
  INVALID_USER,
  /**
   * Follow, Mute, Block, SetStanding, SetStaff, SetMembership: it was so before. SetJoinReason,
   * UseLink: the user does not wait.
   */
  ALREADY_FOLLOWING,
  /** Unfollow, Drop, and the end of a mute, a block or a push subscription: there is none. */
  NOT_FOLLOWING,
  /**
   * Post with a key: the writer's post with this sequence, or a later one, has taken effect.
   * AddLinks: one of the links exists. SetPushKey: there is a key. Vote: the user has voted.
   */
  ALREADY_POSTED,
  /**
   * Post with a key: the writer's post before it is missing, or the writer was forgotten.
   * SetCommunity: there are newer settings than those that it replaces. EditPost: the post may have
   * been edited since it was read. Put, Drop: the record has changed since it was read. Vote: the
   * check for an earlier vote is too old. SetProfile: the profile has changed. Post: see {@link
   * Precondition#defaults}. Any command: see {@link Precondition#expected}.
   */
  OUT_OF_SEQUENCE,
  /**
   * All commands that name an index: there is nothing at this index, or no longer. TalkMessage,
   * LeaveTalk: the talk has other people than the command names.
   */
  NO_SUCH_POST,
  /** CreateUser, RemoveUser: a user of this name was deleted. */
  USER_REMOVED,
  /**
   * The sender may not do this. The entry must be {@link Entry#authenticated}, or a {@link Deed},
   * or its user waits or is suspended, or its token has ended.
   */
  NOT_PROVEN,
  /** CreateUser: the name of another user differs only in case, or a group has the name. */
  NAME_TOO_SIMILAR,
  /** RenewToken, RemoveToken, SetPush: there is no such token, or it has a newer subscription. */
  NO_SUCH_TOKEN,
  /**
   * CreateUser, SetPassword, UseLink, SetMembership: the command needs a link that works, and has
   * none.
   */
  NOT_INVITED,
  /**
   * CreateUser, AddLinks, Report, TalkMessage: too many users wait, links work, seats are taken, or
   * reports of the user are open. Put: the owner has too many records of the kind. CreateGroup,
   * SetMembership: the user has too many groups, or the group too many members or requests.
   */
  TOO_MANY,
  /** The group of the entry or of an AddLinks does not exist, or was deleted. */
  NO_SUCH_GROUP,
  /** The sender is not a member of the entry's group. */
  NOT_IN_GROUP,
  /** The sender is a member, but the command needs a manager. */
  NOT_MANAGER,
  /** SetMembership: members would remain without a manager. */
  LAST_MANAGER,
  /** Vote: the primary received it at or after the end of the poll. */
  POLL_ENDED,
  /** CreateUser, SetPassword: an account has this identity already, perhaps the same account. */
  IDENTITY_TAKEN,
  /** SetPassword: the account uses single sign-on, which only an operator or a link can end. */
  ALREADY_LINKED,
  /** Post, CreateGroup: the community reserves this for staff. */
  NOT_STAFF,
  /** Follow, RequestFollow: the followee needs a request by a user with a password. */
  ACCOUNT_LOCKED,
  /** AddToken, SetPassword: the command would bypass the user's second factor. */
  NEEDS_SECOND_FACTOR,
  /** Answer: a chosen option has no free place. */
  OPTION_FULL;

  private static final Outcome[] ALL = values();

  /** Returns the number of this outcome in {@code parley/store/log.proto}. */
  public int number() {
    return ordinal() + 1;
  }

  /**
   * Finds the outcome with a number.
   *
   * @throws IllegalArgumentException if no outcome has this number
   */
  public static Outcome of(int number) {
    if (number < 1 || number > ALL.length) {
      throw new IllegalArgumentException("no outcome of a command has the number " + number);
    }
    return ALL[number - 1];
  }
}
