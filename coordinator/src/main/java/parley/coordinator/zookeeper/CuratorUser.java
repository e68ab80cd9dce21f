package parley.coordinator.zookeeper;

import org.apache.curator.framework.CuratorFramework;

/**
 * Uses the Curator of a {@link ZooKeeperClient}, which may replace it. The client's thread calls
 * all methods, and they must not block.
 */
interface CuratorUser {
  /**
   * Takes a Curator, which may not be connected yet. Each one after the first follows a {@link
   * #closing}.
   */
  default void opened(CuratorFramework curator) {}

  /** Gives up the Curator. Its session ends now, and all ephemeral nodes with it. */
  default void closing() {}

  /**
   * Checks something about every two seconds, without the help of Curator's own timers.
   *
   * @param nanos the monotonic clock
   * @param usable whether the session is alive, as far as both ZooKeeper's client and Curator know
   */
  default void tick(long nanos, boolean usable) {}
}
