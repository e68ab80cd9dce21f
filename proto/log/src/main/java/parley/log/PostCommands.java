package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import parley.log.Command.Deletion;
import parley.log.Command.Notifying;
import parley.log.Command.OfPost;
import parley.log.Command.Once;
import parley.log.Command.Written;
import parley.proto.store.Entry.CommandCase;

/** The commands about posts, their files, and the reactions to them. See {@link Command}. */
public interface PostCommands {
  /**
   * A post. {@code seconds} and {@code nanos} are the author's own clock. People see this time, and
   * nothing is ordered by it. A time outside the calendar is replaced by the nearest one inside,
   * because clients could not decode it.
   *
   * @param key lets the post take effect at most once; {@link PostKey#NONE} for a post without one
   * @param timeMs the time at which the primary received the post, in milliseconds of the cluster's
   *     clock since 1970; 0 before that. Only people see it
   * @param more an encoded {@link More}; empty for a post with nothing but its text
   * @param editedMs the time of the {@link EditPost} whose text stands here; 0 for none. No
   *     producer may send it
   * @param parent a copy of {@link More#replyTo} that outlasts the post's deletion; 0 for none, and
   *     before {@link EntryCodec#SAFEGUARD_FORMAT}
   */
  record Post(
      String author,
      String text,
      long seconds,
      int nanos,
      boolean hasTime,
      PostKey key,
      long timeMs,
      ByteString more,
      long editedMs,
      long parent)
      implements Written {
    @Override
    public CommandCase commandCase() {
      return CommandCase.POST;
    }

    /** The years 1 to 9999. google.protobuf.Timestamp and its JSON allow no others. */
    private static final long SECONDS_MIN = -62_135_596_800L;

    private static final long SECONDS_MAX = 253_402_300_799L;
    private static final int NANOS_MAX = 999_999_999;

    public Post {
      seconds = Math.max(SECONDS_MIN, Math.min(seconds, SECONDS_MAX));
      nanos = Math.max(0, Math.min(nanos, NANOS_MAX));
    }

    /** Creates a post that was never edited. */
    public Post(
        String author,
        String text,
        long seconds,
        int nanos,
        boolean hasTime,
        PostKey key,
        long timeMs,
        ByteString more) {
      this(author, text, seconds, nanos, hasTime, key, timeMs, more, 0, 0);
    }

    /** Creates a post without a key that the primary has not received yet. */
    public Post(String author, String text, long seconds, int nanos, boolean hasTime) {
      this(author, text, seconds, nanos, hasTime, PostKey.NONE, 0);
    }

    /** Creates a post that the primary has not received yet. */
    public Post(String author, String text, long seconds, int nanos, boolean hasTime, PostKey key) {
      this(author, text, seconds, nanos, hasTime, key, 0);
    }

    /** Creates a post with nothing but its text. */
    public Post(
        String author,
        String text,
        long seconds,
        int nanos,
        boolean hasTime,
        PostKey key,
        long timeMs) {
      this(author, text, seconds, nanos, hasTime, key, timeMs, ByteString.EMPTY);
    }

    @Override
    public Command at(long newTimeMs) {
      return new Post(
          author, text, seconds, nanos, hasTime, key, newTimeMs, more, editedMs, parent);
    }

    /** Returns the same post with other additions to its text. */
    public Post with(More other) {
      return new Post(
          author, text, seconds, nanos, hasTime, key, timeMs, other.encode(), editedMs, parent);
    }

    /** Returns the same post with the mark of an announcement. */
    public Post asAnnouncement() {
      More before = More.decode(more);
      return with(before.withAnnouncement(true, before.isCorrected()));
    }

    /** Returns the same post with a {@code parent}. */
    public Post withParent(long index) {
      return new Post(author, text, seconds, nanos, hasTime, key, timeMs, more, editedMs, index);
    }

    /** Returns the post as it is after an edit. */
    public Post after(EditPost edit) {
      return new Post(
          author,
          edit.text(),
          seconds,
          nanos,
          hasTime,
          key,
          timeMs,
          edit.more(),
          edit.editedMs(),
          parent);
    }

    /** Returns the author, and then the author of the answered post, if there is one. */
    @Override
    public List<String> users() {
      String answered = More.decode(more).replyToAuthor();
      return answered.isEmpty() ? List.of(author) : List.of(author, answered);
    }

    /** Spares each check of visibility the decoding that {@link #users} needs. */
    @Override
    public String user() {
      return author;
    }
  }

  /**
   * Replaces a deleted post in the log. It has the same effect as the post, but no text. So a
   * replica that copies the log computes the same order and indexes. No producer may send it.
   */
  record RemovedPost(String author, PostKey key, long parent) implements Command {
    /** Replaces a post that has no {@link Post#parent}. */
    public RemovedPost(String author, PostKey key) {
      this(author, key, 0);
    }

    @Override
    public List<String> users() {
      return List.of(author);
    }

    @Override
    public boolean removed() {
      return true;
    }
  }

