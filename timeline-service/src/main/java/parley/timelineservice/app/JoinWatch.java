package parley.timelineservice.app;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import parley.common.host.JoinProgress;
import parley.coordinator.supervision.HostProcess;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.replica.ReplicaStatus;

/** Tells people how far a newcomer or an observer is with copying the log (R16). */
final class JoinWatch {
  /** A replica that follows a busy primary is less far behind. */
  private static final long NOTABLE_SLOTS = 256;

  private static final int SILENT_MS_MAX = 10_000;

  /** Null unless the replica copies. */
  private JoinMeter meter;

  /** Watches on the thread {@code join}, which ends once the replica votes. */
  static void start(Replica replica, HostProcess process) {
    JoinWatch watch = new JoinWatch();
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("join").setDaemon(true).build());
    thread.scheduleWithFixedDelay(
        () -> {
          ReplicaStatus status = replica.status();
          watch
              .look(status, replica.metrics().primarysCommittedSlot(), System.nanoTime())
              .ifPresentOrElse(process::joining, process::serving);
          if (!mayCopy(status)) {
            thread.shutdown();
          }
        },
        1,
        1,
        TimeUnit.SECONDS);
  }

  /** Returns no progress without a primary, because it would hide the replica's own obstacle. */
  Optional<JoinProgress> look(ReplicaStatus status, long targetSlot, long nanos) {
    if (!mayCopy(status)
        || status.primarySilentMs() > SILENT_MS_MAX
        || targetSlot - status.appliedSlot() <= NOTABLE_SLOTS) {
      meter = null;
      return Optional.empty();
    }
    if (meter == null) {
      meter = new JoinMeter("copying the log");
    }
    return Optional.of(meter.at(status.appliedSlot(), targetSlot, nanos));
  }

  private static boolean mayCopy(ReplicaStatus status) {
    return status.isNewcomer() || status.role().equals("observer");
  }
}
