package parley.client.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.client.ServerAddress;

/** Channels spread evenly over the frontends, and each keeps its own order of them. */
class TryOrderTest {
  private static final int CHANNELS = 6_000;
  private static final List<FrontendAddress> THREE =
      IntStream.rangeClosed(1, 3).mapToObj(TryOrderTest::frontend).toList();

  @Test
  void channelsSpreadEvenlyOverTheFrontends() {
    assertEven(firstChoices(THREE), 3);
  }

  @Test
  void channelsOfALostFrontendSpreadEvenlyOverTheOthers() {
    Map<FrontendAddress, Integer> second = new HashMap<>();
    for (int seed = 0; seed < CHANNELS; seed++) {
      List<FrontendAddress> order = new TryOrder(seed).order(THREE);
      if (order.get(0).equals(THREE.get(0))) {
        second.merge(order.get(1), 1, Integer::sum);
      }
    }
    assertThat(second.keySet()).containsExactlyInAnyOrder(THREE.get(1), THREE.get(2));
    int all = second.values().stream().mapToInt(Integer::intValue).sum();
    assertThat(second.values())
        .allSatisfy(channels -> assertThat(channels).isBetween(all * 2 / 5, all * 3 / 5));
  }

  @Test
  void orderOfAChannelStaysTheSameWhoeverComesAndGoes() {
    TryOrder tryOrder = new TryOrder(7);
    List<FrontendAddress> order = tryOrder.order(THREE);
    for (FrontendAddress gone : THREE) {
      List<FrontendAddress> left =
          THREE.stream().filter(frontendAddress -> !frontendAddress.equals(gone)).toList();
      assertThat(tryOrder.order(left))
          .containsExactlyElementsOf(
              order.stream().filter(frontendAddress -> !frontendAddress.equals(gone)).toList());
    }
    assertThat(tryOrder.order(List.of(THREE.get(2), THREE.get(0), THREE.get(1)))).isEqualTo(order);
  }

  private static Map<FrontendAddress, Integer> firstChoices(List<FrontendAddress> frontends) {
    Map<FrontendAddress, Integer> channels = new HashMap<>();
    for (int seed = 0; seed < CHANNELS; seed++) {
      channels.merge(new TryOrder(seed).order(frontends).get(0), 1, Integer::sum);
    }
    return channels;
  }

  private static void assertEven(Map<FrontendAddress, Integer> channels, int frontends) {
    assertThat(channels).hasSize(frontends);
    int share = CHANNELS / frontends;
    assertThat(channels.values())
        .allSatisfy(count -> assertThat(count).isBetween(share * 9 / 10, share * 11 / 10));
  }

  private static FrontendAddress frontend(int host) {
    ServerAddress address = new ServerAddress("192.0.2." + host, 3055);
    return new FrontendAddress(
        address, List.of(new InetSocketAddress(address.host(), address.port())));
  }
}
