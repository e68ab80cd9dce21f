package parley.timelineservice.state.community;

import parley.timelineservice.state.accounts.AccountRules;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.accounts.PushRules;
import parley.timelineservice.state.accounts.SecondFactorRules;
import parley.timelineservice.state.follows.FollowRules;
import parley.timelineservice.state.groups.GroupRules;
import parley.timelineservice.state.invitations.InvitationRules;
import parley.timelineservice.state.members.MemberRules;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.messages.MessageRules;
import parley.timelineservice.state.moderation.ModerationRules;
import parley.timelineservice.state.posts.PostRules;
import parley.timelineservice.state.posts.ReactionRules;
import parley.timelineservice.state.posts.Removable;
import parley.timelineservice.state.records.RecordRules;
import parley.timelineservice.state.retention.RetentionRules;
import parley.timelineservice.state.settings.SettingsRules;
import parley.timelineservice.state.sheets.SheetRules;

/** The rules of all domains, each with the memory that it reads. For the replica's loop. */
public record DomainRules(
    MemberRules members,
    SettingsRules settings,
    AccountRules accounts,
    SecondFactorRules secondFactors,
    PushRules push,
    ModerationRules moderation,
    FollowRules follows,
    RetentionRules retention,
    RecordRules records,
    InvitationRules invitations,
    GroupRules groups,
    PostRules posts,
    ReactionRules reactions,
    MessageRules messages,
    SheetRules sheets) {

  public static DomainRules of(Community all) {
    Users users = all.users();
    Standings standings = all.standings();
    Accounts accounts = all.accounts();
    MemberRules members = new MemberRules(users, standings);
    RecordRules records = new RecordRules(users, all.records(), all.retention());
    InvitationRules invitations =
        new InvitationRules(users, standings, all.records(), all.invitations(), all.groups());
    SheetRules sheets = new SheetRules(users, accounts, all.blocks(), all.posts(), all.sheets());
    Removable removable = new Removable(users, all.removals(), accounts, all.inForce());
    PostRules posts =
        new PostRules(
            users,
            standings,
            all.settings(),
            all.records(),
            all.retention(),
            all.posts(),
            removable,
            sheets);
    return new DomainRules(
        members,
        new SettingsRules(all.settings()),
        new AccountRules(users, standings, accounts, all.secondFactors(), all.phones()),
        new SecondFactorRules(users, standings, accounts, all.secondFactors()),
        new PushRules(users, accounts, all.phones()),
        new ModerationRules(members, all.mutes(), all.reports(), all.threads()),
        new FollowRules(
            members, users, accounts, all.blocks(), all.follows(), all.locks(), all.inForce()),
        new RetentionRules(all.retention()),
        records,
        invitations,
        new GroupRules(
            members, all.settings(), accounts, all.groups(), invitations, records, all.retention()),
        posts,
        new ReactionRules(users, accounts, all.posts().reactions(), removable),
        new MessageRules(
            members, users, all.settings(), accounts, all.blocks(), posts, all.talks()),
        sheets);
  }
}
