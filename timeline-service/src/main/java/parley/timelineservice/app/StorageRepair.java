package parley.timelineservice.app;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.HostFolder;
import parley.common.config.RepairNotes;
import parley.log.DamagedBatch;
import parley.timelineservice.replica.Halt;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.LogDamage;
import parley.timelineservice.store.tables.UpgradeCheck;

/**
 * Decides what a host does about damaged storage. At a start it takes the first way that works:
 *
 * <ol>
 *   <li>Rebuild the tables from its own log.
 *   <li>Rejoin as a newcomer (R15), if all other voters vote.
 *   <li>Serve and report the damage, if only the log has it.
 *   <li>Refuse to start. The supervisor tries again.
 * </ol>
 */
final class StorageRepair {

  private static final Logger log = LoggerFactory.getLogger(StorageRepair.class);

  private final HostFolder folder;
  private final DatabaseFile file;
  private final RepairNotes notes;
  private final OptionalInt onlyVoter;
  private final BooleanSupplier othersVote;
  private final LongSupplier incarnations;
  private final Consumer<DatabaseFile> stateCopy;

  /**
   * @param onlyVoter this host, if no other one votes
   * @param othersVote whether the cluster can give this host its data and its vote back; may block
   * @param stateCopy may fill a vacant folder with the state of another host (R19)
   */
  StorageRepair(
      HostFolder folder,
      OptionalInt onlyVoter,
      BooleanSupplier othersVote,
      LongSupplier incarnations,
      Consumer<DatabaseFile> stateCopy) {
    this.folder = folder;
    this.onlyVoter = onlyVoter;
    this.othersVote = othersVote;
    this.incarnations = incarnations;
    this.stateCopy = stateCopy;
    file = new DatabaseFile(folder.timeline(), folder.acknowledged());
    notes = new RepairNotes(folder.timeline());
  }

  ReplicaStorage open() throws IOException {
    return open(phase -> {});
  }

  /**
   * Opens the storage, after a repair if it needs one. That may take minutes.
   *
   * @param onPhase takes the name of each phase as it begins
   * @throws StorageFailure with the reason and what to do, in one line
   */
  ReplicaStorage open(Consumer<String> onPhase) throws IOException {
    ReplicaStorage storage = openOrRepair(onPhase);
    LogDamage damage = storage.reads().damage();
    if (onlyVoter.isPresent()) {
      damage.tolerate();
    }
    damage.onFound(this::report);
    return storage;
  }

  private void report(StorageFailure damagedBatch) {
    String note = toleratedNote(damagedBatch);
    log.error(note);
    try {
      notes.damaged(note, false);
    } catch (UncheckedIOException e) {
      log.warn("The damage cannot be noted, so parley status does not show it", e);
    }
  }

  private ReplicaStorage openOrRepair(Consumer<String> onPhase) throws IOException {
    if (notes.damage().isEmpty()) {
      try {
        return openAsItIs(onPhase);
      } catch (StorageFailure e) {
        notes.damaged(requireDamage(e).getMessage(), !isBatchOfOnlyCopy(e));
      }
    }
    onPhase.accept("repair");
    log.warn("Repairing this host's data, because {}", notes.damage().orElseThrow());

    try {
      ReplicaStorage rebuilt = TableRebuild.run(file, onlyVoter);
      noteRepair("The tables are rebuilt from the log");
      return rebuilt;
    } catch (StorageFailure e) {
      log.warn("The tables cannot be rebuilt: {}", e.getMessage());
      if (e.damage() == StorageFailure.Damage.NONE && !notes.blocksServing()) {
        return openDamaged(onPhase); // The disk may have space for serving, but not for a rebuild.
      }
      requireDamage(e);
      return othersVote.getAsBoolean() ? rejoin(onPhase) : tolerate(e, onPhase);
    }
  }

  private ReplicaStorage openAsItIs(Consumer<String> onPhase) {
    if (file.isVacant()) {
      onPhase.accept("state copy");
      stateCopy.accept(file);
    }
    return ReplicaStorage.open(folder.timeline(), folder.acknowledged(), incarnations, onPhase);
  }

  private ReplicaStorage openDamaged(Consumer<String> onPhase) {
    return onlyVoter.isPresent() ? TableRebuild.open(file.toleratingDamage()) : openAsItIs(onPhase);
  }

  private boolean isBatchOfOnlyCopy(StorageFailure failure) {
    return onlyVoter.isPresent() && DamagedBatch.causeOf(failure).isPresent();
  }

  private static StorageFailure requireDamage(StorageFailure e) {
    if (e.damage() == StorageFailure.Damage.NONE) {
      throw e;
    }
    return e;
  }

  private ReplicaStorage rejoin(Consumer<String> onPhase) throws IOException {
    file.moveAside();
    // Before the copy, so that a crash during it is not taken for damage.
    noteRepair("This host copies the data from the others, and votes again afterwards");
    return openAsItIs(onPhase);
  }

  private void noteRepair(String how) throws IOException {
    if (Files.isDirectory(folder.search())) {
      // The search index may have been fed from the damaged tables.
      try (Stream<Path> files = Files.list(folder.search())) {
        for (Path part : files.filter(Files::isRegularFile).toList()) {
          Files.delete(part);
        }
      }
    }
    notes.repaired();
    log.warn(how);
  }

  private ReplicaStorage tolerate(StorageFailure failure, Consumer<String> onPhase) {
    StorageFailure reason = failure;
    try {
      if (failure.damage() == StorageFailure.Damage.LOG
          && ((onlyVoter.isPresent() && UpgradeCheck.trustTables(file))
              || !notes.blocksServing())) {
        notes.tolerate(toleratedNote(failure));
        return openDamaged(onPhase);
      }
    } catch (StorageFailure e) {
      reason = requireDamage(e);
    }
    if (!notes.blocksServing()) {
      notes.damaged(reason.getMessage(), false); // Replaces the note that says that it serves.
    }
    throw new StorageFailure(reason.getMessage() + ". " + advice(failure), reason);
  }

  private String toleratedNote(StorageFailure failure) {
    return "%s. The host serves what it can read. %s"
        .formatted(Throwables.getRootCause(failure).getMessage(), advice(failure));
  }

  private String advice(StorageFailure failure) {
    if (isBatchOfOnlyCopy(failure)) {
      return "Backups fail, and deleted texts in that batch are not erased. This is the only copy:"
          + " check the disk, stop the host, and run parley repair with the newest backup";
    }
    return onlyVoter.isPresent()
        ? "This is the only copy: check the disk, and restore a backup with parley restore"
        : "It copies the data as soon as all other hosts vote. If they cannot, see parley recover"
            + " --help, or restore a backup";
  }

  /**
   * Notes what the background check has found. Returns whether the process must restart for a
   * repair.
   */
  boolean onDamage(StorageFailure failure) {
    if (failure.damage() == StorageFailure.Damage.STATE) {
      notes.damaged(failure.getMessage(), true);
      return true;
    }
    notes.tolerate(toleratedNote(failure));
    return othersVote.getAsBoolean();
  }

  /**
   * Returns a halt that first notes damaged tables. Otherwise the next start would miss them,
   * because it reads no history.
   */
  Halt notingDamage(Halt halt) {
    return (why, cause) -> {
      try {
        if (cause instanceof StorageFailure failure
            && failure.damage() == StorageFailure.Damage.STATE) {
          onDamage(failure);
        }
      } finally {
        halt.halt(why, cause);
      }
    };
  }

  /** Deletes the damaged files. Call it only while this replica is no newcomer. */
  void onRejoined() throws IOException {
    file.deleteDamaged();
  }
}
