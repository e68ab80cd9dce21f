package parley.timelineservice.state;

import java.util.List;
import java.util.Optional;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Identity;
import parley.log.Outcome;
import parley.log.Precondition;
import parley.log.RecordKind;
import parley.log.RetentionPolicy;
import parley.log.Standing;
import parley.log.WriteRule;
import parley.timelineservice.state.sheets.SheetRules;

/**
 * Decides which outcome each command has in the present state, and so whether it takes effect. The
 * frontend has checked what only it can know: who sends the command, and what stands at an index.
 * {@link Permissions} has allowed the entry. For one entry.
 */
final class CommandOutcomes implements Command.Cases<Outcome> {
  static final int WAITING_MAX = 1_000;
  static final int LINKS_MAX = 10_000;
  static final int REPORTS_EACH_MAX = 20;
  static final int SEATS_EACH_MAX = 10_000;

  private final SocialGraph graph;
  private final Community community;
  private final Removals removals;
  private final Writers writers;
  private final Writers reactions;
  private final RecentEdits edits;
  private final long appliedIndex;
  private final int format;
  private final Entry entry;

  /**
   * @param appliedIndex the last index before the present slot
   * @param format the log's format at the entry's position
   */
  CommandOutcomes(
      SocialGraph graph,
      Removals removals,
      Writers writers,
      Writers reactions,
      RecentEdits edits,
      long appliedIndex,
      int format,
      Entry entry) {
    this.graph = graph;
    community = graph.community();
    this.removals = removals;
    this.writers = writers;
    this.reactions = reactions;
    this.edits = edits;
    this.appliedIndex = appliedIndex;
    this.format = format;
    this.entry = entry;
  }

  /**
   * Judges the command before its group, so that a retry gets ALREADY_POSTED even after its sender
   * has left.
   */
  Outcome judge() {
    if (format >= EntryCodec.STRICT_FORMAT && usesPausedInvitation()) {
      return Outcome.NOT_INVITED;
    }
    Outcome outcome = entry.command().passTo(this);
    if (outcome == Outcome.DONE
        && entry.command() instanceof Command.Deletion deletion
        && deletion.expiredBy() != 0) {
      return expired(deletion);
    }
    return outcome == Outcome.DONE ? GroupOutcomes.of(graph, entry, format) : outcome;
  }

  /** A pin, a changed rule or a suspension stops a deletion that is in flight. */
  private Outcome expired(Command.Deletion deletion) {
    return community.retention().deletes(deletion.expiredBy())
            && !community.isPinned(deletion.index(), deletion.user(), entry.group())
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.Post post) {
    return ofPost(post.author(), post.key(), post.parent());
  }

  @Override
  public Outcome of(Command.RemovedPost post) {
    return ofPost(post.author(), post.key(), post.parent());
  }

  /** Judges the key first, so that a retry finds a post from before posts were reserved. */
  private Outcome ofPost(String author, Command.PostKey key, long parent) {
    Outcome byKey = posted(author, key);
    if (byKey == Outcome.DONE && hasOldDefaults(author)) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    return byKey == Outcome.DONE
        ? WriteRule.inCommunity(
            community.settings().settings(),
            entry.group(),
            parent != 0,
            community.isOfficial(author))
        : byKey;
  }

  private boolean hasOldDefaults(String author) {
    long read = entry.precondition().defaults();
    return read != Precondition.ANY_DEFAULTS
        && read
            != community
                .records()
                .find(author, RecordKind.PREFERENCES, 0)
                .map(Records.Stored::index)
                .orElse(0L);
  }

  private Outcome posted(String name, Command.PostKey key) {
    int author = graph.id(name);
    if (author == SocialGraph.UNKNOWN) {
      return Outcome.INVALID_USER;
    }
    if (key.scheduled() != 0) {
      return community
              .records()
              .find(name, RecordKind.SCHEDULED_POST, key.writer())
              .filter(stored -> stored.index() == key.scheduled())
              .isPresent()
          ? Outcome.DONE
          : Outcome.OUT_OF_SEQUENCE;
    }
    return key.writer() == 0 ? Outcome.DONE : writers.judge(author, key);
  }

