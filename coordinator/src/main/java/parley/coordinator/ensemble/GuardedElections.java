package parley.coordinator.ensemble;

import java.io.IOException;
import java.net.Socket;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.auth.NullQuorumAuthLearner;
import org.apache.zookeeper.server.quorum.auth.NullQuorumAuthServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.tls.HostAddresses;

/**
 * ZooKeeper's connections for elections, taken from hosts only. ZooKeeper takes them one after the
 * other, and waits up to a second for each. So a stranger that connects and stays silent could keep
 * the hosts from electing.
 */
final class GuardedElections extends QuorumCnxManager {
  private static final Logger log = LoggerFactory.getLogger(GuardedElections.class);
  private static final int THREADS_MAX = 20;

  private final HostAddresses hosts;

  GuardedElections(QuorumPeer peer, HostAddresses hosts) {
    super(
        peer,
        peer.getMyId(),
        peer.getView(),
        new NullQuorumAuthServer(),
        new NullQuorumAuthLearner(),
        peer.getTickTime() * peer.getSyncLimit(),
        peer.getQuorumListenOnAllIPs(),
        THREADS_MAX,
        false);
    this.hosts = hosts;
  }

  @Override
  public void receiveConnection(Socket socket) {
    if (hosts.admit(socket.getInetAddress(), socket.getLocalPort())) {
      receiveFromHost(socket);
      return;
    }
    try {
      socket.close();
    } catch (IOException e) {
      log.debug("{} was closed already", socket, e);
    }
  }

  private void receiveFromHost(Socket socket) {
    try {
      super.receiveConnection(socket);
    } catch (Error e) {
      // ZooKeeper would close the port for good, and keep the error in a future that nobody reads.
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }
}
