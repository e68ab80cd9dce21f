package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.log.AccountCommands.Profile;
import parley.log.AccountCommands.SetPassword;
import parley.log.Command.Joining;
import parley.log.Command.WithPassword;
import parley.log.Command.WithProfile;
import parley.log.ModerationCommands.Report;
import parley.log.PostCommands.Post;

/** The commands about who is a member, and in which role. See {@link Command}. */
public interface MemberCommands {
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
      implements Joining, WithProfile, WithPassword {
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
     * Creates a user of single sign-on, who needs no link, and of whom nobody is told. {@link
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

    /** Creates a user without a profile and without a password. */
    public CreateUser(String name) {
      this(name, Profile.EMPTY, "", 0);
    }
  }

  /** Stores why a waiting user wants to join. It is erased when the user no longer waits. */
  record SetJoinReason(String name, String text) implements Command {
    /** The longest text, in characters. */
    public static final int TEXT_CHARS_MAX = MarkedField.named("SetJoinReason", "text").maxLength();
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
  }

  /** Makes a member staff, or takes that back. */
  record SetStaff(String name, boolean staff) implements Command {}

  /**
   * Deletes a user with all posts, follows and followers. The name stays taken, so that nobody can
   * pose as its former owner. From {@link EntryCodec#SAFEGUARD_FORMAT} on, the name of a user who
   * still waits is free again.
   */
  record RemoveUser(String name) implements Command {}
}