  /**
   * Names are secret in a closed community, so strangers learn first that they cannot join. In an
   * open one, clients of {@code hw2} must hear that their name exists, whoever may join.
   */
  @Override
  public Outcome of(Command.CreateUser create) {
    if (isTaken(create.identity())) {
      return Outcome.IDENTITY_TAKEN;
    }
    Outcome first = community.isClosed() ? joining(create) : naming(create.name());
    if (first != Outcome.DONE) {
      return first;
    }
    return community.isClosed() ? naming(create.name()) : joining(create);
  }

  private boolean usesPausedInvitation() {
    return entry.command() instanceof Command.Joining joining
        && community
            .invitations()
            .of(joining)
            .filter(one -> community.isOnHold(one.deed().by()))
            .isPresent();
  }

  private boolean isTaken(Identity identity) {
    return graph.linkedTo(identity) != SocialGraph.UNKNOWN;
  }

  /**
   * An operator, who is authenticated for a new name, needs no link. Neither does single sign-on.
   */
  private Outcome joining(Command.CreateUser create) {
    Joiners joiners = community.joiners();
    if (entry.authenticated() || !create.identity().isNone()) {
      return Outcome.DONE;
    }
    if (community.isClosed() && create.password().isEmpty()) {
      return Outcome.NOT_PROVEN;
    }
    if (joiners == Joiners.ANYBODY || community.invitations().of(create).isPresent()) {
      return Outcome.DONE;
    }
    if (joiners == Joiners.INVITED || create.password().isEmpty()) {
      return Outcome.NOT_INVITED;
    }
    return community.count(Standing.WAITING) < WAITING_MAX ? Outcome.DONE : Outcome.TOO_MANY;
  }

  private Outcome naming(String name) {
    if (graph.groups().hasName(name)) {
      return Outcome.NAME_TOO_SIMILAR;
    }
    if (graph.id(name) != SocialGraph.UNKNOWN) {
      return Outcome.USER_EXISTS;
    }
    if (community.freedAt(name) != 0) {
      return Outcome.DONE;
    }
    if (graph.idEver(name) != SocialGraph.UNKNOWN) {
      return Outcome.USER_REMOVED;
    }
    return graph.hasSimilar(name) ? Outcome.NAME_TOO_SIMILAR : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.SetJoinReason set) {
    return ofUser(
        set.name(), community.standing(set.name()) == Standing.WAITING, Outcome.ALREADY_FOLLOWING);
  }

  /** A member uses up no place, so it is safe to repeat the command. */
  @Override
  public Outcome of(Command.UseLink use) {
    if (community.standing(use.name()) != Standing.WAITING) {
      return ofUser(use.name(), false, Outcome.ALREADY_FOLLOWING);
    }
    return community.invitations().of(use).isPresent() ? Outcome.DONE : Outcome.NOT_INVITED;
  }

  @Override
  public Outcome of(Command.RemoveUser remove) {
    if (graph.idEver(remove.name()) == SocialGraph.UNKNOWN
        || graph.groups().hasName(remove.name())) {
      return Outcome.INVALID_USER;
    }
    return graph.id(remove.name()) == SocialGraph.UNKNOWN ? Outcome.USER_REMOVED : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.Follow follow) {
    Outcome outcome = newFollow(follow.follower(), follow.followee());
    return outcome == Outcome.DONE && community.locks().isLocked(follow.followee())
        ? Outcome.ACCOUNT_LOCKED
        : outcome;
  }

  private Outcome newFollow(String follower, String followee) {
    return community.parts(follower, followee)
        ? Outcome.INVALID_USER
        : follows(follower, followee, false, Outcome.ALREADY_FOLLOWING);
  }

