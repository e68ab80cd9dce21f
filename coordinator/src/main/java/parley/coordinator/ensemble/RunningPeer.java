package parley.coordinator.ensemble;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.Learner;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.QuorumPeer.ZabState;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthServer;
import parley.common.tls.HostAddresses;
import parley.coordinator.zookeeper.WriteProof;

/** One run of ZooKeeper's quorum peer, from start to stop, on a thread of its own. */
final class RunningPeer {
  private final QuorumPeerConfig config;
  private final HostAddresses hosts;
  private final Predicate<Socket> admitsClient;
  private final WriteProof proof;
  private final Runnable unreadable;
  private final Consumer<String> ended;
  private final Main main = new Main();
  private final Thread thread = new Thread(this::run, "ensemble-peer");
  private volatile boolean stopping;
  private volatile boolean diverged;

  /**
   * @param hosts may connect to the ports for peers, and write
   * @param unreadable called before the end, if the peer's data cannot be read
   * @param ended hears, on a thread of the peer, why the peer ended or must end, unless it was
   *     stopped
   */
  RunningPeer(
      QuorumPeerConfig config,
      HostAddresses hosts,
      Predicate<Socket> admitsClient,
      WriteProof proof,
      Runnable unreadable,
      Consumer<String> ended) {
    this.config = config;
    this.hosts = hosts;
    this.admitsClient = admitsClient;
    this.proof = proof;
    this.unreadable = unreadable;
    this.ended = ended;
  }

  void start() {
    thread.start();
  }

  /**
   * Returns whether the peer is running and belongs to no majority. If a leader refuses a peer, it
   * switches between following and looking, which counts, too.
   */
  boolean isLooking() {
    QuorumPeer peer = main.peer;
    return peer != null
        && (peer.getPeerState() == ServerState.LOOKING
            || peer.getPeerState() != ServerState.LEADING
                && peer.getZabState() == ZabState.DISCOVERY);
  }

  /** Returns whether a transaction has left this peer with another tree than its leader's. */
  boolean hasDiverged() {
    return diverged;
  }

  PeerState state() {
    QuorumPeer peer = main.peer;
    if (peer == null || !thread.isAlive()) {
      return PeerState.STOPPED;
    }
    if (peer.getZabState() != ZabState.BROADCAST) {
      return PeerState.LOOKING;
    }
    return switch (peer.getPeerState()) {
      case FOLLOWING, OBSERVING -> PeerState.FOLLOWING;
      case LEADING -> PeerState.LEADING;
      case LOOKING -> PeerState.LOOKING;
    };
  }

  /**
   * Ends the peer and waits for its thread.
   *
   * @return whether it ended in time
   */
  boolean stop(Duration limit) throws InterruptedException {
    stopping = true;
    main.close();
    thread.join(limit.toMillis());
    return !thread.isAlive();
  }

  /**
   * Gives other peers their new addresses, and ends the connections to their former ones. The peer
   * keeps running, because a restart would interrupt all sessions. ZooKeeper itself replaces these
   * fields in the same way when a name resolves differently.
   */
  void move(Map<Long, QuorumServer> servers) {
    for (QuorumServer known : config.getServers().values()) {
      QuorumServer next = servers.get(known.id);
      if (next != null && !next.hostname.equals(known.hostname)) {
        known.hostname = next.hostname;
        known.addr = next.addr;
        known.electionAddr = next.electionAddr;
      }
    }
    QuorumPeer peer = main.peer;
    if (peer != null && peer.getQuorumCnxManager() != null) {
      peer.getQuorumCnxManager().softHalt(); // The next election connects again.
    }
  }

