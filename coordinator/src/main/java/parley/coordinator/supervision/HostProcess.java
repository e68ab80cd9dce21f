package parley.coordinator.supervision;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.host.FormatLimit;
import parley.common.host.HostHistory;
import parley.common.host.JoinProgress;
import parley.common.host.KeyMode;
import parley.common.tls.ClusterKey;
import parley.coordinator.tls.HostCredentials;
import parley.proto.store.HostEvent;

/**
 * The common part of the three processes of a host: arguments, configuration, the liveness port,
 * and the supervision of other processes.
 *
 * <pre>{@code
 * public static void main(String[] arguments) {
 *   HostProcess.run(ProcessKind.FRONTEND, arguments, FrontendMain::start);
 * }
 *
 * private static void start(HostProcess process) throws Exception {
 *   process.supervise(DeathListener.NONE);
 *   ... wire and start everything from process.config() ...
 *   process.probedBy(loop::turn);
 *   process.serving();
 * }
 * }</pre>
 *
 * <p>The JVM runs until it is killed, halted, or {@link #close}d. Any thread may call all methods.
 */
public final class HostProcess implements Closeable {
  /** The state of a process that serves. */
  static final String SERVING = "serving";

  /** The state of a process that has started, and has told nothing else yet. */
  static final String STARTING = "starting";

  /** Printed behind the name of a process that was told to stop. Nobody need look after it. */
  static final String STOPPED = ": stopped, as it was told to";

  private static final Logger log = LoggerFactory.getLogger(HostProcess.class);

  /** Whether this process ends by itself. */
  private static volatile boolean failed;

  private final ProcessKind kind;
  private final HostArguments arguments;
  private final ClusterConfig config;
  private final Installation installation;
  private final LivenessServer liveness;
  private final OutputFile output;
  private final HostHistory history;
  private Supervisor supervisor;
  private boolean hasReadKey;
  private Optional<HostCredentials> credentials = Optional.empty();
  private volatile Probe probe = Probe.NO_LOOP_YET;
  private volatile String state = STARTING;
  private volatile Runnable lastWork = () -> {};

  /** Starts the parts of a process. */
  @FunctionalInterface
  public interface Body {
    /**
     * Starts everything and returns. An exception ends the process. Its message is printed in one
     * line, and its stack trace goes to the log.
     */
    void run(HostProcess process) throws Exception;
  }

