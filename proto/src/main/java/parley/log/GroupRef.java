package parley.log;

/**
 * Names the group of an entry or a post.
 *
 * @param id from the ids of users; -1 for {@link #NONE}
 * @param name in the case in which it was created
 */
public record GroupRef(int id, String name) {
  /** For everything outside groups. */
  public static final GroupRef NONE = new GroupRef(-1, "");

  /** Converts a message. An absent one becomes {@link #NONE}. */
  public static GroupRef of(parley.proto.store.GroupRef message) {
    return message.getName().isEmpty() && message.getId() == 0
        ? NONE
        : new GroupRef(message.getId(), message.getName());
  }

  public boolean isNone() {
    return id == NONE.id && name.isEmpty();
  }

  /** Returns who may read a post of this group, and learn of its edits and its deletion. */
  public Scope scope() {
    return isNone() ? Scope.PUBLIC : Scope.group(id);
  }

  /** Converts the reference to a message, which is empty for {@link #NONE}. */
  public parley.proto.store.GroupRef message() {
    return parley.proto.store.GroupRef.newBuilder().setId(isNone() ? 0 : id).setName(name).build();
  }
}
