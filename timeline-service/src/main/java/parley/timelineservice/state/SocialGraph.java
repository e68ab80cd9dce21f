package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.GroupRole;
import parley.log.Identity;
import parley.log.NameQuery;

/**
 * Users by name and id, with their accounts, follows and mutes. An id is the user's position in the
 * order of creation. A removed user keeps its id and name, and loses everything else. A group takes
 * an id and a name, too, but is never there as a user.
 *
 * <p>This part of the state is too large to be held twice. The replica's loop changes it, and any
 * thread may read it meanwhile. Each answer holds for one moment. No reader blocks the loop for
 * longer than it takes to copy one user's follows.
 */
public final class SocialGraph {

  /** The id of a name that no user has. */
  public static final int UNKNOWN = -1;

  /** The approximate size of a user with an empty name, in a JVM with compressed pointers. */
  private static final int USER_BYTES = 100 + NameIndex.ID_BYTES;

  // By id. An object for each user would slow down a start.
  private final List<String> users = new ArrayList<>();
  private final IntArrayList createdSeconds = new IntArrayList();

  /** Without removed posts. */
  private final IntArrayList postCounts = new IntArrayList();

  private final Int2ObjectHashMap<Mutes> mutes = new Int2ObjectHashMap<>();
  private final NameTable names = new NameTable(users::get);
  private final NameIndex nameIndex = new NameIndex();
  private final UserSets sets = new UserSets();
  private final ReverseIndex muters = new ReverseIndex();

  private final Follows follows;
  private final Accounts accounts;
  private final StateChecksum checksum;
  private final Removals removals;
  private final Community community;
  private final Talks talks;
  private final Groups groups;
  private final BitSet groupIds = new BitSet();
  private final Object indexingLock = new Object();

  /** Fixed before another thread sees the graph. */
  private int restoredUsers;

  /** How many of them the name index has. Guarded by {@link #indexingLock}. */
  private int indexedUsers;

  private long bytes;
  private long posts;

  /**
   * @param removals the removed users, who are hidden
   */
  SocialGraph(StateChecksum checksum, Removals removals) {
    this.checksum = checksum;
    this.removals = removals;
    groups = new Groups(checksum, nameIndex);
    community = new Community(checksum, groups);
    talks = new Talks(checksum);
    follows = new Follows(checksum);
    accounts = new Accounts(checksum, sets);
  }

  /**
   * Some authors by id, each with the index at which the follow began, ascending. Only later posts
   * count.
   */
  public record Followees(int[] ids, long[] since) {
    /** Names one author, with all posts. */
    public static Followees only(int id) {
      return new Followees(new int[] {id}, new long[] {0});
    }
  }

  /**
   * The public facts of a user, without its profile.
   *
   * @param createdMs cluster time since 1970
   */
  public record User(String name, long createdMs, int followers, int followees) {}

  // ------------------------------------------------------------------ reading

  /** Returns the community that the users form. */
  public Community community() {
    return community;
  }

  /** Returns the talks between the users. */
  public Talks talks() {
    return talks;
  }

  public Groups groups() {
    return groups;
  }

  /** Returns the users by their properties. */
  public UserSets sets() {
    return sets;
  }

  /**
   * Returns a superset of the users and groups whose name or display name matches. After a start,
   * it may wait for the name index.
   */
  public IdSet candidates(NameQuery query) {
    indexNames();
    return nameIndex.candidates(query.terms());
  }

  /** Builds the indexes that a start leaves out. Otherwise their first readers do. */
  public void buildIndexes() {
    community.records().index();
    indexNames();
  }

  /**
   * Indexes the names of restored users, unless that is done. It takes seconds for a million, and
   * does not block the loop. A name that changes meanwhile only adds a needless candidate.
   */
  private void indexNames() {
    synchronized (indexingLock) {
      for (; indexedUsers < restoredUsers; indexedUsers++) {
        nameIndex.add(indexedUsers, name(indexedUsers));
        nameIndex.add(indexedUsers, packedAccount(indexedUsers).profile().displayName());
      }
    }
  }

  /** Returns a view of a user's followers. */
  public IdSet followers(int followee) {
    return from -> {
      synchronized (this) {
        return follows.followers().ceiling(followee, from);
      }
    };
  }

  /** Returns whether an id belongs to a group, even a deleted one. */
  public synchronized boolean isGroup(int id) {
    return id >= 0 && groupIds.get(id);
  }

  /** Returns the user's id, or {@link #UNKNOWN} if there is no such user, or no longer. */
  public synchronized int id(String name) {
    int id = idEver(name);
    return isThere(id) ? id : UNKNOWN;
  }

  /** Returns the user's id for a name in any case. No two users' names differ in case alone. */
  public synchronized int idInAnyCase(String name) {
    int id = names.id(name);
    return isThere(id) ? id : UNKNOWN;
  }

  /** Returns the id of the newest user with a name, even of a removed one, or {@link #UNKNOWN}. */
  public synchronized int idEver(String name) {
    return ifSameCase(name, names.id(name));
  }

