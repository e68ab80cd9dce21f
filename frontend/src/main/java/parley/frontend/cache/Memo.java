package parley.frontend.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.ToIntBiFunction;

/**
 * Creates bounded caches for pure functions. The key is the function's whole input, so an entry is
 * never stale, and nothing needs invalidation. With any other key, the caller must invalidate
 * entries.
 */
public final class Memo {
  private static final int HEAP_SHARE = 20;
  private static final long BYTES_MAX = 64L << 20;

  /** The objects of an entry, besides its texts. */
  private static final int ENTRY_BYTES = 400;

  private Memo() {}

  /**
   * Returns a thread-safe cache that takes at most a twentieth of the heap, and has no thread of
   * its own.
   *
   * @param bytes estimates the memory of the texts in a key and its value
   */
  public static <K, V> Cache<K, V> create(ToIntBiFunction<K, V> bytes) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE))
        .weigher((K key, V value) -> ENTRY_BYTES + bytes.applyAsInt(key, value))
        .build();
  }
}
