package parley.client.v1;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolver.ConfigOrError;
import io.grpc.NameResolver.ResolutionResult;
import io.grpc.NameResolver.ServiceConfigParser;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import parley.client.ServerAddress;

/**
 * Finds frontends with the gRPC name resolver for the target's scheme: {@code zk:///…} of this
 * library, or {@code dns:///…}.
 */
final class ResolvedFrontends implements FrontendDirectory {
  private final Loop loop;
  private final SynchronizationContext context;
  private final NameResolver resolver;

  /**
   * Creates a directory that does nothing before {@link #start}.
   *
   * @throws IllegalArgumentException if the target is wrong; the message says why
   */
  ResolvedFrontends(URI target, int defaultPort, Loop loop) {
    this.loop = loop;
    this.context = new SynchronizationContext((thread, e) -> loop.fail(e));
    NameResolverProvider provider =
        NameResolverRegistry.getDefaultRegistry().getProviderForScheme(target.getScheme());
    NameResolver found =
        provider == null
            ? null
            : provider.newNameResolver(
                target,
                NameResolver.Args.newBuilder()
                    .setDefaultPort(defaultPort)
                    .setProxyDetector(address -> null)
                    .setSynchronizationContext(context)
                    .setScheduledExecutorService(loop.timer())
                    .setServiceConfigParser(new NoServiceConfig())
                    .build());
    if (found == null) {
      throw new IllegalArgumentException(
          "the target '%s' cannot be used: unknown scheme '%s'"
              .formatted(target, target.getScheme()));
    }
    resolver = found;
  }

  @Override
  public void start(Listener listener) {
    context.execute(() -> resolver.start(new Answers(listener)));
  }

  @Override
  public void refresh() {
    context.execute(resolver::refresh);
  }

  @Override
  public void close() {
    context.execute(resolver::shutdown);
  }

  private final class Answers extends NameResolver.Listener2 {
    private final Listener listener;

    Answers(Listener listener) {
      this.listener = listener;
    }

    @Override
    public Status onResult2(ResolutionResult result) {
      StatusOr<List<EquivalentAddressGroup>> answer = result.getAddressesOrError();
      if (answer.hasValue()) {
        List<ServerAddress> frontends = addresses(answer.getValue());
        loop.execute(() -> listener.onFrontends(frontends));
      } else {
        onError(answer.getStatus());
      }
      return Status.OK;
    }

    @Override
    public void onResult(ResolutionResult result) {
      context.execute(() -> onResult2(result));
    }

    @Override
    public void onError(Status why) {
      loop.execute(() -> listener.onNothing(RetryRules.words(why)));
    }
  }

  private static List<ServerAddress> addresses(List<EquivalentAddressGroup> groups) {
    return groups.stream()
        .flatMap(group -> group.getAddresses().stream())
        .filter(InetSocketAddress.class::isInstance)
        .map(InetSocketAddress.class::cast)
        .map(address -> new ServerAddress(host(address), address.getPort()))
        .distinct()
        .toList();
  }

  // The numeric address, because a name may stand for several frontends, or be unknown later.
  private static String host(InetSocketAddress address) {
    return address.isUnresolved() ? address.getHostString() : address.getAddress().getHostAddress();
  }

  // The client has its own rules for repeated calls, so it ignores gRPC's.
  private static final class NoServiceConfig extends ServiceConfigParser {
    @Override
    public ConfigOrError parseServiceConfig(Map<String, ?> config) {
      return ConfigOrError.fromConfig(config);
    }
  }
}
