package parley.log;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import parley.proto.records.StoredList;

/**
 * Decides what the timeline of one list has, for pages and for streams. Users appear by id.
 * Immutable.
 */
public final class ListRule {
  private final int owner;
  private final StoredList.Replies replies;
  private final boolean exclusive;
  private final int[] members;

  /** Tells whom the owner of a list follows. */
  public interface Follows {
    /** Returns a test for the users whom the owner has followed without a break since an index. */
    IntPredicate since(long index);
  }

  private ListRule(int owner, StoredList.Replies replies, boolean exclusive, IntStream members) {
    this.owner = owner;
    this.replies = replies;
    this.exclusive = exclusive;
    this.members = members.toArray();
  }

  /** Creates the rule of a list, without the members whose follows have ended. */
  public static ListRule of(int owner, StoredList list, Follows follows) {
    IntPredicate isMember = follows.since(list.getCheckedIndex()).or(id -> id == owner);
    return new ListRule(
        owner,
        list.getReplies(),
        list.getExclusive(),
        IntStream.range(0, list.getMembersCount()).map(list::getMembers).filter(isMember));
  }

  /** Returns the members, ascending. */
  public IntStream members() {
    return Arrays.stream(members);
  }

  public boolean has(int user) {
    return Arrays.binarySearch(members, user) >= 0;
  }

  /** Returns whether the timeline has a member's reply to a user. */
  public boolean showsReply(int author, int answered, boolean isAnsweredFollowed) {
    return author == owner
        || answered == owner
        || answered == author
        || replies == StoredList.Replies.LIST && has(answered)
        || replies == StoredList.Replies.FOLLOWED && isAnsweredFollowed;
  }

  boolean hidesFromHome(int user) {
    return exclusive && user != owner && has(user);
  }

  ListRule without(int user) {
    return has(user)
        ? new ListRule(owner, replies, exclusive, members().filter(id -> id != user))
        : this;
  }
}
