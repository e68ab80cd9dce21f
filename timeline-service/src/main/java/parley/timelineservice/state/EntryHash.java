package parley.timelineservice.state;

import static parley.timelineservice.state.core.StateChecksum.hash;

import java.util.List;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.Precondition;
import parley.log.TokenRights;
import parley.proto.store.Expected;

/**
 * Hashes an entry that took effect. Replicas store this hash and compare it (R17). So the hash of a
 * command that is in a log already must never change. A new field counts only where it is set.
 *
 * <p>Texts, times and other parts of a post do not count, since a copied log may lack them. A
 * command's producer and sequence tell logs apart. They never stand for another command (R12).
 */
public final class EntryHash {
  /** The hash of everything but the command. */
  private final long sender;

  private EntryHash(long sender) {
    this.sender = sender;
  }

  public static long hashOf(Entry entry) {
    long sender = hash(7, entry.producerId(), entry.sequence(), entry.authenticated() ? 1 : 0);
    sender = withIfSet(sender, entry.group().id() + 1L);
    sender = withIfSet(sender, entry.group().thread());
    Precondition required = entry.precondition();
    if (!required.equals(Precondition.NONE)) {
      sender = hash(sender, required.token(), required.defaults(), 0);
    }
    sender = withIfSet(sender, hashOf(required.expected()));
    Deed deed = entry.deed();
    return new EntryHash(deed.isNone() ? sender : hash(sender, hash(deed.by()), deed.rule(), 0))
        .of(entry.command());
  }

  private static long hashOf(Expected expected) {
    Expected.Member member = expected.getMember();
    return switch (expected.getStateCase()) {
      case MEMBER ->
          hash(1, member.getStateValue(), member.getStaff() ? 1 : 0, member.getWorkingLinks());
      case ROLE -> hash(2, expected.getRoleValue(), 0, 0);
      case NO_NEWER_ANSWER -> 3;
      case TOGETHER -> hash(4, expected.getTogether(), 0, 0);
      case STATE_NOT_SET -> 0;
    };
  }