  @Override
  public Outcome of(Command.SetLocked set) {
    return community.locks().isLocked(set.name()) == set.locked()
        ? ofUser(set.name(), false, Outcome.ALREADY_FOLLOWING)
        : ofUser(set.name(), !set.locked() || isProtected(set.name()), Outcome.NOT_PROVEN);
  }

  @Override
  public Outcome of(Command.RequestFollow request) {
    AccountLocks locks = community.locks();
    Outcome asFollow = newFollow(request.follower(), request.followee());
    if (asFollow != Outcome.DONE) {
      return asFollow;
    }
    if (!locks.isLocked(request.followee())) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    if (!isProtected(request.follower())) {
      return Outcome.ACCOUNT_LOCKED;
    }
    if (isRequested(request.follower(), request.followee())) {
      return Outcome.ALREADY_POSTED;
    }
    int pending =
        Math.max(
            locks.requestsBy(request.follower()).size(),
            locks.requestsTo(request.followee()).size());
    return pending < AccountLocks.REQUESTS_EACH_MAX ? Outcome.DONE : Outcome.TOO_MANY;
  }

  @Override
  public Outcome of(Command.AnswerFollow answer) {
    if (!areTwo(answer.name(), answer.follower())) {
      return Outcome.INVALID_USER;
    }
    return isRequested(answer.follower(), answer.name()) ? Outcome.DONE : Outcome.NOT_FOLLOWING;
  }

  private boolean isRequested(String follower, String followee) {
    return community.locks().requestedAt(follower, followee) != 0;
  }

  @Override
  public Outcome of(Command.Unfollow unfollow) {
    return isRequested(unfollow.follower(), unfollow.followee())
        ? Outcome.DONE
        : follows(unfollow.follower(), unfollow.followee(), true, Outcome.NOT_FOLLOWING);
  }

  private Outcome follows(String follower, String followee, boolean must, Outcome otherwise) {
    if (!areTwo(follower, followee)) {
      return Outcome.INVALID_USER;
    }
    return (graph.followsSince(graph.id(follower), graph.id(followee)) != 0) == must
        ? Outcome.DONE
        : otherwise;
  }

  /** Returns whether these are two users. For other users, one who waits does not exist yet. */
  private boolean areTwo(String user, String other) {
    return isUser(user)
        && isUser(other)
        && !user.equals(other)
        && community.standing(other) != Standing.WAITING;
  }

  private boolean isUser(String name) {
    return graph.id(name) != SocialGraph.UNKNOWN;
  }

  @Override
  public Outcome of(Command.Mute mute) {
    if (!areTwo(mute.name(), mute.muted())) {
      return Outcome.INVALID_USER;
    }
    long end = graph.mutes(graph.id(mute.name())).end(graph.id(mute.muted()));
    if (mute.off()) {
      return end == Mutes.NOT_MUTED ? Outcome.NOT_FOLLOWING : Outcome.DONE;
    }
    return end == mute.untilMs() ? Outcome.ALREADY_FOLLOWING : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.React react) {
    int user = graph.id(react.name());
    boolean isPostGone = !react.isEnd() && graph.id(react.author()) == SocialGraph.UNKNOWN;
    if (user == SocialGraph.UNKNOWN || isPostGone) {
      return Outcome.INVALID_USER;
    }
    if (!isThere(react.isEnd() ? react.ends() : react.index())) {
      return Outcome.NO_SUCH_POST;
    }
    return react.isEnd() ? Outcome.DONE : reactions.judge(user, react.key());
  }

