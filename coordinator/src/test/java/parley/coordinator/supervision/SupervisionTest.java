package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.common.config.ProcessKind;
import parley.coordinator.supervision.Launcher.LaunchResult;

/** The promises of supervision, kept by real processes. */
@Tag("system")
class SupervisionTest {
  @TempDir private static Path sharedFolder;

  /** Its processes heal each other, so that each test finds them all. */
  private static HostUnderTest host;

  @TempDir private Path folder;

  /**
   * As after an update of Java: the JDK's program that starts processes for a JVM refuses one of
   * another version.
   */
  @BeforeAll
  static void startHost() throws Exception {
    Path updated = copyOfJdk();
    Path helper = updated.resolve("lib/jspawnhelper");
    Files.delete(helper);
    Files.writeString(helper, "#!/bin/sh\nexit 1\n");
    assertThat(helper.toFile().setExecutable(true)).isTrue();
    host = new HostUnderTest(sharedFolder, 1, StandIns.installation(updated)).startAll();
  }

  @AfterAll
  static void stopHost() throws IOException {
    host.close();
  }

  @BeforeEach
  void awaitHost() throws IOException {
    for (ProcessKind kind : ProcessKind.values()) {
      host.awaitAlive(kind);
    }
    host.forgetLogs();
  }

  /** A JVM finds its files beside its own library. Compilers and documents are left out. */
  private static Path copyOfJdk() throws IOException {
    Path original = Path.of(System.getProperty("java.home"));
    Path copy = sharedFolder.resolve("jdk");
    try (Stream<Path> files = Files.walk(original, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.toList()) {
        String name = original.relativize(file).toString();
        if (name.matches(
            "|bin|bin/java|conf.*|lib|lib/(server.*|security.*|.*\\.so|jvm.cfg|jspawnhelper|modules|tzdb.dat)")) {
          Files.copy(file, copy.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    return copy;
  }

  @Test
  void killedProcessIsBackOnceThoughAPersonStartsItTooAndItsDeathWasToldBefore() throws Exception {
    long killed = host.awaitAlive(ProcessKind.TIMELINE_SERVICE);
    host.signal(killed, "KILL");
    host.start(ProcessKind.TIMELINE_SERVICE);

    long next = host.awaitOtherThan(ProcessKind.TIMELINE_SERVICE, killed);

    // The coordinator may have come too late to take any part, but once it heals again it is done
    // with the first repair, and a second copy made in it would still be there.
    host.signal(next, "KILL");
    long healed = host.awaitOtherThan(ProcessKind.TIMELINE_SERVICE, next);
    host.awaitLogged(ProcessKind.COORDINATOR, "Started the timeline-service, pid " + healed);
    assertThat(host.log(ProcessKind.COORDINATOR))
        .containsSubsequence(
            "death of timeline-service heard", "Started the timeline-service, pid " + healed);
  }

  @Test
  void processThatLosesAThreadByAnErrorOfTheJvmEndsAndIsReplaced() throws Exception {
    long former = host.awaitAlive(ProcessKind.FRONTEND);
    // It may still be starting, and must leave the fault to its successor.
    host.signal(former, "STOP");
    host.withFault(StandIns.LOSES_THREADS, ProcessKind.FRONTEND);

    host.signal(former, "KILL");

    String end = "Thread sender has ended by java.lang.NoClassDefFoundError: parley/Gone";
    host.awaitLogged(ProcessKind.COORDINATOR, end);
    host.awaitLogged(ProcessKind.FRONTEND, "The frontend is serving");
    assertThat(host.log(ProcessKind.FRONTEND))
        .containsSubsequence("Thread reader has ended by an error", end);
  }

  @Test
  void stoppedProcessIsKilledAndReplaced() throws Exception {
    long stopped = host.awaitAlive(ProcessKind.FRONTEND);
    host.signal(stopped, "STOP");

    host.awaitOtherThan(ProcessKind.FRONTEND, stopped);

    assertThat(host.log(ProcessKind.COORDINATOR)).contains("(pid %d) is hung".formatted(stopped));
  }

  @ParameterizedTest
  @CsvSource({
    StandIns.FREEZES + ", uses no processor time",
    StandIns.BUSY + ", has lost 6 probes in a row"
  })
  void onlyAMotionlessFrontendIsKilledEarly(String fault, String symptom) throws Exception {
    try (HostUnderTest alone =
        new HostUnderTest(folder, 1)
            .withFault(StandIns.ALONE, ProcessKind.TIMELINE_SERVICE)
            .withFault(StandIns.ALONE, ProcessKind.FRONTEND)
            .withFault(fault, ProcessKind.FRONTEND)) {
      alone.start(ProcessKind.COORDINATOR);
      alone.awaitAlive(ProcessKind.COORDINATOR);

      alone.awaitLogged(ProcessKind.COORDINATOR, "Killing the frontend");

      assertThat(alone.log(ProcessKind.COORDINATOR)).contains(symptom);
    }
  }

  @Test
  void coordinatorIsReplacedByTheTimelineServiceAlone() throws Exception {
    long killed = host.awaitAlive(ProcessKind.COORDINATOR);
    host.signal(killed, "KILL");

    long next = host.awaitOtherThan(ProcessKind.COORDINATOR, killed);

    host.awaitLogged(ProcessKind.TIMELINE_SERVICE, "Started the coordinator, pid " + next);
    assertThat(host.log(ProcessKind.FRONTEND)).doesNotContain("Restarting");
  }

  @Test
  void coordinatorAndTimelineServiceKilledTogetherAreBack() throws Exception {
    long coordinator = host.awaitAlive(ProcessKind.COORDINATOR);
    long timelineService = host.awaitAlive(ProcessKind.TIMELINE_SERVICE);
    long frontend = host.awaitAlive(ProcessKind.FRONTEND);
    // A stopped process restarts no other one, so both are gone at once.
    host.signal(timelineService, "STOP");
    host.signal(coordinator, "KILL");
    host.signal(timelineService, "KILL");

    host.awaitOtherThan(ProcessKind.COORDINATOR, coordinator);
    host.awaitOtherThan(ProcessKind.TIMELINE_SERVICE, timelineService);

    assertThat(host.pids(ProcessKind.FRONTEND)).containsExactly(frontend);
    host.awaitLogged(ProcessKind.FRONTEND, "Started the coordinator, pid");
    assertThat(host.log(ProcessKind.FRONTEND)).doesNotContain("Started the timeline-service");
  }

  @Test
  void whatDiesAtOnceIsRestartedWithPausesAndTheLogSaysWhy() throws Exception {
    host.withFault(StandIns.DIES, ProcessKind.TIMELINE_SERVICE);
    host.signal(host.awaitAlive(ProcessKind.TIMELINE_SERVICE), "KILL");

    await("the process has died by itself, and pauses have begun")
        .atMost(HostUnderTest.PATIENCE)
        .untilAsserted(() ->
            assertThat(host.log(ProcessKind.COORDINATOR))
                .containsPattern(
                    "Its last words: timeline-service: told to die.* Restarting it in "));

    Files.delete(host.fault(StandIns.DIES, ProcessKind.TIMELINE_SERVICE));
  }

  @Test
  void stopEndsOneHostOfADataFolderForGoodThoughItHangs() throws Exception {
    List<Long> others = new ArrayList<>();
    for (ProcessKind kind : ProcessKind.values()) {
      others.addAll(host.pids(kind));
    }
    try (HostUnderTest second = new HostUnderTest(sharedFolder, 2).startAll()) {
      second.signal(second.awaitAlive(ProcessKind.FRONTEND), "STOP");

      assertThat(second.stop()).contains("coordinator", "timeline-service", "frontend");

      // A process that was about to restart another one gets the start lock now. It must not start
      // it.
      assertThat(second.stop()).contains("nothing ran");
      for (ProcessKind kind : ProcessKind.values()) {
        assertThat(second.pids(kind)).isEmpty();
        others.removeAll(host.pids(kind));
      }
    }
    assertThat(others).isEmpty();
  }

  @Test
  void startMakesRoomAndLeavesAProcessWithAStalePidAlone() throws Exception {
    Process innocent = new ProcessBuilder("sleep", "60").start();
    try (HostUnderTest alone =
        new HostUnderTest(folder, 1).withFault(StandIns.ALONE, ProcessKind.FRONTEND)) {
      RoleFiles files = alone.files(ProcessKind.FRONTEND);
      new LivenessAddress(innocent.pid(), 1).write(files.info());
      // An earlier start could not write it.
      Path reserve = Files.createFile(folder.resolve("data/host1.reserve"));
      Files.createDirectories(files.out().getParent());
      Files.write(files.out(), new byte[2 << 20]);

      assertThat(alone.replace(ProcessKind.FRONTEND, innocent.pid()))
          .isInstanceOf(LaunchResult.Started.class);

      assertThat(Files.size(reserve)).isEqualTo(64 << 20);
      assertThat(Files.size(files.out())).isLessThan(1 << 20);
      long started = alone.awaitAlive(ProcessKind.FRONTEND);
      assertThat(alone.replace(ProcessKind.FRONTEND, innocent.pid()))
          .isEqualTo(new LaunchResult.Running(started));
      alone.stop();
      assertThat(innocent.isAlive()).isTrue();
    } finally {
      innocent.destroyForcibly();
    }
  }

  @Test
  void manyHealersStartOneCopy() throws Exception {
    int healers = 6;
    ExecutorService threads = Executors.newFixedThreadPool(healers);
    try (HostUnderTest alone =
        new HostUnderTest(folder, 1).withFault(StandIns.ALONE, ProcessKind.FRONTEND)) {
      Callable<LaunchResult> start = () -> alone.start(ProcessKind.FRONTEND);
      List<LaunchResult> results = new ArrayList<>();
      for (Future<LaunchResult> launch : threads.invokeAll(Collections.nCopies(healers, start))) {
        results.add(launch.get());
      }
      assertThat(results)
          .hasOnlyElementsOfTypes(LaunchResult.Started.class, LaunchResult.Running.class);
      assertThat(results).filteredOn(LaunchResult.Started.class::isInstance).hasSize(1);
      assertThat(alone.pids(ProcessKind.FRONTEND)).hasSize(1);
    } finally {
      threads.shutdown();
    }
  }

  @Test
  void watcherThatWasItselfStoppedKillsNobody() throws Exception {
    try (HostUnderTest alone =
        new HostUnderTest(folder, 1)
            .withFault(StandIns.ALONE, ProcessKind.TIMELINE_SERVICE)
            .withFault(StandIns.ALONE, ProcessKind.FRONTEND)
            .startAll()) {
      long watcher = alone.awaitAlive(ProcessKind.COORDINATOR);
      long watched = alone.awaitAlive(ProcessKind.TIMELINE_SERVICE);
      Duration longerThanAllProbes = Duration.ofSeconds(5);

      alone.signal(watched, "STOP");
      alone.signal(watcher, "STOP");
      await().pollDelay(longerThanAllProbes).until(() -> true);
      alone.signal(watcher, "CONT");
      alone.signal(watched, "CONT");

      // The watcher has gone around since when it restarts something else.
      long killed = alone.awaitAlive(ProcessKind.FRONTEND);
      alone.signal(killed, "KILL");
      alone.awaitOtherThan(ProcessKind.FRONTEND, killed);
      assertThat(alone.pids(ProcessKind.TIMELINE_SERVICE)).containsExactly(watched);
      assertThat(alone.log(ProcessKind.COORDINATOR)).doesNotContain("is hung");
    }
  }

  /** As after a restart of the machine, if it gives the same pid to the same process. */
  @Test
  void processWhoseInformationNamedAnothersPortIsNotHung() throws Exception {
    try (HostUnderTest alone =
            new HostUnderTest(folder, 1)
                .withFault(StandIns.ALONE, ProcessKind.TIMELINE_SERVICE)
                .withFault(StandIns.ALONE, ProcessKind.FRONTEND);
        ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      mute.setSoTimeout(5);
      alone.start(ProcessKind.FRONTEND);
      long watched = alone.awaitAlive(ProcessKind.FRONTEND);
      LivenessAddress wrong = new LivenessAddress(watched, mute.getLocalPort());
      alone.start(ProcessKind.COORDINATOR);
      Socket watcher = null;
      while (watcher == null) {
        wrong.write(alone.files(ProcessKind.FRONTEND).info());
        watcher = accept(mute);
      }
      try (Socket silent = watcher) {
        silent.getInputStream().transferTo(OutputStream.nullOutputStream());
      }

      // The watcher has gone around since when it restarts it.
      alone.signal(watched, "KILL");
      alone.awaitOtherThan(ProcessKind.FRONTEND, watched);
      assertThat(alone.log(ProcessKind.COORDINATOR)).doesNotContain("is hung");
    }
  }

  private static Socket accept(ServerSocket server) throws IOException {
    try {
      return server.accept();
    } catch (SocketTimeoutException e) {
      return null;
    }
  }

  @Test
  void childrenOfAProcessDoNotKeepItsLock() throws Exception {
    try (HostUnderTest alone =
        new HostUnderTest(folder, 1)
            .withFault(StandIns.ALONE, ProcessKind.FRONTEND)
            .withFault(StandIns.PARENT, ProcessKind.FRONTEND)) {
      alone.start(ProcessKind.FRONTEND);
      long parent = alone.awaitAlive(ProcessKind.FRONTEND);
      String pid =
          await()
              .atMost(HostUnderTest.PATIENCE)
              .until(
                  () -> Files.readString(alone.fault(StandIns.PARENT, ProcessKind.FRONTEND)),
                  text -> !text.isEmpty());
      ProcessHandle child = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
      try {
        Files.delete(alone.fault(StandIns.PARENT, ProcessKind.FRONTEND));
        alone.signal(parent, "KILL");
        await("the lock is free once the killed parent has ended")
            .atMost(HostUnderTest.PATIENCE)
            .until(() -> alone.start(ProcessKind.FRONTEND) instanceof LaunchResult.Started);
        assertThat(child.isAlive()).isTrue();
      } finally {
        child.destroyForcibly();
      }
    }
  }
}
