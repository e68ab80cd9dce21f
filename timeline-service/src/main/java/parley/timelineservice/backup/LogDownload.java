package parley.timelineservice.backup;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import parley.common.HostNameResolver;
import parley.common.StatusWords;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.LogSlots;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;

/**
 * Copies the applied log of a running timeline service. Everything else can be derived from the
 * log, as each replica does. It has the hashes of passwords and tokens. So only a user who may read
 * the host's data folder gets it.
 */
public final class LogDownload implements AutoCloseable {

  private static final int MESSAGE_BYTES_MAX = 8 << 20;
  private static final long ANSWER_SECONDS = 60;
  private static final long COPY_HOURS = 24;

  private final String address;
  private final String operatorKey;
  private final ManagedChannel channel;

  /**
   * Connects to a service.
   *
   * @param address {@code address:port} of the service
   * @param folder the folder of its host, on this machine
   * @param conf the folder with the cluster's key, if there is one
   * @throws IOException in one line for people, if the operator's key cannot be read there
   * @throws ConfigException if the cluster's key cannot be used
   */
  public LogDownload(String address, HostFolder folder, Path conf)
      throws IOException, ConfigException {
    this.address = address;
    try {
      operatorKey = OperatorKey.read(folder).key();
    } catch (IOException e) {
      throw new IOException(
          "only who operates a host may copy its data, and there is no operator's key for you in %s: call this on the host, as the user whom it runs as, and name its data folder with --data"
              .formatted(folder.run()),
          e);
    }
    channel =
        NettyChannelBuilder.forTarget(
                HostNameResolver.target(address),
                ClusterKey.of(conf)
                    .map(key -> key.sign("operator").forChannels())
                    .orElse(InsecureChannelCredentials.create()))
            .overrideAuthority(HostCertificate.name())
            .maxInboundMessageSize(MESSAGE_BYTES_MAX)
            .build();
  }

  /** Returns the status of the service. */
  StatusReply status() throws IOException {
    try {
      return StoreGrpc.newBlockingStub(channel)
          .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
          .status(StatusRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      throw failure(e);
    }
  }

  /**
   * Passes on all slots that are applied now, in order, no faster than the receiver takes them.
   *
   * @throws IOException in one line for people, if the service cannot be reached, or refuses
   */
  public void copyLog(SlotReceiver to) throws IOException {
    try {
      Iterator<LogSlots> log =
          StoreGrpc.newBlockingStub(channel)
              .withDeadlineAfter(COPY_HOURS, TimeUnit.HOURS)
              .copyLog(
                  CopyLogRequest.newBuilder().setFromSlot(1).setOperatorKey(operatorKey).build());
      while (log.hasNext()) {
        to.onSlots(log.next());
      }
    } catch (StatusRuntimeException e) {
      throw failure(e);
    }
  }

  private IOException failure(StatusRuntimeException e) {
    return new IOException(
        "the timeline service at %s cannot be copied (%s); if it runs elsewhere, name the hosts with --conf; if it does not run, its data folder with --data"
            .formatted(address, StatusWords.of(e.getStatus())),
        e);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
