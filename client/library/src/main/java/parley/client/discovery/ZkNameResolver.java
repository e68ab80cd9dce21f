package parley.client.discovery;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives one channel the addresses of frontends, in the channel's own order.
 *
 * <p>Runs in the channel's synchronization context. Reports an error only while no frontend was
 * ever known, because a channel that receives an error closes its connections.
 */
final class ZkNameResolver extends NameResolver {
  private final ZkTarget target;
  private final Watches watches;
  private final TryOrder tryOrder;
  private final SynchronizationContext context;
  private final Consumer<FrontendList> onView = this::onView;
  private Listener2 listener;
  private RegistryWatch watch;
  private List<EquivalentAddressGroup> told = List.of();

  ZkNameResolver(
      ZkTarget target, Watches watches, TryOrder tryOrder, SynchronizationContext context) {
    this.target = target;
    this.watches = watches;
    this.tryOrder = tryOrder;
    this.context = context;
  }

  @Override
  public String getServiceAuthority() {
    return target.service();
  }

  @Override
  public void start(Listener2 channel) {
    listener = channel;
    watch = watches.join(target, onView);
  }

  @Override
  public void refresh() {
    if (watch != null) {
      watch.refresh();
    }
  }

  @Override
  public void shutdown() {
    if (watch != null) {
      watches.leave(target, onView);
      watch = null;
    }
  }

  private void onView(FrontendList frontendList) {
    context.execute(() -> tell(frontendList));
  }

  private void tell(FrontendList frontendList) {
    if (watch == null) {
      return;
    }
    if (frontendList instanceof FrontendList.Frontends frontends) {
      List<EquivalentAddressGroup> next =
          Stream.concat(
                  tryOrder.order(frontends.registered()).stream(),
                  tryOrder.order(frontends.vanished()).stream())
              .map(frontendAddress -> new EquivalentAddressGroup(frontendAddress.sockets()))
              .toList();
      if (!next.equals(told)) {
        told = next;
        tell(StatusOr.fromValue(next));
      }
    } else if (frontendList instanceof FrontendList.Nothing nothing) {
      tell(StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(nothing.why())));
    }
  }

  private void tell(StatusOr<List<EquivalentAddressGroup>> frontends) {
    listener.onResult2(ResolutionResult.newBuilder().setAddressesOrError(frontends).build());
  }
}