  private HostProcess(
      ProcessKind kind, HostArguments arguments, ClusterConfig config, Installation installation)
      throws IOException {
    this.kind = kind;
    this.arguments = arguments;
    this.config = config;
    this.installation = installation;
    RoleFiles files = RoleFiles.of(arguments.folder(), kind);
    output = new OutputFile(files.out());
    history =
        new HistoryFiles(
            arguments.folder(),
            kind,
            HistoryFiles.Moment::now,
            Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("history").daemon().factory()));
    liveness = LivenessServer.open(files.info(), new Answers(), output::keepSmall);
  }

  /**
   * Runs a process: sets it up from its arguments, then calls the body. If either fails, it prints
   * one line to stderr and exits. The status is 2 for bad arguments or a bad configuration, else 1.
   */
  public static void run(ProcessKind kind, String[] arguments, Body body) {
    try {
      body.run(begin(kind, arguments, Installation.ofThisProcess()));
    } catch (ConfigException e) {
      exit(StartFailure.MISUSED, kind, e.getMessage());
    } catch (StartFailure e) {
      exit(e.exitStatus(), kind, e.getMessage());
    } catch (Exception | Error e) {
      log.error("Cannot start", e);
      exit(StartFailure.FAILED, kind, inOneLine(e));
    }
  }

  /**
   * Sets this process up: reads arguments and configuration, and opens the liveness port.
   *
   * @throws StartFailure if the arguments are bad, or this process does not hold its lock
   * @throws ConfigException if the configuration is bad
   */
  static HostProcess begin(ProcessKind kind, String[] arguments, Installation installation)
      throws StartFailure, ConfigException {
    HostArguments parsed = HostArguments.parse(arguments);
    ClusterConfig config = ClusterConfig.load(parsed.conf());
    config.host(parsed.hostId());
    KeyMode.requireKeyForSettings(config);
    FormatLimit.check(config);
    Path lock = RoleFiles.of(parsed.folder(), kind).lock();
    if (!ProcessTable.isHeldByThisProcess(lock)) {
      throw new StartFailure(
          StartFailure.MISUSED,
          lock
              + " is not held by this process; start it with scripts/start_zk_and_services.sh,"
              + " never by hand.");
    }
    GrpcLogHandler.install();
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> onUncaught(kind, thread, e));
    try {
      HostProcess process = new HostProcess(kind, parsed, config, installation);
      Runtime.getRuntime().addShutdownHook(new Thread(process::stop, "stop"));
      new HostsWatch(config, parsed.hostId()).start();
      log.info(
          "The {} of host {} starts: pid {}, configuration {}, data {}.",
          kind.label(),
          parsed.hostId(),
          ProcessHandle.current().pid(),
          parsed.conf(),
          parsed.folder().path());
      return process;
    } catch (IOException e) {
      throw new StartFailure(
          StartFailure.FAILED, "no liveness port can be opened on the loopback address: " + e);
    }
  }

  /**
   * Ends the process after an error of the JVM, such as a missing class or a limit of threads. The
   * thread's work would be lost for good, while probes are still answered. A stack overflow costs
   * only its task, because a stranger's input may cause one.
   */
  private static void onUncaught(ProcessKind kind, Thread thread, Throwable e) {
    if (e instanceof Error && !(e instanceof StackOverflowError)) {
      halt(kind, "Thread %s has ended by %s".formatted(thread.getName(), e), e);
    }
    log.error("Thread {} has ended by an error", thread.getName(), e);
  }

  public HostArguments arguments() {
    return arguments;
  }

  /** Returns the path of one of this installation's scripts. */
  public Path script(String name) {
    return installation().home().resolve("scripts").resolve(name);
  }

  public HostFolder folder() {
    return arguments.folder();
  }

  /** Returns the history of this host, to which this process may add. */
  public HostHistory history() {
    return history;
  }

  Installation installation() {
    return installation;
  }

  /** Returns the configuration, which names this host. Its other hosts follow zoo.cfg. */
  public ClusterConfig config() {
    return config;
  }

  /**
   * Returns this process's credentials, which the first call reads; empty without a cluster key.
   *
   * @throws ConfigException if the key cannot be used
   */
  public synchronized Optional<HostCredentials> credentials() throws ConfigException {
    if (!hasReadKey) {
      credentials =
          HostCredentials.follow(
              ClusterKey.folder(config.folder(), folder()), config.host(arguments.hostId()));
      hasReadKey = true;
    }
    return credentials;
  }

  /** Returns what this process's key, or its lack of one, allows. */
  public KeyMode keyMode() throws ConfigException {
    return KeyMode.of(config, credentials().isPresent());
  }

  /**
   * Begins to watch the other processes for which this one is responsible. Must be called once, and
   * early: a process that waits for others must still restart them.
   */
  public synchronized void supervise(DeathListener deaths) {
    if (supervisor != null) {
      throw new IllegalStateException("the " + kind.label() + " supervises already");
    }
    supervisor = new Supervisor(kind, arguments, config.settings(), installation, deaths, history);
    if (kind == ProcessKind.COORDINATOR) {
      history.put(
          HostEvent.Kind.RESTART,
          ProcessTable.bootId(),
          ProcessTable.uptimeMillis(),
          "The machine started.");
      remember("The coordinator started.");
    }
  }

  /** Marks the starts and stops of the whole host, which no monitor sees. */
  private void remember(String event) {
    history.put(HostEvent.Kind.RESTART, "host-" + System.nanoTime(), 0, event);
  }

  /** Makes the liveness port answer only while this process's own loop turns. */
  public void probedBy(Probe loop) {
    probe = loop;
  }

  /** Tells people that this process serves. */
  public void serving() {
    tell(SERVING);
  }

  /** Tells people what this process waits for before it serves, in a few words. */
  public void waiting(String forWhat) {
    tell("waiting for " + forWhat);
  }

  /**
   * Tells people which part of its data this process loads. The start script and {@code parley
   * status} recognize the first word.
   */
  public void loading(String phase) {
    state = "loading: " + phase;
  }

  /** Tells people how far this process is with copying the data. Logs each tenth of the way. */
  public void joining(JoinProgress progress) {
    int tenth = JoinProgress.parse(state).map(before -> before.percent() / 10).orElse(-1);
    if (tenth == progress.percent() / 10) {
      state = progress.line();
    } else {
      tell(progress.line());
    }
  }

  /**
   * Sets the work that this process does before it ends, when it is told to stop. It may take some
   * seconds. After ten, the stop script kills the process.
   */
  public void beforeStop(Runnable work) {
    lastWork = work;
  }

  /** Ends this process after SIGTERM, from the stop script or from a machine that shuts down. */
  private void stop() {
    if (failed) {
      return;
    }
    log.info("The {} is told to stop.", kind.label());
    synchronized (this) {
      if (supervisor != null) {
        supervisor.close();
      }
    }
    if (kind == ProcessKind.COORDINATOR) {
      remember("The coordinator was told to stop.");
    }
    lastWork.run();
    // A read waits behind the last write.
    history.read(0).toCompletableFuture().join();
    log.info("The {} has stopped.", kind.label());
    System.err.println(kind.label() + STOPPED);
  }

  /** Ends supervision and the liveness port. To the other processes, this one has then ended. */
  @Override
  public synchronized void close() throws IOException {
    if (supervisor != null) {
      supervisor.close();
    }
    liveness.close();
  }

  /**
   * Ends this process at once, after a fault that it cannot repair itself. The other processes of
   * its host start it again, and repeat the reason in their logs.
   *
   * @param why one line for people
   * @param cause goes to the log with its stack trace; null if the line says everything
   */
  public void halt(String why, Throwable cause) {
    halt(kind, why, cause);
  }

  private static void halt(ProcessKind kind, String why, Throwable cause) {
    try {
      log.error("{}; this process ends now and is started anew", why, cause);
      System.err.println(kind.label() + ": " + why);
    } finally {
      Runtime.getRuntime().halt(StartFailure.FAILED);
    }
  }

  private void tell(String newState) {
    if (!newState.equals(state)) {
      state = newState;
      log.info("The {} is {}.", kind.label(), newState);
    }
  }

  private static String inOneLine(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String message = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    String because =
        root == failure || root.getMessage() == null ? "" : " (" + root.getMessage() + ")";
    return (message + because).replaceAll("\\s+", " ");
  }

  private static void exit(int status, ProcessKind kind, String message) {
    failed = true;
    log.error("{}", message);
    System.err.println(kind.label() + ": " + message);
    System.exit(status);
  }

  private final class Answers implements LivenessServer.Answers {
    @Override
    public CompletionStage<?> turn() {
      return probe.turn();
    }

    @Override
    public String state() {
      return state;
    }

    @Override
    public String hosts() {
      return config.describeHosts();
    }

    @Override
    public String checkConfiguration(boolean byAddress) {
      try {
        ClusterConfig current = ClusterConfig.load(arguments.conf());
        Host host = byAddress ? current.localHost() : current.host(arguments.hostId());
        return host.id() == arguments.hostId() ? host.address() + " " + arguments.conf() : "";
      } catch (ConfigException e) {
        // The reason may quote a setting, and every user of this machine can ask.
        log.debug("The configuration has become invalid: {}", e.getMessage());
        return "";
      }
    }
  }
}
