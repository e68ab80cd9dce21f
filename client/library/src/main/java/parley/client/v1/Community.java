package parley.client.v1;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Decides who reads and who joins, lets members block and report each other, and lets
 * administrators act. Thread-safe.
 *
 * <p>A call "for administrators" needs the token of one ({@link ClientOptions#withToken}), or the
 * key of an operator. A {@code rule} is the reason for an action: the number of a rule in {@link
 * Settings#rules}, or 0 for none. A {@code link} is the address of a link, or only its code.
 *
 * <p>In a closed community, all parts of the client need the token of a member. Without one, calls,
 * outboxes and subscriptions fail with {@link ParleyException.Kind#NOT_SIGNED_IN}.
 */
public interface Community {

  /** The people who may read. */
  enum Readers {
    EVERYBODY,

    /** The community is closed. */
    MEMBERS
  }

  /** The people who may join. A link lets people in with each of these. */
  enum Joiners {
    EVERYBODY,

    /** People whom an administrator approves. */
    APPROVED,

    /** Only people with a link. */
    INVITED
  }

  /** What a user is in the community. */
  enum Standing {
    MEMBER,

    /** Has signed up, and needs the approval of an administrator. */
    WAITING,
    SUSPENDED,
    ADMINISTRATOR
  }

  /** Which conversations accept messages. */
  enum MessageRule {
    ALLOWED,
    /** Only those in which staff or an administrator takes part. */
    WITH_STAFF,
    OFF
  }

  /**
   * The settings that administrators have chosen. Each text may be empty.
   *
   * @param rules rule 1 comes first. A rule that was given up is empty, so that the others keep
   *     their numbers
   * @param contact how people reach the administrators
   * @param onlyStaffCreateGroups whether creating a group needs staff or an administrator
   * @param onlyStaffStartPosts the same for a post outside groups that is no reply
   * @param staffNeedSecondFactor whether administrators and staff need a second factor, unless they
   *     use single sign-on
   * @param messages which conversations accept messages
   * @param calendarsOff whether members' calendar addresses serve no events
   */
  record Settings(
      Readers readers,
      Joiners joiners,
      String name,
      String about,
      List<String> rules,
      String contact,
      boolean onlyStaffCreateGroups,
      boolean onlyStaffStartPosts,
      boolean staffNeedSecondFactor,
      MessageRule messages,
      boolean calendarsOff) {
    public Settings {
      rules = List.copyOf(rules);
    }

    /** Tells whether only members may read. */
    public boolean isClosed() {
      return readers == Readers.MEMBERS;
    }
  }

  /**
   * The community as the caller sees it.
   *
   * @param standing the caller's own; that of an administrator for an operator. Empty without a
   *     valid token
   * @param administrators empty unless the caller may read
   * @param waiting how many users wait; 0 unless the caller is an administrator
   * @param openReports 0 unless the caller is an administrator
   * @param warnings what the answering host lacks to keep a closed community secret, in sentences
   *     for people. Only administrators get them
   */
  record Overview(
      Settings settings,
      Optional<Standing> standing,
      List<String> administrators,
      int waiting,
      int openReports,
      List<String> warnings,
      boolean callerIsStaff) {
    public Overview {
      administrators = List.copyOf(administrators);
      warnings = List.copyOf(warnings);
    }

    /** Tells whether the caller has this standing. */
    public boolean callerIs(Standing wanted) {
      return standing.equals(Optional.of(wanted));
    }

    /** Tells whether the caller may read posts and names. */
    public boolean callerMayRead() {
      return !settings.isClosed() || callerIs(Standing.MEMBER) || callerIs(Standing.ADMINISTRATOR);
    }
  }

  /**
   * A user with a standing. Only administrators learn that another user waits or is suspended. For
   * others, a suspended user looks like a member.
   *
   * @param joinReason as in {@link Applicant}; empty unless the user waits, and the caller is an
   *     administrator
   * @param staff see {@link #setStaff}
   * @param hasSecondFactor false unless the caller is an administrator
   */
  record Member(
      Accounts.Account account,
      Standing standing,
      String joinReason,
      boolean staff,
      boolean hasSecondFactor) {}

  /**
   * A person who signs up.
   *
   * @param displayName may be empty
   * @param about the text of the profile; may be empty
   * @param joinReason up to 1,000 characters for the administrators who approve the person. Their
   *     decision erases it
   */
  record Applicant(String name, String displayName, String about, String joinReason) {
    /** Creates an applicant who gives no reason. */
    public Applicant(String name, String displayName, String about) {
      this(name, displayName, about, "");
    }
  }

  /**
   * Links that were made together, and are withdrawn together.
   *
   * @param index its position in the timeline
   * @param by as in {@link Deed}
   * @param forUser the member who gets a new password by the link; empty for links that let new
   *     members in
   * @param people how many people each link lets in; 0 for any number
   * @param used how many people have come in
   * @param ends empty if the links have no end
   * @param groups the groups that people join with a link
   */
  record Invitation(
      long index,
      String by,
      String forUser,
      int links,
      int people,
      int used,
      Instant created,
      Optional<Instant> ends,
      List<String> groups) {}

  /**
   * The links of a new invitation. They are secrets, and the cluster can't show them again.
   *
   * @param addresses each ends with {@code /invite/CODE}. If the host has no page, that is all
   */
  record Links(Invitation invitation, List<String> addresses) {
    public Links {
      addresses = List.copyOf(addresses);
    }

    /** Leaves out the addresses, because they are secrets. */
    @Override
    public String toString() {
      return "the links of " + invitation;
    }
  }

  /**
   * The facts about a link that its holder learns.
   *
   * @param by as in {@link Deed}
   * @param forUser as in {@link Invitation}
   * @param ends empty if the link has no end
   */
  record Offer(String by, String forUser, Optional<Instant> ends) {}

  /**
   * A text for administrators about a user.
   *
   * @param index its position in the timeline
   * @param user the user who reports
   * @param posts the reported posts and messages as they were, see {@link PostDetails#isMessage}.
   *     The user who reports gets only their indexes and their author
   */
  record Report(
      long index,
      String user,
      String about,
      String text,
      List<PostDetails> posts,
      Instant created) {
    public Report {
      posts = List.copyOf(posts);
    }
  }

  /** What the administrators decided about a report. Later releases may add values. */
  enum ReportResult {
    ACTION_TAKEN,
    NO_ACTION
  }

  /**
   * Something that an administrator or an operator did.
   *
   * @param index its position in the timeline
   * @param by the administrator, or "(host 2)" for an operator of that host
   * @param text plain words without a subject, such as "suspended carol"
   * @param user the user whom it concerns; empty for none
   */
  record Deed(long index, String by, String text, String user, int rule, Instant time) {}

  /** Returns the settings and the caller's standing. Anybody may ask. */
  CompletableFuture<Overview> overview();

  /** Returns the public key by which push services know the cluster; empty if push is off. */
  default CompletableFuture<Optional<String>> pushKey() {
    throw new UnsupportedOperationException("this community has no push key");
  }

  /**
   * Replaces the push key unless it has changed already, and returns the one in force. All devices
   * must subscribe again. For operators.
   */
  default CompletableFuture<String> renewPushKey(String replaces) {
    throw new UnsupportedOperationException("this community has no push key");
  }

  /**
   * Changes some settings. For administrators. Only an operator can open a closed community,
   * because that publishes what people wrote for members.
   */
  CompletableFuture<Overview> update(SettingsChange change);

  /** Returns how many posts the community has. Strangers to a closed community get 0. */
  CompletableFuture<Long> postCount();

  /** Finds a user. The result is empty if there is none of that name. */
  CompletableFuture<Optional<Member>> member(String name);

  /** Lists all users but those who wait, in order of creation. */
  CompletableFuture<Page<Member>> members(PageRequest page);

  /**
   * Lists the users with one standing. Only administrators may ask for users who wait or are
   * suspended. A page may be empty although more pages follow.
   */
  CompletableFuture<Page<Member>> members(Standing standing, PageRequest page);

  /**
   * Approves or suspends a user, makes one an administrator, or takes that back. For
   * administrators, but not for themselves. Refused for a user without a password. Suspending ends
   * all tokens, outboxes and subscriptions of the user.
   *
   * @param standing {@link Standing#WAITING} needs a closed community, and a member who is neither
   *     staff nor an administrator
   */
  CompletableFuture<Member> setStanding(String name, Standing standing, int rule);

  /**
   * Makes a member staff, or takes that back. Staff have a badge, but none of an administrator's
   * rights. For administrators. Refused for a user who has no password, waits or is suspended.
   */
  default CompletableFuture<Member> setStaff(String name, boolean staff) {
    throw new UnsupportedOperationException("this community has no staff");
  }

  /**
   * Removes all second factors of a member who has lost them, and notifies the member. For
   * administrators. Only an operator can remove those of a present or former administrator.
   * Completes with false if the member had none.
   */
  default CompletableFuture<Boolean> resetSecondFactors(String name) {
    throw new UnsupportedOperationException("this community has no second factors");
  }

  /** Returns the calls that have old posts and messages deleted. */
  default Retention retention() {
    throw new UnsupportedOperationException("this community has no retention");
  }

  /** Lists the staff, in order of creation. A page may be empty although more pages follow. */
  default CompletableFuture<Page<Member>> staff(PageRequest page) {
    throw new UnsupportedOperationException("this community has no staff");
  }

  /**
   * Makes links. For administrators. Staff can make links to groups that they manage.
   *
   * <p>The client does not repeat this call, because that would make further links. After {@link
   * ParleyException.Kind#UNREACHABLE}, {@link #invitations} shows whether links were made.
   */
  CompletableFuture<Links> invite(NewInvitation invitation);

  /** Lists the invitations that have a link that works, newest first. For administrators. */
  CompletableFuture<Page<Invitation>> invitations(PageRequest page);

  /**
   * Ends all links of an invitation. For administrators. Returns false if there is no such
   * invitation, perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> withdraw(long invitation);

  /** Looks at a link without using it. Anybody may ask. Empty if the link does not work. */
  CompletableFuture<Optional<Offer>> offer(String link);

  /**
   * Creates a user, signs in, and returns the token. If the user exists with this password, perhaps
   * from an earlier attempt of this call, it only signs in.
   *
   * @param link empty for none. Without one, the user waits if administrators approve people;
   *     {@link Overview#standing} tells. Operators need no link. A link also lets in a user who
   *     waits already
   * @param device as in {@link Accounts#signIn}
   */
  CompletableFuture<String> signUp(
      Applicant applicant, String password, String link, String device);

  /**
   * Sets a password with a link for this user, signs in, and returns the token. The link and all
   * other tokens end. If the link has ended and the user has this password, perhaps from an earlier
   * attempt of this call, it only signs in. If the failure {@link
   * ParleyException#needsSecondFactor}, the password is set, and the user must sign in with a code.
   *
   * @param device as in {@link Accounts#signIn}
   */
  CompletableFuture<String> setPassword(String name, String password, String link, String device);

  /**
   * Hides two users from each other, and ends their follows. Returns false if the block was there
   * before, perhaps from an earlier attempt of this call. In an open community, the blocked user
   * can still read without a token.
   */
  CompletableFuture<Boolean> block(String user, String blocked);

  /** Ends a block. The follows do not come back. Returns false if there was no such block. */
  CompletableFuture<Boolean> unblock(String user, String blocked);

  /** Lists the users that a user blocks, the oldest account first. Only this user may ask. */
  CompletableFuture<Page<String>> blocked(String user, PageRequest page);

  /**
   * Tells the administrators about a user, who does not learn of it. Refused if the reporting user
   * has 20 open reports.
   *
   * <p>The client does not repeat this call, because that would make a further report. After {@link
   * ParleyException.Kind#UNREACHABLE}, the report may have been made.
   *
   * @param text up to 1,000 characters; may be empty
   * @param posts the indexes of up to 10 posts or messages of the reported user. The report keeps a
   *     copy, and skips those that were deleted
   */
  CompletableFuture<Report> report(String user, String about, String text, List<Long> posts);

  /** Lists the open reports, newest first. For administrators, who see none about themselves. */
  CompletableFuture<Page<Report>> reports(PageRequest page);

  /**
   * Closes a report, and erases its text and its copies. For administrators. Returns false if it is
   * not open, perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> closeReport(long report);

  /** Does the same with a result for the audit log and the reporter. */
  default CompletableFuture<Boolean> closeReport(long report, ReportResult result) {
    throw new UnsupportedOperationException("this community records no results of reports");
  }

  /**
   * Deletes any user's post, as {@link ParleyClient#deletePost} does. For administrators. The
   * author gets a notification with the rule.
   */
  CompletableFuture<Boolean> deletePost(String author, long index, int rule);

  /** Deletes a message of an open report, as {@link Talks#remove} does. For administrators. */
  default CompletableFuture<Boolean> deleteMessage(String author, long index, int rule) {
    throw new UnsupportedOperationException("this community has no messages");
  }

  /**
   * Makes a post for which all phones ring, exactly once, and returns its index. For
   * administrators, who post it as themselves. An operator's key is not enough.
   *
   * @param pictures up to four of the author's {@link Pictures}
   */
  default CompletableFuture<Long> announce(String author, NewPost post, List<Picture> pictures) {
    throw new UnsupportedOperationException("this community has no announcements");
  }

  /** Lists the announcements of the last seven days, newest first, at most 100. */
  default CompletableFuture<List<PostDetails>> announcements() {
    throw new UnsupportedOperationException("this community has no announcements");
  }

  /** Deletes a picture, as {@link ParleyClient#deletePicture} does. For administrators. */
  CompletableFuture<OptionalInt> deletePicture(String name, int rule);

  /** Deletes any user, as {@link ParleyClient#deleteUser} does. For administrators. */
  CompletableFuture<Boolean> deleteUser(String name, int rule);

  /** Removes another user's display name, description, fields and pictures. For administrators. */
  CompletableFuture<Member> clearProfile(String name, int rule);

  /** Lists what administrators and operators did, newest first. For administrators. */
  CompletableFuture<Page<Deed>> deeds(PageRequest page);
}
