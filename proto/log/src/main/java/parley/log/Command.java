package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import parley.proto.store.Entry.CommandCase;
import parley.proto.store.Mark;

/**
 * A request to change the timeline. Each record has a message of the same name in {@code
 * log.proto}. Its encoding and its properties follow from that message and its options. Posts,
 * reactions and follows override the reflective defaults for speed.
 *
 * <p>The records stand in one file for each domain of the state machine. This interface inherits
 * them, so code names each as {@code Command.Follow}. Immutable.
 */
public sealed interface Command
    extends MemberCommands,
        SettingsCommands,
        AccountCommands,
        ModerationCommands,
        FollowCommands,
        RetentionCommands,
        RecordCommands,
        InvitationCommands,
        GroupCommands,
        PostCommands,
        MessageCommands,
        SheetCommands
    permits Command.Written,
        Command.OfPost,
        Command.Once,
        Command.Notifying,
        Command.Register,
        Command.RaiseFormat,
        Command.WithProfile,
        Command.WithPassword,
        MemberCommands.SetJoinReason,
        FollowCommands.Follow,
        FollowCommands.SetLocked,
        FollowCommands.RequestFollow,
        FollowCommands.AnswerFollow,
        FollowCommands.Unfollow,
        PostCommands.RemovedPost,
        Command.Deletion,
        MemberCommands.RemoveUser,
        AccountCommands.AddToken,
        AccountCommands.RenewToken,
        AccountCommands.RemoveToken,
        AccountCommands.SetSecondFactors,
        AccountCommands.UseSecondFactors,
        AccountCommands.RemoveSecondFactors,
        AccountCommands.SetChallengeKey,
        AccountCommands.MarkRead,
        ModerationCommands.Mute,
        PostCommands.AddPicture,
        PostCommands.RemovePicture,
        ModerationCommands.Block,
        SettingsCommands.SetCommunity,
        MemberCommands.SetStanding,
        ModerationCommands.CloseThread,
        SettingsCommands.SetAsset,
        SettingsCommands.NoteRestore,
        SettingsCommands.SignOutEverybody,
        MemberCommands.SetStaff,
        InvitationCommands.AddLinks,
        InvitationCommands.RemoveLinks,
        ModerationCommands.CloseReport,
        MessageCommands.InTalk,
        AccountCommands.SetPush,
        RetentionCommands.SetRetention,
        RetentionCommands.SetRetentionClock,
        RetentionCommands.MarkExpired,
        RetentionCommands.SetDeletion,
        AccountCommands.MarkPushed,
        AccountCommands.SetPushKey,
        RecordCommands.RecordWrite,
        GroupCommands.CreateGroup,
        GroupCommands.SetGroup {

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
    return CommandType.of(this).firstUser(this);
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
  sealed interface Written extends Command
      permits PostCommands.Post, PostCommands.EditPost, MessageCommands.TalkMessage {
    String text();

    /** Returns an encoded {@link More}. */
    ByteString more();

    /** Returns at most how much memory the text and its additions take. */
    default int contentBytes() {
      return Character.BYTES * text().length() + more().size();
    }
  }

  /** A command about an earlier post, which a lookup can return with it. */
  sealed interface OfPost extends Command
      permits PostCommands.React,
          PostCommands.Vote,
          PostCommands.EndPoll,
          SheetCommands.Answer,
          SheetCommands.Step,
          PostCommands.EditPost {
    String author();

    long index();
  }

  /** A command that takes effect once, because its key joins those of its user's reactions. */
  sealed interface Once extends Command
      permits PostCommands.React, PostCommands.Vote, PostCommands.EndPoll {
    PostKey key();

    default boolean takesKey() {
      return true;
    }
  }

  /** A command that lists the users whom it notifies. */
  sealed interface Notifying extends Command
      permits Joining, PostCommands.EndPoll, SheetCommands.Step, ModerationCommands.Report {
    List<String> told();
  }

  /** The entry's producer is new, and fences {@code replaces} on its host (R11). */
  record Register(int host, long replaces) implements Command {}

  /**
   * The log may use this format ({@link EntryCodec#FORMAT}) from the next slot on, because all
   * hosts know it. The primary writes this command itself, without a producer.
   */
  record RaiseFormat(int format) implements Command {}

  /** A command from which an account has its profile. */
  sealed interface WithProfile extends Command
      permits MemberCommands.CreateUser, AccountCommands.SetProfile {
    Profile profile();
  }

  /** A command from which an account has its password, or its identity for single sign-on. */
  sealed interface WithPassword extends Command
      permits MemberCommands.CreateUser, AccountCommands.SetPassword {
    String password();

    Identity identity();
  }

  /** A command that may use up one place of a link for new members. */
  sealed interface Joining extends Notifying
      permits MemberCommands.CreateUser, MemberCommands.UseLink, GroupCommands.SetMembership {
    /** Returns the digest of the link; empty for none. */
    ByteString link();
  }

  /** A command that deletes one post or message. */
  sealed interface Deletion extends Command
      permits PostCommands.RemovePost, MessageCommands.RemoveMessage {
    long index();

    /** Returns the index of the {@link SetRetention} that demands it; 0 if a user does. */
    long expiredBy();
  }
}
