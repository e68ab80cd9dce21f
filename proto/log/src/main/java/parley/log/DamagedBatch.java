package parley.log;

import java.util.Optional;

/** A stored batch differs from its checksum. Other batches are still readable. */
public final class DamagedBatch extends Exception {
  private static final long serialVersionUID = 1;

  /** Takes one line for people, which says where the batch is. */
  public DamagedBatch(String where) {
    super(where);
  }

  /** Returns the damaged batch that has caused a failure, if one has. */
  public static Optional<DamagedBatch> causeOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof DamagedBatch damaged) {
        return Optional.of(damaged);
      }
    }
    return Optional.empty();
  }
}
