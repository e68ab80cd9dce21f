package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Whatever operators do to data folders, replicas with different histories never serve together,
 * and none differs silently (R17).
 */
@Tag("system")
class OneHistoryTest {

  @TempDir Path folder;

  private ThreeReplicas replicas;

  @BeforeEach
  void threeReplicasWithAPost() throws Exception {
    replicas = new ThreeReplicas(folder);
    replicas.begin();
    replicas.post("first");
  }

  @AfterEach
  void stopAll() {
    replicas.close();
  }

  private void awaitTexts(int host, String... texts) {
    replicas.awaitTexts(host, List.of(texts));
  }

  @Test
  void replicaWhoseWholeDiskIsPutBackIsToldByTheOthersAndRemembersIt() throws Exception {
    replicas.stop(3);
    Path copy = replicas.copy(3);
    replicas.start(3);
    replicas.post("second");
    awaitTexts(3, "first", "second");
    replicas.awaitTold(3);
    replicas.stop(3);

    replicas.putDiskBack(3, copy);
    replicas.start(3);

    assertThat(replicas.get(3).halted())
        .succeedsWithin(ThreeReplicas.PATIENCE)
        .asString()
        .contains("Host 3 has forgotten some of what it told host");
    replicas.stop(3);
    assertThatThrownBy(() -> replicas.start(3))
        .isInstanceOf(StorageFailure.class)
        .hasMessageContaining("its newest writes are lost");
  }

