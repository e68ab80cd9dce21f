package parley.timelineservice.paxos;

/**
 * A replica's part in leadership, and the steps from one role to the next. Any other step is a
 * {@link ProtocolViolation}.
 *
 * <pre>
 * from       to         epoch   when
 * standby    candidate  new     it votes, holds the latch, and hears no primary
 * candidate  primary    same    a majority has promised, and it has copied all committed slots
 * candidate  standby            it is refused, waits too long, or promises a higher epoch
 * primary    candidate  higher  it is refused while it holds the latch
 * primary    standby            it is refused without the latch, loses the majority, promises a
 *                               higher epoch, or its disk hangs
 * </pre>
 */
sealed interface Role permits Role.Standby, Candidate, Primary {

  /** Neither leads nor wants to. */
  record Standby() implements Role {

    @Override
    public Epoch epoch() {
      return Epoch.NONE;
    }
  }

  /** Returns the epoch that this role leads, or wants to lead. */
  Epoch epoch();

  /** Returns the next role, or throws if the table has no such step. */
  default Role stepTo(Role next) {
    boolean legal;
    if (next instanceof Candidate) {
      legal = !(this instanceof Candidate) && next.epoch().above(epoch());
    } else if (next instanceof Primary) {
      legal = this instanceof Candidate && next.epoch().equals(epoch());
    } else {
      legal = !(this instanceof Standby);
    }
    if (!legal) {
      throw new ProtocolViolation(describe(this) + " cannot become " + describe(next));
    }
    return next;
  }

  private static String describe(Role role) {
    return role.getClass().getSimpleName() + " of epoch " + role.epoch();
  }
}