  /**
   * Returns the same for the user whom an entry at this index names. The name may have a new user
   * by now.
   */
  public synchronized int idAt(String name, long index) {
    return ifSameCase(name, names.idAt(name, index));
  }

  private int ifSameCase(String name, int id) {
    return id != UNKNOWN && users.get(id).equals(name) ? id : UNKNOWN;
  }

  /** Returns whether a user has or had this name, or one that differs only in case. */
  synchronized boolean hasSimilar(String name) {
    return names.id(name) != UNKNOWN;
  }

  /** Returns whether a user has this id, and was not removed. */
  public synchronized boolean isThere(int id) {
    return id >= 0 && id < users.size() && !groupIds.get(id) && !removals.hasUser(id);
  }

  public synchronized String name(int id) {
    return users.get(id);
  }

  public synchronized User user(int id) {
    long createdMs = Integer.toUnsignedLong(createdSeconds.getInt(id)) * 1_000;
    return new User(name(id), createdMs, follows.followers().count(id), follows.count(id));
  }

  /** Decodes the user's account; {@link Account#NONE} if there is none. */
  public Account account(int id) {
    return packedAccount(id).unpack();
  }

  /** Returns the same account without decoding it. */
  public synchronized PackedAccount packedAccount(int id) {
    return id >= 0 && id < users.size() ? accounts.get(id) : PackedAccount.NONE;
  }

  /** Returns the id of the user who is linked to an identity, or {@link #UNKNOWN}. */
  public synchronized int linkedTo(Identity identity) {
    return accounts.linkedTo(identity);
  }

  /** Returns whether an account has a text of the command at this index. */
  synchronized boolean isSourceOfAccount(long index) {
    return accounts.hasSource(index);
  }

  /** Returns the indexes of the open reports about removed users. */
  public synchronized List<Long> reportsAboutRemovedUsers() {
    return community.reportsAbout(name -> id(name) == UNKNOWN);
  }

  /** Returns how many users and groups were ever created. The next one gets this id. */
  public synchronized int users() {
    return users.size();
  }

  /** Returns how many users there are, without removed ones. */
  public synchronized int presentUsers() {
    return users.size() - removals.users() - groups.created();
  }

  /**
   * Returns how many posts there are, without removed ones. The number is too low, also for each
   * user, until {@link StateMachine#restorePosts} has counted them all.
   */
  public synchronized long posts() {
    return Math.max(0, posts);
  }

  /** Returns how many posts a user has, without removed ones. */
  public synchronized int posts(int id) {
    return Math.max(0, postCounts.getInt(id));
  }

  /** Returns about how much memory the graph, the community, the talks and the groups take. */
  public synchronized long bytes() {
    return bytes
        + accounts.bytes()
        + follows.bytes()
        + community.bytes()
        + talks.bytes()
        + groups.bytes();
  }

  /** Returns the index at which a follow began; 0 if there is none. */
  public synchronized long followsSince(int follower, int followee) {
    return follows(follower, followee) ? follows.since(follower, followee) : 0;
  }

  /** Returns whether one user follows another; false if either is {@link #UNKNOWN}. */
  public synchronized boolean follows(int follower, int followee) {
    return follower >= 0 && followee >= 0 && follows.followers().contains(follower, followee);
  }

  /**
   * Returns the users whom a user follows, in the order of following.
   *
   * @param behindIndex only follows that began after this index
   * @param limit the first so many of them
   */
  public synchronized Followees followees(int follower, long behindIndex, int limit) {
    return follows.page(follower, behindIndex, limit);
  }

  /** Returns the same of only those users whose id passes. The test runs without the lock. */
  public Followees followees(int follower, long behindIndex, int limit, IntPredicate among) {
    IntArrayList ids = new IntArrayList();
    LongArrayList since = new LongArrayList();
    long after = behindIndex;
    Followees some;
    do {
      some = followees(follower, after, limit);
      for (int i = 0; i < some.ids().length && ids.size() < limit; i++) {
        after = some.since()[i];
        if (among.test(some.ids()[i])) {
          ids.addInt(some.ids()[i]);
          since.addLong(after);
        }
      }
    } while (ids.size() < limit && some.ids().length == limit);
    return new Followees(ids.toIntArray(), since.toLongArray());
  }

  /** Returns the users whom a user has muted; none for {@link #UNKNOWN}. */
  public synchronized Mutes mutes(int user) {
    return mutes.getOrDefault(user, Mutes.NONE);
  }

