package parley.frontend.delivery;

import com.google.common.base.Utf8;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.RecordKind;
import parley.log.Scope;
import parley.log.Standing;
import parley.log.TimelineSettings;
import parley.log.TokenDigest;

/**
 * The effect at one index of the timeline, as delivery needs it. Users appear by id, which is the
 * same on all hosts.
 */
public sealed interface TimelineEvent {
  /** Stands for no user. */
  int NOBODY = -1;

  /** A subject: each subscription must look at the event. */
  int EVERYBODY = Integer.MIN_VALUE;

  /**
   * Returns whom the event concerns: the followers of the user, or the members of the group, with
   * this id; {@link #EVERYBODY}; {@link #NOBODY}; or one user (see {@link #alone}).
   */
  default int subject() {
    return NOBODY;
  }

  /** Returns the cluster's time of a post, boost or message, in milliseconds since 1970; else 0. */
  default long timeMs() {
    return 0;
  }

  /** Returns the subject of an event that concerns only this user. */
  static int alone(int user) {
    return -2 - user;
  }

  /** An event that clients receive if {@link parley.log.ReadRule} allows it. They get no others. */
  sealed interface Content extends TimelineEvent {
    Scope scope();

    /** Returns the user who has written what the event shows or changes. */
    int author();

    default boolean isPublic() {
      return scope().kind() == Scope.Kind.PUBLIC;
    }

    default boolean isInGroup() {
      return scope().kind() == Scope.Kind.GROUP;
    }
  }

  /** An event that concerns no subscription. */
  record Other() implements TimelineEvent {}

  /**
   * A user's password or tokens have changed. A caller that had access may have lost it.
   *
   * @param hasNewPassword whether the password is new, so that the name may have a new owner
   * @param revokes matches the digests of the tokens that a sign-out or a new password ends
   */
  record AccountChanged(String user, boolean hasNewPassword, Predicate<TokenDigest> revokes)
      implements TimelineEvent {}

  /** A user was approved, suspended or made an administrator, or that was taken back. */
  record StandingChanged(String user, Standing standing) implements TimelineEvent {}

  /** A user was added to the staff, or removed from it. */
  record StaffChanged(String user, boolean isStaff) implements TimelineEvent {}

  /** A user's second factors were changed, used or removed. */
  record SecondFactorsChanged(String user, boolean hasAny) implements TimelineEvent {}

  /** A record of a user was stored, replaced or dropped. */
  record RecordChanged(
      int owner, String name, RecordKind kind, long key, Optional<TimelineSettings.Update> update)
      implements TimelineEvent {
    @Override
    public int subject() {
      return alone(owner);
    }
  }

  /** The community has new settings. */
  record SettingsChanged(CommunitySettings settings) implements TimelineEvent {}

  /** The report at this index was closed, which ends the notifications about it. */
  record ReportClosed(long report) implements TimelineEvent {}

  /** Signing everybody out has begun, or has taken a step. */
  record SignOutAdvanced() implements TimelineEvent {}

  /**
   * From this index on, the two users are hidden from each other, and neither follows the other. If
   * {@code off}, this block ends. The follows do not come back.
   */
  record Blocked(int user, int blocked, boolean off) implements TimelineEvent {
    /** A subject names one user at most, and blocks are rare. */
    @Override
    public int subject() {
      return EVERYBODY;
    }

    /** Returns the other one of the two users; {@link #NOBODY} for a third one. */
    int other(int one) {
      return one == user ? blocked : one == blocked ? user : NOBODY;
    }
  }

  /** From this index on, {@code follower} receives the posts of {@code followee}. */
  record Followed(int follower, int followee, boolean approved) implements TimelineEvent {
    /** Creates a follow that needed no approval. */
    public Followed(int follower, int followee) {
      this(follower, followee, false);
    }

    @Override
    public int subject() {
      return alone(follower);
    }
  }

  /** From this index on, {@code follower} no longer receives the posts of {@code followee}. */
  record Unfollowed(int follower, int followee) implements TimelineEvent {
    @Override
    public int subject() {
      return alone(follower);
    }
  }

  /**
   * From this index on, {@code user} does not want to see {@code muted}, or wants to again.
   *
   * @param untilMs the cluster's time at which the mute ends; 0 for never
   */
  record Muted(int user, int muted, boolean off, long untilMs) implements TimelineEvent {
    @Override
    public int subject() {
      return alone(user);
    }
  }

  /** From this index on, a user has this role in a group. */
  record RoleChanged(int user, int group, GroupRole role) implements TimelineEvent {
    @Override
    public int subject() {
      return alone(user);
    }
  }

  /** A group has new settings. If it is deleted, it has no members any longer. */
  record GroupChanged(int group, boolean deleted) implements TimelineEvent {
    /** A subscription that is behind no longer knows whether its user was in a deleted group. */
    @Override
    public int subject() {
      return deleted ? EVERYBODY : group;
    }
  }

  /** A group's deletion is pending, so that nobody reads it, or that deletion is undone. */
  record GroupHidden(int group, boolean hidden) implements TimelineEvent {
    /** A new subscription must find it among the events that its {@link Followees} lack. */
    @Override
    public int subject() {
      return EVERYBODY;
    }
  }

  /** Tells clients that posts which they may show have changed. */
  sealed interface Notice extends Content {

    /** Returns the message for followers. It is encoded once for all of them, and never changed. */
    byte[] notice();

    /** Returns the index of the post; 0 if the author was removed, with all posts. */
    long post();

    default boolean withAuthor() {
      return post() == 0;
    }

