package parley.timelineservice.state.community;

import java.util.List;
import parley.log.NameQuery;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.accounts.Phones;
import parley.timelineservice.state.accounts.SecondFactors;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.core.InForce;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.follows.AccountLocks;
import parley.timelineservice.state.follows.FollowerAccess;
import parley.timelineservice.state.follows.Follows;
import parley.timelineservice.state.groups.GroupAccess;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.UserSets;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.messages.MessageRules;
import parley.timelineservice.state.messages.Talks;
import parley.timelineservice.state.moderation.Blocks;
import parley.timelineservice.state.moderation.ClosedThreads;
import parley.timelineservice.state.moderation.MuteLists;
import parley.timelineservice.state.moderation.Reports;
import parley.timelineservice.state.posts.Posts;
import parley.timelineservice.state.records.Records;
import parley.timelineservice.state.retention.Retention;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.sheets.Sheets;

/**
 * The memory of all domains. It is too large to be held twice, so the replica's loop changes it
 * while other threads read it. Each read of one domain is atomic, and none blocks the loop for
 * longer than it takes to copy one user's follows.
 */
public record Community(
    InForce inForce,
    Removals removals,
    Users users,
    UserSets sets,
    Standings standings,
    Settings settings,
    Accounts accounts,
    SecondFactors secondFactors,
    Phones phones,
    Blocks blocks,
    MuteLists mutes,
    Reports reports,
    ClosedThreads threads,
    Follows follows,
    AccountLocks locks,
    Retention retention,
    Records records,
    Invitations invitations,
    Groups groups,
    Posts posts,
    Talks talks,
    Sheets sheets) {

  /**
   * The public facts of a user, without the profile.
   *
   * @param createdMs cluster time since 1970
   */
  public record Member(String name, long createdMs, int followers, int followees) {}

  /**
   * Creates a community without users.
   *
   * @param published see {@link Posts#published}
   */
  public static Community create(StateChecksum checksum, long published) {
    InForce inForce = new InForce(checksum);
    Removals removals = new Removals(checksum);
    Users users = new Users(checksum, removals);
    UserSets sets = new UserSets();
    Standings standings = new Standings(inForce);
    return new Community(
        inForce,
        removals,
        users,
        sets,
        standings,
        new Settings(inForce),
        new Accounts(checksum, users, sets),
        new SecondFactors(inForce),
        new Phones(inForce),
        new Blocks(inForce),
        new MuteLists(checksum),
        new Reports(inForce, users),
        new ClosedThreads(inForce),
        new Follows(checksum),
        new AccountLocks(inForce),
        new Retention(inForce),
        new Records(inForce),
        new Invitations(inForce),
        new Groups(inForce, checksum, users, standings),
        new Posts(users, removals, checksum, published),
        new Talks(checksum),
        new Sheets(inForce));
  }

  /** See {@link MessageRules#allowsTalk}. */
  public boolean allowsTalk(String user, List<String> others) {
    return MessageRules.allowsTalk(settings, standings, user, others);
  }

  /** Returns whether there is anything that hosts without a cluster key cannot protect. */
  public boolean needsClusterKey() {
    return settings.values().isRestricted() || accounts.hasProtected();
  }

  public Member member(int id) {
    return new Member(
        users.name(id), users.createdMs(id), follows.followerCount(id), follows.followeeCount(id));
  }

  public FollowerAccess followerAccess() {
    return new FollowerAccess(users, standings, accounts, follows, locks);
  }

  public GroupAccess groupAccess() {
    return new GroupAccess(
        users, standings, accounts, blocks, followerAccess(), retention, invitations, groups);
  }

  /**
   * Returns a superset of the users and groups whose name or display name matches. After a start,
   * it may wait for the name index.
   */
  public IdSet candidates(NameQuery query) {
    indexNames();
    return users.candidates(query);
  }

  /** Builds the indexes that a start leaves out. Otherwise their first readers do. */
  public void buildIndexes() {
    records.index();
    indexNames();
  }

  private void indexNames() {
    users.indexNames(user -> accounts.packed(user).profile().displayName());
  }

  /** Returns about how much memory it takes. */
  public long bytes() {
    return users.bytes()
        + accounts.bytes()
        + follows.bytes()
        + mutes.bytes()
        + inForce.bytes()
        + talks.bytes()
        + groups.bytes();
  }
}
