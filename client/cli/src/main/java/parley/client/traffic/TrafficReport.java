package parley.client.traffic;

import java.time.Duration;
import java.util.List;

/**
 * The result of a run.
 *
 * @param posts the number of committed posts
 * @param deliveries the number of deliveries to all followers
 * @param took from the first post to the last delivery
 * @param commit from the planned time of a post until its author learned of the commit
 * @param delivery from the planned time of a post until a follower received it
 * @param likes from the planned time of a like until it was committed
 * @param faultCount the number of broken promises; 0 if all is well
 * @param faults the first few, as text
 */
public record TrafficReport(
    long posts,
    long deliveries,
    Duration took,
    Latencies commit,
    Latencies delivery,
    Latencies likes,
    long faultCount,
    List<String> faults) {

  public TrafficReport {
    faults = List.copyOf(faults);
  }

  /** Tells whether each post was made and delivered exactly once and in order. */
  public boolean isSound() {
    return faultCount == 0;
  }
}
