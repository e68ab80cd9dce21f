package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.acceptance.evaluation.reading.Workspace;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;

/**
 * Measures two daily backups and a restore, and compares them with compressing the log's file. It
 * needs a host to itself, because a restore ends the cluster. For one thread.
 *
 * @param hosts stopped, with the community's data on host 1
 * @param prefix begins the name of each figure
 */
record BackupCosts(LocalCluster hosts, Figures figures, String prefix) {
  private static final Duration TIMEOUT = Duration.ofHours(2);
  private static final int BUFFER_BYTES = 1 << 16;

  /** Runs its arguments, and then prints their user and system seconds. */
  private static final String TIMED = "TIMEFORMAT='%U %S'; time \"$@\"";

  void measure() throws IOException, InterruptedException {
    Testbed.startAlone(hosts, figures);
    try (Workspace scratch = Workspace.create()) {
      double gzipSeconds = gzip();
      Path folder = scratch.path().resolve("backups");
      for (String name : List.of("first daily backup", "second daily backup")) {
        ProcessorTime before = ProcessorTime.of(hosts);
        double command = run(name, scratch, "daily-backup", "--days=7", folder.toString());
        double service =
            ProcessorTime.of(hosts)
                    .msSince(before, each -> each.processKind() == ProcessKind.TIMELINE_SERVICE)
                / 1_000;
        figures.note(prefix + name + ", CPU s of the timeline service", service);
        figures.note(
            prefix + name + ", CPU time of both over gzip's", (command + service) / gzipSeconds);
      }
      hosts.stop(1).orThrow();
      try (DirectoryStream<Path> backups = Files.newDirectoryStream(folder, "*.backup")) {
        Path backup = backups.iterator().next();
        figures.note(prefix + "backup, MB", Files.size(backup) >> 20);
        run("restore", scratch, "restore", "--yes", backup.toString());
      }
    }
  }

  /** Reads, compresses and checksums the log as a backup does, and returns the CPU seconds. */
  private double gzip() throws IOException {
    Path log = HostFolder.of(hosts.data(1), 1).timeline().resolve("timeline.entries");
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = System.nanoTime();
    long cpuStart = threads.getCurrentThreadCpuTime();
    try (InputStream in = Files.newInputStream(log);
        OutputStream out = new GZIPOutputStream(OutputStream.nullOutputStream(), BUFFER_BYTES)) {
      in.transferTo(out);
    }
    double cpuSeconds = (threads.getCurrentThreadCpuTime() - cpuStart) / 1e9;
    figures.note(prefix + "log, MB", Files.size(log) >> 20);
    figures.note(prefix + "gzip of the log, s", Testbed.secondsSince(start));
    figures.note(prefix + "gzip of the log, CPU s", cpuSeconds);
    return cpuSeconds;
  }

  /** Runs a command for host 1, and returns its CPU seconds. */
  private double run(String name, Workspace scratch, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", TIMED, "bash"));
    command.add(hosts.home(1).resolve("scripts/parley").toString());
    command.addAll(List.of(arguments));
    command.addAll(List.of(hosts.hostOptions(1)));
    long start = System.nanoTime();
    List<String> errors =
        CommandRun.start(hosts.marked(command), scratch.path())
            .await(TIMEOUT)
            .orThrow()
            .errors()
            .lines()
            .toList();
    String[] times = errors.get(errors.size() - 1).replace(',', '.').split(" ");
    double cpuSeconds = Double.parseDouble(times[0]) + Double.parseDouble(times[1]);
    figures.note(prefix + name + ", s", Testbed.secondsSince(start));
    figures.note(prefix + name + ", CPU s of the command", cpuSeconds);
    return cpuSeconds;
  }
}
