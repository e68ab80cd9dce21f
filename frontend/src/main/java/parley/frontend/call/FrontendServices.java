package parley.frontend.call;

import io.grpc.Status;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.delivery.Followees;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.Platform;
import parley.frontend.presence.LocalPresence;
import parley.frontend.replicas.ClusterTime;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.CommandProducer;
import parley.frontend.replicas.FolloweesQuery;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PostReferences;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaReader;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.Precondition;
import parley.proto.v1.ErrorReason;

/**
 * The parts of the frontend that the public interfaces use. All are owned by the loop.
 *
 * @param full whether the hosts have no memory for further users and follows
 * @param logFormat the newest format that commands may have
 * @param historyPosts the number of posts that a Chat of {@code hw2} shows at first
 */
public record FrontendServices(
    Platform platform,
    AppliedTimeline timeline,
    LocalPresence presence,
    CommandProducer producer,
    PostReferences references,
    ReadIndex reads,
    ReplicaReader replicas,
    AccessControl access,
    Gate gate,
    ThisHost thisHost,
    BooleanSupplier full,
    IntSupplier logFormat,
    ClusterTime time,
    InputRules rules,
    PostBudget budget,
    OpenCalls openCalls,
    FairRateLimit fairRateLimit,
    int historyPosts) {

  /** The error for a new user or follow when there is no memory for it. */
  public static final Status NO_ROOM =
      new ApiError(
              ErrorReason.MEMORY_FULL,
              "the hosts' memory is full: you can post, but not add users or follows")
          .status();

  /** Returns the error for a request that needs this format of the log before all hosts know it. */
  public static Status notYet(int format) {
    String missing =
        switch (format) {
          case EntryCodec.CONVERSATION_FORMAT -> "you can post, but not answer, react or mute";
          case EntryCodec.PICTURE_FORMAT -> "you can post, but without pictures";
          case EntryCodec.COMMUNITY_FORMAT ->
              "everybody can read and join, and there are no administrators, blocks or reports";
          case EntryCodec.TALK_FORMAT ->
              "you can post, but not edit, announce or send messages, and phones stay silent";
          case EntryCodec.SAFEGUARD_FORMAT ->
              "you can ask to join, but without a reason; and a link lets in only people who have"
                  + " not asked yet";
          case EntryCodec.RECORD_FORMAT ->
              "you can post, but not keep lists, filters or other personal settings";
          case EntryCodec.STRICT_FORMAT -> "former members can't delete their posts in a group";
          case EntryCodec.GROUP_FORMAT -> "there are no groups";
          case EntryCodec.POLL_FORMAT -> "there are no polls, documents or pinned posts";
          case EntryCodec.STAFF_FORMAT ->
              "there is no staff, and memberships can only be suspended";
          case EntryCodec.RETENTION_FORMAT -> "there is no retention, and the push key stays";
          case EntryCodec.QUOTE_FORMAT -> "you can post, but not quote";
          case EntryCodec.CLIP_FORMAT -> "there are no videos, sound files or lists of media";
          case EntryCodec.POLICY_FORMAT ->
              "replies, quotes and messages can't be limited, and there is no logo or notice";
          case EntryCodec.RELATIONSHIP_FORMAT ->
              "boosts can't be hidden, and a mute includes notifications";
          case EntryCodec.MAIL_FORMAT -> "there is no email";
          case EntryCodec.SIGN_ON_FORMAT -> "there is no single sign-on";
          case EntryCodec.MODERATION_FORMAT ->
              "invitation links have no labels, and can't be listed or withdrawn singly";
          default ->
              "posts can't be unlisted, pictures can't be hidden, and mutes can't have an end";
        };
    return new ApiError(
            ErrorReason.UPGRADE_PENDING,
            "not all hosts run this release yet: until then " + missing)
        .status();
  }

  /** Returns whether all hosts know this format of the log. If not, answer {@link #notYet}. */
  public boolean knows(int format) {
    return logFormat.getAsInt() >= format;
  }

  /** Returns whether all hosts know replies, mentions, reactions and mutes. */
  public boolean hasConversations() {
    return knows(EntryCodec.CONVERSATION_FORMAT);
  }

  /** Returns whether a mail server is configured, and all hosts know email. */
  public boolean sendsMail() {
    return thisHost.mail() && knows(EntryCodec.MAIL_FORMAT);
  }

  /** Returns the newest settings that this frontend knows. A call behind the gate may ask. */
  public CommunitySettings settings() {
    return timeline.settings().orElseThrow();
  }

  /**
   * Refuses a command that is too large for a submission. Check each command whose size no setting
   * bounds: links, settings and reports.
   *
   * @param field the field of the request that makes the command large
   */
  public void checkFits(String field, Principal principal, Command command) {
    checkFits(field, principal, Destination.COMMUNITY, command);
  }

  /** Does the same for any destination. */
  public void checkFits(String field, Principal principal, Destination to, Command command) {
    int excess =
        producer.excessBytes(
            sender(principal, Integer.MAX_VALUE, to, Precondition.ANY_DEFAULTS).deed(command),
            to.group(),
            command);
    if (excess > 0) {
      throw new InvalidInput(
          field,
          ErrorReason.REQUEST_TOO_LARGE,
          "the request is %d bytes too large for this cluster: send less in '%s', or ask an operator to raise batch.bytes.max"
              .formatted(excess, field));
    }
  }

  /**
   * Creates a lane for the commands of this principal. A command that it may not send gets {@link
   * Outcome#NOT_PROVEN}. The commands of an administrator or an operator become deeds where the log
   * allows it, except for an administrator's own posts, profile and account.
   */
  public CommandLane commands(Principal principal, OutcomeListener listener) {
    return commands(principal, "", Destination.COMMUNITY, listener);
  }

  /**
   * Creates such a lane for a group, or for announcements. These need {@link
   * EntryCodec#TALK_FORMAT}, and outside groups get {@link Outcome#NOT_PROVEN} unless their author
   * is an administrator.
   *
   * @param host the host by which the client reaches this one. Apps write it behind the names of
   *     this cluster's users
   */
  public CommandLane commands(
      Principal principal, String host, Destination to, OutcomeListener listener) {
    return commands(principal, host, to, 0, Precondition.ANY_DEFAULTS, listener);
  }

  /**
   * Creates such a lane for deeds with a reason, or for a post that has its author's defaults.
   *
   * @param rule the number of a rule of the community; 0 for none
   * @param defaults see {@link Precondition#defaults}
   */
  public CommandLane commands(
      Principal principal,
      String host,
      Destination to,
      int rule,
      long defaults,
      OutcomeListener listener) {
    return lane(host, sender(principal, rule, to, defaults), listener);
  }

  /** Creates a lane with an operator's rights, whose deeds name a {@linkplain Deed#isHost host}. */
  public CommandLane hostCommands(String by, GroupRef group, OutcomeListener listener) {
    Destination to = new Destination(group, !group.isNone());
    return lane(
        "",
        new CommandSender(
            access, logFormat, Principal.OPERATOR, by, 0, to, Precondition.ANY_DEFAULTS),
        listener);
  }

  /** Creates a lane for commands that need no sender's rights, and are no deeds. */
  public CommandLane backgroundCommands(GroupRef group, OutcomeListener listener) {
    var origin = new PostReferences.Origin("", group, user -> false);
    return producer.commands(references.of(origin), new BackgroundSender(group), listener);
  }

  private CommandLane lane(String host, CommandSender sender, OutcomeListener listener) {
    Principal caller = sender.principal();
    var origin =
        new PostReferences.Origin(
            host, sender.to().group(), user -> caller.readsGroups() && caller.proves(user));
    return producer.commands(references.of(origin), sender, listener);
  }

  private CommandSender sender(Principal principal, int rule, Destination to, long defaults) {
    return new CommandSender(
        access, logFormat, principal, Deed.host(thisHost.id()), rule, to, defaults);
  }

  /**
   * Reads whom a user follows, for a subscription. Answers once this frontend's own timeline can
   * continue from there.
   */
  public void readFollowees(
      Reader user, Requester requester, Consumer<Followees> then, Runnable unknown) {
    Consumer<Followees> onApplied =
        followees -> {
          if (timeline.holds(followees.index() + 1)) {
            then.accept(followees);
          } else {
            readFollowees(user, requester, then, unknown);
          }
        };
    replicas.ask(
        user,
        FolloweesQuery.of(user.caller(), 0),
        requester,
        answer ->
            answer.ifPresentOrElse(
                found ->
                    timeline.whenApplied(
                        found.index(), () -> requester.guard(() -> onApplied.accept(found))),
                unknown));
  }

  /** See {@link ReplicaReader#ask}. */
  public <T> void ask(Reader reader, Query<T> query, Requester requester, Consumer<T> then) {
    replicas.ask(reader, query, requester, then);
  }
}
