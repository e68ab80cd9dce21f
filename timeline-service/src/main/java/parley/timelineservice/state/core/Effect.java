package parley.timelineservice.state.core;

import java.util.Map;

/**
 * The effect of an entry {@linkplain InForce in force} on the memory of its domain.
 *
 * @param bytes about how much memory it takes, beyond that of any entry
 * @param end undoes the effect
 */
public record Effect(int bytes, Runnable end) {
  /** Lasts until a later entry overwrites it. */
  public static final Effect LASTING = lasting(0);

  public Effect(Runnable end) {
    this(0, end);
  }

  public static Effect lasting(int bytes) {
    return new Effect(bytes, () -> {});
  }

  /** Stores a value under a lock, and returns what removes it unless it has been replaced. */
  public static <K, V> Runnable put(Object lock, Map<K, V> map, K key, V value) {
    synchronized (lock) {
      map.put(key, value);
    }
    return () -> {
      synchronized (lock) {
        map.remove(key, value);
      }
    };
  }
}
