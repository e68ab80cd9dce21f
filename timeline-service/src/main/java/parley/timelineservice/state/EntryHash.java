package parley.timelineservice.state;

import static parley.timelineservice.state.core.StateChecksum.hash;

import java.util.List;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.Precondition;
import parley.log.TokenRights;

/**
 * Hashes an entry that took effect. Replicas store this hash and compare it (R17). So the hash of a
 * command that is in a log already must never change. A new field counts only where it is set.
 *
 * <p>Texts, times and other parts of a post do not count, since a copied log may lack them. A
 * command's producer and sequence tell logs apart. They never stand for another command (R12).
 */
public final class EntryHash implements Command.Cases<Long> {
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
    Deed deed = entry.deed();
    return entry
        .command()
        .passTo(
            new EntryHash(deed.isNone() ? sender : hash(sender, hash(deed.by()), deed.rule(), 0)));
  }

  @Override
  public Long of(Command.Post post) {
    return withIfSet(posted(post.author(), post.key()), post.parent());
  }

  @Override
  public Long of(Command.RemovedPost post) {
    return withIfSet(posted(post.author(), post.key()), post.parent());
  }

  private long posted(String author, Command.PostKey key) {
    return withIfSet(hash(sender, hash(author), key.writer(), key.sequence()), key.scheduled());
  }

  @Override
  public Long of(Command.CreateUser create) {
    return of(8, create.name(), create.identity().hash64());
  }

  @Override
  public Long of(Command.Follow follow) {
    return of(9, follow.follower(), hash(follow.followee()));
  }

  @Override
  public Long of(Command.SetLocked set) {
    return of(300, set.name(), set.locked() ? 1 : 0);
  }

  @Override
  public Long of(Command.RequestFollow request) {
    return of(301, request.follower(), hash(request.followee()));
  }

  @Override
  public Long of(Command.AnswerFollow answer) {
    return of(answer.approved() ? 302 : 303, answer.name(), hash(answer.follower()));
  }

  @Override
  public Long of(Command.Unfollow unfollow) {
    return of(10, unfollow.follower(), hash(unfollow.followee()));
  }

  @Override
  public Long of(Command.RemovePost remove) {
    long removal = of(remove.keepsPictures() ? 22 : 11, remove.author(), remove.index());
    return withIfSet(withIfSet(removal, remove.parent()), remove.expiredBy());
  }

  @Override
  public Long of(Command.RemoveUser remove) {
    return of(12, remove.name(), 0);
  }

  @Override
  public Long of(Command.SetProfile set) {
    return withIfSet(of(13, set.name(), 0), set.replaces() - Command.SetProfile.ANY);
  }

  @Override
  public Long of(Command.SetPassword set) {
    return withIfSet(of(14, set.name(), set.identity().hash64()), set.checkedIndex());
  }

  @Override
  public Long of(Command.AddToken add) {
    long whole =
        withIfSet(of(15, add.name(), add.token().expiresMs()), add.token().secondFactor() ? 1 : 0);
    TokenRights rights = add.token().rights();
    return withIfSet(
        withIfSet(whole, rights.scopes()), rights.isScript() ? rights.group() + 1L : 0);
  }

  @Override
  public Long of(Command.SetSecondFactors set) {
    return withIfSet(of(600, set.name(), set.replaces()), set.operatorOnly() ? 1 : 0);
  }

  @Override
  public Long of(Command.UseSecondFactors use) {
    return of(603, use.name(), use.replaces());
  }

  @Override
  public Long of(Command.RemoveSecondFactors remove) {
    return of(601, remove.name(), remove.replaces());
  }

  @Override
  public Long of(Command.SetChallengeKey set) {
    return of(602, "", set.replaces());
  }

  @Override
  public Long of(Command.RenewToken renew) {
    return withIfSet(of(700, renew.name(), renew.token()), renew.expiresMs());
  }

  @Override
  public Long of(Command.RemoveToken remove) {
    return of(16, remove.name(), 0);
  }

  @Override
  public Long of(Command.MarkRead read) {
    long timelineRead = of(17, read.name(), read.index());
    long allRead =
        read.notificationsIndex() == 0 && read.clearedIndex() == 0
            ? timelineRead
            : hash(timelineRead, read.notificationsIndex(), read.clearedIndex(), 0);
    return withIfSet(
        read.talk() == 0 ? allRead : hash(allRead, read.talk(), read.talkIndex(), 0),
        read.announcement());
  }

  @Override
  public Long of(Command.React react) {
    return hash(
        of(18, react.name(), react.index()), react.kind().number(), react.ends(), react.writer());
  }

  @Override
  public Long of(Command.Mute mute) {
    return withIfSet(of(mute.off() ? 20 : 19, mute.name(), hash(mute.muted())), mute.untilMs());
  }

  @Override
  public Long of(Command.AddPicture add) {
    return of(21, add.name(), add.again());
  }

  @Override
  public Long of(Command.RemovePicture remove) {
    return of(23, remove.name(), remove.index());
  }

  @Override
  public Long of(Command.Block block) {
    return of(block.off() ? 25 : 24, block.name(), hash(block.blocked()));
  }

  @Override
  public Long of(Command.SetCommunity set) {
    CommunitySettings settings = set.settings();
    return withIfSet(
        hash(sender, 26, settings.closed() ? 1 : 0, settings.joiners().ordinal()),
        (settings.onlyStaffCreateGroups() ? 1 : 0)
            + (settings.onlyStaffStartPosts() ? 2 : 0)
            + (settings.staffNeedSecondFactor() ? 4 : 0)
            + 8L * settings.messages().ordinal()
            + (settings.calendarsOff() ? 256 : 0));
  }

  @Override
  public Long of(Command.SetStanding set) {
    return withIfSet(of(27, set.name(), set.standing().ordinal()), set.membershipEnded() ? 1 : 0);
  }

  @Override
  public Long of(Command.AddLinks add) {
    return withIfSet(
        hash(of(28, add.forUser(), add.digests().size()), add.people(), add.untilMs(), 0),
        hash(String.join(" ", add.groups())) + add.labels().size());
  }

  @Override
  public Long of(Command.RemoveLinks remove) {
    return withIfSet(
        of(29, "", remove.index()), 2L * remove.link() + (remove.evenIfFinished() ? 1 : 0));
  }

  @Override
  public Long of(Command.Report report) {
    return of(30, report.name(), hash(report.about()));
  }

  @Override
  public Long of(Command.CloseReport close) {
    return withIfSet(
        withIfSet(of(31, close.reporter(), close.index()), hash(close.about())),
        close.result().ordinal());
  }

  @Override
  public Long of(Command.EditPost edit) {
    return withIfSet(
        withIfSet(of(32, edit.author(), edit.index()), edit.readIndex()),
        edit.isAmendment() ? 1 : 0);
  }

  @Override
  public Long of(Command.TalkMessage message) {
    return hash(
        of(33, message.author(), message.talk()),
        hash(String.join(" ", message.others())),
        message.key().writer(),
        message.key().sequence());
  }

  @Override
  public Long of(Command.RemoveMessage remove) {
    return withIfSet(of(34, remove.author(), remove.index()), remove.expiredBy());
  }

  @Override
  public Long of(Command.LeaveTalk leave) {
    return of(35, leave.name(), leave.talk());
  }

  @Override
  public Long of(Command.SetPush set) {
    return of(set.isEnd() ? 37 : 36, set.name(), set.replaces());
  }

  @Override
  public Long of(Command.MarkPushed mark) {
    return of(38, "", mark.index());
  }

  @Override
  public Long of(Command.SetPushKey set) {
    return of(39, "", 0);
  }

  @Override
  public Long of(Command.SetJoinReason set) {
    return of(40, set.name(), 0);
  }

  @Override
  public Long of(Command.UseLink use) {
    return of(41, use.name(), 0);
  }

  @Override
  public Long of(Command.Put put) {
    return hash(of(42, put.owner(), put.kind()), put.key(), put.replaces(), put.limit());
  }

  @Override
  public Long of(Command.Drop drop) {
    return hash(
        of(43, drop.owner(), drop.kind()),
        drop.key(),
        drop.replaces(),
        drop.keepsPictures() ? 1 : 0);
  }

  @Override
  public Long of(Command.CreateGroup create) {
    return of(create.closed() ? 45 : 44, create.name(), hash(create.group()));
  }

  @Override
  public Long of(Command.SetGroup set) {
    return hash(
        withIfSet(of(46, set.name(), set.replaces()), set.deleting() ? 1 : 0),
        set.closed() ? 1 : 0,
        set.managersOnly() ? 1 : 0,
        set.deleted() ? 1 : 0);
  }

  @Override
  public Long of(Command.SetMembership set) {
    return hash(of(47, set.name(), hash(set.member())), set.role().ordinal(), 0, 0);
  }

  @Override
  public Long of(Command.Answer answer) {
    long choices = answer.choices().stream().mapToLong(choice -> 1L << choice).sum();
    long tickets = 0;
    for (Command.Answer.Claim claim :
        answer.tickets().isEmpty() ? List.<Command.Answer.Claim>of() : answer.claimsAt(0)) {
      tickets = hash(tickets, claim.person(), claim.ticket(), claim.waited() ? 1 : 0);
    }
    return hash(of(1200, answer.name(), answer.index()), choices, answer.replaces(), tickets);
  }

  @Override
  public Long of(Command.SheetWork work) {
    return hash(
        of(1202, work.author(), work.index()),
        work.action().getKindCase().getNumber(),
        work.replaces(),
        work.told().size());
  }

  @Override
  public Long of(Command.SheetStep step) {
    return hash(
        of(1201, step.author(), step.index()), step.kind().ordinal(), step.round(), step.next());
  }

  @Override
  public Long of(Command.EndPoll end) {
    return hash(of(350, end.author(), end.index()), end.afterIndex(), end.throughIndex(), 0);
  }

  @Override
  public Long of(Command.Vote vote) {
    long choices = vote.choices().stream().mapToLong(choice -> 1L << choice).sum();
    return hash(of(48, vote.name(), vote.index()), choices, vote.endsMs(), vote.checkedIndex());
  }

  @Override
  public Long of(Command.SetStaff set) {
    return of(49, set.name(), set.staff() ? 1 : 0);
  }

  @Override
  public Long of(Command.SetRetention set) {
    return hash(of(500, "", set.replaces()), set.days(), set.interimDays(), set.tick());
  }

  @Override
  public Long of(Command.SetRetentionClock set) {
    int suspension = (set.jumped() ? 1 : 0) + (set.restored() ? 2 : 0);
    return hash(of(501, "", set.replaces()), set.tick(), set.cluster(), suspension);
  }

  @Override
  public Long of(Command.MarkExpired mark) {
    return hash(sender, 502, mark.rule(), mark.throughIndex());
  }

  @Override
  public Long of(Command.SetDeletion set) {
    return hash(
        of(1110, set.name(), set.tick()), set.step().ordinal(), set.byAdministrator() ? 1 : 0, 0);
  }

  @Override
  public Long of(Command.CloseThread close) {
    return of(close.closed() ? 900 : 901, close.author(), close.index());
  }

  @Override
  public Long of(Command.NoteRestore note) {
    return hash(sender, 1310, note.backup(), note.momentMs());
  }

  @Override
  public Long of(Command.SignOutEverybody step) {
    return hash(of(1311, "", step.replaces()), step.nextUser(), step.finished() ? 1 : 0, 0);
  }

  @Override
  public Long of(Command.SetAsset set) {
    return of(902, "", set.kind());
  }

  @Override
  public Long of(Command.Register register) {
    throw new IllegalStateException("has no index: " + register);
  }

  @Override
  public Long of(Command.RaiseFormat raise) {
    throw new IllegalStateException("has no index: " + raise);
  }

  private long of(int kind, String user, long value) {
    return hash(sender, kind, hash(user), value);
  }

  private static long withIfSet(long without, long field) {
    return field == 0 ? without : hash(without, field, 0, 0);
  }
}
