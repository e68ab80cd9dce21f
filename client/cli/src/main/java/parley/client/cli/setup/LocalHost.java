package parley.client.cli.setup;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.client.ClusterProbe;
import parley.client.ClusterStatus;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.client.cli.shared.UserError;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.Settings;
import parley.common.config.SetupHost;

/** Starts, stops and queries this machine's host. Uses the package's service if systemd runs. */
public record LocalHost(Path home, SetupFiles files, List<String> scriptOptions) {
  private static final String START = "start_zk_and_services.sh";
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);
  private static final int POLL_MS = 500;

  /** The start script's exit status if processes run, and keep trying to serve. */
  private static final int STILL_STARTING = 4;

  /** Selects the problems of a host that keep browsers out, unlike a nearly full disk. */
  private static final Pattern HTTPS_PROBLEM =
      Pattern.compile("no certificate yet|HTTPS wait|its certificate (expired|is not from)");

  private static final Pattern LATE_RETRY = Pattern.compile("asks again in \\d+ minutes");

  LocalHost(Path home, SetupFiles files) {
    this(home, files, List.of());
  }

  /** Returns the host with this number. */
  public static LocalHost of(Path home, Path conf, Path data, int host) {
    return new LocalHost(
        home, new SetupFiles(conf, data), List.of("--host", Integer.toString(host)));
  }

  /**
   * Starts the host unless it runs. The script waits for only a minute without progress, after
   * which a slow host continues by itself.
   *
   * @return why the host does not serve yet, if the script has stopped waiting
   */
  public Optional<String> start() throws IOException, InterruptedException, UserError {
    List<String> command =
        isService() ? List.of("systemctl", "enable", "--now", "parley") : script(START);
    Exit exit = execute(command);
    if (exit.status() == STILL_STARTING && !isService()) {
      // Earlier lines are general advice, such as for a closed community's host without data.
      String last = exit.errors().substring(exit.errors().lastIndexOf('\n') + 1);
      return Optional.of(last.replaceFirst("^parley: ", ""));
    }
    exit.requireSuccess(command);
    return Optional.empty();
  }

  /** Starts the host, and waits for up to this much longer than the script would. */
  void startAndAwait(Duration timeout, Consumer<String> progress)
      throws IOException, InterruptedException, UserError {
    Optional<String> pending = start();
    long deadline = System.nanoTime() + timeout.toNanos();
    for (String told = ""; pending.isPresent(); pending = start()) {
      if (System.nanoTime() - deadline > 0) {
        throw new UserError(
            "%s Run the command again, with a higher --timeout than %d if the machine is slow"
                .formatted(pending.get(), timeout.toSeconds()));
      } else if (!pending.get().equals(told)) {
        told = pending.get();
        progress.accept("Still waiting: " + told);
      }
      Thread.sleep(POLL_MS);
    }
  }

  public void stop() throws IOException, InterruptedException, UserError {
    if (isService()) {
      run(List.of("systemctl", "stop", "parley"));
    }
    // Even with systemd, somebody may have used the start script.
    if (HostFolder.hosts(files.data()).stream()
        .anyMatch(id -> Files.exists(HostFolder.of(files.data(), id).run()))) {
      run(script("stop_zk_and_services.sh"));
    }
  }

  static boolean isRunning(HostFolder host) throws IOException, InterruptedException {
    Path lock = host.run().resolve("coordinator.lock");
    return Files.exists(lock)
        && execute(List.of("flock", "--nonblock", "--shared", lock.toString(), "true")).status()
            != 0;
  }

  /** Explains how to start the host after a reboot, unless systemd or its container does that. */
  public Optional<String> bootAdvice() throws IOException {
    return isService() || System.getenv("PARLEY_CONTAINER") != null
        ? Optional.empty()
        : Optional.of(
            "systemd does not manage Parley here. After each reboot, run: "
                + String.join(" ", script(START)));
  }

  /** Connects as the operator. The client is valid until the host restarts. */
  ParleyClient connect() throws IOException {
    OperatorKey key = OperatorKey.read(files.folder());
    return ParleyClient.connect(
        key.frontend(),
        ClientOptions.DEFAULT.withCallTimeout(CALL_TIMEOUT).withOperatorKey(key.key()));
  }

  /** Returns why browsers cannot use the host yet. */
  Optional<String> httpsProblem() throws ConfigException {
    Settings settings = files.config().settings();
    ServerAddress frontend = new ServerAddress(SetupHost.HOST.address(), settings.frontendPort());
    try (ClusterProbe probe = new ClusterProbe(List.of(frontend), Trust.ANYBODY)) {
      ClusterStatus status = probe.status(CALL_TIMEOUT);
      String problem = status.hosts().get(0).problem();
      if (status.primary().isEmpty()) {
        return Optional.of("the host does not serve: " + problem);
      }
      // Any other problem of the host hides the one about its certificate.
      boolean isMissing =
          settings.asksAuthority()
              && !Files.exists(files.folder().certificate(settings.httpsName()));
      return isMissing || HTTPS_PROBLEM.matcher(problem).find()
          ? Optional.of(problem)
          : Optional.empty();
    }
  }

  /** Waits for the certificate. Gives up at once if the certificate authority has rejected it. */
  void awaitHttps(Duration timeout) throws ConfigException, InterruptedException, UserError {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (Optional<String> problem = httpsProblem(); problem.isPresent(); problem = httpsProblem()) {
      if (LATE_RETRY.matcher(problem.get()).find() || System.nanoTime() - deadline > 0) {
        throw new UserError(
            "HTTPS does not work yet. Check that all A and AAAA records of %s point to this machine, and that no firewall blocks ports 80 and 443. Then run parley setup again. The host reports: %s"
                .formatted(files.config().settings().httpsName(), problem.get()));
      }
      Thread.sleep(POLL_MS);
    }
  }

  private boolean isService() throws IOException {
    return Files.isDirectory(Path.of("/run/systemd/system"))
        && home.equals(Path.of("/usr/share/parley"))
        && isDefault("zk-conf", files.conf())
        && isDefault("data", files.data());
  }

  private boolean isDefault(String name, Path folder) throws IOException {
    return Files.exists(folder) && Files.isSameFile(home.resolve(name), folder);
  }

  private List<String> script(String name) {
    Stream<String> command =
        Stream.of(
            home.resolve("scripts").resolve(name).toString(),
            "--conf",
            files.conf().toString(),
            "--data",
            files.data().toString());
    return Stream.concat(command, scriptOptions.stream()).toList();
  }

  /** Runs a program to its end, and fails with its error output. */
  public static void run(List<String> command) throws IOException, InterruptedException, UserError {
    execute(command).requireSuccess(command);
  }

  private record Exit(int status, String errors) {
    void requireSuccess(List<String> command) throws UserError {
      if (status != 0) {
        throw new UserError("%s failed: %s".formatted(String.join(" ", command), errors));
      }
    }
  }

  private static Exit execute(List<String> command) throws IOException, InterruptedException {
    // The host's user may have no access to the current folder.
    Process process =
        new ProcessBuilder(command)
            .directory(new File("/"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    process.getOutputStream().close();
    String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Exit(process.waitFor(), errors.strip());
  }
}
