package parley.timelineservice.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.coordinator.supervision.StartFailure;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.store.files.LocalFolder;

/**
 * Ties a replica's data to one host (R17). With a copy of another host's data, a host would vote
 * without the promises that it has made itself.
 *
 * <p>The founders' record names the owner of a founder's data. Any other data has a label: an empty
 * file in its folder, whose name holds the incarnation and the host.
 */
record DataOwner(int host, Path folder, DurableState stored) {

  private static final Logger log = LoggerFactory.getLogger(DataOwner.class);

  /**
   * Verifies that the data is this host's. If a voter's data names no owner, the peers decide. Call
   * this before the replica connects to them.
   *
   * @throws StartFailure if the data belongs to another host
   */
  void verify(PeerCheck peers) throws IOException, StartFailure {
    Set<Integer> owners = owners();
    if (owners.contains(host)) {
      return;
    }
    if (!owners.isEmpty()) {
      throw new StartFailure(
          StartFailure.FAILED,
          "the data in %s belongs to host %d, but this is host %d: correct --host or zoo.cfg, or move the folder away and start again to copy the data from the other hosts"
              .formatted(folder, owners.iterator().next(), host));
    }
    if (stored.voter()) {
      peers.requireUniqueIncarnation(labelPrefix() + host, this::label);
    } else {
      label();
    }
  }

  private Set<Integer> owners() throws IOException {
    Set<Integer> owners = new TreeSet<>(stored.founders().keySet());
    owners.removeIf(founder -> stored.founders().get(founder) != stored.incarnation());
    if (owners.isEmpty()) {
      Pattern labels = Pattern.compile(labelPrefix() + "(\\d{1,3})");
      for (String name : new LocalFolder(folder).names()) {
        Matcher label = labels.matcher(name);
        if (label.matches()) {
          owners.add(Integer.parseInt(label.group(1)));
        }
      }
    }
    return owners;
  }

  private String labelPrefix() {
    return "owner-%016x-host".formatted(stored.incarnation());
  }

  private void label() {
    LocalFolder files = new LocalFolder(folder);
    try {
      files.open(labelPrefix() + host).close();
      files.sync();
    } catch (IOException e) {
      log.warn(
          "Cannot label the data as that of host {}, so its next start may wait for all other"
              + " hosts: {}",
          host,
          FileProblem.words(e));
    }
  }
}