  /** Has no default, so a new command compiles only once it has a hash. */
  private long of(Command command) {
    return switch (command.commandCase()) {
      case POST ->
          command instanceof Command.RemovedPost removed ? of(removed) : of((Command.Post) command);
      case CREATE_USER -> {
        var create = (Command.CreateUser) command;
        yield of(8, create.name(), create.identity().hash64());
      }
      case FOLLOW -> {
        var follow = (Command.Follow) command;
        yield of(9, follow.follower(), hash(follow.followee()));
      }
      case SET_LOCKED -> {
        var set = (Command.SetLocked) command;
        yield of(300, set.name(), set.locked() ? 1 : 0);
      }
      case REQUEST_FOLLOW -> {
        var request = (Command.RequestFollow) command;
        yield of(301, request.follower(), hash(request.followee()));
      }
      case ANSWER_FOLLOW -> {
        var answer = (Command.AnswerFollow) command;
        yield of(answer.approved() ? 302 : 303, answer.name(), hash(answer.follower()));
      }
      case UNFOLLOW -> {
        var unfollow = (Command.Unfollow) command;
        yield of(10, unfollow.follower(), hash(unfollow.followee()));
      }
      case REMOVE_POST -> of((Command.RemovePost) command);
      case REMOVE_USER -> of(12, ((Command.RemoveUser) command).name(), 0);
      case SET_PROFILE -> {
        var set = (Command.SetProfile) command;
        yield withIfSet(of(13, set.name(), 0), set.replaces() - Command.SetProfile.ANY);
      }
      case SET_PASSWORD -> {
        var set = (Command.SetPassword) command;
        yield withIfSet(of(14, set.name(), set.identity().hash64()), set.checkedIndex());
      }
      case ADD_TOKEN -> of((Command.AddToken) command);
      case SET_SECOND_FACTORS -> {
        var set = (Command.SetSecondFactors) command;
        yield withIfSet(of(600, set.name(), set.replaces()), set.operatorOnly() ? 1 : 0);
      }
      case USE_SECOND_FACTORS -> {
        var use = (Command.UseSecondFactors) command;
        yield of(603, use.name(), use.replaces());
      }
      case REMOVE_SECOND_FACTORS -> {
        var remove = (Command.RemoveSecondFactors) command;
        yield of(601, remove.name(), remove.replaces());
      }
      case SET_CHALLENGE_KEY -> of(602, "", ((Command.SetChallengeKey) command).replaces());
      case RENEW_TOKEN -> {
        var renew = (Command.RenewToken) command;
        yield withIfSet(of(700, renew.name(), renew.token()), renew.expiresMs());
      }
      case REMOVE_TOKEN -> of(16, ((Command.RemoveToken) command).name(), 0);
      case MARK_READ -> of((Command.MarkRead) command);
      case REACT -> {
        var react = (Command.React) command;
        yield hash(
            of(18, react.name(), react.index()),
            react.kind().number(),
            react.ends(),
            react.writer());
      }
      case MUTE -> command instanceof Command.Block block ? of(block) : of((Command.Mute) command);
      case ADD_PICTURE -> {
        var add = (Command.AddPicture) command;
        yield of(21, add.name(), add.again());
      }
      case REMOVE_PICTURE -> {
        var remove = (Command.RemovePicture) command;
        yield of(23, remove.name(), remove.index());
      }
      case SET_COMMUNITY -> of((Command.SetCommunity) command);
      case SET_STANDING -> {
        var set = (Command.SetStanding) command;
        yield withIfSet(
            of(27, set.name(), set.standing().ordinal()), set.membershipEnded() ? 1 : 0);
      }
      case ADD_LINKS -> {
        var add = (Command.AddLinks) command;
        yield withIfSet(
            hash(of(28, add.forUser(), add.digests().size()), add.people(), add.untilMs(), 0),
            hash(String.join(" ", add.groups())) + add.labels().size());
      }
      case REMOVE_LINKS -> {
        var remove = (Command.RemoveLinks) command;
        yield withIfSet(
            of(29, "", remove.index()), 2L * remove.link() + (remove.evenIfFinished() ? 1 : 0));
      }
      case REPORT -> {
        var report = (Command.Report) command;
        yield of(30, report.name(), hash(report.about()));
      }
      case CLOSE_REPORT -> {
        var close = (Command.CloseReport) command;
        yield withIfSet(
            withIfSet(of(31, close.reporter(), close.index()), hash(close.about())),
            close.result().ordinal());
      }
      case EDIT_POST -> {
        var edit = (Command.EditPost) command;
        yield withIfSet(
            withIfSet(of(32, edit.author(), edit.index()), edit.readIndex()),
            edit.isAmendment() ? 1 : 0);
      }
      case MESSAGE -> {
        var message = (Command.TalkMessage) command;
        yield hash(
            of(33, message.author(), message.talk()),
            hash(String.join(" ", message.others())),
            message.key().writer(),
            message.key().sequence());
      }
      case REMOVE_MESSAGE -> {
        var remove = (Command.RemoveMessage) command;
        yield withIfSet(of(34, remove.author(), remove.index()), remove.expiredBy());
      }
      case LEAVE_TALK -> {
        var leave = (Command.LeaveTalk) command;
        yield of(35, leave.name(), leave.talk());
      }
      case SET_PUSH -> {
        var set = (Command.SetPush) command;
        yield of(set.isEnd() ? 37 : 36, set.name(), set.replaces());
      }
      case MARK_PUSHED -> of(38, "", ((Command.MarkPushed) command).index());
      case SET_PUSH_KEY -> of(39, "", 0);
      case SET_JOIN_REASON -> of(40, ((Command.SetJoinReason) command).name(), 0);
      case USE_LINK -> of(41, ((Command.UseLink) command).name(), 0);
      case PUT -> {
        var put = (Command.Put) command;
        yield hash(of(42, put.owner(), put.kind()), put.key(), put.replaces(), put.limit());
      }
      case DROP -> {
        var drop = (Command.Drop) command;
        yield hash(
            of(43, drop.owner(), drop.kind()),
            drop.key(),
            drop.replaces(),
            drop.keepsPictures() ? 1 : 0);
      }
      case CREATE_GROUP -> {
        var create = (Command.CreateGroup) command;
        yield of(create.closed() ? 45 : 44, create.name(), hash(create.group()));
      }
      case SET_GROUP -> {
        var set = (Command.SetGroup) command;
        yield hash(
            withIfSet(of(46, set.name(), set.replaces()), set.deleting() ? 1 : 0),
            set.closed() ? 1 : 0,
            set.managersOnly() ? 1 : 0,
            set.deleted() ? 1 : 0);
      }
      case SET_MEMBERSHIP -> {
        var set = (Command.SetMembership) command;
        yield hash(of(47, set.name(), hash(set.member())), set.role().ordinal(), 0, 0);
      }
      case ANSWER -> of((Command.Answer) command);
      case SHEET_WORK -> {
        var work = (Command.SheetWork) command;
        yield hash(
            of(1202, work.author(), work.index()),
            work.action().getKindCase().getNumber(),
            work.replaces(),
            work.told().size());
      }
      case SHEET_STEP -> {
        var step = (Command.SheetStep) command;
        yield hash(
            of(1201, step.author(), step.index()),
            step.kind().ordinal(),
            step.round(),
            step.next());
      }
      case END_POLL -> {
        var end = (Command.EndPoll) command;
        yield hash(of(350, end.author(), end.index()), end.afterIndex(), end.throughIndex(), 0);
      }
      case VOTE -> of((Command.Vote) command);
      case SET_STAFF -> {
        var set = (Command.SetStaff) command;
        yield of(49, set.name(), set.staff() ? 1 : 0);
      }
      case SET_RETENTION -> {
        var set = (Command.SetRetention) command;
        yield hash(of(500, "", set.replaces()), set.days(), set.interimDays(), set.tick());
      }
      case SET_RETENTION_CLOCK -> of((Command.SetRetentionClock) command);
      case MARK_EXPIRED -> {
        var mark = (Command.MarkExpired) command;
        yield hash(sender, 502, mark.rule(), mark.throughIndex());
      }
      case SET_DELETION -> {
        var set = (Command.SetDeletion) command;
        yield hash(
            of(1110, set.name(), set.tick()),
            set.step().ordinal(),
            set.byAdministrator() ? 1 : 0,
            0);
      }
      case CLOSE_THREAD -> {
        var close = (Command.CloseThread) command;
        yield of(close.closed() ? 900 : 901, close.author(), close.index());
      }
      case NOTE_RESTORE -> {
        var note = (Command.NoteRestore) command;
        yield hash(sender, 1310, note.backup(), note.momentMs());
      }
      case SIGN_OUT_EVERYBODY -> {
        var step = (Command.SignOutEverybody) command;
        yield hash(of(1311, "", step.replaces()), step.nextUser(), step.finished() ? 1 : 0, 0);
      }
      case SET_ASSET -> of(902, "", ((Command.SetAsset) command).kind());
      case REGISTER, RAISE_FORMAT, COMMAND_NOT_SET ->
          throw new IllegalStateException("has no index: " + command);
    };
  }

