package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.config.SetupHost;
import parley.common.host.Restriction;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Epoch;

/** A host of a closed community founds no empty cluster, unless its operator wants one (R15). */
class FoundingGuardTest {

  private static final String SERVER = "server.1=127.0.0.1:2888:3888\n";
  private static final CommunitySettings CLOSED =
      CommunitySettings.OPEN.with(true, Joiners.INVITED);

  @TempDir Path conf;

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(conf.resolve("zoo.cfg"), SERVER);
  }

  private FoundingGuard start() throws Exception {
    return new FoundingGuard(ClusterConfig.load(conf), 1, HostFolder.of(conf.resolve("data"), 1));
  }

  private static DurableState stored(long backup, Map<Integer, Long> founders) {
    return new DurableState(
        11, false, backup, !founders.isEmpty(), founders, Epoch.NONE, 0, 0, List.of());
  }

  private boolean emptyHostMayFound() throws Exception {
    FoundingGuard guard = start();
    guard.onSettings(CommunitySettings.OPEN);
    return !guard.admit(stored(0, Map.of())).lostData();
  }

  @Test
  void emptyHostMayFoundOnlyIfTheCommunityWasOpen() throws Exception {
    FoundingGuard running = start();
    assertThat(emptyHostMayFound()).isTrue();
    running.onSettings(CLOSED);
    assertThat(emptyHostMayFound()).isFalse();
    running.onSettings(CommunitySettings.OPEN);
    assertThat(emptyHostMayFound()).isTrue();
    running.onSettings(CommunitySettings.OPEN.with(false, Joiners.APPROVED));
    assertThat(emptyHostMayFound()).isFalse();
  }

  @Test
  void markerFollowsEachRestrictionAndReplacesAnEmptyOne() throws Exception {
    ClosedMarker marker = ClosedMarker.of(conf, 1);
    marker.create();
    FoundingGuard running = start();
    for (Joiners joiners : Joiners.values()) {
      for (boolean closed : List.of(true, false)) {
        running.onSettings(CommunitySettings.OPEN.with(closed, joiners));
        assertThat(Restriction.read(marker)).isEqualTo(new Restriction(closed, joiners));
      }
    }
  }

  @Test
  void adviceForASingleHostNamesNoOtherHosts() throws Exception {
    ClusterConfig config = ClusterConfig.load(conf);
    assertThat(ClosedMarker.of(config, 1).advice(config, HostFolder.of(conf, 1)))
        .contains("parley restore", "host1.closed")
        .doesNotContain("hosts");
  }

  @Test
  void restoredHostMayFound() throws Exception {
    start().onSettings(CLOSED);
    assertThat(start().admit(stored(7, Map.of())).lostData()).isFalse();
  }

  @Test
  void operatorStartsOverByDeletingTheMarker() throws Exception {
    start().onSettings(CLOSED);
    Files.delete(conf.resolve("state/host1.closed"));
    assertThat(emptyHostMayFound()).isTrue();
  }

  @Test
  void setupMayStartOverUntilItsHostHasPeers() throws Exception {
    String bySetup = SetupHost.MARKER + "\n" + SERVER;
    Files.writeString(conf.resolve("zoo.cfg"), bySetup);
    start().onSettings(CLOSED);
    assertThat(emptyHostMayFound()).isTrue();

    Files.writeString(
        conf.resolve("zoo.cfg"),
        bySetup + "server.2=127.0.0.2:2888:3888\nserver.3=127.0.0.3:2888:3888\n");
    assertThat(emptyHostMayFound()).isFalse();
  }

  @Test
  void markerThatCannotBeWrittenIsRetriedAtTheNextStart() throws Exception {
    Path obstacle = Files.createFile(conf.resolve("state"));
    start().onSettings(CLOSED);
    Files.delete(obstacle);
    start().onSettings(CLOSED);
    assertThat(emptyHostMayFound()).isFalse();
  }

  @Test
  void otherVotersThanTheFoundersAreRefused() {
    assertThatThrownBy(() -> start().admit(stored(0, Map.of(2, 11L))))
        .hasMessageContaining("hosts [2], but zoo.cfg names [1]");
  }
}
