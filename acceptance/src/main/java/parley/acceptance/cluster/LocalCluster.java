package parley.acceptance.cluster;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.acceptance.cluster.HostProbe.PeerRole;
import parley.client.ClusterProbe;
import parley.client.ClusterStatus;
import parley.client.ReplicaStatus;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.common.config.ProcessKind;
import parley.common.tls.ClusterKey;

/**
 * Runs three hosts on this machine, by the shipped scripts of a Parley home. Closing it ends every
 * process that it has started, also when Ctrl-C ends the JVM.
 *
 * <p>Any thread may send signals and read the process table. All other methods are for one thread
 * at a time. A thread that watches the hosts beside it has a {@link #probe}.
 */
public final class LocalCluster implements AutoCloseable {
  /** How many hosts there are, numbered from 1. */
  public static final int COUNT = 3;

  private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);
  private static final String START = "start_zk_and_services.sh";
  private static final String STOP = "stop_zk_and_services.sh";
  private static final int ZOOKEEPER_PORT = 2181;
  private static final int FRONTEND_PORT = 3055;
  private static final int TIMELINE_PORT = 3056;
  private static final int WEB_PORT = 8055;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(90)).lookingEvery(Duration.ofMillis(50));
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);

  private final Path home;
  // By host: the home of another release.
  private final Map<Integer, Path> installed = new ConcurrentHashMap<>();
  // The beginning of commands that start hosts.
  private volatile List<String> javaOptions = List.of();
  private final LabFolder folder;
  private final Network network;
  private final Clocks clocks;
  private final Disks disks;
  private final ProcessTable table;
  private final List<HostProbe> probes;
  // Guarded by this.
  private boolean kept;
  private boolean closed;
  private final Thread cleanUpAtExit = new Thread(this::cleanUp, "stop-hosts");

  private LocalCluster(Path home, LabFolder folder, Network network, Clocks clocks, Disks disks) {
    this.home = home;
    this.folder = folder;
    this.network = network;
    this.clocks = clocks;
    this.disks = disks;
    this.table = new ProcessTable(folder);
    this.probes = hosts().mapToObj(host -> probe(host, ANSWER_WITHIN)).toList();
  }

  /** Creates three hosts with loopback addresses and without equipment. */
  public static LocalCluster create(Path home) throws IOException, InterruptedException {
    return create(home, Network.loopback(), Equipment.PLAIN);
  }

  /**
   * Prepares a configuration and empty data folders, and starts nothing. {@link #clocks} and {@link
   * #disks} say what equipment cannot be had here.
   *
   * @param home a built folder with {@code scripts/} and {@code zk-conf/}
   * @param network is closed together with the hosts
   */
  public static LocalCluster create(Path home, Network network, Equipment equipment)
      throws IOException, InterruptedException {
    Path absolute = home.toAbsolutePath().normalize();
    if (!Files.isExecutable(absolute.resolve("scripts").resolve(START))) {
      throw new IOException(absolute + " is no Parley home: it has no scripts/" + START);
    }
    LabFolder folder = LabFolder.create();
    try {
      LocalCluster cluster =
          new LocalCluster(
              absolute,
              folder,
              network,
              equipment.clocks(folder, network),
              equipment.disks(folder, network));
      cluster.writeConfiguration();
      Runtime.getRuntime().addShutdownHook(cluster.cleanUpAtExit);
      return cluster;
    } catch (IOException e) {
      LabFolder.delete(folder.path());
      throw e;
    }
  }

  private void writeConfiguration() throws IOException {
    Path shipped = home.resolve("zk-conf/local");
    String zoo = Files.readString(shipped.resolve("zoo.cfg"));
    for (int host = 1; host <= COUNT; host++) {
      zoo = zoo.replace("=127.0.0." + host + ":", "=" + address(host) + ":");
    }
    Files.writeString(conf().resolve("zoo.cfg"), zoo);
    if (Files.exists(shipped.resolve("parley.conf"))) {
      Files.copy(shipped.resolve("parley.conf"), conf().resolve("parley.conf"));
    }
    // Hosts in namespaces are several machines, which accept passwords only with a key.
    if (network.wires().isPresent()) {
      ClusterKey.make(conf());
    }
  }

  /** Removes the key of hosts that have not started, as if an operator had only edited zoo.cfg. */
  public void removeKey() throws IOException {
    Files.deleteIfExists(ClusterKey.file(conf()));
  }

  private static IntStream hosts() {
    return IntStream.rangeClosed(1, COUNT);
  }

  /** Returns the configuration folder given to the scripts. */
  public Path conf() {
    return folder.conf();
  }

  /** Returns the jar of one of Parley's programs that hosts run. */
  public Path program(String module) throws IOException {
    Path libraries =
        home.resolve(Files.isDirectory(home.resolve("lib")) ? "lib" : "target/parley/lib");
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(libraries, "parley-" + module + "-*.jar")) {
      return jars.iterator().next();
    }
  }

  /** Returns the data folder given to the scripts of one host. */
  public Path data(int host) {
    return folder.data(host);
  }

  /** Returns the log of a kind of process. All its incarnations write into one file. */
  public Path log(ProcessKind kind, int host) {
    return data(host).resolve("host" + host + "/log/" + kind.label() + ".log");
  }

  public String address(int host) {
    return network.address(host);
  }

  public ServerAddress frontend(int host) {
    return new ServerAddress(address(host), FRONTEND_PORT);
  }

  /** Returns where a host's frontend serves the page and HTTP. */
  public ServerAddress web(int host) {
    return new ServerAddress(address(host), WEB_PORT);
  }

  /** Returns all frontends, as commands and the library take them. */
  public String frontends() {
    return hosts().mapToObj(host -> frontend(host).toString()).collect(Collectors.joining(","));
  }

  public ServerAddress zooKeeper(int host) {
    return new ServerAddress(address(host), ZOOKEEPER_PORT);
  }

  public ServerAddress timelineService(int host) {
    return new ServerAddress(address(host), TIMELINE_PORT);
  }

  /** Returns the cables, where there are some. */
  public Optional<Wires> wires() {
    return network.wires();
  }

  public Clocks clocks() {
    return clocks;
  }

  public Disks disks() {
    return disks;
  }

  /**
   * Gives a stopped host another release. Settings and data stay. {@link #script} still runs the
   * commands of the first one.
   */
  public void install(int host, Path release) {
    installed.put(host, release);
  }

  /**
   * Gives hosts that are started from now on the heaps and compilers of an installation, in place
   * of the small ones of {@code zk-conf/local}.
   */
  public void useInstallationDefaults() throws IOException {
    Path file = conf().resolve("parley.conf");
    Files.writeString(
        file,
        Files.readString(file).replaceAll("(?m)^(\\w+\\.memory\\.mb|jvm\\.compiler)=.*\\R", ""));
  }

  /**
   * Adds lines to {@code parley.conf}, in place of those with the same keys, for processes that are
   * started from now on.
   */
  public void addSettings(String... lines) throws IOException {
    Path file = conf().resolve("parley.conf");
    String added = String.join("\n", lines);
    String text = Files.readString(file);
    for (String line : added.lines().filter(each -> each.contains("=")).toList()) {
      String key = line.substring(0, line.indexOf('=') + 1);
      text = text.replaceAll("(?m)^" + Pattern.quote(key) + ".*\\R?", "");
    }
    Files.writeString(file, text + "\n" + added + "\n");
  }

  /** Gives further options for Java to hosts that are started from now on, as operators do. */
  public void setJavaOptions(String options) {
    javaOptions = List.of("env", "PARLEY_JAVA_OPTIONS=" + options);
  }

  /** Starts all processes that do not run, and returns when all hosts serve. */
  public void start() throws IOException, InterruptedException {
    // At once: a host serves only when there are two.
    List<CommandRun> runs = new ArrayList<>();
    for (int host = 1; host <= COUNT; host++) {
      runs.add(beginStart(host));
    }
    awaitAll(runs, START_TIMEOUT);
  }

  /** Starts the missing processes of one host, and waits for the script's end. */
  public CommandRun.Result start(int host) throws IOException, InterruptedException {
    return beginStart(host).await(START_TIMEOUT);
  }

  /** Removes the other hosts from the configuration, and returns when host 1 serves alone. */
  public void startSingleHost() throws IOException, InterruptedException {
    Path zoo = conf().resolve("zoo.cfg");
    Files.writeString(zoo, Files.readString(zoo).replaceAll("(?m)^server\\.[23]=.*", ""));
    start(1).orThrow();
  }

  /** Starts the missing processes of one host, and does not wait. */
  public synchronized CommandRun beginStart(int host) throws IOException {
    requireOpen();
    return run(host, START);
  }

  /** Ends all processes in good order. */
  public void stop() throws IOException, InterruptedException {
    List<CommandRun> runs = new ArrayList<>();
    for (int host = 1; host <= COUNT; host++) {
      runs.add(run(host, STOP));
    }
    awaitAll(runs, STOP_TIMEOUT);
  }

  /** Stops one host, and waits for the script's end. */
  public CommandRun.Result stop(int host) throws IOException, InterruptedException {
    return run(host, STOP).await(STOP_TIMEOUT);
  }

  private static void awaitAll(List<CommandRun> runs, Duration timeout)
      throws IOException, InterruptedException {
    for (CommandRun run : runs) {
      run.await(timeout).orThrow();
    }
  }

  private CommandRun run(int host, String script) throws IOException {
    List<String> command = new ArrayList<>(javaOptions);
    command.addAll(command(home(host), script, hostOptions(host)));
    return CommandRun.start(
        network.onHost(host, clocks.of(host, marked(command))), folder.scripts());
  }

  /** Returns a command whose process and descendants are among the {@link #startedProcesses}. */
  public List<String> marked(List<String> command) {
    return Stream.concat(Stream.of("env", table.mark()), command.stream()).toList();
  }

  /** Deletes all that a stopped host keeps, as a new disk would. */
  public void loseDisk(int host) {
    LabFolder.delete(data(host).resolve("host" + host));
  }

  /** Returns the options by which a script knows a host. */
  public String[] hostOptions(int host) {
    return new String[] {
      "--conf", conf().toString(), "--host", Integer.toString(host), "--data", data(host).toString()
    };
  }

  /** Starts any of the home's scripts, on the clients' host. */
  public synchronized CommandRun script(String name, String... arguments) throws IOException {
    requireOpen();
    return CommandRun.start(command(home, name, arguments), folder.scripts());
  }

  /** Starts any script on one of the hosts, as its operator would. */
  public synchronized CommandRun scriptOn(int host, String name, String... arguments)
      throws IOException {
    requireOpen();
    return CommandRun.start(
        network.onHost(host, command(home(host), name, arguments)), folder.scripts());
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new IOException("the laboratory is closed: nothing is started in it any more");
    }
  }

  /** Returns the release whose scripts start and stop a host. */
  public Path home(int host) {
    return installed.getOrDefault(host, home);
  }

  private static List<String> command(Path release, String script, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(release.resolve("scripts").resolve(script).toString());
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns the start and stop scripts that run, and everything that descends from any of them. */
  public List<StartedProcess> startedProcesses() {
    return table.readMarked();
  }

  /** Returns all running services of these hosts. */
  public List<ServiceProcess> processes() {
    return table.read();
  }

  public Optional<ServiceProcess> process(ProcessKind kind, int host) {
    return processes().stream()
        .filter(process -> process.processKind() == kind && process.host() == host)
        .findFirst();
  }

  /**
   * Returns a process of a host.
   *
   * @throws IOException it does not run
   */
  public ServiceProcess running(ProcessKind kind, int host) throws IOException {
    return process(kind, host)
        .orElseThrow(
            () -> new IOException("the " + kind.label() + " of host " + host + " is not running"));
  }

  /** Kills a process with signal 9. */
  public void kill(ServiceProcess process) throws IOException, InterruptedException {
    signal(process, "KILL");
  }

  /** Lets a process hang. */
  public void pause(ServiceProcess process) throws IOException, InterruptedException {
    signal(process, "STOP");
  }

  /** Lets a paused process go on, if it is still there. */
  public void resumeIfThere(ServiceProcess process) throws InterruptedException {
    table.signal(process, "CONT");
  }

  private void signal(ServiceProcess process, String signal)
      throws IOException, InterruptedException {
    if (!table.signal(process, signal)) {
      throw new IOException(process + " does not run any more: no " + signal + " sent");
    }
  }

  /**
   * Kills all that runs on some hosts with signal 9, scripts too. Returns the services among it.
   */
  public List<ServiceProcess> powerOff(Set<Integer> dying) throws IOException {
    return table.killAll(dying);
  }

  /** Returns a probe of a host for one other thread, which closes it. */
  public HostProbe probe(int host, Duration answerWithin) {
    List<ServerAddress> frontends = new ArrayList<>(List.of(frontend(host)));
    hosts().filter(other -> other != host).forEach(other -> frontends.add(frontend(other)));
    return new HostProbe(host, zooKeeper(host), frontends, answerWithin);
  }

  /** Returns the host whose ZooKeeper peer leads, if one does. */
  public Optional<Integer> zooKeeperLeader() {
    return hosts()
        .boxed()
        .filter(host -> probes.get(host - 1).peer().equals(Optional.of(PeerRole.LEADER)))
        .findFirst();
  }

  /** Returns the host of the serving primary, if there is one. */
  public Optional<Integer> primary() throws InterruptedException {
    return replicas().stream()
        .filter(ReplicaStatus::serving)
        .max(Comparator.comparingLong(ReplicaStatus::epoch))
        .map(ReplicaStatus::host);
  }

  /** Returns the primary's host as soon as there is a primary. */
  public int awaitPrimary() {
    return PATIENCE.awaitPresent("a timeline service is primary", this::primary);
  }

  /** Returns the host whose ZooKeeper peer leads, as soon as one does. */
  public int awaitZooKeeperLeader() {
    return PATIENCE.awaitPresent("a ZooKeeper peer leads", this::zooKeeperLeader);
  }

  /** Returns what each timeline service says of itself, if it answers. */
  public List<ReplicaStatus> replicas() throws InterruptedException {
    List<ReplicaStatus> replicas = new ArrayList<>();
    for (HostProbe probe : probes) {
      probe.replica().ifPresent(replicas::add);
    }
    return replicas;
  }

  /** Kills the primary with signal 9, and returns its host. */
  public int killPrimary() throws IOException, InterruptedException {
    int host = awaitPrimary();
    kill(running(ProcessKind.TIMELINE_SERVICE, host));
    return host;
  }

  /** Kills a host's frontend with signal 9. */
  public void killFrontend(int host) throws IOException, InterruptedException {
    kill(running(ProcessKind.FRONTEND, host));
  }

  /** Whether all processes run and serve, a primary among them. */
  public boolean serving() throws InterruptedException {
    if (processes().size() != COUNT * ProcessKind.values().length) {
      return false;
    }
    for (HostProbe probe : probes) {
      if (!probe.serves()) {
        return false;
      }
    }
    return primary().isPresent();
  }

  public void awaitServing() {
    PATIENCE.await("all hosts serve", this::serving);
  }

  /** Returns the last slot that any host knows as committed. */
  public long committedSlot() {
    try (ClusterProbe probe = new ClusterProbe(List.of(frontend(1)), Trust.ANYBODY)) {
      return probe.status(Duration.ofSeconds(30)).hosts().stream()
          .flatMap(host -> host.replica().stream())
          .mapToLong(ClusterStatus.Replica::committedSlot)
          .max()
          .orElseThrow();
    }
  }

  public void awaitLevel() {
    PATIENCE.await("all replicas have applied the same", this::level);
  }

  /** Whether all replicas have applied the same. */
  public boolean level() throws InterruptedException {
    List<ReplicaStatus> replicas = replicas();
    return replicas.size() == COUNT
        && replicas.stream().mapToLong(ReplicaStatus::appliedIndex).distinct().count() == 1;
  }

  /** Reads all posts from one host's own data, in order. */
  public List<StoredPost> storedPosts(int host) throws IOException, InterruptedException {
    List<StoredPost> posts = new ArrayList<>();
    storedPosts(host, 0, posts::add);
    return posts;
  }

  /** Reads the posts behind an index from one host's own data, in order. */
  public void storedPosts(int host, long index, Consumer<StoredPost> listener)
      throws IOException, InterruptedException {
    StoredPost.read(this, host, index, listener);
  }

  /** Keeps configuration, data and logs. Returns their folder, or nothing if it is deleted. */
  public synchronized Optional<Path> keep() {
    kept = !closed;
    return kept ? Optional.of(folder.path()) : Optional.empty();
  }

  /**
   * Ends all processes.
   *
   * @throws IllegalStateException if a frontend has logged a bug, which thus fails each experiment
   */
  @Override
  public void close() {
    try {
      requireNoBugs();
    } finally {
      cleanUp();
      removeShutdownHook();
    }
  }

  private synchronized void requireNoBugs() {
    if (closed) {
      return;
    }
    List<String> bugs =
        hosts()
            .mapToObj(host -> LoggedBugs.in(log(ProcessKind.FRONTEND, host)))
            .flatMap(List::stream)
            .toList();
    if (!bugs.isEmpty()) {
      throw new IllegalStateException(
          "frontends have logged %d bugs; the first is in %s".formatted(bugs.size(), bugs.get(0)));
    }
  }

  private void removeShutdownHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(cleanUpAtExit);
    } catch (IllegalStateException exitingAlready) {
      // Then the hook has run, or runs and finds nothing left to do.
      return;
    }
  }

  private void cleanUp() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true; // first, because an experiment beside Ctrl-C may be about to start something
    }
    try {
      if (!processes().isEmpty()) {
        stop();
      }
    } catch (IOException e) {
      LOG.warn("the stop script failed: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try {
      // An experiment may have added an observer.
      Stream<Integer> all =
          Stream.concat(hosts().boxed(), processes().stream().map(ServiceProcess::host));
      List<ServiceProcess> left = powerOff(all.collect(Collectors.toSet()));
      if (!left.isEmpty()) {
        LOG.warn("still running after the stop script, killed: {}", left);
      }
    } catch (IOException e) {
      LOG.error("{}", e.getMessage());
    }
    probes.forEach(HostProbe::close);
    network.close();
    disks.release(kept);
    if (!kept) {
      LabFolder.delete(folder.path());
    }
  }
}
