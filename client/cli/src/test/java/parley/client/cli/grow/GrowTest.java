package parley.client.cli.grow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.tls.ClusterKey;

/** Runs both sides with real files and TLS, and with a text file in place of each database. */
@Tag("system")
@Timeout(120)
class GrowTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> ADDRESSES = List.of("127.75.1.1", "127.75.1.2", "127.75.1.3");
  private static final String DATABASE = "timeline.mv.db";

  @TempDir Path folder;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private Machine first;
  private Machine second;
  private Machine third;

  private final class Machine implements Programs {
    final int id;
    final GrowFiles files;
    final List<String> calls = new ArrayList<>();
    String release = "1.0";
    String failsAt = "";
    boolean writesDuringCopy;
    boolean copyFillsDisk;

    Machine(int id) throws IOException {
      this.id = id;
      files =
          new GrowFiles(
              Files.createDirectory(folder.resolve("conf" + id)),
              Files.createDirectory(folder.resolve("data" + id)));
    }

    Path database() {
      return HostFolder.of(files.data(), id).timeline().resolve(DATABASE);
    }

    void store(String text) throws IOException {
      Files.createDirectories(database().getParent());
      Files.writeString(database(), text);
    }

    private void call(String name) throws UserError {
      calls.add(name);
      if (name.equals(failsAt)) {
        failsAt = "";
        throw new UserError(name + " failed");
      }
    }

    @Override
    public String release() {
      return release;
    }

    @Override
    public void start(int host) throws UserError {
      if (copyFillsDisk && Files.exists(files.log())) {
        throw new UserError("the disk is full");
      }
      copyFillsDisk = false;
      call("start");
    }

    @Override
    public void stop() throws IOException, UserError {
      call(isCommitted() ? "stop after commit" : "stop");
    }

    private boolean isCommitted() throws IOException {
      return Files.readString(files.conf().resolve("zoo.cfg")).contains("server.3");
    }

    @Override
    public Closeable fence() throws IOException {
      if (writesDuringCopy) {
        Files.createFile(database().resolveSibling("wal"));
      }
      return () -> calls.add(isCommitted() ? "unfence after commit" : "unfence");
    }

    @Override
    public void exportLog() throws IOException, UserError {
      assertThat(calls).endsWith("stop");
      call("export");
      Files.copy(database(), files.log());
    }

    @Override
    public void importLog(int host) throws IOException, UserError {
      Files.writeString(
          Files.createDirectories(files.imported()).resolve(DATABASE),
          "copy of " + Files.readString(files.log()));
      call("import");
    }

    @Override
    public void awaitServing(ClusterConfig config) throws UserError {
      call("serve");
    }
  }

  @BeforeEach
  void install() throws IOException {
    first = new Machine(1);
    second = new Machine(2);
    third = new Machine(3);
    Files.writeString(first.files.conf().resolve("zoo.cfg"), "server.1=127.75.1.9:2888:3888\n");
    Files.setPosixFilePermissions(
        Files.writeString(first.files.conf().resolve("parley.conf"), "push=no\n"),
        PosixFilePermissions.fromString("rw-r-----"));
    Files.copy(Path.of("../../zk-conf/zoo.cfg"), second.files.conf().resolve("zoo.cfg"));
    first.store("posts");
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  @Test
  void allMachinesGetTheSettingsTheKeyAndTheData() throws Exception {
    grow();
    assertGrown("copy of posts");
    assertThat(third.files.conf().resolve("parley.conf")).hasContent("push=no\nclients.from=hosts");
    assertThat(Files.getPosixFilePermissions(third.files.conf().resolve("parley.conf")))
        .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    assertThatThrownBy(this::grow).hasMessageContaining("only a single host");
  }

  @Test
  void wrongSecretKeyOrAddressIsRejectedAndTheMoveContinues() throws Exception {
    String wrong = "0".repeat(32);
    List<Throwable> failures = new ArrayList<>();
    grow(code -> {
      failures.add(
          catchThrowable(() -> connect(ADDRESSES.get(1), new JoinCode(code.pin(), wrong))));
      failures.add(
          catchThrowable(() -> connect(ADDRESSES.get(1), new JoinCode(wrong, code.secret()))));
      failures.add(catchThrowable(() -> connect("127.75.1.4", code)));
    });
    assertThat(failures).hasSize(3).allMatch(UserError.class::isInstance);
    assertThat(failures.get(1)).hasMessageContaining("does not match the code");
    assertGrown("copy of posts");
  }

  @Test
  void otherReleaseIsRefused() throws Exception {
    third.release = "1.1";
    assertRefused("127.75.1.3 has release 1.1");
  }

  @Test
  void busyPortIsRefused() throws Exception {
    try (ServerSocket busy = Ports.open(ADDRESSES.get(2), 3056)) {
      assertRefused(busy.getLocalPort() + " cannot be opened");
    }
  }

  @Test
  void unreachablePortIsNamed() {
    assertThatThrownBy(() -> Ports.probe(ClusterConfig.load(first.files.conf())))
        .hasMessageContaining("127.75.1.9:2181 cannot be reached");
  }

  @Test
  void missingCertificateIsRefused() throws Exception {
    Files.writeString(
        first.files.conf().resolve("parley.conf"),
        "tls.certificate=a.pem\ntls.key=private/a.key\n");
    Files.createFile(first.files.conf().resolve("a.pem"));
    assertRefused("a.key, which is missing");
  }

  @Test
  void machineOfAnotherClusterIsRefused() throws Exception {
    third.store("other posts");
    assertRefused("already holds a cluster's data");
    assertThat(third.database()).hasContent("other posts");
    Files.writeString(second.files.conf().resolve("zoo.cfg"), "server.1=127.75.1.2:2888:3888\n");
    assertRefused("already describes a cluster");
  }

  @Test
  void badAddressesAndCodesAreRefused() {
    assertThatThrownBy(() -> MachineOptions.requireDistinct(List.of("127.0.0.2", "127.0.0.2")))
        .hasMessageContaining("twice");
    assertThatThrownBy(() -> MachineOptions.requireDistinct(List.of("127.0.0.2:22")))
        .hasMessageContaining("not a host name");
    assertThatThrownBy(() -> JoinCode.parse("abc")).hasMessageContaining("64 hex digits");
  }

  @Test
  void failedCopyRestartsTheSingleHostAndTheRetryHasItsLaterWrites() throws Exception {
    third.failsAt = "import";
    assertThatThrownBy(this::grow).hasMessageContainingAll("import failed", "single host stays");
    assertThat(first.calls).endsWith("start");
    assertThat(second.calls).doesNotContain("start");
    first.store("more posts");
    grow();
    assertGrown("copy of more posts");
  }

  @Test
  void writeDuringTheCopyPreventsTheCommit() {
    first.writesDuringCopy = true;
    assertThatThrownBy(this::grow)
        .hasMessageContainingAll("started during the copy", "single host stays");
    assertThat(first.database()).hasContent("posts");
  }

  @Test
  void singleHostStaysFencedUntilTheCommit() throws Exception {
    grow();
    assertThat(first.calls).contains("unfence after commit");
  }

  @Test
  void fenceHoldsTheLockOfTheTimelineService() throws Exception {
    HostFolder host = HostFolder.of(first.files.data(), 1);
    host.create();
    ProcessBuilder service =
        new ProcessBuilder("flock", "--nonblock", host.run() + "/timeline-service.lock", "true");
    Programs programs = new InstalledPrograms(folder, first.files, TIMEOUT, line -> {});
    Closeable fence = programs.fence();
    try (fence) {
      assertThat(service.start().waitFor()).isOne();
      assertThatThrownBy(programs::fence).hasMessageContaining("cannot be locked");
    }
    assertThat(service.start().waitFor()).isZero();
  }

  @Test
  void committedMoveNeverFallsBackOrCopiesAgain() throws Exception {
    third.failsAt = "start";
    assertThatThrownBy(this::grow).hasMessageContaining("unfinished");
    first.failsAt = "serve";
    assertThatThrownBy(this::grow).hasMessageContaining("unfinished");
    assertThat(first.files.single().resolve(DATABASE)).hasContent("posts");
    for (Machine machine : List.of(first, second, third)) {
      machine.store("acknowledged by three");
    }
    grow();
    assertGrown("acknowledged by three");
  }

  @Test
  void rebootBetweenTheRenamesIsResumed() throws Exception {
    first.failsAt = "serve";
    assertThatThrownBy(this::grow).hasMessageContaining("unfinished");
    Files.move(first.database().getParent(), first.files.imported());
    first.store("empty");
    grow();
    assertGrown("copy of posts");
  }

  @Test
  void dataIsReplacedOnlyAfterAStopThatFollowsTheCommit() throws Exception {
    first.failsAt = "stop after commit";
    assertThatThrownBy(this::grow).hasMessageContaining("unfinished");
    assertThat(first.database()).hasContent("posts");
    grow();
    assertGrown("copy of posts");
  }

  @Test
  void staleImportNeverReplacesLaterData() throws Exception {
    first.failsAt = "stop after commit";
    assertThatThrownBy(this::grow).hasMessageContaining("unfinished");
    second.store("restored");
    assertThatThrownBy(this::grow).hasMessageContaining("already holds a cluster's data");
    assertThat(second.database()).hasContent("restored");
  }

  @Test
  void secondRunOnAnotherPortLeavesTheFirstAlone() throws Exception {
    FirstMachine other = new FirstMachine(first.files, first, Duration.ZERO, line -> {});
    grow(code ->
        assertThatThrownBy(() -> other.grow(ADDRESSES, MachineOptions.PORT + 1, _ -> {}))
            .hasMessageContaining("another parley grow"));
    assertGrown("copy of posts");
  }

  @Test
  void killedRunsCopyIsDeletedBeforeTheHostRestarts() throws Exception {
    Files.createFile(first.files.log());
    first.copyFillsDisk = true;
    grow();
    assertGrown("copy of posts");
  }

  @Test
  void linkedDataStaysOnItsDisk() throws Exception {
    Path disk = Files.move(first.database().getParent(), folder.resolve("disk"));
    Files.createSymbolicLink(first.database().getParent(), disk);
    grow();
    assertGrown("copy of posts");
    assertThat(disk.resolve(DATABASE)).hasContent("copy of posts");
  }

  private void assertRefused(String reason) throws ConfigException {
    assertThatThrownBy(this::grow).hasMessageContaining(reason);
    assertThat(first.calls).doesNotContain("stop");
    assertThat(ClusterConfig.load(first.files.conf()).hosts()).hasSize(1);
    assertThat(List.of(first, second, third))
        .noneMatch(machine -> Files.exists(machine.files.stage()));
  }

  private void assertGrown(String data) throws ConfigException, IOException {
    for (Machine machine : List.of(first, second, third)) {
      assertThat(machine.database()).hasContent(data);
      assertThat(ClusterConfig.load(machine.files.conf()).hosts().values())
          .extracting(Host::address)
          .isEqualTo(ADDRESSES);
      assertThat(ClusterConfig.load(machine.files.conf()).settings().hostsOnly()).isTrue();
      assertThat(ClusterKey.file(machine.files.conf()))
          .hasSameBinaryContentAs(ClusterKey.file(first.files.conf()));
    }
    try (Stream<Path> all = Files.walk(folder)) {
      assertThat(all)
          .noneMatch(
              file -> file.getFileName().toString().matches("growing.*|.*\\.(single|grown)"));
    }
  }

  private void grow() throws Exception {
    grow(code -> {});
  }

  /** Throws the first machine's failure, after all three have ended. */
  private void grow(Consumer<JoinCode> beforeJoining) throws Exception {
    CompletableFuture<JoinCode> printed = new CompletableFuture<>();
    Future<?> growing =
        threads.submit(() -> {
          try {
            new FirstMachine(first.files, first, TIMEOUT, line -> {})
                .grow(ADDRESSES, MachineOptions.PORT, printed::complete);
            return null;
          } catch (Exception e) {
            printed.completeExceptionally(e);
            throw e;
          }
        });
    JoinCode code = JoinCode.parse(printed.get().text());
    beforeJoining.accept(code);
    List<Future<Integer>> joins = threads.invokeAll(List.of(join(second, code), join(third, code)));
    growing.get();
    assertThat(List.of(joins.get(0).get(), joins.get(1).get())).containsExactly(2, 3);
  }

  private static Callable<Integer> join(Machine machine, JoinCode code) {
    return () -> {
      try (Link link = connect(ADDRESSES.get(machine.id - 1), code)) {
        return new NewMachine(machine.files, machine, line -> {}).join(link);
      }
    };
  }

  private static Link connect(String from, JoinCode code) throws IOException, UserError {
    return Link.connect(
        from, new InetSocketAddress(ADDRESSES.get(0), MachineOptions.PORT), code, TIMEOUT);
  }
}
