package parley.log;

import parley.proto.store.Expected;

/** What a user is in the community. The order is that of the numbers on the wire, from 0. */
public enum Standing {
  /** Nearly every user, also a name without a password. */
  MEMBER,
  /** Has signed up, and needs the approval of an administrator. */
  WAITING,
  /** Can neither sign in nor act, until an administrator takes it back. */
  SUSPENDED,
  /** A member who decides about others. */
  ADMINISTRATOR;

  private static final Standing[] ALL = values();

  /** Returns whether the user may act, and read in a closed community. */
  public boolean isMember() {
    return this == MEMBER || this == ADMINISTRATOR;
  }

  /** Returns the state of a user with this standing. */
  public Expected.State state(boolean wasMember, boolean membershipEnded, boolean deletionPending) {
    if (deletionPending) {
      return Expected.State.DELETION_PENDING;
    }
    return switch (this) {
      case MEMBER -> Expected.State.MEMBER;
      case WAITING -> wasMember ? Expected.State.WAITING_MEMBER : Expected.State.APPLICANT;
      case SUSPENDED -> membershipEnded ? Expected.State.FORMER_MEMBER : Expected.State.SUSPENDED;
      case ADMINISTRATOR -> Expected.State.ADMINISTRATOR;
    };
  }

  /** Converts the standing for a message between hosts. */
  public parley.proto.store.Standing message() {
    return parley.proto.store.Standing.forNumber(ordinal());
  }

  /**
   * Finds the standing with a number on the wire.
   *
   * @throws MalformedEntries if this release knows none
   */
  public static Standing of(int number) {
    if (number < 0 || number >= ALL.length) {
      throw new MalformedEntries("no standing has the number " + number);
    }
    return ALL[number];
  }
}
