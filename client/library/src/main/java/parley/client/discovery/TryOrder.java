package parley.client.discovery;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Sorts frontends into the order in which one channel tries them. Each channel has its own random
 * order, and keeps it until the channel is idle. So channels spread evenly. If a frontend leaves
 * and returns, the same channels choose it first as before.
 *
 * @param seed drawn at random for each channel
 */
record TryOrder(long seed) {

  List<FrontendAddress> order(List<FrontendAddress> frontends) {
    return frontends.stream()
        .sorted(
            Comparator.comparingLong(this::rank)
                .thenComparing(frontendAddress -> frontendAddress.address().toString()))
        .toList();
  }

  private long rank(FrontendAddress frontendAddress) {
    return new SplittableRandom(seed ^ frontendAddress.address().toString().hashCode()).nextLong();
  }
}
