package parley.frontend.call;

import java.util.Map;
import java.util.Optional;
import parley.frontend.cache.LruMap;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.replicas.PrivateAccount;

/**
 * Caches the accounts that were read last, so that the steps that open a stream share one read. An
 * entry's credentials, standing and position in the notifications are current as of the applied
 * index. Its other fields may be stale. Owned by the loop.
 */
final class RecentAccounts implements NoticeListener {
  private static final int ENTRIES_MAX = 1_024;
  private static final int VERSIONS = 4_096;

  /** Counts changes by the hash codes of users, also while a read is in flight. */
  private final int[] versions = new int[VERSIONS];

  private final Map<String, Entry> entries = new LruMap<>(ENTRIES_MAX);

  private record Entry(PrivateAccount account, int version) {}

  int version(String user) {
    return versions[slot(user)];
  }

  /** Adds an account, with its {@link #version} from before the read. */
  void put(String user, PrivateAccount account, int version) {
    entries.put(user, new Entry(account, version));
  }

  Optional<PrivateAccount> get(String user) {
    return Optional.ofNullable(entries.get(user))
        .filter(entry -> entry.version == version(user))
        .map(Entry::account);
  }

  void invalidate(String user) {
    versions[slot(user)]++;
  }

  @Override
  public void onNoticed(String user) {
    invalidate(user);
  }

  private static int slot(String user) {
    return Math.floorMod(user.hashCode(), VERSIONS);
  }
}
