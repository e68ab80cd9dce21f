package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import parley.log.Command.Notifying;
import parley.log.MessageCommands.TalkMessage;
import parley.log.PostCommands.Post;
import parley.proto.store.Posts;

/** The commands that mute, block, report or close a thread. See {@link Command}. */
public interface ModerationCommands {
  /**
   * Hides a user from another one, or, if {@code off}, shows the user again.
   *
   * @param untilMs when the mute ends, by the cluster's clock since 1970; 0 for never
   */
  record Mute(String name, String muted, boolean off, long untilMs) implements Command {
    /** Begins a mute that has no end, or ends one. */
    public Mute(String name, String muted, boolean off) {
      this(name, muted, off, 0);
    }
  }

  /** Hides two users from each other and ends their follows, or, if {@code off}, ends the block. */
  record Block(String name, String blocked, boolean off) implements Command {
    @Override
    public List<String> users() {
      return List.of(name, blocked);
    }
  }

  /**
   * A text for administrators about a user. It is open until one of them closes it.
   *
   * @param posts the indexes of the reported posts
   * @param copy these posts as they were, see {@link #copyOf}. Otherwise their author could end
   *     each report by removing the posts
   * @param told the administrators who get a notification
   * @param timeMs as in {@link Post}
   */
  record Report(
      String name,
      String about,
      List<Long> posts,
      String text,
      ByteString copy,
      List<String> told,
      long timeMs)
      implements Notifying {
    /** The most posts of one report. */
    public static final int POSTS_MAX = MarkedField.named("Report", "posts").maxCount();

    /** The longest copy. */
    public static final int COPY_BYTES_MAX = MarkedField.named("Report", "copy").maxLength();

    /** The longest text, in characters. */
    public static final int TEXT_CHARS_MAX = MarkedField.named("Report", "text").maxLength();

    /** The most administrators that one command notifies. */
    public static final int TOLD_MAX = MarkedField.named("Report", "told").maxCount();

    public Report {
      posts = List.copyOf(posts);
      told = List.copyOf(told);
    }

    /** Encodes posts as a copy. */
    public static ByteString copyOf(List<Post> posts) {
      return copyOf(posts, List.of());
    }

    /**
     * Encodes posts and messages ({@link TalkMessage#asPost}) as a copy.
     *
     * @param messages the indexes of the messages among them
     */
    public static ByteString copyOf(List<Post> posts, List<Long> messages) {
      return Posts.newBuilder()
          .addAllMessages(messages)
          .addAllPosts(posts.stream().map(EntryCodec::message).toList())
          .build()
          .toByteString();
    }

    /** Returns the copied posts, in the order of their indexes; none once they are overwritten. */
    public List<Post> copied() {
      return decodedCopy().getPostsList().stream().map(EntryCodec::post).toList();
    }

    /** Returns the indexes of those copied posts that are messages. */
    public List<Long> copiedMessages() {
      return decodedCopy().getMessagesList();
    }

    private Posts decodedCopy() {
      try {
        return Posts.parseFrom(copy);
      } catch (InvalidProtocolBufferException overwritten) {
        return Posts.getDefaultInstance();
      }
    }
  }

  /**
   * Closes the {@link Report} at this index, which erases its text and its copy.
   *
   * @param reporter the user to notify; empty before {@link EntryCodec#MODERATION_FORMAT}
   * @param about the reported user; empty likewise
   */
  record CloseReport(long index, String reporter, String about, Result result) implements Command {
    /** What the administrators decided. The names are those in both .proto files. */
    public enum Result {
      RESULT_UNSPECIFIED,
      ACTION_TAKEN,
      NO_ACTION
    }

    /** Creates the command without names and without a result. */
    public CloseReport(long index) {
      this(index, "", "", Result.RESULT_UNSPECIFIED);
    }

    /** Creates the command for the report that was read at an index. */
    public static CloseReport of(Report report, long index, Result result) {
      return new CloseReport(index, report.name(), report.about(), result);
    }
  }

  /** Closes or reopens the thread whose first post has this author and index. */
  record CloseThread(String author, long index, boolean closed) implements Command {}
}
