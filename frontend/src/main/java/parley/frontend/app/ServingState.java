package parley.frontend.app;

import java.util.function.Consumer;
import parley.common.host.UpgradeBackup;
import parley.frontend.replicas.Availability;

/** Decides whether the frontend serves, and reports each change. Owned by the loop. */
final class ServingState {
  /**
   * After this time without a primary, the frontend reports that it does not serve. Clients that
   * can choose then take another frontend. Most changes of primary are shorter. In a longer one no
   * frontend serves, and clients stay.
   */
  private static final int BROKEN_MS_MAX = 1_000;

  private final ClusterLinks links;
  private final Availability availability;
  private final Consumer<Boolean> healthChecks;
  private final Frontend.Listener listener;
  private boolean serving;
  private boolean awaitsFloor;

  ServingState(
      ClusterLinks links,
      Availability availability,
      Consumer<Boolean> healthChecks,
      Frontend.Listener listener) {
    this.links = links;
    this.availability = availability;
    this.healthChecks = healthChecks;
    this.listener = listener;
  }

  void update() {
    if (links.hasPrimary()) {
      availability.onServing();
    }
    // Clients that return to this host then find the posts of its last frontend.
    if (!serving && links.hasPrimary() && !links.journal().hasInherited()) {
      setServing(true);
      listener.onServing();
    } else if (serving && links.primary().brokenMs() > BROKEN_MS_MAX) {
      setServing(false);
      listener.onWaiting("a primary");
    } else if (!serving && awaitsFloor != links.replicas().awaitsFloor()) {
      awaitsFloor = !awaitsFloor;
      listener.onWaiting(awaitsFloor ? UpgradeBackup.NEWER_FORMAT : "a primary");
    }
  }

  private void setServing(boolean serves) {
    serving = serves;
    healthChecks.accept(serves);
  }
}
