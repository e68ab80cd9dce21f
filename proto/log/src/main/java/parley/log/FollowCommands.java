package parley.log;

import java.util.List;
import parley.log.PostCommands.Post;

/** The commands about follows and locked accounts. See {@link Command}. */
public interface FollowCommands {
  /**
   * Lets {@code follower} follow {@code followee} from this entry's index on.
   *
   * @param timeMs as in {@link Post}; also 0 for follows from before format 2 of the log
   */
  record Follow(String follower, String followee, long timeMs) implements Command {
    /** Creates a follow that the primary has not received yet. */
    public Follow(String follower, String followee) {
      this(follower, followee, 0);
    }

    @Override
    public Command at(long newTimeMs) {
      return new Follow(follower, followee, newTimeMs);
    }

    @Override
    public List<String> users() {
      return List.of(follower, followee);
    }
  }

  /** Ends a follow from this entry's index on, or withdraws a pending request. */
  record Unfollow(String follower, String followee) implements Command {}

  /** Decides whether new followers of a user need approval. */
  record SetLocked(String name, boolean locked) implements Command {}

  /** Asks to follow a locked account. */
  record RequestFollow(String follower, String followee, long timeMs) implements Command {}

  /** Approves or rejects a pending request to follow {@code name}. */
  record AnswerFollow(String name, String follower, boolean approved) implements Command {}
}
