package parley.timelineservice.store;

import java.io.IOException;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.Salvage;

/** Rebuilds the tables of a closed replica from its own log. After a crash, it must run again. */
public final class TableRebuild {

  private static final LongSupplier NO_NEW_REPLICA =
      () -> {
        throw new IllegalStateException("there is no database");
      };

  private TableRebuild() {}

  /**
   * Rebuilds the tables, and opens the result. The replica keeps its incarnation, promise and
   * accepted slots. The damaged database is deleted last.
   *
   * @param onlyVoter this host, if no other one votes
   * @throws StorageFailure if the folder alone is not enough
   */
  public static ReplicaStorage run(DatabaseFile file, OptionalInt onlyVoter) {
    Salvage.replaceDatabase(file, onlyVoter);
    open(file).close();
    try {
      // The replay saw edited posts without their texts, so it has indexed them incompletely.
      PostingIndex.delete(file.files());
      ReplicaStorage storage = open(file);
      // A newcomer keeps the files of its former replica until it has rejoined.
      if (storage.durableState().voter()) {
        file.deleteDamaged();
      }
      return storage;
    } catch (IOException e) {
      throw file.writeFailure(e);
    }
  }

  /** Opens an existing database for an operator's command, and rebuilds it if it is damaged. */
  public static ReplicaStorage openOrRebuild(DatabaseFile file) {
    try {
      return open(file);
    } catch (StorageFailure e) {
      if (e.damage() == StorageFailure.Damage.NONE) {
        throw e;
      }
      return run(file, OptionalInt.empty());
    }
  }

  /** Opens an existing database only to read its log, and applies no slot from this one on. */
  public static ReplicaStorage openBefore(DatabaseFile file, long slot) {
    return ReplicaStorage.open(
        file, NO_NEW_REPLICA, ReplicaStorage.Sizes.USUAL, new StartupReplay(slot - 1, false));
  }

  /** Opens an existing database as it is. */
  public static ReplicaStorage open(DatabaseFile file) {
    return ReplicaStorage.open(file, NO_NEW_REPLICA, ReplicaStorage.Sizes.USUAL);
  }
}
