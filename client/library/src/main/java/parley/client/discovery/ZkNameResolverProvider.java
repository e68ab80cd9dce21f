package parley.client.discovery;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.URI;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Lets each gRPC channel of a program find frontends through ZooKeeper. The channel only needs a
 * target:
 *
 * <pre>{@code
 * ManagedChannelBuilder.forTarget("zk:///host1:2181,host2:2181/parley/services/frontend")
 * }</pre>
 *
 * <p>gRPC finds this class by itself if the library is on the class path. If all ZooKeeper servers
 * use port 2181, the target may also be {@code zk://host1,host2/parley/services/frontend}. Behind
 * {@code //}, gRPC allows one port at most (RFC 3986). It refuses other targets before this class
 * sees them, unless the program runs with {@code -DGRPC_ENABLE_RFC3986_URIS=false}.
 *
 * <p><b>Promises.</b> A channel learns of frontends that come and go. Known frontends stay known
 * while ZooKeeper is away or the registry is empty. Entries are only hints: connecting shows
 * whether a frontend runs. Calls fail with {@code UNAVAILABLE} and a reason only while no frontend
 * was ever known, and calls that wait for ready wait. The resolver tries ZooKeeper again and again.
 * All channels of one target share one ZooKeeper session, which ends with the last channel.
 *
 * <p><b>How channels spread.</b> Each channel has one connection. It goes to the first frontend
 * that answers, in the channel's own random order. This is gRPC's default, {@code pick_first}, with
 * a shuffled list. {@code round_robin} would break {@code hw2}: a user is logged in on one
 * connection, so all calls must use it. For the same reason, a channel never leaves a working
 * connection because another frontend returns. It uses its first choice again when it connects
 * next. So the remaining frontends share the channels of a lost one evenly.
 *
 * <p><b>Limits.</b> The resolver does not know whether a frontend serves. If no frontend answers,
 * gRPC decides when a channel tries again, and its pauses grow. {@code
 * ManagedChannel.resetConnectBackoff()} ends such a pause.
 */
public final class ZkNameResolverProvider extends NameResolverProvider {
  private final Watches watches = new Watches();

  /** For gRPC, which creates the provider. */
  public ZkNameResolverProvider() {}

  /**
   * Returns the resolver of a new channel.
   *
   * @throws IllegalArgumentException if the target is wrong; the message says why
   */
  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args channel) {
    return new ZkNameResolver(
        ZkTarget.parse(target),
        watches,
        new TryOrder(ThreadLocalRandom.current().nextLong()),
        channel.getSynchronizationContext());
  }

  @Override
  public String getDefaultScheme() {
    return ZkTarget.SCHEME;
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  /**
   * Lower than the priority of {@code dns}, which stays the default for targets without a scheme.
   */
  @Override
  protected int priority() {
    return 4;
  }
}
