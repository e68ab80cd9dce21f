package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import parley.frontend.error.Bugs;

/**
 * Fails a test in which a frontend of this JVM has survived a bug. JUnit loads it as a service in
 * this module, and each {@link FakeCluster} checks when it closes.
 */
public final class BugCheck implements AfterEachCallback {
  private static final AtomicLong CHECKED = new AtomicLong();

  /** Requires exactly this many reports since the last check. */
  public static void expect(int bugs) {
    long count = Bugs.count();
    assertThat(count - CHECKED.getAndSet(count))
        .as("unexpected exceptions in frontends; the log has their stack traces")
        .isEqualTo(bugs);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    expect(0);
  }
}