  /**
   * The frontend rules out an earlier vote up to {@code checkedIndex}, and the keys of reactions
   * rule out one after it. The key comes before the end, so that a late retry learns that it
   * counted.
   */
  @Override
  public Outcome of(Command.Vote vote) {
    if (!isProtected(vote.name())) {
      return ofUser(vote.name(), false, Outcome.NOT_PROVEN);
    }
    if (!isUser(vote.author()) || !isThere(vote.index())) {
      return Outcome.NO_SUCH_POST;
    }
    Outcome byKey = reactions.judge(graph.id(vote.name()), vote.key());
    if (byKey != Outcome.DONE) {
      return byKey;
    }
    if (vote.timeMs() >= vote.endsMs()) {
      return Outcome.POLL_ENDED;
    }
    return reactions.mayHaveForgottenAfter(vote.checkedIndex())
        ? Outcome.OUT_OF_SEQUENCE
        : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.Answer answer) {
    return sheetRules().judge(answer);
  }

  @Override
  public Outcome of(Command.SheetStep step) {
    return sheetRules().judge(step);
  }

  @Override
  public Outcome of(Command.EndPoll end) {
    return isUser(end.author()) && isThere(end.index())
        ? reactions.judge(graph.id(end.author()), end.key())
        : Outcome.NO_SUCH_POST;
  }

  @Override
  public Outcome of(Command.RemovePost remove) {
    return ofUser(remove.author(), isThere(remove.index()), Outcome.NO_SUCH_POST);
  }

  @Override
  public Outcome of(Command.AddPicture add) {
    return ofUser(add.name(), add.again() == 0 || isThere(add.again()), Outcome.NO_SUCH_POST);
  }

  @Override
  public Outcome of(Command.RemovePicture remove) {
    return ofUser(remove.name(), isThere(remove.index()), Outcome.NO_SUCH_POST);
  }

  /**
   * Returns whether the post, message, reaction or picture at this index can be removed. The
   * frontend has read the command, and knows what it is and whose. The state checks the rest: it
   * was applied in an earlier slot, it was not removed since, and neither an account nor the
   * community needs it. Storage fails, on all replicas, if an index is removed twice.
   */
  private boolean isThere(long index) {
    return index >= 1
        && index <= appliedIndex
        && !removals.hasText(index)
        && !graph.isSourceOfAccount(index)
        && !community.isInForce(index);
  }

  @Override
  public Outcome of(Command.RemoveToken remove) {
    int user = graph.id(remove.name());
    boolean isThere =
        user == SocialGraph.UNKNOWN
            || remove.isForAll()
            || !graph.account(user).without(remove).equals(graph.account(user));
    return ofUser(remove.name(), isThere, Outcome.NO_SUCH_TOKEN);
  }

  @Override
  public Outcome of(Command.SetProfile set) {
    boolean isCurrent =
        set.replaces() == Command.SetProfile.ANY
            || set.replaces() == graph.packedAccount(graph.id(set.name())).profileIndex();
    return ofUser(set.name(), isCurrent, Outcome.OUT_OF_SEQUENCE);
  }

  /** An administrator keeps a password. Otherwise anybody could set one, and administer. */
  @Override
  public Outcome of(Command.SetPassword set) {
    if (set.hasLink() && community.invitations().of(set).isEmpty()) {
      return Outcome.NOT_INVITED;
    }
    // Otherwise an undo could bring back an account that has another owner, or no groups.
    if (community.isDeletionPending(set.name())) {
      return set.hasLink() ? Outcome.NOT_INVITED : Outcome.NOT_PROVEN;
    }
    if (isTaken(set.identity())) {
      return Outcome.IDENTITY_TAKEN;
    }
    // A frontend may have verified the old password just before the account was linked.
    if (graph.packedAccount(graph.id(set.name())).isLinked()
        && !set.hasLink()
        && !set.byOperator()) {
      return Outcome.ALREADY_LINKED;
    }
    Account account = graph.account(graph.id(set.name()));
    if (set.checkedIndex() != 0
        && (!account.isProtected() || account.passwordIndex() > set.checkedIndex())) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    long factors = community.secondFactors().indexOf(set.name());
    if (factors != 0
        && (set.password().isEmpty() || !set.identity().isNone() && set.checkedIndex() < factors)) {
      return Outcome.NEEDS_SECOND_FACTOR;
    }
    boolean isAdministrator = community.standing(set.name()) == Standing.ADMINISTRATOR;
    return ofUser(set.name(), !isAdministrator || !set.password().isEmpty(), Outcome.NOT_PROVEN);
  }

