package parley.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PerHostTest {
  private final Map<Integer, String> addresses = new TreeMap<>(Map.of(1, "a", 2, "b"));
  private final List<String> events = new ArrayList<>();
  private final PerHost<String, String> connections =
      new PerHost<>(
          addresses,
          (host, address) -> {
            events.add("open " + address);
            return address;
          },
          connection -> events.add("close " + connection));

  @Test
  void closesAFormerAddressBeforeItOpensTheNextAndKeepsTheOthers() {
    events.clear();
    addresses.put(2, "c");
    connections.update();
    assertThat(events).containsExactly("close b", "open c");
    assertThat(connections.byHost()).isEqualTo(Map.of(1, "a", 2, "c"));
  }

  @Test
  void opensNothingAfterItIsClosed() {
    connections.close();
    addresses.put(3, "c");
    connections.update();
    assertThat(events).containsExactly("open a", "open b", "close a", "close b");
  }
}
