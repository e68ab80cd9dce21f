package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.log.Command.Deletion;
import parley.log.Command.Written;
import parley.log.ModerationCommands.Report;
import parley.log.PostCommands.Post;
import parley.log.PostCommands.PostKey;

/** The commands of private talks. See {@link Command}. */
public interface MessageCommands {
  /**
   * A command of a talk. Only people with a seat there may learn of it. Its users are the one who
   * acts, and then the others.
   */
  sealed interface InTalk extends Command {
    /** The most people of a talk. Apps name them in the text, which counts so many names. */
    int PEOPLE_MAX = TextLinks.EACH_MAX;

    /** Returns the index of the talk's first message; 0 in that message itself. */
    long talk();

    /** Returns the people of the talk, without the one who acts. */
    List<String> others();

    /** Returns the id of the talk, given the index of this command. */
    default long talkAt(long index) {
      return talk() == 0 ? index : talk();
    }
  }

  /**
   * A message for the people of a talk. It is no {@link Post}, so no code for posts can show it.
   * The components that a post has, too, mean the same.
   *
   * @param removed whether the log has lost the text. The message has the same effect then. No
   *     producer may send this
   */
  record TalkMessage(
      String author,
      long talk,
      List<String> others,
      String text,
      ByteString more,
      PostKey key,
      boolean removed,
      long timeMs)
      implements InTalk, Written {
    public TalkMessage {
      others = List.copyOf(others);
    }

    /** Creates a message that the primary has not received yet. */
    public TalkMessage(
        String author, long talk, List<String> others, String text, More more, PostKey key) {
      this(author, talk, others, text, more.encode(), key, false, 0);
    }

    /** Returns the message as a {@link Report} copies it. */
    public Post asPost() {
      return new Post(author, text, 0, 0, false, PostKey.NONE, timeMs, more);
    }
  }

  /**
   * Deletes a message and its pictures. The caller must have read the message, and checked its
   * author and its talk.
   *
   * @param others the people whose open streams learn of it
   */
  record RemoveMessage(String author, long index, long talk, List<String> others, long expiredBy)
      implements InTalk, Deletion {
    public RemoveMessage {
      others = List.copyOf(others);
    }

    /** Deletes a message on a user's demand. */
    public RemoveMessage(String author, long index, long talk, List<String> others) {
      this(author, index, talk, others, 0);
    }
  }

  /**
   * Ends a user's seat in a talk for ever.
   *
   * @param timeMs as in {@link Post}
   */
  record LeaveTalk(String name, long talk, List<String> others, long timeMs) implements InTalk {
    public LeaveTalk {
      others = List.copyOf(others);
    }
  }
}
