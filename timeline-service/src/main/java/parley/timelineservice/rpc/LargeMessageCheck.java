package parley.timelineservice.rpc;

import com.google.common.collect.Maps;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import parley.common.HostNameResolver;
import parley.common.host.RepeatedTask;

/**
 * Finds hosts with which this one can exchange only small messages. Long posts then wait, though
 * all hosts seem to be well. Example: the hosts send packets of 1,500 bytes, and a VPN between them
 * drops all that are larger than 1,420 bytes.
 *
 * <p>Any thread may ask for the problem.
 */
final class LargeMessageCheck implements AutoCloseable {

  private static final long PAUSE_SECONDS = 10;

  /** After this time, other processes kill a service that hangs. */
  private static final long ANSWER_MILLIS = 5_000;

  /** A host that needs longer for small packets is busy, which also explains a late large one. */
  private static final int SMALL_MILLIS = 500;

  /** More than a server sends to a client that says nothing. */
  private static final int GREETING_BYTES_MAX = 1_024;

  /** A single answer may be late for other reasons. */
  private static final int LOST_MIN = 3;

  /** Takes several packets. The answer repeats the name, and takes as many. */
  private static final HealthCheckRequest LARGE =
      HealthCheckRequest.newBuilder().setService("large".repeat(800)).build();

  private final Map<Integer, String> others;
  private final Predicate<String> losesLarge;

  /** By host: how many large messages in a row were lost. */
  private final Map<Integer, Integer> lost = new ConcurrentSkipListMap<>();

  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("large-messages", true));

  /** Begins to ask the other hosts of these settings. */
  LargeMessageCheck(RpcThreads threads, RpcSettings settings, Access access) {
    this(settings, address -> losesLarge(threads, address, access, ANSWER_MILLIS));
    thread.scheduleWithFixedDelay(
        new RepeatedTask("looking for lost messages", this::look),
        PAUSE_SECONDS,
        PAUSE_SECONDS,
        TimeUnit.SECONDS);
  }

  /**
   * @param losesLarge whether only small messages reach the host at an address; may block
   */
  LargeMessageCheck(RpcSettings settings, Predicate<String> losesLarge) {
    this.others = Maps.filterKeys(settings.addresses(), host -> host != settings.host());
    this.losesLarge = losesLarge;
  }

  /** Sends each host a large message. */
  void look() {
    lost.keySet().retainAll(others.keySet());
    others.forEach((host, address) -> {
      if (losesLarge.test(address)) {
        lost.merge(host, 1, Integer::sum);
      } else {
        lost.remove(host);
      }
    });
  }

  /**
   * Opens a new connection each time, because nothing arrives on a connection behind a lost packet.
   * With certificates, its beginning is a large message already. A loss counts only if the host
   * answers small packets promptly, both before and after it.
   */
  static boolean losesLarge(RpcThreads threads, String address, Access access, long answerMillis) {
    if (!answersSmall(address)) {
      return false;
    }
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(HostNameResolver.target(address), access.channels())
            .overrideAuthority(access.name())
            .eventLoopGroup(threads.io())
            .channelType(threads.clientChannel())
            .build();
    try {
      HealthGrpc.newBlockingStub(channel)
          .withDeadlineAfter(answerMillis, TimeUnit.MILLISECONDS)
          .check(LARGE);
      return false;
    } catch (StatusRuntimeException e) {
      // Any other failure comes from the host itself: it knows no service of this name.
      return e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED && answersSmall(address);
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * Returns whether the host promptly closes a connection that this one has ended. Connecting alone
   * proves nothing, because the kernel also accepts for a process that gets no processor time.
   */
  static boolean answersSmall(String address) {
    long begunNanos = System.nanoTime();
    int colon = address.lastIndexOf(':');
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(
              address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
          SMALL_MILLIS);
      socket.setSoTimeout(SMALL_MILLIS);
      socket.shutdownOutput();
      socket.getInputStream().readNBytes(GREETING_BYTES_MAX);
      return System.nanoTime() - begunNanos < TimeUnit.MILLISECONDS.toNanos(SMALL_MILLIS);
    } catch (IOException unreachableOrBusy) {
      return false;
    }
  }

  /** Returns the problem in one line for people; empty if there is none. */
  Optional<String> problem() {
    String hosts =
        lost.entrySet().stream()
            .filter(host -> host.getValue() >= LOST_MIN)
            .map(host -> "host " + host.getKey())
            .collect(Collectors.joining(" and "));
    return hosts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "it can exchange only small messages with %s: small packets are answered at once, but messages of 4 KB time out. Check the MTU of the links between them"
                .formatted(hosts));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
