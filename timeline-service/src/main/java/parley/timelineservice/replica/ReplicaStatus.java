package parley.timelineservice.replica;

/**
 * The state of a replica at one moment, and what it knows of the primary.
 *
 * @param epoch the number of the newest epoch in which it has led or heard a primary; 0 if none
 * @param primaryHost the primary; 0 if unknown
 * @param serving whether this replica is the primary and accepts commands
 * @param primarySilentMs the time since a primary was heard; 0 on the primary itself
 * @param cluster the identity of the log's history; 0 while it is unknown
 * @param logFormat the format of the log, as far as it is applied
 * @param role for people: primary, candidate, standby, observer, newcomer, empty or suspended
 * @param obstacle for people: what they must repair before there can be a primary; empty for
 *     nothing
 */
public record ReplicaStatus(
    int host,
    long epoch,
    int primaryHost,
    boolean serving,
    long appliedIndex,
    long appliedSlot,
    long committedSlot,
    int primarySilentMs,
    String role,
    String promised,
    long incarnation,
    long cluster,
    int logFormat,
    String obstacle) {

  /** Returns whether it must copy the log before it may vote. */
  public boolean isNewcomer() {
    return role.equals("empty") || role.equals("newcomer");
  }
}