  @Override
  public Outcome of(Command.AddToken add) {
    if (add.token().rights().isScript()
        && isUser(add.name())
        && !graph.account(graph.id(add.name())).hasRoomForScript()) {
      return Outcome.TOO_MANY;
    }
    boolean isProven =
        add.token().secondFactor() || community.secondFactors().indexOf(add.name()) == 0;
    return ofUser(add.name(), isProven, Outcome.NEEDS_SECOND_FACTOR);
  }

  /** A delayed renewal must not revive a token that frontends have refused as expired. */
  @Override
  public Outcome of(Command.RenewToken renew) {
    Optional<Command.Token> token =
        graph
            .account(graph.id(renew.name()))
            .tokenAt(renew.token())
            .filter(found -> found.expiresMs() > renew.timeMs());
    if (token.isEmpty()) {
      return Outcome.NO_SUCH_TOKEN;
    }
    if (renew.expiresMs() <= token.get().expiresMs()) {
      return Outcome.ALREADY_FOLLOWING;
    }
    return community.isOfficial(renew.name()) && renew.expiresMs() > token.get().officialEndMs()
        ? Outcome.OUT_OF_SEQUENCE
        : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.SetSecondFactors set) {
    if (!isProtected(set.name())) {
      return ofUser(set.name(), false, Outcome.NOT_PROVEN);
    }
    if (graph.packedAccount(graph.id(set.name())).isLinked()) {
      return Outcome.ALREADY_LINKED;
    }
    return set.replaces() == community.secondFactors().indexOf(set.name())
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.UseSecondFactors use) {
    return use.replaces() != 0 && use.replaces() == community.secondFactors().indexOf(use.name())
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.RemoveSecondFactors remove) {
    long present = community.secondFactors().indexOf(remove.name());
    if (present == 0) {
      return ofUser(remove.name(), false, Outcome.NOT_FOLLOWING);
    }
    return remove.replaces() == 0 || remove.replaces() == present
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.SetChallengeKey set) {
    return set.replaces() == community.secondFactors().challengeKeyIndex()
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.MarkRead read) {
    return ofUser(read.name(), true, Outcome.DONE);
  }

  /**
   * A blocked user may block and report the other one, too. Otherwise the first to block would be
   * safe.
   */
  @Override
  public Outcome of(Command.Block block) {
    if (!areTwo(block.name(), block.blocked())) {
      return Outcome.INVALID_USER;
    }
    boolean isBlocked = community.blocksSince(block.name(), block.blocked()) != 0;
    if (block.off()) {
      return isBlocked ? Outcome.DONE : Outcome.NOT_FOLLOWING;
    }
    return isBlocked ? Outcome.ALREADY_FOLLOWING : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.Report report) {
    if (!areTwo(report.name(), report.about())) {
      return Outcome.INVALID_USER;
    }
    return community.reportsBy(report.name()).size() < REPORTS_EACH_MAX
        ? Outcome.DONE
        : Outcome.TOO_MANY;
  }

  @Override
  public Outcome of(Command.CloseReport close) {
    return community.isOpenReportFor(entry.deed().by(), close.index())
        ? Outcome.DONE
        : Outcome.NO_SUCH_POST;
  }

  @Override
  public Outcome of(Command.SetCommunity set) {
    return set.replaces() == community.settings().index() ? Outcome.DONE : Outcome.OUT_OF_SEQUENCE;
  }

