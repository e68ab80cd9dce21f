package parley.timelineservice.store.files;

/**
 * The data folder cannot be used, or a write may not be durable. If {@code ReplicaStorage.write}
 * throws it, the caller must acknowledge nothing more, and halt the process. A restart reads back
 * what is durable. The message is one line for people.
 */
public final class StorageFailure extends RuntimeException {

  /** The advice for a file that has lost data. */
  public static final String REMEDY =
      "move its folder away and start again, then what the other hosts hold is copied";

  public StorageFailure(String what) {
    super(what);
  }

  public StorageFailure(String what, Throwable cause) {
    super(what, cause);
  }
}
