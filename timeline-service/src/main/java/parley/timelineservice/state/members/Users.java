package parley.timelineservice.state.members;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.collections.IntArrayList;
import parley.log.NameQuery;
import parley.log.Outcome;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.collections.NameIndex;
import parley.timelineservice.state.collections.NameTable;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.values.Change;

/**
 * Users by name and id. An id is the user's position in the order of creation, and all domains
 * share it. A removed user keeps its id and name. A group takes an id and a name, too, but is never
 * there as a user. The replica's loop changes it, and any thread may read it meanwhile.
 */
public final class Users {
  /** The id of a name that no user has. */
  public static final int UNKNOWN = NameTable.UNKNOWN;

  /** The approximate size of a user with an empty name, in a JVM with compressed pointers. */
  private static final int USER_BYTES = 100 + NameIndex.ID_BYTES;

  // By id. An object for each user would slow down a start.
  private final List<String> names = new ArrayList<>();
  private final IntArrayList createdSeconds = new IntArrayList();
  private final BitSet groupIds = new BitSet();

  private final NameTable ids = new NameTable(names::get);
  private final NameIndex nameIndex = new NameIndex();
  private final StateChecksum checksum;
  private final Removals removals;
  private final Object indexingLock = new Object();

  /** Fixed before another thread sees the state. */
  private int restored;

  /** How many of them the name index has. Guarded by {@link #indexingLock}. */
  private int indexed;

  private int groups;
  private long bytes;

  public Users(StateChecksum checksum, Removals removals) {
    this.checksum = checksum;
    this.removals = removals;
  }

  /** Returns the user's id, or {@link #UNKNOWN} if there is no such user, or no longer. */
  public synchronized int id(String name) {
    int id = idEver(name);
    return isThere(id) ? id : UNKNOWN;
  }

  public boolean has(String name) {
    return id(name) != UNKNOWN;
  }

  /** Returns the outcome of a command that needs a user, and then a condition. */
  public Outcome require(String name, boolean condition, Outcome otherwise) {
    return has(name) ? Rule.require(condition, otherwise) : Outcome.INVALID_USER;
  }

  /** Returns the user's id for a name in any case. No two users' names differ in case alone. */
  public synchronized int idInAnyCase(String name) {
    int id = ids.id(name);
    return isThere(id) ? id : UNKNOWN;
  }

  /** Returns the id of the newest user with a name, even of a removed one, or {@link #UNKNOWN}. */
  public synchronized int idEver(String name) {
    return ifSameCase(name, ids.id(name));
  }

  /**
   * Returns the same for the user whom an entry at this index names. The name may have a new user
   * by now.
   */
  public synchronized int idAt(String name, long index) {
    return ifSameCase(name, ids.idAt(name, index));
  }

  private int ifSameCase(String name, int id) {
    return id != UNKNOWN && names.get(id).equals(name) ? id : UNKNOWN;
  }

  /** Returns whether a user has or had this name, or one that differs only in case. */
  synchronized boolean hasSimilar(String name) {
    return ids.id(name) != UNKNOWN;
  }

  /** Returns whether a user has this id, and was not removed. */
  public synchronized boolean isThere(int id) {
    return id >= 0 && id < names.size() && !groupIds.get(id) && !removals.hasUser(id);
  }

  /** Returns whether an id belongs to a group, even a deleted one. */
  public synchronized boolean isGroup(int id) {
    return id >= 0 && groupIds.get(id);
  }

  /** Returns whether a group has or had this name in any case. */
  public synchronized boolean isGroup(String name) {
    return isGroup(ids.id(name));
  }

  public synchronized String name(int id) {
    return names.get(id);
  }

  /** Returns when a user or a group was created, in cluster time since 1970. */
  public synchronized long createdMs(int id) {
    return Integer.toUnsignedLong(createdSeconds.getInt(id)) * 1_000;
  }

  /** Returns how many users and groups were ever created. The next one gets this id. */
  public synchronized int created() {
    return names.size();
  }

  /** Returns how many users there are, without removed ones. */
  public synchronized int present() {
    return names.size() - removals.users() - groups;
  }

  public synchronized long bytes() {
    return bytes;
  }

  /** Returns the candidates for a query among the names that {@link #indexNames} has reached. */
  public IdSet candidates(NameQuery query) {
    return nameIndex.candidates(query.terms());
  }

  /**
   * Indexes the names of restored users, unless that is done. It takes seconds for a million, and
   * does not block the loop. A name that changes meanwhile only adds a needless candidate.
   */
  public void indexNames(IntFunction<String> displayNames) {
    synchronized (indexingLock) {
      for (; indexed < restored; indexed++) {
        nameIndex.add(indexed, name(indexed));
        nameIndex.add(indexed, displayNames.apply(indexed));
      }
    }
  }

  /** Makes searches find a user or a group by another display name. */
  public void setDisplayName(int id, String name, String displayName) {
    nameIndex.replace(id, name, displayName);
  }

  public synchronized void make(Change.GroupCreated created) {
    groupIds.set(created.group().id());
    groups++;
  }

  public synchronized void make(Change.UserCreated created) {
    add(created);
    nameIndex.add(created.id(), created.name());
  }

  /** Adds a user, and leaves the name to {@link #indexNames}. */
  public synchronized void restore(Change.UserCreated created) {
    add(created);
    restored = names.size();
  }

  private void add(Change.UserCreated created) {
    if (created.id() != names.size()) {
      throw new IllegalStateException(
          "user id " + created.id() + " given out of order after " + names.size() + " users");
    }
    ids.add(created.name(), created.id(), created.index());
    names.add(created.name());
    createdSeconds.addInt(created.createdSeconds());
    bytes += USER_BYTES + created.name().length();
    checksum.add(created);
  }
}
