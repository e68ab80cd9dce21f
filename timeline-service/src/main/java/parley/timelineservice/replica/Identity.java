package parley.timelineservice.replica;

import java.util.SortedSet;
import java.util.TreeSet;
import parley.timelineservice.state.PeerCheckStorage;

/**
 * The first thing that a replica tells another one: to which cluster and which log it belongs
 * (R17).
 *
 * @param voters the hosts that vote, as its hosts file names them
 * @param cluster the digest of the founders' record; 0 while it is unknown
 * @param fingerprint of the log on its disk
 */
public record Identity(
    int host,
    long incarnation,
    SortedSet<Integer> voters,
    long cluster,
    FormatAgreement.Offer offer,
    PeerCheckStorage.LogFingerprint fingerprint) {

  public Identity {
    voters = new TreeSet<>(voters);
  }
}
