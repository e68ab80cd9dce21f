package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.JoinProgress;
import parley.log.EntryCodec;
import parley.timelineservice.replica.FormatAgreement;
import parley.timelineservice.replica.FormatAgreement.Backup;
import parley.timelineservice.replica.Identity;
import parley.timelineservice.rpc.Access;
import parley.timelineservice.rpc.StateDownload;
import parley.timelineservice.state.PeerCheckStorage.LogFingerprint;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.tables.DatabaseFile;

/** A host without data copies a voter's state, and then joins as any newcomer (R19). */
@Tag("system")
class StateCopyTest {
  @TempDir Path folder;

  private ThreeReplicas replicas;
  private int primary;
  private int standby;
  private int lost;
  private DatabaseFile file;
  private final List<JoinProgress> progress = new ArrayList<>();

  @BeforeEach
  void loseADisk() throws Exception {
    replicas = new ThreeReplicas(folder);
    replicas.begin();
    replicas.post("before");
    for (int host = 1; host <= ThreeReplicas.COUNT; host++) {
      LocalReplica replica = replicas.get(host);
      await()
          .atMost(ThreeReplicas.PATIENCE)
          .until(() -> replica.loop().peerCheck().introduction().fingerprint().appliedIndex() == 2);
    }
    primary = replicas.awaitServing();
    standby = primary % ThreeReplicas.COUNT + 1;
    lost = standby % ThreeReplicas.COUNT + 1;
    replicas.stop(lost);
    replicas.moveAway(lost);
    file = new DatabaseFile(ThreeReplicas.data(folder, lost));
  }

  @AfterEach
  void stop() {
    replicas.close();
  }

  @Test
  void newcomerCopiesAStandbyThenTheRestOfTheLogAndVotes() throws Exception {
    assertThat(copy(lost, 1, source -> source)).containsExactly(standby);
    replicas.post("meanwhile");

    replicas.start(lost);
    assertThat(replicas.get(lost).lastSlotFound()).isPositive();
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> !replicas.get(lost).loop().status().isNewcomer());
    replicas.stop(standby);
    replicas.post("with its vote");

    replicas.awaitTexts(lost, List.of("before", "meanwhile", "with its vote"));
    replicas.nobodyHalted();
  }

  @Test
  void primaryTakesOverFromAStandbyThatFailsHalfWay() {
    assertThat(copy(lost, 1, this::breakingOnce)).containsExactly(standby, primary);
    assertThat(file.isVacant()).isFalse();
  }

  @Test
  void shortLogIsLeftToCatchUp() {
    assertThat(copy(lost, StateCopy.COMMANDS_MIN, source -> source)).isEmpty();
    assertThat(file.isVacant()).isTrue();
  }

  @Test
  void hostThatZooCfgDoesNotNameGetsNothing() {
    assertThat(copy(7, 1, source -> source)).isEmpty();
    assertThat(file.isVacant()).isTrue();
  }

  /** Returns the hosts that have sent anything. */
  private List<Integer> copy(int self, long commandsMin, UnaryOperator<StateSource> network) {
    new StateCopy(
            List.of(primary, standby),
            (host, incarnation, fromPrimary) ->
                network.apply(
                    new StateDownload(
                        replicas.addresses().get(host - 1),
                        Access.byAddress(address -> true),
                        1 << 20,
                        new Identity(
                            self,
                            incarnation,
                            new TreeSet<>(List.of(1, 2, 3)),
                            0,
                            new FormatAgreement.Offer(EntryCodec.FORMAT, Backup.NONE),
                            new LogFingerprint(0, 0, 0)),
                        commandsMin,
                        fromPrimary)),
            () -> 99,
            progress::add)
        .fill(file);
    return progress.stream()
        .map(each -> Integer.valueOf(each.step().replace("copying the state of host ", "")))
        .distinct()
        .toList();
  }

  private StateSource breakingOnce(StateSource source) {
    if (!progress.isEmpty()) {
      return source;
    }
    return new StateSource() {
      @Override
      public Optional<byte[]> next() {
        if (progress.size() == 3) {
          throw new Unavailable("the connection is lost", null);
        }
        return source.next();
      }

      @Override
      public void close() {
        source.close();
      }
    };
  }
}
