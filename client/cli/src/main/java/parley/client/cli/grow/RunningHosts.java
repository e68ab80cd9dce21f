package parley.client.cli.grow;

import java.util.Map;
import java.util.Set;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;

/** What the running processes of a cluster tell. Each call blocks, but for a bounded time. */
interface RunningHosts {
  /** Returns the roles of these hosts' replicas by number, without those that do not answer. */
  Map<Integer, String> roles(ClusterConfig config, Set<Integer> hosts);

  /** Fails unless each process of this machine's host runs, and can follow zoo.cfg. */
  void requireFollowing(int host) throws UserError;

  /** Waits until each process of this machine's host uses the hosts of this plan. */
  void awaitFollowed(int host, ClusterConfig plan) throws InterruptedException, UserError;

  /** Waits until a new host votes or observes. */
  void awaitJoined(int host, ClusterConfig plan) throws InterruptedException, UserError;
}
