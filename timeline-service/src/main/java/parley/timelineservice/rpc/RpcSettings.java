package parley.timelineservice.rpc;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import parley.common.host.HostHistory;

/**
 * The settings of the network endpoints.
 *
 * @param host this host's number
 * @param addresses {@code address:port} of each timeline service, this one included, by host; may
 *     be a view that changes
 * @param maxMessageBytes the longest message that is taken; see {@link #maxMessageBytes}
 * @param heartbeatMillis the longest time between two status updates
 * @param graphBytesMax memory for users and follows; when it is full, no further ones are accepted
 * @param keepAliveMillis a peer that was silent for so long is asked whether it is there. If it is
 *     silent for as long again, its connection is closed
 * @param data the host's folder, whose size people see
 * @param timeline the folder of the database, perhaps on another disk, whose free space people see
 * @param operatorKey whether a text is the key of the host's operator; may block on the disk
 * @param history what the host remembers, for the frontends of other hosts
 */
public record RpcSettings(
    int host,
    Map<Integer, String> addresses,
    int maxMessageBytes,
    int heartbeatMillis,
    long graphBytesMax,
    int keepAliveMillis,
    Path data,
    Path timeline,
    Predicate<String> operatorKey,
    HostHistory history) {

  /**
   * So long that a peer which is only slow keeps its connection. A dead connection costs this
   * process only memory and a descriptor. Its peer opens a new one by itself.
   */
  public static final int KEEP_ALIVE_MILLIS = 15_000;

  /** A fixed flow control window turns off the pings with which gRPC measures the bandwidth. */
  static final int WINDOW_BYTES = 4 << 20;

  private static final int OTHER_BYTES = 4 << 20;

  /**
   * Returns the length of the longest message. That is a Promise with everything accepted above the
   * committed slot, which may be some pipelines behind (R4).
   */
  public static int maxMessageBytes(int batchBytesMax, int pipelineDepth) {
    return Math.toIntExact(4L * pipelineDepth * batchBytesMax + OTHER_BYTES);
  }
}