  /**
   * Deletes a post. The state machine does not know the authors of posts. So the caller must have
   * read the post, and checked that this is its author.
   *
   * @param keepsPictures whether the author wants to show its pictures in another post
   * @param parent the answered post, for a reply that has no {@link Post#parent}; otherwise 0
   */
  record RemovePost(String author, long index, boolean keepsPictures, long parent, long expiredBy)
      implements Deletion {
    /** Deletes a post on a user's demand. */
    public RemovePost(String author, long index, boolean keepsPictures, long parent) {
      this(author, index, keepsPictures, parent, 0);
    }

    /** Deletes a post and its pictures. */
    public RemovePost(String author, long index) {
      this(author, index, false);
    }

    /** Deletes the post that was read at an index. */
    public static RemovePost of(Post post, long index, boolean keepsPictures) {
      long parent = post.parent() == 0 ? More.decode(post.more()).replyTo() : 0;
      return new RemovePost(post.author(), index, keepsPictures, parent);
    }

    /** Deletes a post without naming its parent. */
    public RemovePost(String author, long index, boolean keepsPictures) {
      this(author, index, keepsPictures, 0);
    }
  }

  /**
   * Replaces the text of a post, which keeps its index. The caller must have read the post, and
   * checked that this is its author.
   *
   * @param more as in {@link Post}. It must name the same answered post as before
   * @param removed whether the log has lost this text, too. No producer may send this
   * @param timeMs as in {@link Post}
   * @param readIndex the index as of which the caller has read the post; 0 for an unconditional
   *     edit. The outcome is {@link Outcome#OUT_OF_SEQUENCE} if the post may have been edited after
   *     it
   * @param keptEditedMs present in an amendment: the post's present {@link Post#editedMs}
   */
  record EditPost(
      String author,
      long index,
      String text,
      ByteString more,
      boolean removed,
      long timeMs,
      long readIndex,
      OptionalLong keptEditedMs)
      implements Written, OfPost {
    /** Creates an edit by the post's author. */
    public EditPost(
        String author,
        long index,
        String text,
        ByteString more,
        boolean removed,
        long timeMs,
        long readIndex) {
      this(author, index, text, more, removed, timeMs, readIndex, OptionalLong.empty());
    }

    /** Creates an unconditional edit that the primary has not received yet. */
    public EditPost(String author, long index, String text, More more) {
      this(author, index, text, more, 0);
    }

    /** Creates an edit that the primary has not received yet. */
    public EditPost(String author, long index, String text, More more, long readIndex) {
      this(author, index, text, more.encode(), false, 0, readIndex);
    }

    /**
     * Creates an amendment, by which a host changes only the additions of a post. It needs no right
     * of the author, notifies nobody, and does not mark the post as edited.
     */
    public static EditPost amending(long index, Post post, More more, long readIndex) {
      return amending(index, post, more, readIndex, post.editedMs());
    }

    /** Creates an amendment that marks the post as edited at this cluster time. */
    public static EditPost amending(
        long index, Post post, More more, long readIndex, long editedMs) {
      OptionalLong kept = OptionalLong.of(editedMs);
      return new EditPost(
          post.author(), index, post.text(), more.encode(), false, 0, readIndex, kept);
    }

    @Override
    public boolean isAmendment() {
      return keptEditedMs.isPresent();
    }

    /** Returns the {@link Post#editedMs} of the post after this edit. */
    public long editedMs() {
      return keptEditedMs.orElse(timeMs);
    }

    /** Returns how many bytes the text and its additions take in the log. */
    public int textBytes() {
      return ByteString.copyFromUtf8(text).size() + more.size();
    }

    /** Returns the edit as it is once the log has lost its text. */
    public EditPost withoutText() {
      return new EditPost(
          author, index, "", ByteString.EMPTY, true, timeMs, readIndex, keptEditedMs);
    }
  }

  /**
   * Records an uploaded picture, or keeps one for another two days. At least two hosts have synced
   * its file before. An author can only show pictures that the author has added.
   *
   * @param again the index of the first {@code AddPicture} of this file; 0 if this is the first one
   * @param removed whether the hosts have deleted the file. The log then has no description. No
   *     producer may send this
   * @param timeMs as in {@link Post}
   */
  record AddPicture(String name, Picture picture, long again, boolean removed, long timeMs)
      implements Command {
    /** Creates a command that the primary has not received yet. */
    public AddPicture(String name, Picture picture, long again) {
      this(name, picture, again, false, 0);
    }

    /** Tells whether this command adds the converted files of the clip {@code again}. */
    public boolean isConversion() {
      return again != 0 && picture.upload() == 0 && picture.clip().isPresent();
    }

    /** Tells whether this is the first command that names some of its files. */
    public boolean addsFiles() {
      return again == 0 || isConversion();
    }
  }

  /**
   * Deletes the {@link AddPicture} at this index. The caller has read it, and checked that it
   * belongs to this user. The file is deleted, too, unless a post or profile shows it.
   */
  record RemovePicture(String name, long index) implements Command {}

