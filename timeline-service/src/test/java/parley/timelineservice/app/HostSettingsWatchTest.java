package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ClusterConfig;
import parley.common.config.Settings;
import parley.common.host.HostSettings;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusUpdate;
import parley.timelineservice.rpc.HostLists.Report;

/** Three voters and an observer, of which only host 2 makes daily backups at first. */
class HostSettingsWatchTest {

  private static final List<Integer> VOTERS = List.of(1, 2, 3);
  private static final String OFF = "backup.folder=none";
  private static final String BACKUPS = "backup.folder=backups\nbackup.command=copy secret";

  @TempDir Path machines;
  private final Map<Integer, Path> folders = new HashMap<>();
  private final Map<Integer, HostSettingsWatch> running = new TreeMap<>();

  @BeforeEach
  void startAll() throws Exception {
    for (int host = 1; host <= 4; host++) {
      install(host, host == 2 ? BACKUPS : OFF);
    }
    lookOnAll();
  }

  @Test
  void backupsThatEndWithAMachineAlertUntilOneHostConfirms() throws Exception {
    running.remove(2);
    assertThat(alerting()).as("a host that is down may return").isEmpty();

    install(2, OFF);
    assertThat(alerting()).containsExactly(1, 2, 3, 4);
    start(1, OFF);
    install(3, OFF);
    assertThat(alerting()).as("after a restart and a replacement").containsExactly(1, 2, 3, 4);

    known(3).confirmEndOfBackups(folders.get(3));
    assertThat(alerting()).isEmpty();

    start(3, BACKUPS);
    assertThat(alerting()).isEmpty();
    start(3, OFF);
    assertThat(alerting()).as("a confirmation counts once").containsExactly(1, 2, 3, 4);
  }

  @Test
  void backupsOnAnotherVoterEndTheAlertButAnObserverMakesNone() throws Exception {
    start(2, OFF);
    start(4, BACKUPS);
    assertThat(alerting()).containsExactly(1, 2, 3, 4);

    start(1, BACKUPS);
    assertThat(alerting()).isEmpty();
  }

  @Test
  void clusterThatNeverHadBackupsDoesNotAlert() throws Exception {
    for (int host = 1; host <= 4; host++) {
      install(host, OFF);
    }
    assertThat(alerting()).isEmpty();
  }

  @Test
  void noneIsReportedAsOlderReleasesReadItAndShownAsTheFileHasIt() {
    assertThat(known(1).byHost().get(1)).containsEntry("backup.folder", "");
    assertThat(known(1).lostBy(3, Settings.defaults())).isEqualTo(Map.of("backup.folder", "none"));
  }

  @Test
  void corruptFileIsReplacedAndHoldsNoSecret() throws Exception {
    Path file = Files.writeString(folders.get(1).resolve("host-settings.state"), "2=x");
    lookOnAll();
    assertThat(known(1)).isEqualTo(known(2));
    assertThat(file).content().contains("2/backup.folder=backups").doesNotContain("secret");
  }

  private void install(int host, String settings) throws Exception {
    folders.put(host, Files.createTempDirectory(machines, "host"));
    start(host, settings);
  }

  private void start(int host, String settings) throws Exception {
    Path folder = folders.get(host);
    Files.writeString(folder.resolve("parley.conf"), settings);
    Files.writeString(
        folder.resolve("zoo.cfg"),
        """
        server.1=127.0.0.1:2888:3888
        server.2=127.0.0.2:2888:3888
        server.3=127.0.0.3:2888:3888
        server.4=127.0.0.4:2888:3888:observer
        """);
    ClusterConfig config = ClusterConfig.load(folder);
    running.put(host, new HostSettingsWatch(config, config.host(host), folder));
  }

  private List<Integer> alerting() {
    lookOnAll();
    return running.keySet().stream().filter(host -> known(host).haveBackupsEnded(VOTERS)).toList();
  }

  private void lookOnAll() {
    running.values().forEach(watch -> watch.look(this::status));
  }

  private Optional<Report> status(String address) {
    return Optional.of(address.charAt("127.0.0.".length()) - '0')
        .filter(running::containsKey)
        .map(host ->
            StatusReply.newBuilder()
                .setStatus(StatusUpdate.newBuilder().setHost(host))
                .putAllHostSettings(known(host).byHost().get(host))
                .setBackupEra(known(host).backupEra())
                .build())
        .map(Report::of);
  }

  private HostSettings known(int host) {
    try {
      return HostSettings.read(folders.get(host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
