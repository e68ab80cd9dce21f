package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.host.RepeatedTask;

/**
 * Keeps a process's hosts as zoo.cfg names them, so that a machine can be replaced without a
 * restart. A file that cannot be used changes nothing. One thread at a time calls it.
 */
final class HostsWatch {
  private static final Logger log = LoggerFactory.getLogger(HostsWatch.class);
  private static final int LOOK_MS = 200;

  private final ClusterConfig config;
  private final int self;
  private String seen = "";
  private String judged = "";

  HostsWatch(ClusterConfig config, int self) {
    this.config = config;
    this.self = self;
  }

  /** Looks on a thread of its own, because the disk may hang. */
  void start() {
    var _ =
        Executors.newSingleThreadScheduledExecutor(
                task -> {
                  Thread thread = new Thread(task, "hosts-watch");
                  thread.setDaemon(true);
                  return thread;
                })
            .scheduleWithFixedDelay(
                new RepeatedTask("reading zoo.cfg", this::look),
                LOOK_MS,
                LOOK_MS,
                TimeUnit.MILLISECONDS);
  }

  /** Judges a content once two looks in a row have found it, because an editor may be writing. */
  void look() {
    String before = seen;
    // An invalid parley.conf also fails the load, so its repair must cause another attempt.
    seen = read(config.zooCfg()) + read(config.parleyConf());
    if (!seen.equals(before) || seen.equals(judged)) {
      return;
    }
    judged = seen;
    String former = config.describeHosts();
    try {
      config.adoptHosts(ClusterConfig.load(config.folder()), self);
    } catch (ConfigException e) {
      log.warn("{} This process keeps the hosts {}.", e.getMessage(), former);
    }
    if (!config.describeHosts().equals(former)) {
      log.info("The hosts are now {}; they were {}.", config.describeHosts(), former);
    }
  }

  /** Returns the file's bytes, or why they cannot be read. */
  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
