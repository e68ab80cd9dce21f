package parley.timelineservice.app;

import java.io.IOException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.host.Restriction;
import parley.coordinator.supervision.StartFailure;
import parley.log.CommunitySettings;
import parley.timelineservice.paxos.DurableState;

/**
 * Keeps a host from starting a second cluster in place of its own: one with other voters (R17), or
 * an empty, open one after a closed community (R15). One thread at a time calls it.
 */
final class FoundingGuard {

  private static final Logger log = LoggerFactory.getLogger(FoundingGuard.class);

  private final ClusterConfig config;
  private final HostFolder folder;
  private final ClosedMarker marker;

  /** Starts as none even if the marker exists, so the settings of an empty log never delete it. */
  private Restriction recorded = Restriction.NONE;

  FoundingGuard(ClusterConfig config, int host, HostFolder folder) {
    this.config = config;
    this.folder = folder;
    marker = ClosedMarker.of(config, host);
  }

  /**
   * Returns the state with which the replica starts.
   *
   * @throws StartFailure if the voters are not the founders, whose majorities could decide
   *     otherwise
   */
  DurableState admit(DurableState stored) throws IOException, StartFailure {
    Set<Integer> founders = stored.founders().keySet();
    if (!founders.isEmpty() && !founders.equals(config.voters())) {
      throw new StartFailure(
          StartFailure.FAILED,
          "this host's data belongs to a cluster of the hosts %s, but zoo.cfg names %s: addresses may be new, but %s"
              .formatted(founders, config.voters(), ClusterConfig.VOTERS_ARE_FIXED));
    }
    boolean isEmpty = !stored.voter() && stored.backup() == 0 && stored.committedSlot() == 0;
    if (isEmpty && marker.forbidsFounding(config)) {
      log.warn("{}", marker.advice(config, folder));
      return stored.withLostData();
    }
    return stored;
  }

  /** Takes the applied settings. Blocks on the disk only when the readers or joiners change. */
  void onSettings(CommunitySettings settings) {
    Restriction restriction = Restriction.of(settings);
    if (restriction.equals(recorded)) {
      return;
    }
    recorded = restriction;
    try {
      restriction.writeTo(marker);
    } catch (IOException e) {
      // A host with a read-only configuration must still serve.
      log.warn(
          "Cannot {} {}, which keeps a closed community from starting as an open one without its"
              + " data disk, or after a restore: {}. Do it by hand; the file may be empty",
          restriction.equals(Restriction.NONE) ? "delete" : "write",
          marker.path(),
          FileProblem.words(e));
    }
  }
}
