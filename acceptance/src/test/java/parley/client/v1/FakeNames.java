package parley.client.v1;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import parley.client.FrontendProxy;

/**
 * Replaces a name service, which may be away. It knows one target, {@link #TARGET}, and answers
 * only when it is asked. Thread-safe.
 */
final class FakeNames extends NameResolverProvider implements AutoCloseable {

  static final String TARGET = "fake-names:///frontends";

  private volatile List<FrontendProxy> known = List.of();

  /** Registers this name service for all clients of this JVM. */
  FakeNames() {
    NameResolverRegistry.getDefaultRegistry().register(this);
  }

  /** Sets the frontends of the target. None means that the service is away. */
  void set(List<FrontendProxy> frontends) {
    known = List.copyOf(frontends);
  }

  @Override
  public void close() {
    NameResolverRegistry.getDefaultRegistry().deregister(this);
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return new NameResolver() {
      private Listener2 listener;

      @Override
      public String getServiceAuthority() {
        return "frontends";
      }

      @Override
      public void start(Listener2 asking) {
        listener = asking;
        refresh();
      }

      @Override
      public void refresh() {
        listener.onResult2(
            ResolutionResult.newBuilder().setAddressesOrError(answer(known)).build());
      }

      @Override
      public void shutdown() {
        // Nothing is open.
      }
    };
  }

  private static StatusOr<List<EquivalentAddressGroup>> answer(List<FrontendProxy> frontends) {
    return frontends.isEmpty()
        ? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription("the name service is away"))
        : StatusOr.fromValue(
            frontends.stream().map(each -> new EquivalentAddressGroup(socket(each))).toList());
  }

  // With a name that can't be looked up: a client must use the address.
  private static InetSocketAddress socket(FrontendProxy frontend) {
    try {
      byte[] numeric = InetAddress.getByName(frontend.address().host()).getAddress();
      return new InetSocketAddress(
          InetAddress.getByAddress("frontend.invalid", numeric), frontend.address().port());
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return 1;
  }

  @Override
  public String getDefaultScheme() {
    return URI.create(TARGET).getScheme();
  }
}