  private long of(Command.Post post) {
    return withIfSet(posted(post.author(), post.key()), post.parent());
  }

  private long of(Command.RemovedPost post) {
    return withIfSet(posted(post.author(), post.key()), post.parent());
  }

  private long posted(String author, Command.PostKey key) {
    return withIfSet(hash(sender, hash(author), key.writer(), key.sequence()), key.scheduled());
  }

  private long of(Command.RemovePost remove) {
    long removal = of(remove.keepsPictures() ? 22 : 11, remove.author(), remove.index());
    return withIfSet(withIfSet(removal, remove.parent()), remove.expiredBy());
  }

  private long of(Command.AddToken add) {
    long whole =
        withIfSet(of(15, add.name(), add.token().expiresMs()), add.token().secondFactor() ? 1 : 0);
    TokenRights rights = add.token().rights();
    return withIfSet(
        withIfSet(whole, rights.scopes()), rights.isScript() ? rights.group() + 1L : 0);
  }

  private long of(Command.MarkRead read) {
    long timelineRead = of(17, read.name(), read.index());
    long allRead =
        read.notificationsIndex() == 0 && read.clearedIndex() == 0
            ? timelineRead
            : hash(timelineRead, read.notificationsIndex(), read.clearedIndex(), 0);
    return withIfSet(
        read.talk() == 0 ? allRead : hash(allRead, read.talk(), read.talkIndex(), 0),
        read.announcement());
  }

  private long of(Command.Mute mute) {
    return withIfSet(of(mute.off() ? 20 : 19, mute.name(), hash(mute.muted())), mute.untilMs());
  }

  private long of(Command.Block block) {
    return of(block.off() ? 25 : 24, block.name(), hash(block.blocked()));
  }

  private long of(Command.SetCommunity set) {
    CommunitySettings settings = set.settings();
    return withIfSet(
        hash(sender, 26, settings.closed() ? 1 : 0, settings.joiners().ordinal()),
        (settings.onlyStaffCreateGroups() ? 1 : 0)
            + (settings.onlyStaffStartPosts() ? 2 : 0)
            + (settings.staffNeedSecondFactor() ? 4 : 0)
            + 8L * settings.messages().ordinal()
            + (settings.calendarsOff() ? 256 : 0));
  }

  private long of(Command.Answer answer) {
    long choices = answer.choices().stream().mapToLong(choice -> 1L << choice).sum();
    long tickets = 0;
    for (Command.Answer.Claim claim :
        answer.tickets().isEmpty() ? List.<Command.Answer.Claim>of() : answer.claimsAt(0)) {
      tickets = hash(tickets, claim.person(), claim.ticket(), claim.waited() ? 1 : 0);
    }
    return withIfSet(
        hash(of(1200, answer.name(), answer.index()), choices, answer.replaces(), tickets),
        answer.by().isEmpty() ? 0 : hash(answer.by()));
  }

  private long of(Command.Vote vote) {
    long choices = vote.choices().stream().mapToLong(choice -> 1L << choice).sum();
    return hash(of(48, vote.name(), vote.index()), choices, vote.endsMs(), vote.checkedIndex());
  }

  private long of(Command.SetRetentionClock set) {
    int suspension = (set.jumped() ? 1 : 0) + (set.restored() ? 2 : 0);
    return hash(of(501, "", set.replaces()), set.tick(), set.cluster(), suspension);
  }

  private long of(int kind, String user, long value) {
    return hash(sender, kind, hash(user), value);
  }

  private static long withIfSet(long without, long field) {
    return field == 0 ? without : hash(without, field, 0, 0);
  }
}
