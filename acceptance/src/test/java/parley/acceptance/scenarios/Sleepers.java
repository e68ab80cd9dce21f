package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;

/** A process that stops and goes on as if nothing had happened does no harm with what it knew. */
interface Sleepers extends Scenario {
  /** The coordinator kills a process after 10 s of silence. Waking up takes a part of them. */
  Duration SAFE_SLEEP = Duration.ofSeconds(7);

  @Test
  default void primaryThatWakesUpFindsItsSuccessorAndFollows() throws Exception {
    int host = hosts().awaitPrimary();
    ServiceProcess sleeper = hosts().running(ProcessKind.TIMELINE_SERVICE, host);
    Duration slept;
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
      conversation.say(20); // Some of it on its way when the primary stops.
      long begun = System.nanoTime();
      ActiveFault sleep = inject(Kind.PAUSE.of(ProcessKind.TIMELINE_SERVICE, host));
      conversation.say(20);
      PATIENCE.await(
          "another one is primary",
          () -> hosts().primary().filter(other -> other != host).isPresent());
      sleep.heal();
      slept = Duration.ofNanos(System.nanoTime() - begun);
      conversation.say(20);
      conversation.endAndCheck();
    }
    PATIENCE.await("all hosts have applied the same", hosts()::level);
    requireAlive(sleeper, slept);
  }

  @Test
  default void standbyThatWakesUpCatchesUp() throws Exception {
    int host = hosts().awaitPrimary() == 1 ? 2 : 1;
    ServiceProcess sleeper = hosts().running(ProcessKind.TIMELINE_SERVICE, host);
    Duration slept;
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
      long begun = System.nanoTime();
      ActiveFault sleep = inject(Kind.PAUSE.of(ProcessKind.TIMELINE_SERVICE, host));
      for (int part : List.of(1, 100, 1)) {
        conversation.say(part);
        conversation.awaitHeard();
      }
      sleep.heal();
      slept = Duration.ofNanos(System.nanoTime() - begun);
      conversation.endAndCheck();
    }
    PATIENCE.await("all hosts have applied the same", hosts()::level);
    requireAlive(sleeper, slept);
  }

  /** Leaves the test out if a slow machine woke the process so late that it was rightly killed. */
  private void requireAlive(ServiceProcess sleeper, Duration slept) {
    if (!hosts().processes().contains(sleeper)) {
      assumeThat(slept).as("it was woken in time").isLessThan(SAFE_SLEEP);
    }
    assertThat(hosts().processes()).contains(sleeper);
  }
}
