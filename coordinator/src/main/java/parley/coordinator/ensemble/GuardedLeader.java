package parley.coordinator.ensemble;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.UnifiedServerSocket.UnifiedSocket;
import parley.common.tls.HostAddresses;
import parley.common.tls.HostCertificate;
import parley.coordinator.zookeeper.WriteProof;

/**
 * Lets everybody read, but only the hosts of {@code zoo.cfg} write, whatever a znode's own ACL
 * says. Otherwise the data of a stranger would stay in the memory of all peers, through every
 * restart. It could also stand in the place of Parley's own entries. With a cluster key, a writer
 * also needs the {@link WriteProof}, because all users of a host's machine have its address.
 *
 * <p>The leader decides about all writes of the ensemble, so only the leader needs this rule. The
 * rule uses the hosts' present addresses. Addresses in a znode would lock out hosts that have
 * moved.
 */
final class GuardedLeader extends LeaderZooKeeperServer {
  private final HostAddresses hosts;
  private final WriteProof proof;

  GuardedLeader(
      FileTxnSnapLog log, QuorumPeer peer, ZKDatabase data, HostAddresses hosts, WriteProof proof)
      throws IOException {
    super(log, peer, data);
    this.hosts = hosts;
    this.proof = proof;
  }

  @Override
  public void checkACL(
      ServerCnxn connection,
      List<ACL> acl,
      int permissions,
      List<Id> client,
      String path,
      List<ACL> newAcl)
      throws KeeperException.NoAuthException {
    if ((permissions & ZooDefs.Perms.READ) == 0 && !mayWrite(client)) {
      throw new KeeperException.NoAuthException();
    }
    super.checkACL(connection, acl, permissions, client, path, newAcl);
  }

  private boolean mayWrite(List<Id> client) {
    return client.stream().anyMatch(this::isHost)
        && (proof.isGivenBy(client, getSessionTracker()::isTrackingSession) || isUpgrading());
  }

  /** The processes of an older release have no proof, and must still elect and register. */
  private boolean isUpgrading() {
    return Stream.concat(
            getLeader().getForwardingFollowers().stream(),
            getLeader().getObservingLearners().stream())
        .anyMatch(GuardedLeader::runsOlderRelease);
  }

  private static boolean runsOlderRelease(LearnerHandler peer) {
    try {
      return peer.getSocket() instanceof UnifiedSocket socket
          && !HostCertificate.provesWrites(
              (X509Certificate) socket.getSslSocket().getSession().getPeerCertificates()[0]);
    } catch (IOException | CertificateException gone) {
      return false;
    }
  }

  private boolean isHost(Id id) {
    return id.getScheme().equals("ip")
        && hosts.include(new InetSocketAddress(id.getId(), 0).getAddress());
  }
}
