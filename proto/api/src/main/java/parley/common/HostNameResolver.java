package parley.common;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Connects gRPC channels to every name that the machine can resolve. gRPC's own resolver refuses
 * names that a URL cannot have. Docker Compose gives such names: {@code parley_host_1}, {@code
 * web.1}.
 *
 * <p>It never uses a proxy of Java's settings. Such a proxy is for the web: it cuts streams, and
 * does not know the hosts.
 */
public final class HostNameResolver extends NameResolver {
  private static final String SCHEME = "parley-host";

  static {
    NameResolverRegistry.getDefaultRegistry().register(new Provider());
  }

  private final String address;
  private final Args channel;

  // All fields below are used only in the channel's synchronization context.
  private Listener2 listener;
  private boolean isAsking;
  private boolean isClosed;

  private HostNameResolver(String address, Args channel) {
    this.address = address;
    this.channel = channel;
  }

  /**
   * Returns the target of a channel to one server. The channel looks up the name again whenever it
   * connects.
   *
   * @param address {@code host:port}; IPv6 addresses have brackets
   */
  public static String target(String address) {
    try {
      return new URI(SCHEME, null, "/" + address, null).toASCIIString();
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(address, e);
    }
  }

  @Override
  public String getServiceAuthority() {
    return address;
  }

  @Override
  public void start(Listener2 answers) {
    listener = answers;
    refresh();
  }

  @Override
  public void refresh() {
    if (isAsking || isClosed) {
      return;
    }
    isAsking = true;
    channel
        .getOffloadExecutor()
        .execute(() -> {
          StatusOr<List<EquivalentAddressGroup>> answer = lookUp();
          channel.getSynchronizationContext().execute(() -> tell(answer));
        });
  }

  private StatusOr<List<EquivalentAddressGroup>> lookUp() {
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    try {
      return StatusOr.fromValue(
          Stream.of(InetAddress.getAllByName(address.substring(0, colon)))
              .map(found -> new EquivalentAddressGroup(new InetSocketAddress(found, port)))
              .toList());
    } catch (UnknownHostException e) {
      return StatusOr.fromStatus(
          Status.UNAVAILABLE.withDescription("unknown host " + address.substring(0, colon)));
    }
  }

  private void tell(StatusOr<List<EquivalentAddressGroup>> answer) {
    isAsking = false;
    if (!isClosed) {
      listener.onResult2(ResolutionResult.newBuilder().setAddressesOrError(answer).build());
    }
  }

  @Override
  public void shutdown() {
    isClosed = true;
  }

  private static final class Provider extends NameResolverProvider {
    @Override
    public NameResolver newNameResolver(URI target, Args channel) {
      return new HostNameResolver(target.getPath().substring(1), channel);
    }

    @Override
    public String getDefaultScheme() {
      return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    /** Lower than the priority of {@code dns}, the default for targets without a scheme. */
    @Override
    protected int priority() {
      return 4;
    }
  }
}
