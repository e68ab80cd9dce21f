package parley.client.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.client.cli.shared.TokenFile;
import parley.common.config.HostFolder;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;

/** Runs commands against two real frontends. Each test has its own, with an empty timeline. */
abstract class ClusterCommandTest extends CommandTest {
  @AutoClose final TestCluster cluster = new TestCluster(List.of(frontend, other));
  final FakeStore store = cluster.store();

  @BeforeEach
  final void sitAtOneMachine() {
    sitAt("laptop");
  }

  @AfterEach
  final void leaveTheMachine() {
    System.clearProperty("parley.config");
  }

  /** Goes to a machine that has saved tokens of its own. Meanwhile, all frontends catch up. */
  final void sitAt(String machine) {
    cluster.awaitCurrent();
    System.setProperty("parley.config", folder.resolve(machine).toString());
  }

  /** Saves a new token of a user on this machine. */
  final void signIn(String user) throws IOException {
    TokenFile.ofThisUser().keep(user, Set.of(servers.split(",")), store.signIn(user));
  }

  /** Returns the data folder of a host. Its frontend knows the key in there. */
  final String operate() throws IOException {
    return operate(1, frontend);
  }

  /** Adds the key of another host to the same data folder. */
  final String operate(int id, FrontendProxy its) throws IOException {
    HostFolder host = new HostFolder(folder.resolve("data/host" + id));
    Files.createDirectories(host.run());
    Files.writeString(
        host.run().resolve("operator.key"), its.address() + " " + FakeCluster.OPERATOR_KEY);
    return folder.resolve("data").toString();
  }

  /** Returns the frontend through which a command watches a timeline. */
  final FrontendProxy used() {
    return frontend.calls().contains("WatchHomeTimeline") ? frontend : other;
  }
}
