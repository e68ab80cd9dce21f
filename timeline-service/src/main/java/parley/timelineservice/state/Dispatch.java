package parley.timelineservice.state;

import parley.log.Command;
import parley.timelineservice.state.community.AccountErasure;
import parley.timelineservice.state.community.Blocking;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.community.DomainRules;
import parley.timelineservice.state.community.PasswordChange;
import parley.timelineservice.state.community.PendingDeletions;
import parley.timelineservice.state.community.ReadMarking;
import parley.timelineservice.state.community.RoleChange;
import parley.timelineservice.state.community.SignUp;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;

/** Finds the domain that has the rule for a command. It decides nothing itself. */
final class Dispatch {
  private final DomainRules rules;
  private final SignUp signUp;
  private final AccountErasure erasure;
  private final PasswordChange passwords;
  private final RoleChange roles;
  private final Blocking blocking;
  private final ReadMarking reading;
  private final PendingDeletions deletions;

  Dispatch(Community community) {
    rules = DomainRules.of(community);
    signUp = new SignUp(community, rules);
    erasure = new AccountErasure(community, rules);
    passwords = new PasswordChange(community, rules);
    roles = new RoleChange(community, rules);
    blocking = new Blocking(community.blocks(), rules.members(), rules.follows());
    reading = new ReadMarking(community.users(), rules.accounts(), community.talks());
    deletions = new PendingDeletions(community, rules);
  }

  /** It has no default, so a new command compiles only once it has a rule. */
  Rule ruleFor(Context at) {
    Command command = at.entry().command();
    return switch (command.commandCase()) {
      case CREATE_USER -> signUp.of((Command.CreateUser) command, at);
      case USE_LINK -> signUp.of((Command.UseLink) command, at);
      case SET_JOIN_REASON -> rules.members().of((Command.SetJoinReason) command, at);
      case SET_STANDING -> roles.of((Command.SetStanding) command, at);
      case SET_STAFF -> roles.of((Command.SetStaff) command, at);
      case REMOVE_USER -> erasure.of((Command.RemoveUser) command, at);

      case SET_COMMUNITY -> rules.settings().of((Command.SetCommunity) command, at);
      case SET_ASSET -> rules.settings().of((Command.SetAsset) command, at);
      case NOTE_RESTORE -> rules.settings().of((Command.NoteRestore) command, at);
      case SIGN_OUT_EVERYBODY -> rules.settings().of((Command.SignOutEverybody) command, at);

      case SET_PROFILE -> rules.accounts().of((Command.SetProfile) command, at);
      case SET_PASSWORD -> passwords.of((Command.SetPassword) command, at);
      case ADD_TOKEN -> rules.accounts().of((Command.AddToken) command, at);
      case RENEW_TOKEN -> rules.accounts().of((Command.RenewToken) command, at);
      case REMOVE_TOKEN -> rules.accounts().of((Command.RemoveToken) command, at);
      case MARK_READ -> reading.of((Command.MarkRead) command, at);
      case SET_SECOND_FACTORS -> rules.secondFactors().of((Command.SetSecondFactors) command, at);
      case USE_SECOND_FACTORS -> rules.secondFactors().of((Command.UseSecondFactors) command, at);
      case REMOVE_SECOND_FACTORS -> rules.secondFactors().of((Command.RemoveSecondFactors) command);
      case SET_CHALLENGE_KEY -> rules.secondFactors().of((Command.SetChallengeKey) command, at);
      case SET_PUSH -> rules.push().of((Command.SetPush) command, at);
      case MARK_PUSHED -> rules.push().of((Command.MarkPushed) command, at);
      case SET_PUSH_KEY -> rules.push().of((Command.SetPushKey) command, at);

      case MUTE ->
          command instanceof Command.Block block
              ? blocking.of(block, at)
              : rules.moderation().of((Command.Mute) command);
      case REPORT -> rules.moderation().of((Command.Report) command, at);
      case CLOSE_REPORT -> rules.moderation().of((Command.CloseReport) command, at);
      case CLOSE_THREAD -> rules.moderation().of((Command.CloseThread) command, at);

      case FOLLOW -> rules.follows().of((Command.Follow) command, at);
      case UNFOLLOW -> rules.follows().of((Command.Unfollow) command, at);
      case SET_LOCKED -> rules.follows().of((Command.SetLocked) command, at);
      case REQUEST_FOLLOW -> rules.follows().of((Command.RequestFollow) command, at);
      case ANSWER_FOLLOW -> rules.follows().of((Command.AnswerFollow) command, at);

      case SET_RETENTION -> rules.retention().of((Command.SetRetention) command, at);
      case SET_RETENTION_CLOCK -> rules.retention().of((Command.SetRetentionClock) command, at);
      case MARK_EXPIRED -> rules.retention().of((Command.MarkExpired) command, at);
      case SET_DELETION -> deletions.of((Command.SetDeletion) command, at);

      case PUT -> rules.records().of((Command.Put) command, at);
      case DROP -> rules.records().of((Command.Drop) command, at);

      case ADD_LINKS -> rules.invitations().of((Command.AddLinks) command, at);
      case REMOVE_LINKS -> rules.invitations().of((Command.RemoveLinks) command, at);

      case CREATE_GROUP -> rules.groups().of((Command.CreateGroup) command, at);
      case SET_GROUP -> rules.groups().of((Command.SetGroup) command, at);
      case SET_MEMBERSHIP -> rules.groups().of((Command.SetMembership) command, at);

      case POST ->
          command instanceof Command.Post post
              ? rules.posts().of(post, at)
              : rules.posts().of((Command.RemovedPost) command, at);
      case EDIT_POST -> rules.posts().of((Command.EditPost) command, at);
      case REMOVE_POST -> rules.posts().of((Command.RemovePost) command, at);
      case ADD_PICTURE -> rules.posts().of((Command.AddPicture) command, at);
      case REMOVE_PICTURE -> rules.posts().of((Command.RemovePicture) command, at);
      case REACT -> rules.reactions().of((Command.React) command, at);
      case VOTE -> rules.reactions().of((Command.Vote) command, at);
      case END_POLL -> rules.reactions().of((Command.EndPoll) command, at);

      case MESSAGE -> rules.messages().of((Command.TalkMessage) command, at);
      case REMOVE_MESSAGE -> rules.messages().of((Command.RemoveMessage) command, at);
      case LEAVE_TALK -> rules.messages().of((Command.LeaveTalk) command);

      case ANSWER -> rules.sheets().of((Command.Answer) command, at);
      case SHEET_STEP, SHEET_WORK -> rules.sheets().of((Command.Step) command, at);

      case REGISTER, RAISE_FORMAT, COMMAND_NOT_SET ->
          throw new IllegalStateException("has no sequence: " + command);
    };
  }
}
