package parley.log;

/** A user's role in a group. The order is that of the rights, and of the numbers on the wire. */
public enum GroupRole {
  NONE,
  /** Has asked to join, and reads nothing yet. */
  REQUESTED,
  MEMBER,
  MANAGER;

  private static final GroupRole[] ALL = values();

  /** Returns whether the user may read the group. */
  public boolean isMember() {
    return this == MEMBER || this == MANAGER;
  }

  /** Converts the role for a message between hosts. */
  public parley.proto.store.GroupRole message() {
    return parley.proto.store.GroupRole.forNumber(ordinal());
  }

  /**
   * Finds the role with a number on the wire.
   *
   * @throws MalformedEntries if this release knows none
   */
  public static GroupRole of(int number) {
    if (number < 0 || number >= ALL.length) {
      throw new MalformedEntries("no group role has the number " + number);
    }
    return ALL[number];
  }
}
