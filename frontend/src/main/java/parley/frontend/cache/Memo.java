package parley.frontend.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import parley.common.host.Doorkeeper;

/**
 * Remembers the results of a pure function for inputs that recur. The key is the function's whole
 * input, so an entry is never stale, and nothing needs invalidation. Any thread may call.
 */
public final class Memo<K, V> {
  private static final int HEAP_SHARE = 20;
  private static final long BYTES_MAX = 64L << 20;

  /** The objects of an entry, besides its texts. */
  private static final int ENTRY_BYTES = 400;

  private final Cache<K, V> results;
  private final Doorkeeper doorkeeper = new Doorkeeper();

  /** Creates a memo with the bounds of {@link #newCache}. */
  public Memo(ToIntBiFunction<K, V> bytes) {
    results = newCache(bytes);
  }

  /**
   * Returns a thread-safe cache that takes at most a twentieth of the heap, and has no thread of
   * its own. The caller must invalidate its entries.
   *
   * @param bytes estimates the memory of the texts in a key and its value
   */
  public static <K, V> Cache<K, V> newCache(ToIntBiFunction<K, V> bytes) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE))
        .weigher((K key, V value) -> ENTRY_BYTES + bytes.applyAsInt(key, value))
        .build();
  }

  /** Returns the function's result for this key, and calls the function unless it is remembered. */
  public V get(K key, Function<K, V> function) {
    V result = results.getIfPresent(key);
    if (result == null) {
      result = function.apply(key);
      if (doorkeeper.admits(key.hashCode())) {
        results.put(key, result);
      }
    }
    return result;
  }
}
