package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;

/**
 * A full disk takes what needs it down, never the frontend, nor anybody's stream; what is started
 * again and again in vain serves as soon as there is room.
 */
@InLaboratory
@Tag("operations")
class FullDiskIT {
  private static final int DISK_MEBIBYTES = 64;
  private static final Duration LONGER_THAN_SOME_RESTARTS = Duration.ofSeconds(8);
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));

  private static final Duration START_TIMEOUT = Duration.ofSeconds(120);
  private static final Duration COUNT_EVERY = Duration.ofMillis(10);

  @Test
  void fullDiskOfThePrimaryHurtsNobody() throws Exception {
    Equipment disks = Equipment.PLAIN.withDisks(DISK_MEBIBYTES);
    try (LocalCluster hosts =
        LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), disks)) {
      assumeThat(hosts.disks().obstacle()).isEmpty();
      hosts.start();
      PATIENCE.await("all hosts serve", hosts::serving);
      int host = hosts.awaitPrimary();
      ServiceProcess frontend = hosts.running(ProcessKind.FRONTEND, host);
      try (ProcessCounter processCounter = new ProcessCounter(hosts, COUNT_EVERY);
          Conversation conversation = new Conversation(hosts, PATIENCE, 1, 2, 3)) {
        ActiveFault active = Kind.FILL_DISK.of(host).inject(hosts);
        List<ServiceProcess> victims = active.victims();
        PATIENCE.await(
            "what cannot write has ended",
            () -> {
              talk(conversation);
              return hosts.processes().stream().noneMatch(victims::contains);
            });
        assertThat(StatusReport.ask(hosts).hosts().get(host - 1).path("problem").asText())
            .isEqualTo("the disk is full");
        List<CommandRun> starts = List.of(hosts.beginStart(host), hosts.beginStart(host));
        long end = System.nanoTime() + LONGER_THAN_SOME_RESTARTS.toNanos();
        while (System.nanoTime() - end < 0) {
          talk(conversation);
        }
        assertThat(hosts.awaitPrimary()).isNotEqualTo(host);
        active.heal();
        for (CommandRun start : starts) {
          // Whether it succeeds depends on when there is room; if not, it says why.
          CommandRun.Result result = start.await(START_TIMEOUT);
          assertThat(result.status() == 0 || result.errors().startsWith("parley: "))
              .as(result.toString())
              .isTrue();
        }
        PATIENCE.await("all hosts serve again", hosts::serving);
        PATIENCE.await("nothing is missing", hosts::level);
        conversation.endAndCheck();
        processCounter.requireNoViolation();
      }
      assertThat(hosts.process(ProcessKind.FRONTEND, host)).contains(frontend);
      assertThat(hosts.processes()).hasSize(ProcessKind.values().length * LocalCluster.COUNT);
    }
  }

  private static void talk(Conversation conversation) throws Exception {
    conversation.say(1);
    conversation.awaitHeard();
  }
}
