package parley.client.cli;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.frontend.fake.FakeStore;

/** Runs commands against two real frontends. Each test has its own, with an empty timeline. */
abstract class ClusterCommandTest extends CommandTest {
  @AutoClose final TestCluster cluster = new TestCluster(List.of(frontend, other));
  final FakeStore store = cluster.store();

  /** Returns the frontend through which a command watches a timeline. */
  final FrontendProxy used() {
    return frontend.calls().contains("WatchHomeTimeline") ? frontend : other;
  }
}
