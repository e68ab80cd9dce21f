package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.proto.store.Entry.CommandCase;
import parley.proto.store.Mark;
import parley.proto.store.Posts;

/**
 * A request to change the timeline. Each record has a message of the same name in {@code
 * log.proto}. Its encoding and its properties follow from that message and its options. Posts,
 * reactions and follows override the reflective defaults for speed.
 */
public sealed interface Command {

  /**
   * Finds an answer for each kind of command. So a new kind compiles only once every such place
   * knows it.
   */
  interface Cases<R> {
    R of(Register register);

    R of(RaiseFormat raise);

    R of(CreateUser create);

    R of(Follow follow);

    R of(Unfollow unfollow);

    R of(SetLocked set);

    R of(RequestFollow request);

    R of(AnswerFollow answer);

    R of(Post post);

    R of(RemovedPost post);

    R of(RemovePost remove);

    R of(RemoveUser remove);

    R of(SetProfile set);

    R of(SetPassword set);

    R of(AddToken add);

    R of(RenewToken renew);

    R of(RemoveToken remove);

    R of(SetSecondFactors set);

    R of(UseSecondFactors use);

    R of(RemoveSecondFactors remove);

    R of(SetChallengeKey set);

    R of(MarkRead read);

    R of(React react);

    R of(Mute mute);

    R of(AddPicture add);

    R of(RemovePicture remove);

    R of(Block block);

    R of(SetCommunity set);

    R of(SetStanding set);

    R of(AddLinks add);

    R of(RemoveLinks remove);

    R of(Report report);

    R of(CloseReport close);

    R of(EditPost edit);

    R of(TalkMessage message);

    R of(RemoveMessage remove);

    R of(LeaveTalk leave);

    R of(SetPush set);

    R of(MarkPushed mark);

    R of(SetPushKey set);

    R of(SetJoinReason set);

    R of(UseLink use);

    R of(Put put);

    R of(Drop drop);

    R of(CreateGroup create);

    R of(SetGroup set);

    R of(SetMembership set);

    R of(Vote vote);

    R of(EndPoll end);

    R of(Answer answer);

    R of(SheetStep step);

    R of(SetStaff set);

    R of(SetRetention set);

    R of(SetRetentionClock set);

    R of(MarkExpired mark);

    R of(SetDeletion set);

    R of(CloseThread close);

    R of(SetAsset set);

    R of(NoteRestore note);

    R of(SignOutEverybody step);
  }

  /** Returns the answer for this kind of command. */
  <R> R passTo(Cases<R> cases);

  /** Returns the users in the command, in the order of its components. */
  default List<String> users() {
    return CommandType.of(this).users(this);
  }

  /** Returns whether the option {@code sent_by} in {@code log.proto} names this sender. */
  default boolean allows(Mark.Sender sender) {
    return CommandType.of(this).senders.contains(sender);
  }

  /** Returns the command's case in {@code log.proto}, for switches that must cover all commands. */
  default CommandCase commandCase() {
    return CommandType.of(this).commandCase;
  }

  /**
   * Returns the first user: the one who acts, or for whom an administrator acts. Empty if the
   * command has no user.
   */
  default String user() {
    List<String> users = users();
    return users.isEmpty() ? "" : users.get(0);
  }

  /**
   * Returns the same command with the time at which the primary received it, see {@link Post}.
   * Commands without a time return themselves.
   */
  default Command at(long timeMs) {
    return CommandType.of(this).withTime(this, timeMs);
  }

  /**
   * Returns the time at which the primary received the command, in milliseconds of the cluster's
   * clock since 1970; 0 if it has none.
   */
  default long timeMs() {
    return 0;
  }

  /** Returns whether the command tells that its user is in a talk, which is a secret. */
  default boolean revealsTalk() {
    return this instanceof InTalk || this instanceof MarkRead read && read.talk() != 0;
  }

  /**
   * Returns the first log format with this kind of command. Some of its fields may need a later
   * one.
   */
  default int sinceFormat() {
    return CommandType.of(this).sinceFormat;
  }

  /** Returns the component whose field has the option {@code sql_other}. */
  default Optional<Object> sqlOther() {
    return CommandType.of(this).sqlOther(this);
  }

