package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Picture;
import parley.proto.store.Entry;
import parley.proto.store.Outcome;
import parley.timelineservice.replica.PeerCheck;

/** Hosts get a new release one after the other, and may go back until all have it. */
@Tag("system")
class RollingUpgradeTest {

  private static final int NEW = EntryCodec.FORMAT;
  private static final int OLD = EntryCodec.FLOOR_FORMAT;

  @TempDir Path folder;

  @Test
  void theFormatOfTheLogRisesWhenAllHostsKnowItAndNobodyGoesBackThen() throws Exception {
    assumeThat(NEW).isGreaterThan(OLD);
    try (ThreeReplicas replicas = new ThreeReplicas(folder)) {
      replicas.begin();

      awaitFormat(replicas, OLD);

      restart(replicas, 1, NEW);
      restart(replicas, 2, NEW);
      restart(replicas, 1, OLD);
      awaitHeard(replicas, 1);
      restart(replicas, 3, NEW);
      assertThat(replicas.stop(3).format()).isEqualTo(OLD);
      restart(replicas, 1, NEW);
      replicas.start(3);
      awaitFormat(replicas, NEW);
      assertThat(replicas.commit(addPicture()).getOutcomesList()).containsExactly(Outcome.DONE);

      replicas.stop(2);
      replicas.release(OLD);
      replicas.start(2);
      assertThat(replicas.get(2).halted())
          .succeedsWithin(ThreeReplicas.PATIENCE)
          .asString()
          .contains(
              "The log is of format %d by now, and host 2 knows format %d".formatted(NEW, OLD));
      replicas.post("and posts go on");
    }
  }

  @Test
  void aHostThatIsTwoReleasesBehindIsRefusedWithTheStepsAndTheOthersGoOn() throws Exception {
    try (ThreeReplicas replicas = new ThreeReplicas(folder)) {
      replicas.begin();
      replicas.stop(3);
      replicas.release(OLD - 1);
      replicas.startWithEmptyFolder(3);
      await()
          .atMost(ThreeReplicas.PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() ->
              assertThat(replicas.status(1).getObjectionsList())
                  .singleElement()
                  .asString()
                  .contains("host 3 is more than one release behind", "stop all hosts, install"));
      replicas.post("without host 3");
      assertThat(replicas.get(3).format()).as("it has copied nothing").isZero();
      replicas.nobodyHalted();
    }
  }

  private static void restart(ThreeReplicas replicas, int host, int release) throws Exception {
    if (replicas.get(host) != null) {
      replicas.stop(host);
    }
    replicas.release(release);
    replicas.start(host);
    replicas.awaitServing();
    replicas.post("with host " + host + " of release " + release);
  }

  /**
   * Waits until the others have a message of a host's new process. Two hosts commit without the
   * third, and may still go by the format that it told before its restart.
   */
  private static void awaitHeard(ThreeReplicas replicas, int host) throws Exception {
    PeerCheck own = replicas.get(host).loop().peerCheck();
    long before = own.durableRecords();
    replicas.post("for host " + host + " to write");
    await().atMost(ThreeReplicas.PATIENCE).until(() -> own.durableRecords() > before);
    replicas.awaitTold(host);
  }

  private static Entry addPicture() {
    Picture picture = new Picture(0, ByteString.copyFrom(new byte[32]), 640, 480, "a cat", 9);
    return EntryCodec.message(
        new parley.log.Entry(0, 0, new Command.AddPicture("alice", picture, 0)));
  }

  private static void awaitFormat(ThreeReplicas replicas, int format) {
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> replicas.running().stream().allMatch(each -> each.format() == format));
  }
}