    /** Boosts may have shown a public post to users who do not follow its author. */
    @Override
    default int subject() {
      return isInGroup() ? (int) scope().id() : EVERYBODY;
    }
  }

  /**
   * A post was removed, or a user with all posts. Nobody follows a removed user any longer.
   *
   * @param name the author
   * @param post the index of the post; 0 for the author with all posts
   */
  record Removed(Scope scope, int author, String name, long post, byte[] notice)
      implements Notice {}

  /**
   * A post was edited.
   *
   * @param name the author
   * @param post the index of the post
   * @param correction gives the post its new text. Empty if the log has lost that text, so that a
   *     later edit or a removal must follow
   */
  record Edited(
      Scope scope,
      int author,
      String name,
      long post,
      byte[] notice,
      Optional<UnaryOperator<Posted>> correction)
      implements Notice {
    Edited withoutText() {
      return new Edited(scope, author, name, post, notice, Optional.empty());
    }
  }

  /**
   * Somebody has written in a talk, deleted a message, or left.
   *
   * @param message the index of the message that is new or deleted
   * @param people the ids of the one who acts, and then of the others
   * @param names the same people by name
   * @param timeMs when it came to the cluster, in milliseconds since 1970; 0 if unknown
   * @param encoded the message for these people. It names no others, because blocks may hide some
   */
  record Messaged(
      Kind kind,
      long talk,
      long message,
      int[] people,
      List<String> names,
      long timeMs,
      byte[] encoded)
      implements Content {
    /** The kinds of events in a talk. */
    public enum Kind {
      TEXT,
      LEFT,
      DELETED
    }

    /** A subject names one user at most. Only subscriptions that are behind pay for this. */
    @Override
    public int subject() {
      return EVERYBODY;
    }

    @Override
    public Scope scope() {
      return Scope.talk(talk);
    }

    @Override
    public int author() {
      return people[0];
    }

    boolean includes(int user) {
      return Arrays.stream(people).anyMatch(one -> one == user);
    }

    boolean isLeavingOf(int user) {
      return kind == Kind.LEFT && author() == user;
    }
  }

  /**
   * A stored post, with the encodings that its subscribers have needed so far. Owned by the loop.
   */
  final class Posted implements Content {
    /** Covers the objects of a post, and the fields of fixed size in its encodings. */
    private static final int OVERHEAD_BYTES = 320;

    private static final int TAG_BYTES = 48;
    private static final int ENCODINGS = Encoding.values().length;

    /** The interfaces that deliver posts. */
    public enum Encoding {
      HW2,
      V1
    }

    private final Command.Post post;
    private final GroupRef group;
    private final Scope scope;
    private final int author;
    private final int answered;
    private final boolean edited;
    private final List<String> tags;
    private final byte[][] encoded = new byte[ENCODINGS][];

    /**
     * @param answered the author of the answered post; {@link #NOBODY} if the post is no reply
     */
    public Posted(Command.Post post, GroupRef group, int author, int answered) {
      this(post, group, author, answered, post.editedMs() != 0);
    }

    private Posted(Command.Post post, GroupRef group, int author, int answered, boolean edited) {
      this.post = post;
      this.group = group;
      this.scope = group.scope();
      this.author = author;
      this.answered = answered;
      this.edited = edited;
      this.tags = TimelineSettings.tagsOf(post);
    }

    /** Returns the post as it is after an edit, without the outdated encodings. */
    public Posted after(Command.EditPost edit) {
      return new Posted(post.after(edit), group, author, answered, true);
    }

    /**
     * Encodes the post at the first call. All subscribers share the bytes, so never change them.
     */
    public byte[] encoded(Encoding encoding, BiFunction<Command.Post, GroupRef, byte[]> encoder) {
      int slot = encoding.ordinal();
      if (encoded[slot] == null) {
        encoded[slot] = encoder.apply(post, group);
      }
      return encoded[slot];
    }

    @Override
    public Scope scope() {
      return scope;
    }

    @Override
    public int author() {
      return author;
    }

    @Override
    public int subject() {
      return isInGroup() ? (int) scope.id() : author;
    }

    @Override
    public long timeMs() {
      return post.timeMs();
    }

    int answered() {
      return answered;
    }

    /** Returns whether the text comes from an edit, which may be newer than the applied index. */
    boolean edited() {
      return edited;
    }

    /** Returns the hashtags whose followers get the post. */
    List<String> tags() {
      return tags;
    }

    /** Estimates the memory with all encodings, so that the number never changes. */
    int bytes() {
      int additions = post.contentBytes() - Character.BYTES * post.text().length();
      int copy = post.author().length() + Utf8.encodedLength(post.text()) + additions;
      int bytes = OVERHEAD_BYTES + post.contentBytes() + ENCODINGS * copy;
      for (String tag : tags) {
        bytes += TAG_BYTES + 2 * tag.length();
      }
      return bytes;
    }
  }

  /**
   * A user has boosted a post, which this event does not contain.
   *
   * @param name the user
   * @param author the author of the post
   * @param post the index of the post
   * @param timeMs when it came to the cluster, in milliseconds since 1970; 0 if unknown
   */
  record Boosted(int user, String name, int author, long post, long timeMs) implements Content {
    @Override
    public Scope scope() {
      return Scope.PUBLIC;
    }

    @Override
    public int subject() {
      return user;
    }
  }

  /**
   * A user has taken back a boost.
   *
   * @param notice see {@link Notice#notice}
   */
  record Unboosted(int user, byte[] notice) implements Content {
    @Override
    public Scope scope() {
      return Scope.PUBLIC;
    }

    @Override
    public int author() {
      return user;
    }

    @Override
    public int subject() {
      return user;
    }
  }
}
