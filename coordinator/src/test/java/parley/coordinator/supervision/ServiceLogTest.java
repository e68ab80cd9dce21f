package parley.coordinator.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ThreadFactory;
import org.apache.curator.CuratorConnectionLossException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.ZooKeeperCriticalThread;
import org.apache.zookeeper.server.ZooKeeperThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service logs to its own file, without the libraries' lines about each attempt. */
class ServiceLogTest {
  private final Properties before = new Properties();
  private final LoggerContext logging = new LoggerContext();

  @TempDir Path folder;

  @BeforeEach
  void rememberPropertiesAndSetUpLogging() {
    before.putAll(System.getProperties());
    logging.setMDCAdapter(new LogbackMDCAdapter());
  }

  @AfterEach
  void putThePropertiesBack() {
    logging.stop();
    System.setProperties(before);
  }

  @Test
  void aServiceWritesItsFile() throws Exception {
    Path file = beAService();

    assertEquals(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY, new ServiceLog().configure(logging));
    logging.getLogger("anybody").info("It serves.");

    String written = Files.readString(file);
    assertTrue(written.endsWith("It serves.\n"), written);
  }

  @Test
  void aFileThatSomebodyHasRotatedIsLeftAlone() throws Exception {
    Path file = beAService();
    new ServiceLog().configure(logging);
    logging.getLogger("anybody").info("Monday.");

    Path rotated = Files.move(file, folder.resolve("service.log-monday"));
    Files.createFile(file);
    logging.getLogger("anybody").info("Tuesday.");

    assertTrue(Files.readString(rotated).endsWith("Monday.\n"));
    assertTrue(Files.readString(file).endsWith("Tuesday.\n"));
    Files.delete(file);
    logging.getLogger("anybody").info("Wednesday.");
    assertTrue(Files.readString(file).endsWith("Wednesday.\n"));
  }

  @Test
  void whatLibrariesSayOfEachAttemptIsNotLoggedButWhatElseTheyHaveToSayIs() throws Exception {
    Path file = beAService();
    new ServiceLog().configure(logging);

    Logger socket = logging.getLogger("org.apache.zookeeper.ClientCnxnSocketNIO");
    socket.error("Unable to open socket");
    Logger handler = logging.getLogger("org.apache.zookeeper.server.quorum.LearnerHandler");
    handler.error("Unexpected");
    Logger learner = logging.getLogger("org.apache.zookeeper.server.quorum.Learner");
    learner.error("Failed connect to /10.0.0.1:2888", new ConnectException("Connection refused"));
    Logger connection = logging.getLogger("org.apache.zookeeper.server.NIOServerCnxn");
    connection.error("Error sending data synchronously ", new AsynchronousCloseException());
    logging.getLogger("org.apache.curator.ConnectionState").warn("Session expired");
    Logger curator = logging.getLogger("org.apache.curator.framework.imps.CuratorFrameworkImpl");
    curator.error("Background retry gave up", new CuratorConnectionLossException());
    curator.error("Background retry gave up", new KeeperException.SessionExpiredException());
    Logger latch = logging.getLogger("org.apache.curator.framework.recipes.leader.LeaderLatch");
    latch.error("[id={}] failed to find our node; resetting (index: {})", "3", -1);
    Logger critical = logging.getLogger("org.apache.zookeeper.server.ZooKeeperCriticalThread");
    critical.error("Severe unrecoverable error", new SocketException("Socket is closed"));
    assertEquals("", Files.readString(file));

    critical.error("Severe unrecoverable error", new SocketException("Too many open files"));
    learner.error("Not able to truncate the log 0x{}", "17");
    logging.getLogger("org.apache.zookeeper.server.ZooKeeperServer").error("Severe.");
    curator.error("Refused", new KeeperException.NoAuthException());
    latch.error("An error occurred checking leadership.");
    List<String> errors =
        Files.readAllLines(file).stream()
            .filter(line -> line.contains(" ERROR "))
            .map(line -> line.replaceAll(".*: ", ""))
            .toList();
    assertEquals(
        List.of(
            "Severe unrecoverable error",
            "Not able to truncate the log 0x17",
            "Severe.",
            "Refused",
            "An error occurred checking leadership."),
        errors);
  }

