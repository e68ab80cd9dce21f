package parley.timelineservice.paxos;

/**
 * A ballot (R1). It names the host that leads it and that host's incarnation, so it is unique
 * without ZooKeeper. Epochs are ordered by number, then host, then incarnation.
 *
 * @param number higher than every number that the candidate has seen; 0 only in {@link #NONE}
 * @param host the candidate's host number
 * @param incarnation the candidate's incarnation, drawn when its data folder was created
 */
public record Epoch(long number, int host, long incarnation) implements Comparable<Epoch> {

  /** Below every epoch that a candidate can pick. */
  public static final Epoch NONE = new Epoch(0, 0, 0);

  public boolean above(Epoch other) {
    return compareTo(other) > 0;
  }

  public static Epoch max(Epoch a, Epoch b) {
    return a.above(b) ? a : b;
  }

  @Override
  public int compareTo(Epoch other) {
    int byNumber = Long.compare(number, other.number);
    if (byNumber != 0) {
      return byNumber;
    }
    int byHost = Integer.compare(host, other.host);
    return byHost != 0 ? byHost : Long.compareUnsigned(incarnation, other.incarnation);
  }

  /** Returns a short form for people: {@code 7@2} is number 7 of host 2. */
  @Override
  public String toString() {
    return number + "@" + host;
  }

  /** Returns whether a slot of this epoch comes from a backup, which has no incarnations. */
  public boolean isRestored() {
    return incarnation == 0;
  }
}
