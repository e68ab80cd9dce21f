package parley.timelineservice.rpc;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.PerHost;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.replica.PeerCheck;

/**
 * This replica's links to all others. The core's messages leave here. Delivery is as the core
 * expects it of a network. Messages to one host stay in order while a connection lasts. They are
 * lost if the host cannot be reached, or does not read. Connections open and repair themselves.
 */
public final class PeerLinks implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PeerLinks.class);

  private final PeerCheck peerCheck;
  private final int maxMessageBytes;
  private final PerHost<String, PeerLink> links;
  private final Future<?> updates;

  /**
   * Begins to connect to all other replicas.
   *
   * @param peerCheck decides which hosts to talk to; called on {@code readers}, since it may block
   * @param peers the other replicas' {@code address:port} by host number; the links follow changes
   * @param maxMessageBytes the longest message that the others take; longer ones are dropped
   * @param clock hears what the others' clocks show
   * @param access how this host shows itself to the others
   */
  public PeerLinks(
      RpcThreads threads,
      PeerCheck peerCheck,
      Executor readers,
      Map<Integer, String> peers,
      int maxMessageBytes,
      ClusterClock clock,
      Access access) {
    this.peerCheck = peerCheck;
    this.maxMessageBytes = maxMessageBytes;
    links =
        new PerHost<>(
            peers,
            (host, address) ->
                new PeerLink(
                    threads, peerCheck, readers, host, address, maxMessageBytes, clock, access),
            PeerLink::close);
    updates = threads.followHosts(links::update);
  }

  /**
   * Sends or drops a message, and never blocks. Any thread may call this. Messages of one thread to
   * one host keep their order.
   */
  public void send(int host, Envelope envelope) {
    PeerLink link = links.byHost().get(host);
    if (link == null) {
      log.debug("Dropped for host {}, which has just come, gone or moved", host);
      return;
    }
    parley.proto.replication.Envelope proto =
        MessageCodec.toProto(envelope, peerCheck.durableRecords(), peerCheck.cluster());
    if (proto.getSerializedSize() > maxMessageBytes) {
      log.error(
          "Dropped for host {}: {} of {} bytes, and messages may have {}",
          host,
          envelope.message().getClass().getSimpleName(),
          proto.getSerializedSize(),
          maxMessageBytes);
      return;
    }
    link.send(proto);
  }

  /** Ends all connections. Later messages are dropped. */
  @Override
  public void close() {
    updates.cancel(false);
    links.close();
  }
}