  /**
   * Nobody changes their own standing. So two administrators cannot remove each other, and one
   * stays. A name without a password is anybody's, and can only lose a standing.
   */
  @Override
  public Outcome of(Command.SetStanding set) {
    boolean isSomebody = set.standing() == Standing.MEMBER || isProtected(set.name());
    if (!isUser(set.name())
        || !isSomebody
        || community.isDeletionPending(set.name())
        || set.name().equals(entry.deed().by())
        || set.standing() == Standing.WAITING) {
      return Outcome.INVALID_USER;
    }
    Community.Status before = community.status(set.name());
    if (before.standing() == Standing.SUSPENDED && entry.deed().by().equals(Deed.SIGN_ON)) {
      return Outcome.INVALID_USER; // A claim never lifts a suspension.
    }
    boolean isSame =
        before.standing() == set.standing()
            && before.membershipEnded() == set.membershipEnded()
            && (set.standing() != Standing.SUSPENDED || before.rule() == entry.deed().rule());
    return isSame ? Outcome.ALREADY_FOLLOWING : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.SetStaff set) {
    if (format >= EntryCodec.POLICY_FORMAT
        && !set.staff()
        && community.staffSince(set.name()) != 0) {
      return Outcome.DONE; // also during a suspension
    }
    if (community.isStaff(set.name()) == set.staff()) {
      return ofUser(set.name(), false, Outcome.ALREADY_FOLLOWING);
    }
    return isProtected(set.name()) && community.standing(set.name()).isMember()
        ? Outcome.DONE
        : Outcome.INVALID_USER;
  }

  @Override
  public Outcome of(Command.AddLinks add) {
    Invitations invitations = community.invitations();
    if (!add.forUser().isEmpty() && !isUser(add.forUser())) {
      return Outcome.INVALID_USER;
    }
    if (add.links().stream().anyMatch(invitations::hasLink)) {
      return Outcome.ALREADY_POSTED;
    }
    if (!add.groups().stream()
        .allMatch(
            name ->
                graph
                    .groups()
                    .find(name)
                    .filter(group -> group.ref().name().equals(name))
                    .isPresent())) {
      return Outcome.NO_SUCH_GROUP;
    }
    long links = invitations.workingLinks(entry.deed().timeMs()) + add.digests().size();
    return links <= LINKS_MAX ? Outcome.DONE : Outcome.TOO_MANY;
  }

  @Override
  public Outcome of(Command.RemoveLinks remove) {
    List<Invitations.Link> links = community.invitations().linksOf(remove.index());
    if (links.isEmpty() || remove.link() < 0 || remove.link() > links.size()) {
      return Outcome.NO_SUCH_POST;
    }
    if (remove.link() != 0) {
      return links.get(remove.link() - 1).isSpent() ? Outcome.ALREADY_FOLLOWING : Outcome.DONE;
    }
    return remove.evenIfFinished() || !links.stream().allMatch(Invitations.Link::isSpent)
        ? Outcome.DONE
        : Outcome.NO_SUCH_POST;
  }

  @Override
  public Outcome of(Command.EditPost edit) {
    Outcome ofPost = ofUser(edit.author(), isThere(edit.index()), Outcome.NO_SUCH_POST);
    boolean isStale =
        edit.readIndex() != 0
            && (edits.mayHaveEditAfter(edit.index(), edit.readIndex())
                || sheetRules().missesAnswer(edit, format));
    return ofPost == Outcome.DONE && isStale ? Outcome.OUT_OF_SEQUENCE : ofPost;
  }

