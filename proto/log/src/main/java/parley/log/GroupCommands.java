package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.log.Command.Joining;
import parley.log.SettingsCommands.SetCommunity;

/** The commands about groups and their members. See {@link Command}. */
public interface GroupCommands {
  /**
   * Creates a group with {@code name} as its manager. The entry has no {@link Entry#group}. The
   * group's id is that of the second of {@link #users}.
   */
  record CreateGroup(
      String name, String group, String displayName, String about, boolean closed, long timeMs)
      implements Command {
    /** Returns the group's first settings. */
    public SetGroup settings() {
      return new SetGroup(name, displayName, about, closed, false, false, 0);
    }
  }

  /**
   * Replaces all settings of the entry's group.
   *
   * @param name a manager, who sends no {@link Deed}; empty in the deed of an administrator or a
   *     host
   * @param deleted also ends all remaining memberships
   * @param replaces as in {@link SetCommunity}
   * @param deleting stops all posting; false before {@link EntryCodec#STRICT_FORMAT}
   */
  record SetGroup(
      String name,
      String displayName,
      String about,
      boolean closed,
      boolean managersOnly,
      boolean deleted,
      long replaces,
      boolean deleting)
      implements Command {
    /** Creates settings under which managers can post. */
    public SetGroup(
        String name,
        String displayName,
        String about,
        boolean closed,
        boolean managersOnly,
        boolean deleted,
        long replaces) {
      this(name, displayName, about, closed, managersOnly, deleted, replaces, false);
    }
  }

  /**
   * Gives a user a role in the entry's group. The outcome is {@link Outcome#ALREADY_FOLLOWING} if
   * nothing changes, and {@link Outcome#NOT_INVITED} if a user joins a closed group without a link.
   * It is {@link Outcome#INVALID_USER} for a new member who has no password, or is parted from the
   * sender by a block.
   *
   * @param name a manager, who sends no {@link Deed}, or the same as {@code member}. In the deed of
   *     an administrator or a host it is the same as {@code member}
   * @param keepsHigher whether a higher role stays. Always so for {@link GroupRole#REQUESTED}
   * @param link the digest of a link that names the group; empty for none
   * @param told the managers who get a notification: of a request, a used link, or a deed that adds
   *     somebody. Also the member whom somebody else adds
   */
  record SetMembership(
      String name,
      String member,
      GroupRole role,
      boolean keepsHigher,
      ByteString link,
      List<String> told,
      long timeMs)
      implements Joining {
    public SetMembership {
      told = List.copyOf(told);
    }

    /** Sets exactly this role, without a link, and notifies nobody. */
    public SetMembership(String name, String member, GroupRole role) {
      this(name, member, role, false, ByteString.EMPTY, List.of(), 0);
    }

    public boolean hasLink() {
      return !link.isEmpty();
    }
  }
}
