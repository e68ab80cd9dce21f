package parley.client.cli.grow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.common.io.Closer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.client.cli.shared.UserError;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.host.HostSettings;
import parley.common.tls.ClusterKey;

/** Replaces host 2 with real files, ports and TLS, but without the hosts' processes. */
@Tag("system")
@Timeout(120)
class ChangeLeaderTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String NET = "127.75.2.";
  private static final String THREE =
      "clientPort=2181\nserver.1=%1$s1:2888:3888\nserver.2=%1$s2:2888:3888\nserver.3=%1$s3:2888:3888\n"
          .formatted(NET);

  @TempDir Path folder;
  private final Closer ports = Closer.create();
  private final Map<String, Machine> machines = new TreeMap<>();
  private final Map<Integer, String> roles = new TreeMap<>(Map.of(1, "primary", 3, "standby"));
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final List<String> told = new ArrayList<>();
  private volatile String failsAt = "";
  private Machine first;
  private Machine third;
  private Machine next;

  private final class Machine implements Programs, RunningHosts {
    final GrowFiles files;

    Machine(int number) throws IOException {
      files =
          new GrowFiles(
              Files.createDirectory(folder.resolve("conf" + number)),
              Files.createDirectory(folder.resolve("data" + number)));
      machines.put(NET + number, this);
    }

    Path zooCfg() {
      return files.conf().resolve("zoo.cfg");
    }

    private void happen(String event) throws UserError {
      if (event.equals(failsAt)) {
        failsAt = "";
        throw new UserError(event + " failed");
      }
      events.add(event);
    }

    @Override
    public Map<Integer, String> roles(ClusterConfig config, Set<Integer> hosts) {
      return Maps.filterKeys(roles, hosts::contains);
    }

    @Override
    public void requireFollowing(int host) throws UserError {
      happen("check " + host);
    }

    @Override
    public void awaitFollowed(int host, ClusterConfig plan) throws UserError {
      happen("switch " + host);
    }

    @Override
    public void awaitJoined(int host, ClusterConfig plan) throws UserError {
      happen("join " + host);
    }

    @Override
    public String release() {
      return "1.1";
    }

    @Override
    public void start(int host) throws UserError {
      happen("start " + host);
    }

    @Override
    public void stop() {
      throw new AssertionError("no host may stop");
    }

    @Override
    public Closeable fence() {
      throw new AssertionError("no host may stop");
    }

    @Override
    public void exportLog() {
      throw new AssertionError("the host copies the log itself");
    }

    @Override
    public void importLog(int host) {
      throw new AssertionError("the host copies the log itself");
    }

    @Override
    public void awaitServing(ClusterConfig config) {
      throw new AssertionError("an observer may be down");
    }
  }

  @BeforeEach
  void install() throws Exception {
    first = new Machine(1);
    third = new Machine(3);
    next = new Machine(9);
    Files.writeString(first.zooCfg(), THREE);
    Files.writeString(third.zooCfg(), THREE);
    ClusterKey.make(first.files.conf());
    for (int host : List.of(1, 3)) {
      Ports.listen(ClusterConfig.load(first.files.conf()), host, Optional.empty(), ports);
    }
  }

  @AfterEach
  void closePorts() throws IOException {
    ports.close();
  }

  @Test
  void newMachineStartsWithTheKeyAndTheMarkerAfterBothHostsHaveSwitched() throws Exception {
    ClosedMarker.of(first.files.conf(), 1).create();
    replace();
    assertReplaced();
    assertThat(events).contains("switch 1", "switch 3").endsWith("start 2", "join 2");
    assertThat(ClosedMarker.of(next.files.conf(), 2).path()).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"switch 1", "switch 3", "start 2", "join 2"})
  void interruptedStepCanBeRepeated(String step) throws Exception {
    failsAt = step;
    assertThatThrownBy(this::replace).hasMessageContainingAll(step + " failed", "unfinished");
    if (step.startsWith("switch")) {
      assertThat(next.zooCfg()).doesNotExist();
    }
    replace();
    assertReplaced();
    assertThat(ClosedMarker.of(next.files.conf(), 2).path()).doesNotExist();
  }

  @Test
  void settingsThatOnlyTheOldMachineHasAreShownBeforeAnythingChanges() throws Exception {
    ClusterConfig config = ClusterConfig.load(first.files.conf());
    Map<String, String> old = new TreeMap<>(config.settings().perHost());
    old.putAll(Map.of("backup.folder", "/mnt/nas", "timeline.memory.mb", "4096"));
    HostFolder own = HostFolder.of(first.files.data(), 1);
    own.create();
    HostSettings.NONE.with(config.host(2), old, 0).write(own.path());
    failsAt = "check 3";

    assertRefused("check 3 failed");

    assertThat(told.get(0)).contains("loses these settings of host 2");
    assertThat(told)
        .filteredOn(line -> line.startsWith("  "))
        .containsExactly(
            "  backup.folder=/mnt/nas   (here: backup.folder=backups)",
            "  timeline.memory.mb=4096   (here: timeline.memory.mb=0)");
  }

  @Test
  void bothOtherVotersMustVote() {
    roles.put(3, "newcomer");
    assertRefused("host 3 does not vote (newcomer)");
    roles.remove(3);
    assertRefused("host 3 does not vote (no answer)");
  }

  @Test
  void hostThatCannotFollowZooCfgPreventsTheChange() {
    failsAt = "check 3";
    assertRefused("check 3 failed");
  }

  @Test
  void hostWithOtherLinesPreventsTheChange() throws Exception {
    Files.writeString(third.zooCfg(), THREE + "server.4=" + NET + "4:2888:3888:observer");
    assertRefused("make the other lines equal first");
  }

  @Test
  void machineOfAnotherClusterIsRefused() throws Exception {
    Files.writeString(next.zooCfg(), "server.1=" + NET + "9:2888:3888");
    assertRefused("already describes a cluster");
  }

  @Test
  void machineThatWasReplacedEarlierIsRefusedUntilItIsErased() throws Exception {
    Files.writeString(next.zooCfg(), THREE.replace(NET + "2:", NET + "9:"));
    assertRefused("already describes a cluster");
    Files.delete(next.zooCfg());
    replace();
    assertReplaced();
  }

  @Test
  void closedPortOfAHostIsNamed() throws Exception {
    ports.close();
    assertRefused(NET + "1:2181 cannot be reached");
  }

  @Test
  void observerThatIsDownIsNamedAndNotAwaited() throws Exception {
    for (Machine machine : List.of(first, third)) {
      Files.writeString(machine.zooCfg(), THREE + "server.4=" + NET + "4:2888:3888:observer");
    }
    replace();
    assertReplaced();
    assertThat(told).anyMatch(line -> line.startsWith("Observer 4 does not answer"));
    assertThat(told).anyMatch(line -> line.contains("any that it has not told this host"));
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(this::replace).hasMessageContaining(reason);
    assertThat(events).allMatch(event -> event.startsWith("check"));
    assertThat(first.zooCfg()).hasContent(THREE);
    assertThat(next.files.stage()).doesNotExist();
  }

  private void assertReplaced() throws Exception {
    for (Machine machine : machines.values()) {
      assertThat(ClusterConfig.load(machine.files.conf()).host(2).address()).isEqualTo(NET + 9);
      assertThat(machine.files.stage()).doesNotExist();
    }
    assertThat(ClusterKey.file(next.files.conf()))
        .hasSameBinaryContentAs(ClusterKey.file(first.files.conf()));
  }

  /** Throws the leader's failure, which includes those of the others, after all have ended. */
  private void replace() throws Exception {
    HostChange change = HostChange.replace(ClusterConfig.load(first.files.conf()), 2, NET + 9);
    RemainingHost self = new RemainingHost(first.files, first, 1, change);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      new ChangeLeader(self, first.release(), TIMEOUT, told::add)
          .lead(
              MachineOptions.PORT,
              (others, code) ->
                  others.forEach(other -> {
                    var _ = threads.submit(() -> join(other.address(), code));
                  }));
    } finally {
      threads.shutdown();
      assertThat(threads.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }
  }

  private Optional<Integer> join(String address, JoinCode code) throws Exception {
    Machine machine = machines.get(address);
    InetSocketAddress leader = new InetSocketAddress(NET + 1, MachineOptions.PORT);
    try (Link link = Link.connect(address, leader, code, TIMEOUT)) {
      assertThat(link.task()).isEqualTo(Link.Task.CHANGE_HOSTS);
      return new ChangeFollower(machine.files, machine, machine, line -> {}).follow(link);
    }
  }
}