  /**
   * Judges the key first, so that a repeated message gets the same answer after people have left.
   */
  @Override
  public Outcome of(Command.TalkMessage message) {
    Outcome byKey = posted(message.author(), message.key());
    if (byKey != Outcome.DONE) {
      return byKey;
    }
    if (message.talk() != 0 && !namesAllSeats(message)) {
      return Outcome.NO_SUCH_POST;
    }
    if (!community.allowsTalk(message.author(), message.others())) {
      return Outcome.NOT_STAFF;
    }
    if (message.talk() == 0) {
      return beginning(message.author(), message.others());
    }
    List<String> others = message.others();
    boolean isUnheard =
        others.isEmpty() || others.size() == 1 && community.parts(message.author(), others.get(0));
    return isUnheard ? Outcome.INVALID_USER : Outcome.DONE;
  }

  /**
   * Only the talks that the author has opened count. Otherwise others could keep a user from
   * beginning a talk, or from getting a new one.
   */
  private Outcome beginning(String author, List<String> others) {
    if (others.isEmpty()
        || others.stream()
            .anyMatch(other -> !areTwo(author, other) || community.parts(author, other))) {
      return Outcome.INVALID_USER;
    }
    if (!isProtected(author) || !others.stream().allMatch(this::isProtected)) {
      return Outcome.NOT_PROVEN;
    }
    return graph.talks().hasOpened(graph.id(author), SEATS_EACH_MAX)
        ? Outcome.TOO_MANY
        : Outcome.DONE;
  }

  private boolean isProtected(String user) {
    return graph.packedAccount(graph.id(user)).isProtected();
  }

  /**
   * Returns whether the users of a command are exactly those with a seat. Frontends deliver it to
   * them.
   */
  private boolean namesAllSeats(Command.InTalk command) {
    int user = graph.id(command.user());
    return graph.talks().hasSeat(user, command.talk())
        && graph
            .talks()
            .others(user, command.talk())
            .equals(command.others().stream().map(graph::id).sorted().toList());
  }

  @Override
  public Outcome of(Command.RemoveMessage remove) {
    if (remove.others().stream().anyMatch(other -> graph.idEver(other) == SocialGraph.UNKNOWN)) {
      return Outcome.INVALID_USER;
    }
    return ofUser(remove.author(), isThere(remove.index()), Outcome.NO_SUCH_POST);
  }

  @Override
  public Outcome of(Command.LeaveTalk leave) {
    return ofUser(leave.name(), namesAllSeats(leave), Outcome.NO_SUCH_POST);
  }

  @Override
  public Outcome of(Command.SetPush set) {
    if (!isUser(set.name())) {
      return Outcome.INVALID_USER;
    }
    long present =
        community.phones().of(set.name(), set.tokenId()).map(Phones.InForce::index).orElse(0L);
    if (!graph.account(graph.id(set.name())).hasToken(set.tokenId())
        || set.replaces() != 0 && set.replaces() != present) {
      return Outcome.NO_SUCH_TOKEN;
    }
    return set.isEnd() && present == 0 ? Outcome.NOT_FOLLOWING : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.MarkPushed mark) {
    return Outcome.DONE;
  }

  @Override
  public Outcome of(Command.SetPushKey set) {
    return community.phones().isReplacedBy(set) ? Outcome.DONE : Outcome.ALREADY_POSTED;
  }

  /** A record can be replaced even if a lowered limit is already exceeded. */
  @Override
  public Outcome of(Command.Put put) {
    Records records = community.records();
    boolean fits =
        records.indexOf(recordGroup(), put) != 0
            || records.of(put.ownerIn(recordGroup()), put.kind()).size() < put.limit();
    return ofRecord(put, fits, Outcome.TOO_MANY);
  }

  @Override
  public Outcome of(Command.Drop drop) {
    return ofRecord(
        drop, community.records().indexOf(recordGroup(), drop) != 0, Outcome.NOT_FOLLOWING);
  }

  @Override
  public Outcome of(Command.CreateGroup create) {
    if (!isProtected(create.name())) {
      return ofUser(create.name(), false, Outcome.NOT_PROVEN);
    }
    if (community.settings().settings().onlyStaffCreateGroups()
        && !community.isOfficial(create.name())) {
      return Outcome.NOT_STAFF;
    }
    return graph.groups().withHidden(graph.id(create.name())).size() < Groups.GROUPS_EACH_MAX
        ? naming(create.group())
        : Outcome.TOO_MANY;
  }

