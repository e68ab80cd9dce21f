package parley.frontend.v1.community;

import io.grpc.Status;
import java.util.List;
import java.util.function.Consumer;
import parley.common.InvitationCode;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.Standings;
import parley.frontend.v1.push.PushKeys;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Submissions;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Outcome;
import parley.log.Standing;
import parley.proto.v1.Community;
import parley.proto.v1.Community.Who;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.SetStandingRequest;
import parley.proto.v1.UpdateCommunityRequest;
import parley.proto.v1.User;

/** Answers GetCommunity, UpdateCommunity and SetStanding. Owned by the loop. */
public final class CommunityMethods {
  private static final Status OPENING =
      Status.PERMISSION_DENIED.withDescription(
          "only an operator can open a closed community, because that publishes what people wrote"
              + " for members; on a host: parley community --readers everybody");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final CommunityReader community;
  private final Profiles profiles;
  private final PushKeys pushKeys;

  public CommunityMethods(
      FrontendServices services,
      ReadBarrier readings,
      CommunityReader community,
      Profiles profiles,
      PushKeys pushKeys) {
    this.services = services;
    this.readings = readings;
    this.community = community;
    this.profiles = profiles;
    this.pushKeys = pushKeys;
  }

  /** Answers GetCommunity. Until all hosts know communities, it shows an open one. */
  public void get(UnaryCall<?, Community> call, GetCommunityRequest request) throws InvalidInput {
    CommunityReader.checkCode(request.getInvitation());
    String code = request.getInvitation();
    read(
        call,
        code,
        view -> {
          if (pushKeys.isMissing(view)) {
            pushKeys.make(call, () -> reply(call, code));
          } else {
            call.reply(encode(view, call.caller(), code));
          }
        });
  }

  private void reply(UnaryCall<?, Community> call, String code) {
    read(call, code, view -> call.reply(encode(view, call.caller(), code)));
  }

  private void read(PendingCall call, String code, Consumer<CommunityView> then) {
    readings.whenCurrent(call, () -> community.read(call, code, then));
  }

  private Community encode(CommunityView view, Principal caller, String code) {
    CommunitySettings settings = view.settings();
    Community.Builder encoded =
        Community.newBuilder()
            .setReaders(settings.closed() ? Who.MEMBERS : Who.EVERYBODY)
            .setJoiners(
                switch (settings.joiners()) {
                  case ANYBODY -> Who.EVERYBODY;
                  case APPROVED -> Who.APPROVED;
                  case INVITED -> Who.INVITED;
                })
            .setName(settings.name())
            .setAbout(settings.about())
            .addAllRules(settings.rules())
            .setContact(settings.contact())
            .addAllAdministrators(view.administrators())
            .setPushKey(pushKeys.shown(view))
            .setInvitationMistyped(
                !code.isEmpty() && view.ofLink().isEmpty() && InvitationCode.looksMistyped(code))
            .setWaiting(view.waiting())
            .setOpenReports(view.reports().size());
    view.ofLink().map(InvitationMethods::encodeForInvited).ifPresent(encoded::setInvitation);
    if (caller.administers()) {
      encoded
          .setStanding(Standings.encode(Standing.ADMINISTRATOR))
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
  public void update(UnaryCall<?, Community> call, UpdateCommunityRequest request)
      throws InvalidInput {
    update(call, new SettingsChange(request));
  }

  private void update(UnaryCall<?, Community> call, SettingsChange change) {
    read(
        call,
        "",
        view -> {
          CommunitySettings wanted = change.applyTo(view.settings());
          if (wanted.equals(view.settings())) {
            call.reply(encode(view, call.caller(), ""));
          } else if (view.settings().closed()
              && !wanted.closed()
              && call.caller() != Principal.OPERATOR) {
            call.fail(OPENING);

          } else {
            submit(call, change, new Command.SetCommunity(wanted, view.settingsIndex()));
          }
        });
  }

  private void submit(
      UnaryCall<?, Community> call, SettingsChange change, Command.SetCommunity command) {
    Submissions.submitIfFits(
        services,
        call,
        "rules",
        command,
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> reply(call, "");
            case OUT_OF_SEQUENCE -> update(call, change);
            case NOT_PROVEN -> CallError.notAdministrator(call.caller()).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  /** Answers SetStanding. */
  public void setStanding(UnaryCall<?, User> call, SetStandingRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    Standing standing =
        Standings.read(request.getStanding())
            .filter(wanted -> wanted != Standing.WAITING)
            .orElseThrow(
                () ->
                    new InvalidInput(
                        "standing", "the standing must be MEMBER, SUSPENDED or ADMINISTRATOR"));
    if (call.caller() instanceof Principal.SignedIn caller && caller.mayActAs(user.name())) {
      throw new InvalidInput(
          "name", "you can't change your own standing: ask another administrator");
    }
    int rule = request.getRule();
    List<Command> commands = List.of(new Command.SetStanding(user.name(), standing));
    OutcomeListener listener = (done, outcome, index) -> onStanding(call, user, outcome);
    readings.whenRuleExists(call, rule, () -> services.submit(call, rule, commands, listener));
  }

  private void onStanding(UnaryCall<?, User> call, NamedUser user, Outcome outcome) {
    switch (outcome) {
      case DONE, ALREADY_FOLLOWING -> profiles.reply(call, user, "");
      case INVALID_USER ->
          readings.whenExisting(call, user, () -> CallError.noPassword(user).end(call));
      case NOT_PROVEN -> CallError.notAdministrator(call.caller()).end(call);
      default -> CallError.unexpected(outcome).end(call);
    }
  }
}