  /**
   * Begins or ends a user's reaction to a post.
   *
   * @param author that of the post; the caller has read the post
   * @param index that of the post
   * @param ends the index of the {@code React} to end; 0 to begin a reaction
   * @param writer drawn at random: a repeated command with the same writer begins no second
   *     reaction. 0 to end a reaction
   * @param timeMs as in {@link Post}
   */
  record React(
      String name, String author, long index, Kind kind, long ends, long writer, long timeMs)
      implements OfPost, Once {
    /** The kinds of reactions, in the order of their numbers on the wire, from 1. */
    public enum Kind {
      LIKE(PostingKind.MY_LIKES, PostingKind.LIKED),
      BOOST(PostingKind.MY_BOOSTS, PostingKind.BOOSTED),
      BOOKMARK(PostingKind.MY_BOOKMARKS, PostingKind.BOOKMARKED);

      private static final Kind[] ALL = values();

      private final PostingKind mine;
      private final PostingKind byUser;

      Kind(PostingKind mine, PostingKind byUser) {
        this.mine = mine;
        this.byUser = byUser;
      }

      /** Returns the list of one user's reactions to one post, see {@link PostingKind#mine}. */
      public PostingKind mine() {
        return mine;
      }

      /** Returns the list of all reactions of a user. */
      public PostingKind byUser() {
        return byUser;
      }

      /**
       * Returns the number of this kind in {@code parley/store/log.proto} and {@code parley.v1}.
       */
      public int number() {
        return ordinal() + 1;
      }

      /** Finds the kind with a number. Empty for 0, and for kinds of later releases. */
      public static Optional<Kind> of(int number) {
        return number < 1 || number > ALL.length ? Optional.empty() : Optional.of(ALL[number - 1]);
      }
    }

    /** Returns the key by which a repeated command is known. */
    @Override
    public PostKey key() {
      return new PostKey(writer, 1);
    }

    @Override
    public boolean takesKey() {
      return !isEnd();
    }

    /** Tells whether the command ends a reaction. */
    public boolean isEnd() {
      return ends != 0;
    }

    @Override
    public Command at(long newTimeMs) {
      return new React(name, author, index, kind, ends, writer, newTimeMs);
    }

    @Override
    public List<String> users() {
      return List.of(name, author);
    }

    @Override
    public boolean isBoost() {
      return kind == Kind.BOOST && !isEnd();
    }
  }

  /**
   * Casts a user's only vote in a poll. A second one gets {@link Outcome#ALREADY_POSTED}, and a
   * late one {@link Outcome#POLL_ENDED}.
   *
   * @param author that of the post; the caller has read the post
   * @param index that of the post
   * @param choices the caller has checked them with {@link Poll#allows}
   * @param endsMs a copy of {@link Poll#endsMs}
   * @param checkedIndex the caller has found no vote of this user up to this index. After {@link
   *     Outcome#OUT_OF_SEQUENCE}, it must check again
   * @param timeMs as in {@link Post}, but the outcome depends on it
   */
  record Vote(
      String name,
      String author,
      long index,
      List<Integer> choices,
      long endsMs,
      long checkedIndex,
      long timeMs)
      implements OfPost, Once {
    public Vote {
      choices = List.copyOf(choices);
    }

    /** Returns the key that all votes in this poll have among their user's reactions. */
    @Override
    public PostKey key() {
      return new PostKey(Long.MIN_VALUE | index, 1);
    }
  }

  /** Notifies a batch of users that a poll has ended. {@code log.proto} describes the fields. */
  record EndPoll(
      String author, long index, long afterIndex, long throughIndex, List<String> told, long timeMs)
      implements OfPost, Once, Notifying {
    /** The most users that one command notifies. */
    public static final int TOLD_MAX = MarkedField.named("EndPoll", "told").maxCount();

    public EndPoll {
      told = List.copyOf(told);
    }

    /** Returns the key that this batch has among the author's reactions. */
    @Override
    public PostKey key() {
      return new PostKey(Hash64.mix(Hash64.mix(index) ^ afterIndex), 1);
    }
  }

  /**
   * Identifies a post among all posts of its author, so that a client may send it again through
   * another frontend.
   *
   * @param writer drawn by the client at random; 0 for none
   * @param sequence numbers the writer's posts without gaps from 1
   */
  record PostKey(long writer, long sequence, long scheduled) {
    /** The key of a post that is sent only once. */
    public static final PostKey NONE = new PostKey(0, 0);

    /** Creates the key of a post that was not scheduled. */
    public PostKey(long writer, long sequence) {
      this(writer, sequence, 0);
    }

    /** Returns the key of the post that consumes a {@link RecordKind#SCHEDULED_POST}. */
    public static PostKey ofScheduled(long recordKey, long recordIndex) {
      return new PostKey(recordKey, 0, recordIndex);
    }
  }
}