  @Override
  public Outcome of(Command.SetGroup set) {
    return needsGroup();
  }

  @Override
  public Outcome of(Command.SetMembership set) {
    return needsGroup();
  }

  @Override
  public Outcome of(Command.SetRetention set) {
    Retention retention = community.retention();
    if (set.replaces() != retention.ruleOf(entry.group()).index()
        || set.tick() != retention.clock().last().tick()) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    return set.replaces() != 0 || retention.rules() < RetentionPolicy.RULES_MAX
        ? Outcome.DONE
        : Outcome.TOO_MANY;
  }

  @Override
  public Outcome of(Command.SetRetentionClock set) {
    Retention retention = community.retention();
    return (retention.rules() > 0 || retention.hasDeletions())
            && set.replaces() == retention.clock().index()
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.MarkExpired mark) {
    return mark.rule() == Command.MarkExpired.UNPINNED
            || community.retention().ruleAt(mark.rule()).index() != 0
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  @Override
  public Outcome of(Command.SetDeletion set) {
    return new DeletionOutcomes(graph, entry).judge(set);
  }

  @Override
  public Outcome of(Command.CloseThread close) {
    String by = community.closure(close.index()).map(Community.Closure::by).orElse("");
    if (close.closed()) {
      // Another moderator's closure replaces the author's own, which the author could undo.
      return by.isEmpty() || by.equals(close.author()) && !by.equals(entry.sender())
          ? Outcome.DONE
          : Outcome.ALREADY_FOLLOWING;
    }
    if (by.isEmpty()) {
      return Outcome.ALREADY_FOLLOWING;
    }
    return WriteRule.mayModerateThread(entry.sender(), close.author(), by)
        ? Outcome.DONE
        : Outcome.INVALID_USER;
  }

  @Override
  public Outcome of(Command.NoteRestore note) {
    return community.lastRestore().isOf(note.backup()) ? Outcome.ALREADY_POSTED : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.SignOutEverybody step) {
    LastRestore last = community.lastRestore();
    boolean begins = !entry.deed().isNone();
    if (step.replaces() == 0 || step.replaces() != (begins ? last.index() : last.signOutIndex())) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    return begins && last.signOutIndex() != 0 ? Outcome.ALREADY_POSTED : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.SetAsset set) {
    return Outcome.DONE;
  }

  private SheetRules sheetRules() {
    return new SheetRules(graph, reactions, edits);
  }

  private Outcome needsGroup() {
    return entry.group().isNone() ? Outcome.NO_SUCH_GROUP : Outcome.DONE;
  }

  /** Older formats judge the user's own record first, and then refuse an entry with a group. */
  private GroupRef recordGroup() {
    return format >= EntryCodec.POLL_FORMAT ? entry.group() : GroupRef.NONE;
  }

  private Outcome ofRecord(Command.RecordWrite write, boolean isPossible, Outcome otherwise) {
    boolean isCurrent =
        write.replaces() == Command.RecordWrite.ANY
            || write.replaces() == community.records().indexOf(recordGroup(), write);
    return ofUser(
        write.owner(), isCurrent && isPossible, isCurrent ? otherwise : Outcome.OUT_OF_SEQUENCE);
  }

  private Outcome ofUser(String name, boolean isPossible, Outcome otherwise) {
    if (!isUser(name)) {
      return Outcome.INVALID_USER;
    }
    return isPossible ? Outcome.DONE : otherwise;
  }

  @Override
  public Outcome of(Command.Register register) {
    throw new IllegalStateException("has no sequence: " + register);
  }

  @Override
  public Outcome of(Command.RaiseFormat raise) {
    throw new IllegalStateException("has no sequence: " + raise);
  }
}
