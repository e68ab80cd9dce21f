package parley.coordinator.supervision;

import java.time.Duration;
import parley.common.config.Settings;

/**
 * How often a monitor looks at another process, and how long it waits before it acts.
 *
 * @param probe the pause between two probes
 * @param answerWithin after this time a probe counts as lost
 * @param probesLost after so many lost probes in a row a process counts as hung
 * @param livenessWithin in this time a started process must open its liveness port
 * @param pauseMax the longest pause before a restart
 */
record MonitorTimings(
    Duration probe,
    Duration answerWithin,
    int probesLost,
    Duration livenessWithin,
    Duration pauseMax) {

  /** After each such part of a wait, the monitor checks whether it was running itself. */
  static final Duration SLICE = Duration.ofMillis(100);

  /** A motionless frontend counts as hung after a fifth of {@link #probesLost}, rounded up. */
  int probesLostMotionless() {
    return (probesLost - 1) / 5 + 1;
  }

  static MonitorTimings of(Settings settings) {
    Duration probe = Duration.ofMillis(settings.probeMs());
    return new MonitorTimings(
        probe,
        // A machine that is short of processor time slows every process down. Killing one would not
        // help.
        probe.multipliedBy(2),
        settings.probesLost(),
        Duration.ofSeconds(30),
        Duration.ofMillis(settings.restartPauseMaxMs()));
  }
}