  /** Nobody is there who knows better: then it shows as soon as somebody is. */
  @Test
  void whoDiffersFromTheMajoritySaysSoAndServesNobody() throws Exception {
    replicas.stop(1);
    replicas.post("known to 2 and 3");
    replicas.stop(3);
    Path copy = replicas.copy(3);
    replicas.start(3);
    replicas.post("soon known to 2 alone");
    // If host 3 is the primary, host 2 learns of the commit after the client.
    awaitTexts(2, "first", "known to 2 and 3", "soon known to 2 alone");
    replicas.stop(3);
    replicas.stop(2);
    replicas.putDiskBack(3, copy);
    replicas.start(1);
    replicas.start(3);
    replicas.awaitServing();
    replicas.restartProducer();
    replicas.post("known to 1 and 3");

    replicas.start(2);

    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> replicas.get(2).loop().peerCheck().objections().size() == 2);
    assertThat(replicas.get(2).loop().peerCheck().objections().values())
        .allSatisfy(why -> assertThat(why).contains("hold different timelines"));
    assertThat(replicas.get(2).loop().peerCheck().agreed()).isFalse();
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> !replicas.get(2).loop().status().obstacle().isEmpty());
    assertThat(replicas.status(2).getObjectionsList())
        .anyMatch(it -> it.contains("differs from the majority's (host 1 and host 3)"))
        .noneMatch(it -> it.contains("does not answer") || it.contains("parley recover"));
    assertThat(replicas.status(1).getObjectionsList()).noneMatch(it -> it.contains("majority"));
    replicas.post("and they go on");
    for (int host : new int[] {1, 3}) {
      awaitTexts(host, "first", "known to 2 and 3", "known to 1 and 3", "and they go on");
    }
    assertThat(ThreeReplicas.texts(replicas.get(2)))
        .containsExactly("first", "known to 2 and 3", "soon known to 2 alone");
    replicas.nobodyHalted();
  }

  @Test
  void advisedOnAllHostsAtOnceNothingIsForgotten() throws Exception {
    Map<Integer, Path> away = new TreeMap<>();
    for (int host = 1; host <= ThreeReplicas.COUNT; host++) {
      replicas.stop(host);
      away.put(host, replicas.moveAway(host));
    }
    for (int host = 1; host <= ThreeReplicas.COUNT; host++) {
      replicas.start(host);
    }
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() ->
            replicas.running().stream()
                .allMatch(replica ->
                    replica.loop().peerCheck().agreed()
                        && replica.loop().status().role().equals("newcomer")));

    for (int host = 1; host <= ThreeReplicas.COUNT; host++) {
      replicas.stop(host);
      replicas.moveAway(host);
      Files.move(away.get(host), ThreeReplicas.data(folder, host));
      replicas.start(host);
    }
    replicas.awaitServing();
    replicas.post("second");
    awaitTexts(1, "first", "second");
  }

  @Test
  void copyOfAFoundersFolderIsRefusedEvenWithoutALabel() throws Exception {
    awaitVoter(2);
    replicas.stop(2);
    removeLabel(2);

    copyHost2ToHost3();

    assertThatThrownBy(() -> replicas.start(3))
        .hasMessageContaining("belongs to host 2, but this is host 3");
    replicas.moveAway(3);
    replicas.start(2);
    replicas.start(3);
    awaitVoter(3);
    awaitTexts(3, "first");
  }

  @Test
  void copyOfAReplacedHostsFolderIsRefused() throws Exception {
    replaceAndStopHost2();

    copyHost2ToHost3();

    assertThatThrownBy(() -> replicas.start(3))
        .hasMessageContaining("belongs to host 2, but this is host 3");
  }

  @Test
  void copyThatNamesNoOwnerNeverVotesAndTheOriginalServes() throws Exception {
    replaceAndStopHost2();
    copyHost2ToHost3();
    removeLabel(3);

    replicas.start(3);
    PeerCheck copy = replicas.get(3).loop().peerCheck();
    await().atMost(ThreeReplicas.PATIENCE).until(() -> !copy.objections().containsKey(1));
    assertThat(copy.objections().get(2)).contains("does not vote until host 2 answers");
    assertThat(copy.onAnswer(1, 0, Optional.empty())).as("whether it sends to host 1").isFalse();

    replicas.start(2);
    replicas.post("second");
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> copy.objections().get(2).contains("copies of one folder"));
    assertThat(copy.agreed()).isFalse();
    assertThat(copy.mostHeard(copy.introduction().incarnation())).isZero();
    assertThat(replicas.get(2).halted()).isNotCompleted();
  }

  @Test
  void ownFolderThatNamesNoOwnerVotesAfterMeetingAllHostsOnce() throws Exception {
    replaceAndStopHost2();
    Path label = removeLabel(2);

    replicas.start(2);
    await().atMost(ThreeReplicas.PATIENCE).until(() -> Files.exists(label));
    replicas.stop(3);
    replicas.post("second");
    replicas.stop(2);
    replicas.start(2);
    replicas.post("third");

    awaitTexts(2, "first", "second", "third");
  }

  private void awaitVoter(int host) {
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> !replicas.get(host).loop().status().isNewcomer());
  }

  private void replaceAndStopHost2() throws Exception {
    List.of(1, 2, 3).forEach(this::awaitVoter);
    replicas.stop(2);
    replicas.moveAway(2);
    replicas.start(2);
    awaitVoter(2);
    replicas.stop(2);
  }

  private void copyHost2ToHost3() throws IOException {
    replicas.stop(3);
    replicas.putDiskBack(3, replicas.copy(2));
  }

  /** Leaves the folder as releases up to 0.4 write it. */
  private Path removeLabel(int host) throws IOException {
    try (DirectoryStream<Path> labels =
        Files.newDirectoryStream(ThreeReplicas.data(folder, host), "owner-*")) {
      Path label = labels.iterator().next();
      Files.delete(label);
      return label;
    }
  }

  @Test
  void replicaOfAnotherClusterIsNotHeard() throws Exception {
    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
    try (ThreeReplicas others = new ThreeReplicas(elsewhere)) {
      // Two hosts may serve before the third has stored which cluster it belongs to.
      await()
          .atMost(ThreeReplicas.PATIENCE)
          .until(() -> others.get(3).loop().peerCheck().cluster() != 0);
      others.stop(3);
      Path foreign = others.copy(3);
      replicas.stop(3);
      replicas.putDiskBack(3, foreign);
    }

    replicas.start(3);

    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() -> replicas.get(3).loop().peerCheck().objections().size() == 2);
    assertThat(replicas.get(3).loop().peerCheck().objections().values())
        .allSatisfy(why -> assertThat(why).contains("the data belongs to cluster"));
    replicas.post("second");
    awaitTexts(1, "first", "second");
    assertThat(ThreeReplicas.texts(replicas.get(3))).isEmpty();
  }
}