  /** Returns whether the command is marked as erased. No producer may send such a one. */
  default boolean removed() {
    return false;
  }

  /** See {@link EditPost#amending}. */
  default boolean isAmendment() {
    return false;
  }

  /** Returns whether the command begins a boost. */
  default boolean isBoost() {
    return false;
  }

  /** A command with a member's text. */
  sealed interface Written extends Command {
    String text();

    /** Returns an encoded {@link More}. */
    ByteString more();
  }

  /** A command about an earlier post, which a lookup can return with it. */
  sealed interface OfPost extends Command {
    String author();

    long index();
  }

  /** A command that takes effect once, because its key joins those of its user's reactions. */
  sealed interface Once extends Command {
    PostKey key();

    default boolean takesKey() {
      return true;
    }
  }

  /** A command that lists the users whom it notifies. */
  sealed interface Notifying extends Command {
    List<String> told();
  }

  /** The entry's producer is new, and fences {@code replaces} on its host (R11). */
  record Register(int host, long replaces) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * The log may use this format ({@link EntryCodec#FORMAT}) from the next slot on, because all
   * hosts know it. The primary writes this command itself, without a producer.
   */
  record RaiseFormat(int format) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** A command that may use up one place of a link for new members. */
  sealed interface Joining extends Notifying {
    /** Returns the digest of the link; empty for none. */
    ByteString link();
  }

  /**
   * Creates a user.
   *
   * @param password as in {@link SetPassword}
   * @param link the digest of the link that lets the user in; empty for none
   * @param told as in {@link Report}, if an administrator must approve the user
   * @param timeMs as in {@link Post}
   */
  record CreateUser(
      String name,
      Profile profile,
      String password,
      ByteString link,
      List<String> told,
      Identity identity,
      long timeMs)
      implements Joining {
    public CreateUser {
      told = List.copyOf(told);
    }

    /** Creates a user who does not use single sign-on. */
    public CreateUser(
        String name,
        Profile profile,
        String password,
        ByteString link,
        List<String> told,
        long timeMs) {
      this(name, profile, password, link, told, Identity.NONE, timeMs);
    }

    /**
     * Creates a member who uses single sign-on, and needs neither a link nor an approval. {@link
     * Outcome#IDENTITY_TAKEN} takes precedence over the outcomes for the name.
     */
    public static CreateUser linked(String name, Profile profile, Identity identity) {
      return new CreateUser(
          name, profile, Identity.LOCKED_PASSWORD, ByteString.EMPTY, List.of(), identity, 0);
    }

    /** Creates a user who has no link, and of whom nobody is told. */
    public CreateUser(String name, Profile profile, String password, long timeMs) {
      this(name, profile, password, ByteString.EMPTY, List.of(), timeMs);
    }

    /** Creates the command with only what an account keeps of it. */
    public CreateUser(String name, Profile profile, String password, Identity identity) {
      this(name, profile, password, ByteString.EMPTY, List.of(), identity, 0);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Creates a user without a profile and without a password. */
    public CreateUser(String name) {
      this(name, Profile.EMPTY, "", 0);
    }
  }

  /** Stores why a waiting user wants to join. It is erased when the user no longer waits. */
  record SetJoinReason(String name, String text) implements Command {
    /** The longest text, in characters. */
    public static final int TEXT_CHARS_MAX = MarkedField.named("SetJoinReason", "text").maxLength();

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Makes a waiting user a member.
   *
   * @param timeMs as in {@link Post}
   */
  record UseLink(String name, ByteString link, List<String> told, long timeMs) implements Joining {
    public UseLink {
      told = List.copyOf(told);
    }

    /** Uses a link, and notifies nobody. */
    public UseLink(String name, ByteString link, long timeMs) {
      this(name, link, List.of(), timeMs);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Lets {@code follower} follow {@code followee} from this entry's index on.
   *
   * @param timeMs as in {@link Post}; also 0 for follows from before format 2 of the log
   */
  record Follow(String follower, String followee, long timeMs) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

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

  /** Decides whether new followers of a user need approval. */
  record SetLocked(String name, boolean locked) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Asks to follow a locked account. */
  record RequestFollow(String follower, String followee, long timeMs) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Approves or rejects a pending request to follow {@code name}. */
  record AnswerFollow(String name, String follower, boolean approved) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Ends a follow from this entry's index on, or withdraws a pending request. */
  record Unfollow(String follower, String followee) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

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
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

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

    /** Returns at most how much memory the text and its additions take. */
    public int contentBytes() {
      return Character.BYTES * text.length() + more.size();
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
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

  /** A command that deletes one post or message. */
  sealed interface Deletion extends Command {
    long index();

    /** Returns the index of the {@link SetRetention} that demands it; 0 if a user does. */
    long expiredBy();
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
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Deletes a post on a user's demand. */
    public RemovePost(String author, long index, boolean keepsPictures, long parent) {
      this(author, index, keepsPictures, parent, 0);
    }

    /** Deletes a post and its pictures. */
    public RemovePost(String author, long index) {
      this(author, index, false);
    }

    /** Deletes the post that was read at an index, in a log of this format. */
    public static RemovePost of(Post post, long index, boolean keepsPictures, int format) {
      boolean namesParent = format >= EntryCodec.SAFEGUARD_FORMAT && post.parent() == 0;
      long parent = namesParent ? More.decode(post.more()).replyTo() : 0;
      return new RemovePost(post.author(), index, keepsPictures, parent);
    }

    /** Deletes a post without naming its parent. */
    public RemovePost(String author, long index, boolean keepsPictures) {
      this(author, index, keepsPictures, 0);
    }
  }

  /**
   * Deletes a user with all posts, follows and followers. The name stays taken, so that nobody can
   * pose as its former owner. From {@link EntryCodec#SAFEGUARD_FORMAT} on, the name of a user who
   * still waits is free again.
   */
  record RemoveUser(String name) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Replaces a user's profile.
   *
   * @param replaces the index of the profile that the sender has read, 0 for an empty one, or
   *     {@link #ANY}. If it has changed since, the outcome is {@link Outcome#OUT_OF_SEQUENCE}
   */
  record SetProfile(String name, Profile profile, long replaces) implements Command {
    /** As {@link #replaces}: the write is unconditional. */
    public static final long ANY = -1;

    /** Creates an unconditional command. */
    public SetProfile(String name, Profile profile) {
      this(name, profile, ANY);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Replaces a user's password, and ends all tokens.
   *
   * @param password a bcrypt hash; empty for none: then anyone can post as this user
   * @param link the digest of a link for this user, in place of any other proof; empty for none
   * @param byOperator lets the command unlink an account; false before {@link
   *     EntryCodec#SIGN_ON_FORMAT}
   * @param timeMs as in {@link Post}; 0 without a link
   * @param checkedIndex as of which the old password was verified; 0 for none, and before {@link
   *     EntryCodec#STRICT_FORMAT}
   */
  record SetPassword(
      String name,
      String password,
      ByteString link,
      Identity identity,
      boolean byOperator,
      long timeMs,
      long checkedIndex)
      implements Command {
    /** Creates a command that does not depend on the old password. */
    public SetPassword(
        String name,
        String password,
        ByteString link,
        Identity identity,
        boolean byOperator,
        long timeMs) {
      this(name, password, link, identity, byOperator, timeMs, 0);
    }

    /** Creates the command of a user who knows the old password or has a link. */
    public SetPassword(String name, String password, ByteString link, long timeMs) {
      this(name, password, link, Identity.NONE, false, timeMs);
    }

    /**
     * Replaces a user's password with single sign-on. A waiting user becomes a member. The outcome
     * may be {@link Outcome#IDENTITY_TAKEN} or {@link Outcome#ALREADY_LINKED}.
     */
    public static SetPassword linking(String name, Identity identity) {
      return new SetPassword(name, Identity.LOCKED_PASSWORD, ByteString.EMPTY, identity, false, 0);
    }

    /** Creates the command without a link. */
    public SetPassword(String name, String password) {
      this(name, password, ByteString.EMPTY, 0);
    }

    /** Tells whether a link stands in for any other proof. */
    public boolean hasLink() {
      return !link.isEmpty();
    }

    @Override
    public Command at(long newTimeMs) {
      return hasLink()
          ? new SetPassword(name, password, link, identity, byOperator, newTimeMs, checkedIndex)
          : this;
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Signs a user in. A client with the token may act as the user. */
  record AddToken(String name, Token token) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    @Override
    public Command at(long newTimeMs) {
      return new AddToken(
          name,
          new Token(
              token.digest(),
              token.device(),
              newTimeMs,
              token.expiresMs(),
              token.session(),
              token.secondFactor(),
              token.rights()));
    }

    @Override
    public long timeMs() {
      return token.createdMs();
    }
  }

  /**
   * Extends a token that is in use.
   *
   * @param token the index of its {@link AddToken}
   * @param expiresMs in cluster time
   */
  record RenewToken(String name, long token, long expiresMs, long timeMs) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Signs a user out.
   *
   * @param digest that of the token; empty for all tokens of the user
   */
  record RemoveToken(String name, ByteString digest) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Tells whether all tokens of the user end. */
    public boolean isForAll() {
      return digest.isEmpty();
    }

    /** Tells whether the user's token with this digest ends. */
    public boolean includes(TokenDigest token) {
      return isForAll() || digest.equals(token.sha256());
    }
  }

  /**
   * Replaces all second factors of a user. The state machine reads neither the factors nor the
   * secret.
   *
   * @param factors an encoded {@code StoredFactors}
   * @param codeSecret the key of the one-time codes; empty for none, and zeros after a restore
   * @param operatorOnly whether no administrator can remove the factors
   * @param replaces the index of the last change or use of the factors; 0 without any
   * @param usage an encoded {@code FactorUsage}
   */
  record SetSecondFactors(
      String name,
      ByteString factors,
      ByteString codeSecret,
      boolean operatorOnly,
      long replaces,
      ByteString usage)
      implements Command {
    /** Returns the size of the factors and the secret. */
    public int bytes() {
      return factors.size() + codeSecret.size();
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Records the use of a second factor, or a wrong code. See {@link SetSecondFactors}. */
  record UseSecondFactors(String name, ByteString usage, long replaces) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Ends all second factors of a user.
   *
   * @param replaces as in {@link SetSecondFactors}; 0 for any
   */
  record RemoveSecondFactors(String name, long replaces) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Replaces the key that encrypts passkey challenges and sign-in tickets.
   *
   * @param key zeros after a restore
   * @param replaces the index of the key in force; 0 for none
   */
  record SetChallengeKey(ByteString key, long replaces) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Stores how far a user has read. An index only grows, and 0 leaves it as it is.
   *
   * @param index in the home timeline
   * @param notificationsIndex in the notifications
   * @param clearedIndex hides the notifications up to this index
   * @param talk a talk of the user; 0 for none
   * @param talkIndex in that talk
   * @param announcement the index of an announcement that the user dismisses; 0 for none
   */
  record MarkRead(
      String name,
      long index,
      long notificationsIndex,
      long clearedIndex,
      long talk,
      long talkIndex,
      long announcement)
      implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Stores how far a user has read, and dismisses no announcement. */
    public MarkRead(
        String name,
        long index,
        long notificationsIndex,
        long clearedIndex,
        long talk,
        long talkIndex) {
      this(name, index, notificationsIndex, clearedIndex, talk, talkIndex, 0);
    }

    /** Stores how far a user has read, but in no talk. */
    public MarkRead(String name, long index, long notificationsIndex, long clearedIndex) {
      this(name, index, notificationsIndex, clearedIndex, 0, 0);
    }

    /** Stores how far a user has read the home timeline. */
    public MarkRead(String name, long index) {
      this(name, index, 0, 0);
    }
  }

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
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Returns the key that this batch has among the author's reactions. */
    @Override
    public PostKey key() {
      return new PostKey(Hash64.mix(Hash64.mix(index) ^ afterIndex), 1);
    }
  }

  /** Sets a user's answer on a sign-up sheet. {@code log.proto} describes the fields. */
  record Answer(
      String name,
      String author,
      long index,
      List<Integer> choices,
      List<Integer> places,
      long endsMs,
      int revision,
      long replaces,
      long readIndex,
      long timeMs)
      implements OfPost {
    /** The most answers on one sheet. Outcomes depend on it. */
    public static final int PER_SHEET_MAX = 10_000;

    /** The most answers of one user on sheets that are not released. Outcomes depend on it. */
    public static final int PER_USER_MAX = 1_000;

    public Answer {
      choices = List.copyOf(choices);
      places = List.copyOf(places);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** One step of the hosts' work on a sign-up sheet. {@code log.proto} describes the fields. */
  record SheetStep(
      String author,
      long index,
      SheetStep.Kind kind,
      long replaces,
      long round,
      long next,
      List<String> told,
      List<Integer> totals,
      int voters,
      String by,
      long timeMs)
      implements OfPost, Notifying {
    /** The most users that one command notifies. */
    public static final int TOLD_MAX = MarkedField.named("SheetStep", "told").maxCount();

    /** The names and the order are those of {@code log.proto}. */
    public enum Kind {
      REMIND,
      CHANGED,
      DELETED,
      CLOSE,
      RELEASE,
      CANCELLED,
      REMOVED,
      FREED,
      LIST
    }

    public SheetStep {
      told = List.copyOf(told);
      totals = List.copyOf(totals);
    }

    /** Creates a step that names no manager. */
    public SheetStep(
        String author,
        long index,
        SheetStep.Kind kind,
        long replaces,
        long round,
        long next,
        List<String> told,
        List<Integer> totals,
        int voters,
        long timeMs) {
      this(author, index, kind, replaces, round, next, told, totals, voters, "", timeMs);
    }

    /** Creates a step that notifies nobody. */
    public SheetStep(String author, long index, SheetStep.Kind kind, long replaces, long round) {
      this(author, index, kind, replaces, round, 0, List.of(), List.of(), 0, 0);
    }

    /** Returns the same step with a batch of users, after which its round continues. */
    public SheetStep telling(List<String> users, long continueAt) {
      return new SheetStep(
          author, index, kind, replaces, round, continueAt, users, totals, voters, by, timeMs);
    }

    /** Returns the same step for the action of an organizer. */
    public SheetStep causedBy(String organizer) {
      return new SheetStep(
          author,
          index,
          kind,
          replaces,
          round,
          next,
          told,
          totals,
          voters,
          organizer.equals(author) ? "" : organizer,
          timeMs);
    }

    /** Returns whose action the step reports. */
    public String organizer() {
      return by.isEmpty() ? author : by;
    }

    @Override
    public int sinceFormat() {
      return kind.compareTo(SheetStep.Kind.RELEASE) > 0 || !by.isEmpty()
          ? EntryCodec.ORGANIZER_FORMAT
          : OfPost.super.sinceFormat();
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Hides a user from another one, or, if {@code off}, shows the user again.
   *
   * @param untilMs when the mute ends, by the cluster's clock since 1970; 0 for never
   */
  record Mute(String name, String muted, boolean off, long untilMs) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Begins a mute that has no end, or ends one. */
    public Mute(String name, String muted, boolean off) {
      this(name, muted, off, 0);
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
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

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
  record RemovePicture(String name, long index) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Hides two users from each other and ends their follows, or, if {@code off}, ends the block. */
  record Block(String name, String blocked, boolean off) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    @Override
    public List<String> users() {
      return List.of(name, blocked);
    }

    @Override
    public int sinceFormat() {
      return EntryCodec.COMMUNITY_FORMAT;
    }
  }

  /**
   * Replaces all settings of the community.
   *
   * @param replaces the index of the settings that the sender has changed; 0 for the first ones.
   *     The outcome is {@link Outcome#OUT_OF_SEQUENCE} if there are newer ones
   */
  record SetCommunity(CommunitySettings settings, long replaces) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Approves, suspends or promotes a user, or takes that back. Nobody can be made to wait.
   *
   * @param membershipEnded whether a suspended user has left, and may download their own writing
   */
  record SetStanding(String name, Standing standing, boolean membershipEnded) implements Command {
    /** Creates a command that ends no membership. */
    public SetStanding(String name, Standing standing) {
      this(name, standing, false);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Closes or reopens the thread whose first post has this author and index. */
  record CloseThread(String author, long index, boolean closed) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Replaces the {@link Asset} with this ordinal. Empty content removes it. */
  record SetAsset(int kind, ByteString content) implements Command {
    /** Returns the length of the content, which erasure keeps. */
    public int bytes() {
      return content.size();
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Records that the cluster was restored from the backup with this id.
   *
   * @param momentMs the moment that was restored; 0 if unknown
   */
  record NoteRestore(long backup, long momentMs) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Begins to sign everybody out after a restore, or stores the progress.
   *
   * @param replaces the index of the {@link NoteRestore}, or of the previous step
   * @param nextUser all users with lower ids have been signed out
   */
  record SignOutEverybody(long replaces, int nextUser, boolean finished) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Makes a member staff, or takes that back. */
  record SetStaff(String name, boolean staff) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Adds an invitation: links that are made together.
   *
   * @param digests one SHA-256 for each link. Only the invited person has the link itself
   * @param forUser the user who gets a new password by the only link; empty for new members
   * @param people how many people each link lets in; 0 for any number
   * @param untilMs when the links end, by the cluster's clock since 1970; 0 for never
   * @param cluster the identity of the cluster, which is part of each digest
   * @param groups the exact names of the groups that the links also admit to
   * @param labels none, or one for each link. Erasing them keeps their number
   */
  record AddLinks(
      List<ByteString> digests,
      String forUser,
      int people,
      long untilMs,
      long cluster,
      List<String> groups,
      List<String> labels)
      implements Command {
    /** The most links of one command. */
    public static final int LINKS_MAX = MarkedField.named("AddLinks", "digests").maxCount();

    /** The most groups of one command. */
    public static final int GROUPS_MAX = MarkedField.named("AddLinks", "groups").maxCount();

    /** The most characters of a label. */
    public static final int LABEL_CHARS_MAX = MarkedField.named("AddLinks", "labels").maxLength();

    public AddLinks {
      digests = List.copyOf(digests);
      groups = List.copyOf(groups);
      labels = List.copyOf(labels);
    }

    /** Adds an invitation without labels. */
    public AddLinks(
        List<ByteString> digests,
        String forUser,
        int people,
        long untilMs,
        long cluster,
        List<String> groups) {
      this(digests, forUser, people, untilMs, cluster, groups, List.of());
    }

    /** Adds an invitation without groups. */
    public AddLinks(
        List<ByteString> digests, String forUser, int people, long untilMs, long cluster) {
      this(digests, forUser, people, untilMs, cluster, List.of());
    }

    /** Returns the label of a link by its number, from 1; empty if it has none, or it is erased. */
    public String label(int number) {
      return labels.isEmpty() ? "" : labels.get(number - 1).replace("\0", "");
    }

    /** Returns the digests as the state keeps them. */
    public List<LinkDigest> links() {
      return digests.stream().map(LinkDigest::new).toList();
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Removes the {@link AddLinks} at this index, or withdraws one of its links.
   *
   * @param link the number of that link, from 1; 0 for the whole invitation
   * @param evenIfFinished whether to remove an invitation whose links are all used up or withdrawn
   */
  record RemoveLinks(long index, int link, boolean evenIfFinished) implements Command {
    /** Withdraws all links. */
    public RemoveLinks(long index) {
      this(index, 0, false);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    /** Creates the command with as much as this log format can record. */
    public static CloseReport of(Report report, long index, Result result, int format) {
      return format < EntryCodec.MODERATION_FORMAT
          ? new CloseReport(index)
          : new CloseReport(index, report.name(), report.about(), result);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Gives a token its push subscription, in place of the one that it had.
   *
   * @param token the token's digest
   * @param subscription an encoded {@code PushSubscription}; empty to end it
   * @param accessToken the token itself; empty if the phone does not need it, and zeros after a
   *     restore
   * @param replaces the index of the only subscription that this command may replace; 0 for any
   * @param timeMs as in {@link Post}
   */
  record SetPush(
      String name,
      ByteString token,
      ByteString subscription,
      String accessToken,
      long replaces,
      long timeMs)
      implements Command {
    /** The longest endpoint, in characters. */
    public static final int ENDPOINT_CHARS_MAX = 1_000;

    /** The longest encoded subscription. */
    public static final int BYTES_MAX = MarkedField.named("SetPush", "subscription").maxLength();

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Returns the command that ends a subscription. */
    public static SetPush end(String name, ByteString token, long replaces) {
      return new SetPush(name, token, ByteString.EMPTY, "", replaces, 0);
    }

    /** Returns the token's digest as the state keeps it. */
    public TokenDigest tokenId() {
      return new TokenDigest(token);
    }

    /** Returns the length of the subscription and the access token together. */
    public int bytes() {
      return subscription.size() + accessToken.length();
    }

    /** Tells whether the command ends a subscription. */
    public boolean isEnd() {
      return subscription.isEmpty();
    }
  }

  /**
   * Replaces the retention rule of the entry's group, or of the community. See {@link
   * RetentionPolicy}.
   *
   * @param days 0 ends the rule
   * @param interimDays applies until a day after {@code tick}; 0 for no deletion
   * @param tick the clock's present tick; 0 without a clock
   * @param replaces the index of the rule in force; 0 for none
   */
  record SetRetention(int days, int interimDays, long tick, long replaces) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Starts, advances, suspends or resumes the clock of the {@link RetentionPolicy}.
   *
   * @param cluster the cluster's identity, which a restore changes
   * @param jumped whether retention is suspended because the cluster's time has jumped
   * @param restored whether it is suspended because the cluster was restored
   * @param replaces the index of the last such command; 0 for none
   * @param timeMs as in {@link Post}
   */
  record SetRetentionClock(
      long tick, long cluster, boolean jumped, boolean restored, long replaces, long timeMs)
      implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    public boolean isSuspended() {
      return jumped || restored;
    }
  }

  /**
   * Retention has examined the log up to an index.
   *
   * @param rule the index of a {@link SetRetention}, or {@link #UNPINNED}
   */
  record MarkExpired(long rule, long throughIndex) implements Command {
    /** Stands for the ends of pins, whose posts a rule may have passed over. */
    public static final long UNPINNED = 0;

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Takes one step in the {@link PendingDeletion} of a user, or of the entry's group.
   *
   * @param name empty for a group
   * @param tick the retention clock's tick at which the wait begins
   * @param byAdministrator whether an administrator or a host begins it
   */
  record SetDeletion(String name, Step step, long tick, boolean byAdministrator)
      implements Command {
    /** In the order of the numbers in {@code log.proto}. */
    public enum Step {
      WAIT,
      UNDO,
      ERASE
    }

    /** Creates a step that ends the wait. */
    public SetDeletion(String name, Step step) {
      this(name, step, 0, false);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** Phones have got all news up to this index. The mark only grows. */
  record MarkPushed(long index) implements Command {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Sets the key of P-256 by which push services know the cluster, and erases the one before.
   *
   * @param privateKey as PKCS #8
   * @param publicKey an uncompressed point
   * @param replaces the public key in force, or the command has no effect
   */
  record SetPushKey(ByteString privateKey, ByteString publicKey, ByteString replaces)
      implements Command {
    /** Sets the first key. */
    public SetPushKey(ByteString privateKey, ByteString publicKey) {
      this(privateKey, publicKey, ByteString.EMPTY);
    }

    /** Tells whether this replaces no key. */
    public boolean isFirst() {
      return replaces.isEmpty();
    }

    /** Tells whether this replaces that key. */
    public boolean succeeds(SetPushKey other) {
      return replaces.equals(other.publicKey);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /**
   * Changes the record with an owner, a kind and a key. {@link RecordKind} creates these commands.
   */
  sealed interface RecordWrite extends Command {
    /** As {@link #replaces}: the record must not exist. */
    long NEW = 0;

    /** As {@link #replaces}: the write is unconditional. */
    long ANY = -1;

    /** Returns the acting user, who owns the record unless the entry has a group. */
    String owner();

    /** Returns the name of the record's owner, given the group of the entry. */
    default String ownerIn(GroupRef group) {
      return group.isNone() ? owner() : group.name();
    }

    /** Returns the number of a {@link RecordKind}, which may be one of a later release. */
    int kind();

    long key();

    @Override
    default int sinceFormat() {
      return RecordKind.of(kind()).map(RecordKind::format).orElseGet(Command.super::sinceFormat);
    }

    /**
     * Returns the index of the record that the sender has read, or {@link #NEW}, or {@link #ANY}.
     * If the record has changed since, the outcome is {@link Outcome#OUT_OF_SEQUENCE}: read it
     * again and retry.
     */
    long replaces();
  }

  /** Stores a record. */
  record Put(
      String owner,
      int kind,
      long key,
      ByteString value,
      ByteString secretValue,
      int limit,
      long replaces)
      implements RecordWrite {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }

    /** Returns the length of the value, which erasing does not change. */
    public int bytes() {
      return value.size() + secretValue.size();
    }

    /** Returns the value, secret or not; empty if it was erased. */
    public ByteString content() {
      return EntryCodec.unlessErased(value.concat(secretValue));
    }
  }

  /**
   * Deletes a record.
   *
   * @param keepsPictures for a scheduled post: as in {@link RemovePost}
   */
  record Drop(String owner, int kind, long key, long replaces, boolean keepsPictures)
      implements RecordWrite {
    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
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

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** A user's profile, in any script. Each part may be empty. */
  record Profile(String displayName, String about, Picture picture, ProfileDetails details) {
    /** The profile of a user who has entered nothing. */
    public static final Profile EMPTY = new Profile("", "");

    /** Creates a profile without a picture. */
    public Profile(String displayName, String about) {
      this(displayName, about, Picture.NONE);
    }

    /** Creates a profile without a header or fields. */
    public Profile(String displayName, String about, Picture picture) {
      this(displayName, about, picture, ProfileDetails.NONE);
    }

    List<Picture> pictures() {
      return Stream.of(picture, details.header()).filter(shown -> !shown.isNone()).toList();
    }

    /** Returns whether the file with this SHA-256 is the picture or the header. */
    public boolean shows(ByteString file) {
      return pictures().stream().anyMatch(shown -> shown.file().equals(file));
    }

    /** Returns the same profile without any use of this file. */
    public Profile without(ByteString file) {
      return new Profile(
          displayName,
          about,
          picture.file().equals(file) ? Picture.NONE : picture,
          details.header().file().equals(file)
              ? new ProfileDetails(Picture.NONE, details.fields())
              : details);
    }
  }

  /**
   * The stored part of a token.
   *
   * @param digest the SHA-256 of the token. Only the user has the token itself
   * @param device the user's name for the device that has the token
   * @param createdMs as {@link Post#timeMs}
   * @param expiresMs by the same clock
   * @param session see {@link Identity#session}; empty unless a logout at the provider ends the
   *     token
   */
  record Token(
      ByteString digest,
      String device,
      long createdMs,
      long expiresMs,
      ByteString session,
      boolean secondFactor,
      TokenRights rights) {
    /** A placeholder that no client's token matches. */
    public static final Token NONE = new Token(ByteString.EMPTY, "", 0, 0);

    /** Creates a token for the whole account. */
    public Token(
        ByteString digest,
        String device,
        long createdMs,
        long expiresMs,
        ByteString session,
        boolean secondFactor) {
      this(digest, device, createdMs, expiresMs, session, secondFactor, TokenRights.WHOLE);
    }

    /** Creates the token of a sign-in without a second factor. */
    public Token(
        ByteString digest, String device, long createdMs, long expiresMs, ByteString session) {
      this(digest, device, createdMs, expiresMs, session, false);
    }

    /** Creates a token without a session. */
    public Token(ByteString digest, String device, long createdMs, long expiresMs) {
      this(digest, device, createdMs, expiresMs, ByteString.EMPTY);
    }

    /** Outcomes depend on this number, so it is a part of the log's format. */
    private static final long OFFICIAL_AGE_MS_MAX = TimeUnit.DAYS.toMillis(365);

    /** Returns when the token ends at the latest if its user is staff or an administrator. */
    public long officialEndMs() {
      return createdMs + OFFICIAL_AGE_MS_MAX;
    }

    /** Returns the same token with another end. */
    public Token until(long newExpiresMs) {
      return new Token(digest, device, createdMs, newExpiresMs, session, secondFactor, rights);
    }

    /** Returns whether a logout at the sign-on provider ends the token. */
    public boolean hasSession() {
      return !session.isEmpty();
    }

    /** Returns the digest as the state keeps it. */
    public TokenDigest id() {
      return new TokenDigest(digest);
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
