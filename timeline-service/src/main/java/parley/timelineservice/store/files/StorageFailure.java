package parley.timelineservice.store.files;

/**
 * The data folder cannot be used, or a write may not be durable. If {@code ReplicaStorage.write}
 * throws it, the caller must acknowledge nothing more, and halt the process. A restart reads back
 * what is durable. The message is one line for people.
 */
public final class StorageFailure extends RuntimeException {

  /** What is damaged, which decides how a host recovers. */
  public enum Damage {
    /** Nothing, as far as is known: the disk is full, for example, or the file is locked. */
    NONE,
    /** A batch in the log. Reads detect that, so the host gives no wrong answers. */
    LOG,
    /** Anything else. The host must not serve or vote until it is repaired. */
    STATE
  }

  private final Damage damage;

  public StorageFailure(String what) {
    this(what, null);
  }

  /** Reports the same damage as the nearest such failure among its causes. */
  public StorageFailure(String what, Throwable cause) {
    this(damageOf(cause), what, cause);
  }

  public StorageFailure(Damage damage, String what, Throwable cause) {
    super(what, cause);
    this.damage = damage;
  }

  private static Damage damageOf(Throwable cause) {
    if (cause == null) {
      return Damage.NONE;
    }
    return cause instanceof StorageFailure known ? known.damage : damageOf(cause.getCause());
  }

  /** Reports {@link Damage#STATE}. The message has no advice, which depends on the cluster. */
  public static StorageFailure damagedState(String format, Object... values) {
    return new StorageFailure(Damage.STATE, format.formatted(values), null);
  }

  /** Reports {@link Damage#LOG}. */
  public static StorageFailure damagedLog(String format, Object... values) {
    return new StorageFailure(Damage.LOG, format.formatted(values), null);
  }

  public Damage damage() {
    return damage;
  }
}