  @Test
  @Tag("system")
  void anErrorInAThreadOfZooKeeperReachesTheHandlerOfTheProcess() throws Exception {
    assertHandled(FailingThread.class);
  }

  @Test
  @Tag("system")
  void anErrorInACriticalThreadOfZooKeeperReachesTheHandlerOfTheProcess() throws Exception {
    assertHandled(FailingCriticalThread.class);
  }

  @Test
  @Tag("system")
  void anExceptionInACriticalThreadIsLoggedAndLeftToZooKeeper() throws Exception {
    String printed = run(FailingCriticalThread.class, "exception");

    assertEquals("ZooKeeper stops its server because of selector\n", printed);
    assertTrue(Files.readString(folder.resolve("service.log")).contains("IllegalStateException"));
  }

  @Test
  @Tag("system")
  void anErrorThatEndsALoopOfNettyReachesTheHandlerOfTheProcess() throws Exception {
    assertHandled(FailingLoop.class);
  }

  private void assertHandled(Class<?> main) throws Exception {
    String printed = run(main, "error");
    assertTrue(printed.contains("Handled in selector: java.lang.NoClassDefFoundError"), printed);
  }

  private String run(Class<?> main, String failure) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dparley.log.file=" + folder.resolve("service.log"),
                "-Dparley.log.bytes.max=100000",
                "-Dparley.log.files=2",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                failure)
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static void printUncaughtErrors() {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, e) -> System.out.println("Handled in " + thread.getName() + ": " + e));
  }

  /** A process whose only work fails in a loop of Netty. */
  static final class FailingLoop extends SingleThreadEventExecutor {
    private FailingLoop(ThreadFactory threads) {
      super(null, threads, true);
    }

    public static void main(String[] arguments) {
      printUncaughtErrors();
      new FailingLoop(task -> new Thread(task, "selector")).execute(() -> {});
    }

    @Override
    protected void run() {
      throw new NoClassDefFoundError();
    }
  }

  /** A process whose only work fails in a thread of ZooKeeper. */
  static final class FailingThread extends ZooKeeperThread {
    private FailingThread() {
      super("selector");
    }

    public static void main(String[] arguments) {
      printUncaughtErrors();
      new FailingThread().start();
    }

    @Override
    public void run() {
      throw new NoClassDefFoundError();
    }
  }

  /** A process whose only work fails in a thread like those that process ZooKeeper's requests. */
  static final class FailingCriticalThread extends ZooKeeperCriticalThread {
    private final boolean byError;

    private FailingCriticalThread(boolean byError) {
      super(
          "selector",
          (thread, status) ->
              System.out.println("ZooKeeper stops its server because of " + thread));
      this.byError = byError;
    }

    public static void main(String[] arguments) {
      printUncaughtErrors();
      new FailingCriticalThread(arguments[0].equals("error")).start();
    }

    @Override
    public void run() {
      if (byError) {
        throw new NoClassDefFoundError();
      }
      throw new IllegalStateException();
    }
  }

  @Test
  void aCommandIsLeftToItsOwnConfiguration() {
    System.clearProperty("parley.log.file");

    assertEquals(ExecutionStatus.INVOKE_NEXT_IF_ANY, new ServiceLog().configure(logging));
  }

  private Path beAService() {
    Path file = folder.resolve("service.log");
    System.setProperty("parley.log.file", file.toString());
    System.setProperty("parley.log.bytes.max", "100000");
    System.setProperty("parley.log.files", "2");
    return file;
  }

  @Test
  void aBoundThatIsMissingOrNoNumberIsNamed() {
    System.setProperty("parley.log.file", folder.resolve("service.log").toString());
    System.clearProperty("parley.log.files");
    assertRefused("parley.log.files", "not given");

    System.setProperty("parley.log.files", "2");
    System.setProperty("parley.log.bytes.max", "much");
    assertRefused("parley.log.bytes.max", "much");
  }

  private void assertRefused(String property, String given) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> new ServiceLog().configure(logging))
            .getMessage();
    assertTrue(message.contains("-D" + property + " ") && message.contains(given), message);
  }
}
