package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.roaringbitmap.longlong.Roaring64NavigableMap;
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

  private static final int BLOCK_BITS_MAX = 11;

  private static final int[] NOBODY = {};
  private static final long[] NEVER = {};

  // Approximate sizes in a JVM with compressed pointers: a user with an empty name, two arrays, a
  // follow.
  private static final int USER_BYTES = 135 + NameIndex.ID_BYTES;

  private static final int ARRAYS_BYTES = 32;
  private static final int FOLLOW_BYTES = 2 * Integer.BYTES + Long.BYTES;

  private final List<Member> users = new ArrayList<>();
  private final NameTable names = new NameTable(id -> users.get(id).name);

  private final NameIndex nameIndex = new NameIndex();
  private final UserSets sets = new UserSets();
  private final ReverseIndex muters = new ReverseIndex();

  /** Null while follows are being restored. Read it through {@link #followerIndex}. */
  private ReverseIndex followers = new ReverseIndex();

  private final Map<Identity, Integer> linked = new LinkedHashMap<>();
  private final Roaring64NavigableMap sourcesOfAccounts = new Roaring64NavigableMap();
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
  }

  private static final class Member {
    final String name;
    final int createdSeconds;

    /** How many posts the user has, without removed ones. */
    int posts;

    /**
     * The users whom this user follows, and the index at which each follow began, in that order.
     */
    int[] followees = NOBODY;

    long[] since = NEVER;
    int follows;

    Mutes mutes = Mutes.NONE;

    /** A {@link PackedAccount}. */
    byte[] account = PackedAccount.NONE.array();

    Member(String name, int createdSeconds) {
      this.name = name;
      this.createdSeconds = createdSeconds;
    }

    int position(int followee) {
      for (int i = 0; i < follows; i++) {
        if (followees[i] == followee) {
          return i;
        }
      }
      return UNKNOWN;
    }

    /** Returns the position of the first follow that began after this index. */
    int firstBehind(long index) {
      int found = Arrays.binarySearch(since, 0, follows, index);
      return found >= 0 ? found + 1 : ~found;
    }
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
   * it waits for {@link #indexNames}.
   */
  public IdSet candidates(NameQuery query) {
    indexNames();
    return nameIndex.candidates(query.terms());
  }

  /**
   * Indexes the names of restored users, unless that is done. It takes seconds for a million, and
   * does not block the loop. A name that changes meanwhile only adds a needless candidate.
   */
  public void indexNames() {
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
        return followerIndex().ceiling(followee, from);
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
    return id != UNKNOWN && users.get(id).name.equals(name) ? id : UNKNOWN;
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
    return users.get(id).name;
  }

  public synchronized User user(int id) {
    Member user = users.get(id);
    long createdMs = Integer.toUnsignedLong(user.createdSeconds) * 1_000;
    return new User(user.name, createdMs, followerIndex().count(id), user.follows);
  }

  /** Decodes the user's account; {@link Account#NONE} if there is none. */
  public Account account(int id) {
    return packedAccount(id).unpack();
  }

  /** Returns the same account without decoding it. */
  public synchronized PackedAccount packedAccount(int id) {
    return id >= 0 && id < users.size()
        ? new PackedAccount(users.get(id).account)
        : PackedAccount.NONE;
  }

  /** Returns the id of the user who is linked to an identity, or {@link #UNKNOWN}. */
  public synchronized int linkedTo(Identity identity) {
    return linked.getOrDefault(identity, UNKNOWN);
  }

  /** Returns whether an account has a text of the command at this index. */
  synchronized boolean isSourceOfAccount(long index) {
    return sourcesOfAccounts.contains(index);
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
    return Math.max(0, users.get(id).posts);
  }

  /** Returns about how much memory the graph, the community, the talks and the groups take. */
  public synchronized long bytes() {
    return bytes + community.bytes() + talks.bytes() + groups.bytes();
  }

  /** Returns the index at which a follow began; 0 if there is none. */
  public synchronized long followsSince(int follower, int followee) {
    Member user = users.get(follower);
    return follows(follower, followee) ? user.since[user.position(followee)] : 0;
  }

  /** Returns whether one user follows another; false if either is {@link #UNKNOWN}. */
  public synchronized boolean follows(int follower, int followee) {
    return follower >= 0 && followee >= 0 && followerIndex().contains(follower, followee);
  }

  /**
   * Returns the users whom a user follows, in the order of following.
   *
   * @param behindIndex only follows that began after this index
   * @param limit the first so many of them
   */
  public synchronized Followees followees(int follower, long behindIndex, int limit) {
    Member user = users.get(follower);
    int from = user.firstBehind(behindIndex);
    int to = (int) Math.min((long) from + limit, user.follows);
    return new Followees(
        Arrays.copyOfRange(user.followees, from, to), Arrays.copyOfRange(user.since, from, to));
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
    return user == UNKNOWN ? Mutes.NONE : users.get(user).mutes;
  }

  /**
   * Returns the changes that end the seats and memberships of a user, and all follows and mutes by
   * it and of it.
   */
  synchronized List<Change> partings(int id) {
    List<Change> partings = new ArrayList<>(followerIndex().count(id));
    for (int follower : followerIndex().all(id)) {
      Member other = users.get(follower);
      partings.add(new Change.Unfollowed(follower, id, other.since[other.position(id)]));
    }
    for (int muter : muters.all(id)) {
      partings.add(new Change.Unmuted(muter, id));
    }
    Member user = users.get(id);
    // Newest first, so that ending one follow moves no others.
    for (int i = user.follows - 1; i >= 0; i--) {
      partings.add(new Change.Unfollowed(id, user.followees[i], user.since[i]));
    }
    for (int other : user.mutes.ids()) {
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

  void make(Change.CameIntoForce came) {
    updateSets(community.make(came));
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
    users.add(new Member(name, created.createdSeconds()));
    if (isThere(created.id())) {
      sets.update(created.id(), name, community);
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
      users.get(author).posts += more;
      posts += more;
    }
  }

  synchronized void make(Change.UserRemoved removed) {
    Member user = users.get(removed.id());
    posts -= user.posts;
    user.posts = 0;
    sets.remove(removed.id());
  }

  synchronized void make(Change.AccountStands stands) {
    int id = stands.user();
    Account after = stands.account();
    boolean hasNewProfile = packedAccount(id).profileIndex() != after.profileIndex();
    setAccount(id, PackedAccount.of(after));
    if (hasNewProfile) {
      nameIndex.replace(id, name(id), after.profile().displayName());
    }
  }

  /** Leaves the display name to the caller, or to {@link #indexNames}. */
  synchronized void setAccount(int id, PackedAccount after) {
    PackedAccount before = packedAccount(id);
    users.get(id).account = after.array();
    if (!before.isNone()) {
      PackedAccount.Header header = before.header();
      header.forEachSource(sourcesOfAccounts::removeLong);
      bytes -= before.heapBytes();
      checksum.removeAccount(id, header);
    }
    if (!after.isNone()) {
      PackedAccount.Header header = after.header();
      header.forEachSource(sourcesOfAccounts::addLong);
      bytes += after.heapBytes();
      checksum.addAccount(id, header);
    }
    if (before.isLinked() || after.isLinked()) {
      updateSignOn(id, before.unpack(), after.unpack());
    }
  }

  private void updateSignOn(int id, Account before, Account after) {
    linked.remove(before.identity());
    if (after.isLinked()) {
      linked.put(after.identity(), id);
    }
    sets.update(id, before, after);
  }

  /** Returns the followers of each user, and indexes restored follows first. */
  synchronized ReverseIndex followerIndex() {
    if (followers == null) {
      followers = sortByFollowee();
    }
    return followers;
  }

  /**
   * Uses a radix sort, which is many times faster than adding follows one by one. It first groups
   * the follows by blocks of followees, so that the second pass stays in the processor's cache.
   */
  private ReverseIndex sortByFollowee() {
    // One int holds a follower, and the followee's position in its block.
    int bits = Math.min(BLOCK_BITS_MAX, Integer.numberOfLeadingZeros(users.size()));
    int[] bounds = new int[(users.size() >> bits) + 2];
    for (Member user : users) {
      for (int i = 0; i < user.follows; i++) {
        bounds[user.followees[i] >> bits]++;
      }
    }
    for (int block = 1; block < bounds.length; block++) {
      bounds[block] += bounds[block - 1];
    }
    int[] follows = new int[bounds[bounds.length - 1]];
    for (int id = 0; id < users.size(); id++) {
      Member user = users.get(id);
      for (int i = 0; i < user.follows; i++) {
        int followee = user.followees[i];
        follows[--bounds[followee >> bits]] = id << bits | followee & (1 << bits) - 1;
      }
    }
    ReverseIndex index = new ReverseIndex();
    for (int block = 0; block < bounds.length - 1; block++) {
      index.setBlock(block << bits, bits, follows, bounds[block], bounds[block + 1]);
    }
    return index;
  }

  synchronized void make(Change.Followed follow) {
    followerIndex().add(follow.follower(), follow.followee());
    Member user = users.get(follow.follower());
    if (user.follows == user.followees.length) {
      // Grow the arrays by a fifth only, since most users follow few others.
      int length = user.follows + user.follows / 5 + 1;
      bytes += (user.follows == 0 ? ARRAYS_BYTES : 0) + FOLLOW_BYTES * (length - user.follows);
      user.followees = Arrays.copyOf(user.followees, length);
      user.since = Arrays.copyOf(user.since, length);
    }
    user.followees[user.follows] = follow.followee();
    user.since[user.follows++] = follow.sinceIndex();

    checksum.add(follow);
  }

  /** Adds follows, as if the user had begun them one after the other. */
  synchronized void restore(int follower, Followees more) {
    Member user = users.get(follower);
    int length = user.follows + more.ids().length;
    if (user.follows == 0) {
      user.followees = more.ids();
      user.since = more.since();
      bytes += ARRAYS_BYTES;
    } else {
      user.followees = Arrays.copyOf(user.followees, length);
      user.since = Arrays.copyOf(user.since, length);
      System.arraycopy(more.ids(), 0, user.followees, user.follows, more.ids().length);
      System.arraycopy(more.since(), 0, user.since, user.follows, more.ids().length);
    }
    user.follows = length;
    bytes += (long) FOLLOW_BYTES * more.ids().length;
    for (int i = 0; i < more.ids().length; i++) {
      checksum.addFollow(follower, more.ids()[i], more.since()[i]);
    }
    followers = null;
  }

  synchronized void make(Change.Unfollowed unfollow) {
    Member user = users.get(unfollow.follower());
    int position = Arrays.binarySearch(user.since, 0, user.follows, unfollow.sinceIndex());
    if (position < 0 || user.followees[position] != unfollow.followee()) {
      throw new IllegalStateException("unfollowed who was not followed: " + unfollow);
    }
    followerIndex().remove(unfollow.follower(), unfollow.followee());
    int behind = --user.follows - position;
    System.arraycopy(user.followees, position + 1, user.followees, position, behind);
    System.arraycopy(user.since, position + 1, user.since, position, behind);
    checksum.removeFollow(unfollow.follower(), unfollow.followee(), unfollow.sinceIndex());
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

  private void setMutes(int id, Mutes mutes) {
    Member user = users.get(id);
    bytes += mutes.bytes() - user.mutes.bytes();
    user.mutes = mutes;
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
