package parley.timelineservice.state;

import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.roaringbitmap.longlong.Roaring64NavigableMap;
import parley.log.Identity;

/**
 * The accounts of all users. One that has changed since the start hides its restored version.
 * {@link SocialGraph} guards it.
 */
final class Accounts {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int ARRAY_BYTES = 40;
  private static final int IDENTITY_BYTES = 150;

  private final RestoredAccounts restored = new RestoredAccounts();

  /** The arrays of {@link PackedAccount}s, by user. */
  private final Int2ObjectHashMap<byte[]> changed = new Int2ObjectHashMap<>();

  private final Map<Identity, Integer> linked = new LinkedHashMap<>();
  private final Roaring64NavigableMap sources = new Roaring64NavigableMap();
  private final StateChecksum checksum;
  private final UserSets sets;
  private long changedBytes;

  Accounts(StateChecksum checksum, UserSets sets) {
    this.checksum = checksum;
    this.sets = sets;
  }

  PackedAccount get(int user) {
    byte[] packed = changed.get(user);
    return packed == null ? restored.get(user) : new PackedAccount(packed);
  }

  int linkedTo(Identity identity) {
    return linked.getOrDefault(identity, SocialGraph.UNKNOWN);
  }

  boolean hasSource(long index) {
    return sources.contains(index);
  }

  long bytes() {
    return restored.bytes() + changedBytes + (long) IDENTITY_BYTES * linked.size();
  }

  void set(int user, Account account) {
    PackedAccount before = get(user);
    PackedAccount after = PackedAccount.of(account);
    boolean wasChanged = changed.put(user, after.array()) != null;
    if (!before.isNone()) {
      before.header().forEachSource(sources::removeLong);
      checksum.removeAccount(user, before.header());
      changedBytes -= wasChanged ? ARRAY_BYTES + before.array().length : 0;
    }
    if (!after.isNone()) {
      after.header().forEachSource(sources::addLong);
      checksum.addAccount(user, after.header());
      changedBytes += ARRAY_BYTES + after.array().length;
    }
    if (before.isLinked() || after.isLinked()) {
      updateSignOn(user, before.unpack(), account);
    }
  }

  private void updateSignOn(int user, Account before, Account after) {
    linked.remove(before.identity());
    if (after.isLinked()) {
      linked.put(after.identity(), user);
    }
    sets.update(user, before, after);
  }

  void restore(int user, PackedAccount.Header header) {
    restored.add(user, header);
    checksum.addAccount(user, header);
  }

  void restoreCommand(long index, int position, byte[] batch, int from, int to) {
    restored.setCommand(position, batch, from, to);
    sources.addLong(index);
  }

  void indexRestored() {
    restored.forEachLinked(user -> updateSignOn(user, Account.NONE, get(user).unpack()));
  }
}
