package parley.log;

/**
 * Names the group of an entry or a post. The followers of a user count as a group without a name,
 * so that code which knows only groups hides their posts.
 *
 * @param id from the ids of users; -1 for {@link #NONE}
 * @param name in the case in which it was created
 * @param followersOf the user with this id, if the group consists of that user's followers
 * @param thread for followers, the index of the thread's first post; 0 in that post's own entry,
 *     see {@link #at}
 */
public record GroupRef(int id, String name, String followersOf, long thread) {
  /** For everything outside groups. */
  public static final GroupRef NONE = new GroupRef(-1, "");

  /** Names a group that has members. */
  public GroupRef(int id, String name) {
    this(id, name, "", 0);
  }

  /** Names the followers of a user, for a post that starts a thread. */
  public static GroupRef followers(int id, String user) {
    return new GroupRef(id, "", user, 0);
  }

  /** Converts a message. An absent one becomes {@link #NONE}. */
  public static GroupRef of(parley.proto.store.GroupRef message) {
    return message.getName().isEmpty() && message.getId() == 0 && message.getFollowersOf().isEmpty()
        ? NONE
        : new GroupRef(
            message.getId(), message.getName(), message.getFollowersOf(), message.getThread());
  }

  public boolean isNone() {
    return id == NONE.id && name.isEmpty() && !isFollowers();
  }

  public boolean isFollowers() {
    return !followersOf.isEmpty();
  }

  /**
   * Completes the reference of the entry at an index, because a first post cannot name its own
   * index.
   */
  public GroupRef at(long index) {
    return isFollowers() && thread == 0 ? new GroupRef(id, name, followersOf, index) : this;
  }

  /** Returns who may read a post of this group, and learn of its edits and its deletion. */
  public Scope scope() {
    if (isFollowers()) {
      return new Scope(Scope.Kind.FOLLOWERS, id, thread);
    }
    return isNone() ? Scope.PUBLIC : Scope.group(id);
  }

  /** Converts the reference to a message, which is empty for {@link #NONE}. */
  public parley.proto.store.GroupRef message() {
    return parley.proto.store.GroupRef.newBuilder()
        .setId(isNone() ? 0 : id)
        .setName(name)
        .setFollowersOf(followersOf)
        .setThread(thread)
        .build();
  }
}
