package parley.timelineservice.query;

import java.util.Optional;
import parley.common.host.RestoreReceipt;
import parley.proto.store.RestoreStatus;
import parley.proto.store.SignOutEverybody;
import parley.timelineservice.state.settings.LastRestore;

/** Describes the cluster's last restore. */
public final class RestoreQuery {
  private RestoreQuery() {}

  /**
   * Describes the restore of this host's receipt if the log lacks it, or else that in the log.
   *
   * @param cluster the present identity. If the backup has the same, no new history has begun
   */
  public static Optional<RestoreStatus> of(
      LastRestore logged, Optional<RestoreReceipt> receipt, long cluster) {
    return receipt
        .map(RestoreReceipt::header)
        .filter(backup -> backup.getCluster() != cluster && !logged.isOf(backup.getId()))
        .map(backup -> noting(backup.getId(), RestoreReceipt.momentMs(backup)).build())
        .or(() -> of(logged))
        .map(status -> receipt.map(own -> withSignOut(status, own)).orElse(status));
  }

  /** Shows the sign-out of the restore itself, which has no steps in the log, as finished. */
  private static RestoreStatus withSignOut(RestoreStatus status, RestoreReceipt receipt) {
    return receipt.signedOut()
            && status.getNote().getBackup() == receipt.header().getId()
            && !status.hasSignOut()
        ? status.toBuilder().setSignOut(SignOutEverybody.newBuilder().setFinished(true)).build()
        : status;
  }

  static Optional<RestoreStatus> of(LastRestore logged) {
    if (logged.index() == 0) {
      return Optional.empty();
    }
    RestoreStatus.Builder status =
        noting(logged.note().backup(), logged.note().momentMs())
            .setIndex(logged.index())
            .setTimeMs(logged.timeMs());
    if (logged.signOutIndex() != 0) {
      status
          .setSignOutIndex(logged.signOutIndex())
          .getSignOutBuilder()
          .setNextUser(logged.signOut().nextUser())
          .setFinished(logged.signOut().finished());
    }
    return Optional.of(status.build());
  }

  private static RestoreStatus.Builder noting(long backup, long momentMs) {
    RestoreStatus.Builder status = RestoreStatus.newBuilder();
    status.getNoteBuilder().setBackup(backup).setMomentMs(momentMs);
    return status;
  }
}
