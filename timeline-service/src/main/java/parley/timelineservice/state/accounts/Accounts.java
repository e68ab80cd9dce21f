package parley.timelineservice.state.accounts;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.roaringbitmap.longlong.Roaring64NavigableMap;
import parley.log.Identity;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.members.UserSets;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.PackedAccount;

/**
 * The accounts of all users. One that has changed since the start hides its restored version. The
 * replica's loop changes them, and any thread may read them meanwhile. Each read is atomic.
 */
public final class Accounts {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int ARRAY_BYTES = 40;
  private static final int IDENTITY_BYTES = 150;

  private final RestoredAccounts restored = new RestoredAccounts();

  /** The arrays of {@link PackedAccount}s, by user. */
  private final Int2ObjectHashMap<byte[]> changed = new Int2ObjectHashMap<>();

  private final Map<Identity, Integer> linked = new LinkedHashMap<>();
  private final Roaring64NavigableMap sources = new Roaring64NavigableMap();
  private final StateChecksum checksum;
  private final Users users;
  private final UserSets sets;
  private long changedBytes;

  public Accounts(StateChecksum checksum, Users users, UserSets sets) {
    this.checksum = checksum;
    this.users = users;
    this.sets = sets;
  }

  /** Decodes a user's account; {@link Account#NONE} if there is none. */
  public Account of(int user) {
    return packed(user).unpack();
  }

  public Account of(String name) {
    return of(users.id(name));
  }

  /** Returns a user's account without decoding it. */
  public synchronized PackedAccount packed(int user) {
    if (user < 0) {
      return PackedAccount.NONE;
    }
    byte[] packed = changed.get(user);
    return packed == null ? restored.get(user) : new PackedAccount(packed);
  }

  /** Returns whether there is such a user, with a password or single sign-on. */
  public boolean isProtected(String name) {
    return packed(users.id(name)).isProtected();
  }

  /**
   * Returns whether any user has a password or single sign-on. Looks at each until it finds one.
   */
  public boolean hasProtected() {
    return IntStream.range(0, users.created()).anyMatch(user -> packed(user).isProtected());
  }

  /** Returns the id of the user who is linked to an identity, or {@link Users#UNKNOWN}. */
  public synchronized int linkedTo(Identity identity) {
    return linked.getOrDefault(identity, Users.UNKNOWN);
  }

  /** Returns whether an account has a text of the command at this index. */
  public synchronized boolean hasSource(long index) {
    return sources.contains(index);
  }

  public synchronized long bytes() {
    return restored.bytes() + changedBytes + (long) IDENTITY_BYTES * linked.size();
  }

  public void make(Change.AccountStands stands) {
    int user = stands.user();
    Account after = stands.account();
    boolean hasNewProfile = packed(user).profileIndex() != after.profileIndex();
    set(user, after);
    if (hasNewProfile) {
      users.setDisplayName(user, users.name(user), after.profile().displayName());
    }
  }

  private synchronized void set(int user, Account account) {
    PackedAccount before = packed(user);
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

  /** Only for a start, during which nobody reads. So are the next two. */
  public void restore(int user, PackedAccount.Header header) {
    restored.add(user, header);
    checksum.addAccount(user, header);
  }

  public void restoreCommand(long index, int position, byte[] batch, int from, int to) {
    restored.setCommand(position, batch, from, to);
    sources.addLong(index);
  }

  public void indexRestored() {
    restored.forEachLinked(user -> updateSignOn(user, Account.NONE, of(user)));
  }
}