  /**
   * Returns the changes that end the seats and memberships of a user, and all follows and mutes by
   * it and of it.
   */
  synchronized List<Change> partings(int id) {
    List<Change> partings = new ArrayList<>(follows.followers().count(id));
    for (int follower : follows.followers().all(id)) {
      partings.add(new Change.Unfollowed(follower, id, follows.since(follower, id)));
    }
    for (int muter : muters.all(id)) {
      partings.add(new Change.Unmuted(muter, id));
    }
    Followees followees = follows.page(id, 0, Integer.MAX_VALUE);
    // Newest first, so that ending one follow moves no others.
    for (int i = followees.ids().length - 1; i >= 0; i--) {
      partings.add(new Change.Unfollowed(id, followees.ids()[i], followees.since()[i]));
    }
    for (int other : mutes(id).ids()) {
      partings.add(new Change.Unmuted(id, other));
    }
    talks.of(id).forEach(talk -> partings.add(new Change.SeatEnded(id, talk)));
    partings.addAll(groups.leaveAll(id));
    return partings;
  }

  // ------------------------------------------------------------------ changing

  synchronized void make(Change.GroupCreated created) {
    groupIds.set(created.group().id());
    sets.remove(created.group().id());
    groups.make(created);
  }

  /** Returns whether a post or its author was deleted. Unlike a read, no damage can mislead it. */
  public boolean isRemoved(long post, String author) {
    return removals.hasText(post) || id(author) == UNKNOWN;
  }

  void make(Change.CameIntoForce came) {
    String name = community.make(came);
    // Records are by far the most entries in force, and change no set.
    if (!(came.entry().command() instanceof Command.Put)) {
      updateSets(name);
    }
  }

  void make(Change.ForceEnded ended) {
    updateSets(community.make(ended));
  }

  private void updateSets(String name) {
    int id = id(name);
    if (id != UNKNOWN) {
      sets.update(id, name, community);
    }
  }

  synchronized void make(Change.UserCreated created) {
    add(created);
    nameIndex.add(created.id(), created.name());
  }

  /** Adds a user, and leaves the name to {@link #indexNames}. */
  synchronized void restore(Change.UserCreated created) {
    add(created);
    restoredUsers = users.size();
  }

  private void add(Change.UserCreated created) {
    if (created.id() != users.size()) {
      throw new IllegalStateException(
          "user id " + created.id() + " given out of order after " + users.size() + " users");
    }
    String name = created.name();
    names.add(name, created.id(), created.index());
    users.add(name);
    createdSeconds.addInt(created.createdSeconds());
    postCounts.addInt(0);
    if (isThere(created.id())) {
      sets.add(created.id(), name, community);
    }
    bytes += USER_BYTES + name.length();
    checksum.add(created);
  }

  /**
   * Adds posts to a user's count, or removes them if {@code more} is negative. A removed user has
   * none.
   */
  synchronized void addPosts(int author, int more) {
    if (!removals.hasUser(author)) {
      postCounts.setInt(author, postCounts.getInt(author) + more);
      posts += more;
    }
  }

  synchronized void make(Change.UserRemoved removed) {
    posts -= postCounts.setInt(removed.id(), 0);
    sets.remove(removed.id());
  }

  synchronized void make(Change.AccountStands stands) {
    int id = stands.user();
    Account after = stands.account();
    boolean hasNewProfile = packedAccount(id).profileIndex() != after.profileIndex();
    accounts.set(id, after);
    if (hasNewProfile) {
      nameIndex.replace(id, name(id), after.profile().displayName());
    }
  }

  synchronized void make(Change.Followed follow) {
    follows.make(follow);
  }

  synchronized void make(Change.Unfollowed unfollow) {
    follows.make(unfollow);
  }

  /** Only for a restore, during which nobody reads. */
  Accounts unguardedAccounts() {
    return accounts;
  }

  /** Only for a restore, during which nobody reads. */
  Follows unguardedFollows() {
    return follows;
  }

  synchronized void make(Change.Muted mute) {
    setMutes(mute.user(), mutes(mute.user()).with(mute.other(), mute.untilMs()));
    muters.add(mute.user(), mute.other());
    checksum.add(mute);
  }

  synchronized void make(Change.Unmuted unmute) {
    Mutes before = mutes(unmute.user());
    setMutes(unmute.user(), before.without(unmute.other()));
    muters.remove(unmute.user(), unmute.other());
    checksum.remove(new Change.Muted(unmute.user(), unmute.other(), before.end(unmute.other())));
  }

  /** Sets the mutes, as if the user had muted them one after the other. */
  synchronized void restore(int user, Mutes mutes) {
    setMutes(user, mutes);
    for (int other : mutes.ids()) {
      muters.add(user, other);
      checksum.add(new Change.Muted(user, other, mutes.end(other)));
    }
  }

  private void setMutes(int id, Mutes after) {
    bytes += after.bytes() - mutes(id).bytes();
    mutes.put(id, after);
  }

  /** Returns whether a group has a manager who is not suspended. */
  public boolean hasManager(int group) {
    return activeManagers(group).findAny().isPresent();
  }

  /** Returns whether a user is the only manager of a group who is not suspended. */
  public boolean isOnlyManager(int user, int group) {
    return activeManagers(group).limit(2).boxed().toList().equals(List.of(user));
  }

  private IntStream activeManagers(int group) {
    return groups()
        .users(group, GroupRole.MANAGER, 0)
        .filter(user -> community().standing(name(user)).isMember());
  }
}