  /**
   * Ends what machines that are no longer hosts have kept: their connections as peers, and their
   * sessions with ephemeral nodes. They cannot delete these nodes, so a replaced primary would
   * otherwise stay first in the election.
   */
  void dismissFormerHosts() throws IOException {
    QuorumPeer peer = main.peer;
    if (peer == null) {
      return;
    }
    Stream<Socket> leaders =
        Stream.of(peer.follower, peer.observer).filter(Objects::nonNull).map(Learner::getSocket);
    Stream<Socket> learners =
        Stream.ofNullable(peer.leader)
            .flatMap(leader -> leader.getLearners().stream())
            .map(LearnerHandler::getSocket);
    for (Socket socket : Stream.concat(leaders, learners).filter(Objects::nonNull).toList()) {
      if (socket.isConnected() && !hosts.include(socket.getInetAddress())) {
        socket.close();
      }
    }
    ZooKeeperServer server = peer.getActiveServer();
    if (server == null || !server.isRunning() || server.getServerCnxnFactory() == null) {
      return;
    }
    for (ServerCnxn client : server.getServerCnxnFactory().getConnections()) {
      InetSocketAddress from = client.getRemoteSocketAddress();
      if (from != null
          && !hosts.include(from.getAddress())
          && !server.getZKDatabase().getEphemerals(client.getSessionId()).isEmpty()) {
        server.closeSession(client.getSessionId());
      }
    }
  }

  private void run() {
    String why = "its thread ended";
    try {
      main.runFromConfig(config);
    } catch (IOException | AdminServerException | RuntimeException | Error e) {
      why = e.toString();
      // ZooKeeper wraps any fault of its database and its epochs like this.
      if (e instanceof RuntimeException && e.getCause() instanceof IOException) {
        why = "its data cannot be read (" + e.getCause().getMessage() + ")";
        unreadable.run();
      }
    }
    tell(why);
  }

  /** Refuses a follower that is no host, before anything is read from it. */
  private void requireHost(Socket follower) throws SaslException {
    if (!hosts.admit(follower.getInetAddress(), follower.getLocalPort())) {
      throw new SaslException("no host has the address " + follower.getInetAddress());
    }
  }

  private void tell(String why) {
    if (!stopping) {
      ended.accept(why);
    }
  }

  /** Gives access to the peer as soon as it exists. */
  private final class Main extends QuorumPeerMain {
    private volatile QuorumPeer peer;

    @Override
    protected QuorumPeer getQuorumPeer() throws SaslException {
      peer = new Peer();
      return peer;
    }
  }

  private final class Peer extends QuorumPeer {
    Peer() throws SaslException {}

    @Override
    protected Leader makeLeader(FileTxnSnapLog log) throws IOException, X509Exception {
      return new Leader(this, new GuardedLeader(log, this, getZkDb(), hosts, proof)) {
        @Override
        public QuorumAuthServer getQuorumAuthServer() {
          return new QuorumAuthServer() {
            @Override
            public void authenticate(Socket follower, DataInputStream unread) throws SaslException {
              requireHost(follower);
            }

            @Override
            public void shutdown() {
              // Holds nothing.
            }
          };
        }
      };
    }

    @Override
    public void setZKDatabase(ZKDatabase unwatched) {
      super.setZKDatabase(
          new ZKDatabase(getTxnFactory()) {
            @Override
            public DataTree createDataTree() {
              diverged = false;
              DataTree tree = super.createDataTree();
              tree.addDigestWatcher(zxid -> diverged = true);
              return tree;
            }
          });
    }

    @Override
    public void setCnxnFactory(ServerCnxnFactory clients) {
      if (clients instanceof GuardedClients guarded) {
        guarded.admitOnly(admitsClient);
      }
      super.setCnxnFactory(clients);
    }

    @Override
    public QuorumCnxManager createCnxnManager() {
      return new GuardedElections(this, hosts);
    }

    @Override
    public void setTxnFactory(FileTxnSnapLog log) {
      try {
        super.setTxnFactory(
            new WatchedTxnLog(
                config.getDataLogDir(),
                config.getDataDir(),
                e -> tell("its log cannot be written (" + e.getMessage() + ")")));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
