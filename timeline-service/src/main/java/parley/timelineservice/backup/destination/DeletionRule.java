package parley.timelineservice.backup.destination;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import parley.common.host.BackupCopy;
import parley.proto.store.BackupProgress.Age;

/**
 * Decides what a host may delete or overwrite at a destination. Pure.
 *
 * <ol>
 *   <li>A host's earlier copy goes at once if its newest one is there, and {@linkplain #contains
 *       contains} it.
 *   <li>Any other copy goes when the host has seen it unchanged for a day more than its {@code
 *       backup.days}, and has made a daily backup on each of these days.
 *   <li>A host judges only its own community: its history, and those from which it was restored.
 * </ol>
 *
 * <p>It needs a listed copy for each deletion, so an incomplete list deletes less, never more.
 * {@code DestinationSimulationTest} checks that no change is lost before its time.
 *
 * <p>Containment compares the log's hash. Copies of releases up to 1.4 have none, and count as
 * contained while the backup folder has their id. The hash covers each command's producer, sequence
 * and key, but no text, because texts are erased. So it misses one case: a machine is reverted with
 * its memory, and then gets the same commands from the same users, with other texts and without
 * keys, as {@code hw2} sends them.
 *
 * @param own what the host's backup folder holds
 * @param community the histories of rule 3
 * @param isInLog whether the host's log has a copy's hash at the copy's last slot
 */
record DeletionRule(BackupCopy own, Set<String> community, Predicate<BackupCopy> isInLog) {
  private boolean contains(BackupCopy other) {
    return other.hasWriterOf(own)
        && other.slot() <= own.slot()
        && isInLog.test(own)
        && isInLog.test(other);
  }

  /**
   * Moves the host's copy to the last branch that it wholly contains, or else to a new one. So a
   * reverted or cloned machine never writes over changes that it lacks.
   */
  DeletionRule placedAmong(List<BackupCopy> present) {
    TreeMap<Integer, Boolean> isContained = new TreeMap<>();
    for (BackupCopy copy : present) {
      if (copy.hasWriterOf(own)) {
        isContained.merge(copy.branch(), contains(copy), Boolean::logicalAnd);
      }
    }
    int branch =
        isContained.descendingKeySet().stream()
            .filter(isContained::get)
            .findFirst()
            .orElse(isContained.isEmpty() ? 0 : isContained.lastKey() + 1);
    return new DeletionRule(own.onBranch(branch), community, isInLog);
  }

  /**
   * Returns the ages of the community's other copies by their names. They use only this host's
   * clock, because the writer's may have been wrong.
   *
   * @param day the date of the host's newest daily backup
   */
  Map<String, Age> ages(List<BackupCopy> present, Map<String, Age> before, String day, long nowMs) {
    Map<String, Age> ages = new TreeMap<>();
    for (BackupCopy copy : BackupCopy.newestByName(present)) {
      if (community.contains(copy.history()) && !copy.name().equals(own.name())) {
        Age age = before.get(copy.name());
        if (age == null || age.getId() != copy.id()) {
          age = Age.newBuilder().setId(copy.id()).setSinceMs(nowMs).build();
        }
        // A clock that jumps adds one date, however far it goes.
        boolean counts = age.getDaysCount() <= copy.days() + 1 && !age.getDaysList().contains(day);
        age = counts ? age.toBuilder().addDays(day).build() : age;
        boolean hasExpired =
            age.getDaysCount() > copy.days() + 1
                && Math.abs(nowMs - age.getSinceMs()) > TimeUnit.DAYS.toMillis(copy.days() + 1L);
        ages.put(copy.name(), age.toBuilder().setExpired(hasExpired).build());
      }
    }
    return ages;
  }

  /** Returns the copies that go, from old to new. The ages must be those of the same list. */
  List<BackupCopy> deletable(List<BackupCopy> present, Map<String, Age> ages) {
    return present.stream()
        .filter(copy -> present.contains(own) && !copy.equals(own))
        .filter(copy ->
            ages.getOrDefault(copy.name(), Age.getDefaultInstance()).getExpired() || contains(copy))
        .sorted(BackupCopy.ORDER)
        .toList();
  }

  /**
   * Returns whether a repair may discard a damaged file together with its intact parts, which other
   * copies may share. Only the host's own changes can be uploaded again.
   */
  boolean mayDiscardSharedData(List<BackupCopy> present) {
    return present.stream()
        .allMatch(copy -> community.contains(copy.history()) && isInLog.test(copy));
  }
}
