package parley.timelineservice.app;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.ClusterConfig;
import parley.common.config.Host;
import parley.common.host.HostSettings;
import parley.common.host.RepeatedTask;
import parley.timelineservice.rpc.HostLists.Report;

/** Keeps this host's {@link HostSettings} up to date. One thread at a time calls it. */
final class HostSettingsWatch {

  private static final Logger log = LoggerFactory.getLogger(HostSettingsWatch.class);
  private static final long PAUSE_SECONDS = 10;

  private final ClusterConfig config;
  private final Host self;
  private final Path folder;
  private boolean failsToWrite;

  /**
   * Records this host's own settings, so that its first status reports none of an earlier start.
   *
   * @param folder the host's folder
   */
  HostSettingsWatch(ClusterConfig config, Host self, Path folder) {
    this.config = config;
    this.self = self;
    this.folder = folder;
    look(address -> Optional.empty());
  }

  /** Begins to {@link #look} regularly, on a thread of its own. */
  void start(Function<String, Optional<Report>> reportAt) {
    var _ =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("host-settings", true))
            .scheduleWithFixedDelay(
                new RepeatedTask("asking for the other hosts' settings", () -> look(reportAt)),
                PAUSE_SECONDS,
                PAUSE_SECONDS,
                TimeUnit.SECONDS);
  }

  /**
   * Asks all other hosts. Keeps the last settings of those that do not answer.
   *
   * @param reportAt asks the timeline service at {@code address:port}; may block
   */
  void look(Function<String, Optional<Report>> reportAt) {
    HostSettings stored = read();
    Map<Integer, Host> hosts = config.hosts();
    HostSettings known = stored.only(hosts.keySet()).with(self, config.settings().perHost(), 0);
    for (Host other : hosts.values()) {
      if (other.id() != self.id()) {
        Optional<Report> reply =
            reportAt
                .apply(other.at(config.settings().timelinePort()))
                .filter(report -> report.host() == other.id());
        if (reply.isPresent()) {
          known = known.with(other, reply.get().settings(), reply.get().backupEra());
        }
      }
    }
    if (!known.equals(stored)) {
      write(known);
    }
  }

  private HostSettings read() {
    try {
      return HostSettings.read(folder);
    } catch (IOException e) {
      log.warn("The hosts' settings are collected again: {}", FileProblem.words(e));
      return HostSettings.NONE;
    }
  }

  /** A full disk must not stop the host. The next look tries again. */
  private void write(HostSettings known) {
    try {
      known.write(folder);
      failsToWrite = false;
    } catch (IOException e) {
      if (!failsToWrite) {
        log.warn("The hosts' settings cannot be stored: {}", FileProblem.words(e));
      }
      failsToWrite = true;
    }
  }
}
