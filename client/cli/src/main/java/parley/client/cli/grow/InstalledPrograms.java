package parley.client.cli.grow;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.client.cli.setup.HostUser;
import parley.client.cli.setup.LocalHost;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.log.EntryCodec;

/** Runs the scripts of the installation in {@code home}. */
record InstalledPrograms(Path home, GrowFiles files, Duration timeout, Consumer<String> progress)
    implements Programs {

  @Override
  public String release() {
    return "%s (log format %s)"
        .formatted(getClass().getPackage().getImplementationVersion(), EntryCodec.FORMAT);
  }

  ClusterQueries running() {
    return new ClusterQueries(files.data(), timeout, progress);
  }

  LocalHost host(int id) {
    return LocalHost.of(home, files.conf(), files.data(), id);
  }

  @Override
  public void start(int host) throws IOException, InterruptedException, UserError {
    host(host).start().ifPresent(why -> progress.accept("Still waiting: " + why));
  }

  @Override
  public void stop() throws IOException, InterruptedException, UserError {
    host(1).stop();
  }

  /**
   * Holds the lock without which no timeline service runs. A child holds it until its input ends,
   * because Java has no flock(2).
   */
  @Override
  public Closeable fence() throws IOException, UserError {
    Path lock = HostFolder.of(files.data(), 1).run().resolve("timeline-service.lock");
    Process holder =
        new ProcessBuilder(
                "flock", "--timeout=1", "--no-fork", lock.toString(), "sh", "-c", "echo; read -r _")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (holder.getInputStream().read() < 0) {
      throw new UserError(lock + " cannot be locked; do not start the host during the move");
    }
    return () -> {
      holder.getOutputStream().close();
      holder.onExit().join();
    };
  }

  @Override
  public void exportLog() throws IOException, InterruptedException, UserError {
    runAsHost("export", HostFolder.of(files.data(), 1).path(), files.log());
  }

  @Override
  public void importLog(int host) throws IOException, InterruptedException, UserError {
    runAsHost("import", files.data(), host, files.log(), files.imported());
  }

  /** Runs a storage step, which dies with this command, so that it cannot disturb the next run. */
  private void runAsHost(Object... arguments) throws IOException, InterruptedException, UserError {
    List<String> command = new HostUser(files.data()).commandPrefix();
    command.addAll(List.of(home.resolve("scripts/parley").toString(), "grow-data"));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    LocalHost.run(command);
  }

  @Override
  public void awaitServing(ClusterConfig config) throws InterruptedException, UserError {
    running().awaitServing(config);
  }
}
