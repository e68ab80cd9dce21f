package parley.client.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.client.ServerAddress;

/** Reads a registry whose ZooKeeper is away. The test moves the clock. */
@Tag("system")
class RegistryConnectionTest {

  private static final ServerAddress FRONTEND = new ServerAddress("10.0.0.1", 3055);

  @Test
  void registryIsFollowedAsSoonAsItIsThereHoweverLongItWasNot(@TempDir Path folder)
      throws Exception {
    BlockingQueue<List<ServerAddress>> told = new LinkedBlockingQueue<>();
    ExecutorService owner = Executors.newSingleThreadExecutor();
    try (TestRegistry registry = TestRegistry.in(folder)) {
      ZkTarget target = ZkTarget.parse(URI.create(registry.target()));
      RegistryConnection connection = new RegistryConnection(target, owner, told::add);
      owner.submit(() -> connection.open(0)).get();
      for (Duration passed = Duration.ZERO;
          passed.compareTo(Duration.ofMinutes(2)) < 0;
          passed = passed.plusSeconds(15)) {
        long nanos = passed.toNanos();
        owner.submit(() -> connection.tick(nanos)).get();
      }

      registry.start();
      registry.register(1, FRONTEND);

      List<ServerAddress> last = List.of();
      while (!List.of(FRONTEND).equals(last)) {
        last = told.poll(30, TimeUnit.SECONDS);
        assertThat(last).as("what the registry names").isNotNull();
      }
      owner.submit(connection::close).get();
    } finally {
      owner.shutdown();
    }
  }
}
