package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class that leaves the {@link Simulation} open. All later tests would join it, and
 * each of their steps would also visit the loops of all earlier ones. JUnit loads it as a service.
 */
public final class SimulationLeakCheck implements AfterAllCallback {
  @Override
  public void afterAll(ExtensionContext context) {
    if (context.getRequiredTestClass().getEnclosingClass() == null) {
      // Closed last, after the fields with @AutoClose.
      AutoCloseable check =
          () -> assertThat(Simulation.closeAll()).as("clusters and networks left open").isZero();
      context.getStore(ExtensionContext.Namespace.GLOBAL).put(this, check);
    }
  }
}
