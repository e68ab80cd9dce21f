package parley.frontend.v1.community;

import java.util.List;
import java.util.Optional;
import parley.common.InvitationCode;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.call.Write;
import parley.frontend.clips.ConversionQueue;
import parley.frontend.error.ApiError;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.replicas.CommunityView;
import parley.frontend.v1.email.state.EmailRecords;
import parley.frontend.v1.factors.SecondFactorCheck;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.Standings;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.push.PushKeys;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.MemberCondition;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Asset;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.v1.Community;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.Invitation;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetStaffRequest;
import parley.proto.v1.SetStandingRequest;
import parley.proto.v1.UpdateCommunityRequest;
import parley.proto.v1.User;

/** Answers GetCommunity, UpdateCommunity, SetStanding and SetStaff. */
public record CommunityMethods(
    FrontendServices services,
    PushKeys pushKeys,
    PersonalRulesCache personal,
    ConversionQueue clips) {
  public static final List<Rpc<CommunityMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetCommunityMethod(), "GET /v1/community", CommunityMethods::get)
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY),
          Rpc.of(
                  ParleyGrpc.getUpdateCommunityMethod(),
                  "PATCH /v1/community",
                  CommunityMethods::update)
              .allow(Audience.ADMINISTRATORS),
          Rpc.of(
                  ParleyGrpc.getSetStandingMethod(),
                  "PUT /v1/users/{name}/standing",
                  CommunityMethods::setStanding)
              .allow(Audience.ADMINISTRATORS),
          Rpc.of(
                  ParleyGrpc.getSetStaffMethod(),
                  "PUT /v1/users/{name}/staff",
                  CommunityMethods::setStaff)
              .allow(Audience.ADMINISTRATORS));

  private static final ApiError OPENING =
      new ApiError(
          ErrorReason.OPERATORS_ONLY,
          "only an operator can open a closed community, because that publishes what people wrote"
              + " for members; on a host: parley community --readers everybody");

  private static final ApiError LOCKS_OUT =
      new ApiError(
          ErrorReason.NO_SECOND_FACTOR,
          "add a second factor to your own account before you require one of others");

  private Community get(Call call, GetCommunityRequest request) {
    String code = request.getInvitation();
    CommunityReader.checkCode(code);
    CommunityView view = current(call, code);
    Community community =
        withOwnSettings(
            call,
            encode(
                pushKeys.maybeCreate(call, view) ? current(call, code) : view,
                call.caller(),
                code));
    if (!community.hasInvitation()) {
      return community;
    }
    Invitation.Builder invitation = community.getInvitation().toBuilder();
    Optional<Job> mail = InvitationJobs.ofLink(call, code);
    mail.ifPresent(job -> invitation.setEmailAddress(job.value().getAddress()));
    List<String> groups = EarlierLinks.of(call, mail).groupsAfter(invitation.getGroupsList());
    invitation.clearGroups().addAllGroups(groups);
    return community.toBuilder()
        .setInvitation(CommunityReader.withDisplayNames(call, invitation.build()))
        .build();
  }

  private Community withOwnSettings(Call call, Community community) {
    Community.Builder result = community.toBuilder();
    if (call.caller() instanceof Principal.SignedIn user) {
      PersonalRules rules = call.ask(personal.of(user.name()));
      result.setFollowersOnlyDefault(rules.defaults().getFollowersOnly());
    }
    if (community.getSendsEmail()
        && call.caller() instanceof Principal.SignedIn user
        && user.rights().isWhole()
        && (community.getStaff() || user.administers())) {
      new EmailRecords(call, user.name()).recentChanges().ifPresent(result::setAccountChanges);
    }
    return result.build();
  }

  private static CommunityView current(Call call, String code) {
    call.sync();
    return CommunityReader.read(call, call.reader(), code);
  }

  private Community encode(CommunityView view, Principal caller, String code) {
    CommunitySettings settings = view.settings();
    Community.Builder encoded =
        Community.newBuilder()
            .setReaders(SettingsDiff.readers(settings))
            .setJoiners(SettingsDiff.joiners(settings))
            .setName(settings.name())
            .setAbout(settings.about())
            .addAllRules(settings.rules())
            .setContact(settings.contact())
            .addAllAdministrators(view.reply().getAdministratorsList())
            .setMemberCount(view.reply().getMembers())
            .setPushKey(pushKeys.shown(view))
            .setSignOnProvider(services.thisHost().signOnProvider())
            .setWasMember(view.reply().getCallerWasMember())
            .setLocked(view.reply().getCallerIsLocked())
            .setSendsEmail(services.sendsMail())
            .setHasScopes(true)
            .setInvitationMistyped(
                !code.isEmpty() && view.ofLink().isEmpty() && InvitationCode.looksMistyped(code))
            .setInvitationUsed(view.reply().getLinkUsedUp())
            .setNeedsSecondFactor(caller.needsSecondFactor())
            .setMessagesValue(settings.messages().ordinal())
            .setLogoPath(AssetMethods.logoPath(view))
            .setHasPrivacyNotice(view.asset(Asset.PRIVACY_NOTICE).isPresent())
            .setHasLegalNotice(view.asset(Asset.LEGAL_NOTICE).isPresent())
            .setOnlyStaffCreateGroups(settings.onlyStaffCreateGroups())
            .setOnlyStaffStartPosts(settings.onlyStaffStartPosts())
            .setStaff(view.reply().getCallerIsStaff())
            .setPasskeyDomain(services.thisHost().passkeyDomain())
            .setStaffNeedSecondFactor(settings.staffNeedSecondFactor())
            .setCalendarsOff(settings.calendarsOff());
    clips.limits().ifPresent(encoded::setClipLimits);
    view.ofLink().map(InvitationMethods::encodeForInvited).ifPresent(encoded::setInvitation);
    if (caller.administers()) {
      encoded
          .setStanding(Standings.encode(Standing.ADMINISTRATOR))
          .setWaiting(view.reply().getWaiting())
          .setOpenReports(view.reply().getOpenReports())
          .addAllWarnings(services.thisHost().warnings());
    } else if (caller instanceof Principal.SignedIn user) {
      encoded.setStanding(Standings.encode(user.standing()));
    }
    return encoded.build();
  }

  /**
   * Answers UpdateCommunity. Its command replaces all settings, and names those that it has read.
   * Example ({@code CommunityMethodsTest}):
   *
   * <ol>
   *   <li>Alice sets the name, and Bob closes the community. Both read the settings of index 40.
   *   <li>Bob's command gets index 90. Alice's would open the community again, and is refused.
   *   <li>Her frontend reads the settings of index 90, sets the name in them, and sends these.
   * </ol>
   */
  private Community update(Call call, UpdateCommunityRequest request) {
    SettingsChange change = new SettingsChange(request);
    while (true) {
      CommunityView view = current(call, "");
      CommunitySettings wanted = change.applyTo(view.settings());
      if (wanted.equals(view.settings())) {
        return encode(view, call.caller(), "");
      }
      if (view.settings().closed() && !wanted.closed() && call.caller() != Principal.OPERATOR) {
        throw OPENING;
      }
      if (wanted.staffNeedSecondFactor()
          && call.caller() instanceof Principal.SignedIn caller
          && !caller.secondFactor().hasFactor()) {
        throw LOCKS_OUT;
      }
      Command set = new Command.SetCommunity(wanted, view.settingsIndex());
      if (call.submit(Write.of(set).sizedBy("rules")).asAdministrator().checkOrConflict()) {
        return encode(current(call, ""), call.caller(), "");
      }
    }
  }

  private User setStanding(Call call, SetStandingRequest request) {
    NamedUser user = call.user("name", request.getName());
    Standing standing =
        Standings.read(request.getStanding())
            .orElseThrow(() ->
                new InvalidInput(
                    "standing",
                    "the standing must be MEMBER, WAITING, SUSPENDED or ADMINISTRATOR"));
    if (call.caller() instanceof Principal.SignedIn caller && caller.mayActAs(user.name())) {
      throw new InvalidInput(
          "name",
          ErrorReason.SELF_NOT_ALLOWED,
          "you can't change your own standing: ask another administrator");
    }
    if (request.getMembershipEnded()) {
      if (standing != Standing.SUSPENDED || request.getRule() != 0) {
        throw new InvalidInput(
            "membership_ended", "membership_ended needs the standing SUSPENDED, and no rule");
      }
    }
    call.requireRule(request.getRule());
    if (standing != Standing.WAITING && standing != Standing.ADMINISTRATOR) {
      call.sync();
      SecondFactorCheck.reserveForOperator(call, user.name());
    }
    boolean ends = request.getMembershipEnded();
    Write write =
        Write.of(new Command.SetStanding(user.name(), standing, ends)).underRule(request.getRule());
    new MemberCondition(
            request.getIfState(),
            request.hasIfStaff() ? Optional.of(request.getIfStaff()) : Optional.empty())
        .submit(call, user, write, standing.state(true, ends, false))
        .ifPresent(sent -> checkStanding(call, user, standing, sent));
    return Profiles.current(call, user, "");
  }

  private static void checkStanding(
      Call call, NamedUser user, Standing standing, CommandResult sent) {
    if (sent.is(Outcome.INVALID_USER)) {
      call.requireExisting(user);
      User present = Profiles.current(call, user, "");
      if (present.getDeletionPending()) {
        throw Refusals.deletionPending(user.name());
      }
      throw standing == Standing.WAITING && present.getHasPassword()
          ? new InvalidInput(
              "standing",
              "WAITING needs a closed community, and a member who is neither staff nor an"
                  + " administrator; suspend other users instead")
          : needsPassword(user);
    }
    sent.asAdministrator().check();
  }

  private User setStaff(Call call, SetStaffRequest request) {
    NamedUser user = call.user("name", request.getName());
    CommandResult sent =
        new MemberCondition(request.getIfState())
            .submit(call, user, Write.of(new Command.SetStaff(user.name(), request.getStaff())));
    if (sent.is(Outcome.INVALID_USER)) {
      throw Profiles.current(call, user, "").getHasPassword()
          ? new ApiError(
              ErrorReason.USER_INACTIVE,
              "'{name}' waits or is suspended: make the user a member first",
              user.name())
          : needsPassword(user);
    }
    sent.asAdministrator().check();
    return Profiles.current(call, user, "");
  }

  /** Anybody can act in a name without a password, so such a name can have no role. */
  private static ApiError needsPassword(NamedUser user) {
    String text = "'{name}' has no password, and needs one first: make a link for a new password";
    return CallError.unmet(ErrorReason.USER_HAS_NO_PASSWORD, text, user);
  }
}
