package parley.coordinator.supervision;

import java.io.Closeable;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import parley.common.Backoff;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.common.host.HostHistory;

/**
 * Decides which process of a host watches which others, so that each one is watched.
 *
 * <ul>
 *   <li>The coordinator watches the timeline service and the frontend.
 *   <li>The timeline service watches the coordinator.
 *   <li>The frontend restarts the coordinator only if the timeline service is not alive either.
 * </ul>
 */
final class Supervisor implements Closeable {
  private static final long RESTART_PAUSE_FIRST_MS = 250;

  private final HostArguments arguments;
  private final MonitorTimings monitorTimings;
  private final Launcher launcher;
  private final DeathListener deaths;
  private final HostHistory history;
  private final List<ProcessMonitor> monitors;

  /** Begins to watch the processes for which this kind is responsible. */
  Supervisor(
      ProcessKind kind,
      HostArguments arguments,
      Settings settings,
      Installation installation,
      DeathListener deaths,
      HostHistory history) {
    this.arguments = arguments;
    this.deaths = deaths;
    this.history = history;
    monitorTimings = MonitorTimings.of(settings);
    launcher = new Launcher(installation, arguments, settings, Optional.of(kind));
    monitors = monitors(kind);
    monitors.forEach(ProcessMonitor::begin);
  }

  @Override
  public void close() {
    monitors.forEach(ProcessMonitor::close);
  }

  private List<ProcessMonitor> monitors(ProcessKind kind) {
    return switch (kind) {
      case COORDINATOR ->
          List.of(
              monitor(ProcessKind.TIMELINE_SERVICE, () -> true),
              monitor(ProcessKind.FRONTEND, () -> true));
      case TIMELINE_SERVICE -> List.of(monitor(ProcessKind.COORDINATOR, () -> true));
      case FRONTEND -> {
        ProcessMonitor timelineService = monitor(ProcessKind.TIMELINE_SERVICE, () -> false);
        yield List.of(
            timelineService,
            monitor(
                ProcessKind.COORDINATOR,
                () ->
                    switch (timelineService.condition()) {
                      case DEAD, HUNG -> true;
                      case ALIVE, UNKNOWN -> false;
                    }));
      }
    };
  }

  private ProcessMonitor monitor(ProcessKind kind, BooleanSupplier mayHeal) {
    RoleFiles files = RoleFiles.of(arguments.folder(), kind);
    return new ProcessMonitor(
        kind,
        files,
        monitorTimings,
        new RestartBackoff(files.life(), ProcessTable::uptimeMillis),
        new Backoff(RESTART_PAUSE_FIRST_MS, monitorTimings.pauseMax().toMillis(), new Random()),
        mayHeal,
        launcher,
        deaths,
        history);
  }
}
