package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.host.BackupCopy;
import parley.common.host.BackupLag;
import parley.common.terminal.Printable;
import parley.proto.store.BackupProgress.Age;
import parley.timelineservice.backup.destination.Destination.Source;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;
import parley.timelineservice.backup.saving.ProgressTracker;

/**
 * Uploads a host's copy, deletes what the {@link DeletionRule} allows, and reads the copy back.
 * Pruning and checks report their own failures, so uploads continue. For one thread.
 */
final class CopyKeeper {
  private static final Logger log = LoggerFactory.getLogger(CopyKeeper.class);

  /** Each daily backup adds the check of one part. */
  static final int PARTS = 30;

  static final String DIVERGED = "diverged";

  private final Destination destination;
  private final ProgressTracker progress;
  private final LongSupplier localMs;
  private final boolean checksDaily;
  private int branch;
  private String suspectedGeneration = "";
  private long checkDueMs = Long.MIN_VALUE;

  CopyKeeper(
      Destination destination,
      ProgressTracker progress,
      LongSupplier localMs,
      boolean checksDaily) {
    this.destination = destination;
    this.progress = progress;
    this.localMs = localMs;
    this.checksDaily = checksDaily;
  }

  /** Uploads new increments. A {@link #review} must have succeeded before. */
  void update(Source source) throws IOException, InterruptedException {
    if (destination.overwrites()) {
      review(source);
    } else {
      upload(source);
    }
  }

  /**
   * Uploads in any case, because the configuration or a certificate may have changed. Then prunes.
   *
   * @return the copies that were there before
   */
  List<BackupCopy> review(Source source) throws IOException, InterruptedException {
    List<BackupCopy> present = destination.copies();
    DeletionRule rule = source.rule().placedAmong(present);
    branch = rule.own().branch();
    upload(source);
    boolean hasExpired = age(rule, present, source).values().stream().anyMatch(Age::getExpired);
    String state = rule.own().name() + " " + rule.own().generation();
    try {
      if (hasExpired || !progress.get().getPruned().equals(state)) {
        List<BackupCopy> now = new ArrayList<>(destination.copies());
        List<BackupCopy> unwanted = rule.deletable(now, age(rule, now, source));
        source.requireUnchanged();
        destination.delete(unwanted);
        destination.trim(source, rule.own());
        destination.deleteUnusedData();
        now.removeAll(unwanted);
        age(rule, now, source);
        progress.update(next -> next.setPruned(state));
      }
      progress.warn(BackupLag.PRUNING, "");
    } catch (IOException e) {
      Reason reason = report(BackupLag.PRUNING, "old copies stay at backup.destination", e);
      if (reason == Reason.DAMAGED && !suspectedGeneration.equals(state)) {
        suspectedGeneration = state;
        checkAll();
      }
    }
    if (checksDaily && !progress.get().getCheckedDay().equals(source.day())) {
      progress.update(next ->
          next.setCheckedDay(source.day()).setPartsDue(Math.min(PARTS, next.getPartsDue() + 1)));
    }
    return present;
  }

  private void upload(Source source) throws IOException, InterruptedException {
    source.requireUnchanged();
    BackupCopy own = source.rule().own().onBranch(branch);
    try {
      destination.upload(source, own);
    } catch (DestinationFailure e) {
      repair(source, e);
    }
    source.requireUnchanged();
    progress.onCopied(own.name());
  }

  /** Stores the ages of the other copies, and names those that no host writes any more. */
  private Map<String, Age> age(DeletionRule rule, List<BackupCopy> present, Source source) {
    Map<String, Age> ages =
        rule.ages(present, progress.get().getAgesMap(), source.day(), localMs.getAsLong());
    List<String> diverged = new ArrayList<>();
    List<String> former = new ArrayList<>();
    for (BackupCopy copy : BackupCopy.newestByName(present)) {
      Age age = ages.get(copy.name());
      if (age != null) {
        String name =
            "%s for %d more days"
                .formatted(copy.name(), Math.max(1, copy.days() + 2 - age.getDaysCount()));
        if (copy.hasWriterOf(rule.own()) && !rule.isInLog().test(copy)) {
          diverged.add(name);
        } else if (!copy.history().equals(rule.own().history()) || age.getDaysCount() > 2) {
          former.add(name);
        }
      }
    }
    String notice =
        former.isEmpty()
            ? ""
            : "the destination keeps the earlier copy " + String.join(", ", former);
    progress.update(next -> next.clearAges().putAllAges(ages).setNotice(notice));
    progress.warn(
        DIVERGED,
        diverged.isEmpty()
            ? ""
            : "the destination has changes that this host lacks, as after a reverted machine, and keeps the copy %s; see \"A reverted machine\" in backups.md"
                .formatted(String.join(", ", diverged)));
    return ages;
  }

  /** Makes all parts due at once, because damage is known. */
  void checkAll() {
    checkDueMs = Long.MIN_VALUE;
    progress.update(next -> next.setPartsDue(PARTS));
  }

  boolean isCheckDue(long monotonicMs) {
    return progress.get().getPartsDue() > 0 && monotonicMs >= checkDueMs;
  }

  /**
   * Reads the next part back, and repairs it. A part stays due until it passes.
   *
   * @return whether damage was cured
   */
  boolean check(Source source, long monotonicMs) throws InterruptedException {
    int part = progress.get().getNextPart();
    boolean wasDamaged = false;
    try {
      try {
        destination.check(source, source.rule().own().onBranch(branch), part, PARTS);
      } catch (DestinationFailure e) {
        wasDamaged = true;
        repair(source, e);
        // Earlier copies may still refer to what is lost.
        progress.update(next -> next.clearPruned());
        review(source);
        destination.check(source, source.rule().own().onBranch(branch), part, PARTS);
      }
      progress.update(
          next -> next.setNextPart((part + 1) % PARTS).setPartsDue(next.getPartsDue() - 1));
      progress.warn(BackupLag.CHECK, "");
      return wasDamaged;
    } catch (IOException e) {
      Reason reason = report(BackupLag.CHECK, "the check of backup.destination has failed", e);
      checkDueMs = monotonicMs + TimeUnit.HOURS.toMillis(reason == Reason.DAMAGED ? 24 : 1);
      return false;
    }
  }

  private void repair(Source source, DestinationFailure failure)
      throws IOException, InterruptedException {
    if (failure.reason != Reason.DAMAGED) {
      throw failure;
    }
    log.warn("The copy is uploaded again: {}", Printable.of(failure.getMessage()));
    List<BackupCopy> present = destination.copies();
    DeletionRule rule = source.rule().placedAmong(present);
    branch = rule.own().branch();
    destination.repair(source, rule.own(), failure.files, rule.mayDiscardSharedData(present));
  }

  private Reason report(String topic, String what, IOException e) {
    log.warn("{}: {}", what, Printable.of(FileProblem.words(e)));
    Reason reason = Reason.of(e);
    progress.warn(topic, what + ": " + reason.advice);
    return reason;
  }
}
