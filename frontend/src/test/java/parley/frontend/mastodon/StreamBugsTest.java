package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.BugCheck;
import parley.frontend.fake.Simulation;

/** A bug in a live stream ends that stream, and is reported once. */
class StreamBugsTest extends MastodonTest {
  @ParameterizedTest
  @ValueSource(strings = {"public", "user/notification", "user"})
  void anEventCannotBeSent(String stream) throws Exception {
    cluster.store().follow("bob", "alice");
    try (BufferedReader events = listen(bob, stream)) {
      Simulation.settle();
      http.failNextWrites();
      cluster.parleyClient(1, "Bearer " + alice).post("alice", "@bob", "@bob");

      assertThat(events.readLine()).isNull();
    }
    BugCheck.expect(1);
  }
}
