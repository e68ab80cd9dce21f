package parley.timelineservice.state;

/**
 * What an entry in force has done to the {@link Community}. Each part of the state registers the
 * effects of its own commands.
 *
 * @param bytes about how much memory it takes, beyond that of any entry
 * @param end undoes the effect
 */
public record Effect(int bytes, Runnable end) {
  /** Lasts until a later entry overwrites it. */
  static final Effect LASTING = lasting(0);

  Effect(Runnable end) {
    this(0, end);
  }

  static Effect lasting(int bytes) {
    return new Effect(bytes, () -> {});
  }
}
