package parley.frontend.v1.accounts;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.replicas.CommunityView;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.community.EarlierLinks;
import parley.frontend.v1.community.InvitationJobs;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/**
 * Answers CreateUser. The log decides who gets in. This class refuses hopeless requests before
 * their password is hashed, which is slow.
 */
public record SignUpMethod(FrontendServices services, Passwords passwords) {
  public static final List<Rpc<SignUpMethod>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getCreateUserMethod(), "POST /v1/users", SignUpMethod::create)
              .fromAnywhere()
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY));

  static final ApiError MANY_WAIT =
      new ApiError(
          ErrorReason.TOO_MANY_WAITING_USERS,
          "Many people are waiting already. Try again tomorrow.");

  private User create(Call call, CreateUserRequest request) {
    NamedUser user = new NamedUser("name", request.getName());
    call.rules().checkName("name", request.getName());
    call.rules().checkProfile(request.getDisplayName(), request.getAbout());
    CommunityReader.checkCode(request.getInvitation());
    InputRules.checkChars(
        "join_reason", request.getJoinReason(), Command.SetJoinReason.TEXT_CHARS_MAX);
    call.checkSize(Write.of(joinReason(request)).sizedBy("join_reason"));
    if (!request.getInvitation().isEmpty()
        && call.caller() instanceof Principal.SignedIn caller
        && caller.standing() == Standing.WAITING
        && caller.mayActAs(request.getName())) {
      useLink(call, user, request);
      return Profiles.created(call, user);
    }
    Passwords.check("password", request.getPassword(), services.access().ownNamesOnly());
    // Each host must let in a person whom a link or a switch has admitted a moment ago.
    call.sync();
    List<String> told =
        CommunityReader.withManagers(
            call, request.getInvitation(), checkAdmission(call, user, request));
    if (services.full().getAsBoolean()) {
      throw takenOr(call, user, ApiError.of(FrontendServices.NO_ROOM));
    }
    Command.Profile profile = new Command.Profile(request.getDisplayName(), request.getAbout());
    ByteString link = CommunityReader.digest(call, request.getInvitation());
    String hash = passwords.hash(call, request.getPassword());
    Optional<Job> mail = InvitationJobs.ofLink(call, request.getInvitation());
    Principal newUser = SignInMethods.userNamed(user.name());
    CommandResult sent =
        call.submit(
            Write.of(new Command.CreateUser(user.name(), profile, hash, link, told, 0))
                .sizedBy("about"));
    if (sent.is(Outcome.USER_EXISTS) && isWaitingWithLink(call, request)) {
      useLink(call, user, request);
    } else if (!sent.isDone()) {
      throw refusal(sent, user, request);
    } else {
      if (hasReasonToStore(request)) {
        // Every outcome is fine: the log keeps the reason only if the user waits.
        call.submit(Write.of(joinReason(request)).by(newUser));
      }
      EarlierLinks.of(call, mail).use(call, newUser, user.name());
    }
    mail.filter(job -> request.getUseInvitedAddress() && !request.getPassword().isEmpty())
        .ifPresent(job -> InvitationJobs.adopt(call, newUser, user.name(), job));
    return Profiles.created(call, user);
  }

  /** Refuses a person who can't join. Returns the administrators to notify. */
  private List<String> checkAdmission(Call call, NamedUser user, CreateUserRequest request) {
    String code = request.getInvitation();
    if (services.settings().joiners() == Joiners.ANYBODY && code.isEmpty()
        || call.caller() == Principal.OPERATOR) {
      return List.of();
    }
    CommunityView view = CommunityReader.readAsHost(call, code);
    Joiners joiners = view.settings().joiners();
    boolean isInvited = CommunityReader.isLinkFor("", view);
    if (!isInvited && joiners == Joiners.INVITED) {
      throw takenOr(call, user, notInvited(request));
    }
    // A link may end before the commit. Administrators see only those users who do wait.
    return joiners == Joiners.APPROVED ? CommunityReader.toTell(view, "") : List.of();
  }

  /** A caller who may know all names learns first that this one is taken. */
  private ApiError takenOr(Call call, NamedUser user, ApiError other) {
    return services.access().mayRead(call.caller()) && call.account(user.name()).isPresent()
        ? taken(user)
        : other;
  }

  private boolean hasReasonToStore(CreateUserRequest request) {
    return !request.getJoinReason().isBlank() && services.settings().joiners() == Joiners.APPROVED;
  }

  private static Command joinReason(CreateUserRequest request) {
    return new Command.SetJoinReason(request.getName(), request.getJoinReason());
  }

  /**
   * A person who has asked to join, and then gets a link, signs up again with the same name and
   * password.
   */
  private boolean isWaitingWithLink(Call call, CreateUserRequest request) {
    if (request.getInvitation().isEmpty() || request.getPassword().isEmpty()) {
      return false;
    }
    call.sync();
    return call.account(request.getName())
            .filter(it -> it.standing() == Standing.WAITING)
            .isPresent()
        && passwords.verify(call, request.getName(), request.getPassword()).isPresent();
  }

  /** Lets a waiting user in. The caller has proved to be this user. */
  private void useLink(Call call, NamedUser user, CreateUserRequest request) {
    ByteString link = CommunityReader.digest(call, request.getInvitation());
    call.sync();
    List<String> told = CommunityReader.withManagers(call, request.getInvitation(), List.of());
    Optional<Job> mail = InvitationJobs.ofLink(call, request.getInvitation());
    Principal holder = SignInMethods.userNamed(user.name());
    call.submit(Write.of(new Command.UseLink(user.name(), link, told, 0)).by(holder))
        .failWith(notInvited(request), Outcome.NOT_INVITED)
        .failWith(CallError.noUser(user), Outcome.INVALID_USER)
        .failWith(taken(user), Outcome.NOT_PROVEN)
        .check();
    EarlierLinks.of(call, mail).use(call, holder, user.name());
  }

  private ApiError refusal(CommandResult sent, NamedUser user, CreateUserRequest request) {
    return switch (sent.outcome()) {
      case USER_EXISTS -> taken(user);
      case USER_REMOVED ->
          CallError.ofUser(
              ErrorReason.NAME_OF_DELETED_USER,
              "the name '{name}' belonged to a deleted user, and can't be used again",
              user);
      case NAME_TOO_SIMILAR ->
          CallError.ofUser(
              ErrorReason.NAME_TOO_SIMILAR,
              "the name '{name}' is already taken, with other capital letters or by a group",
              user);
      case NOT_INVITED -> notInvited(request);
      case NOT_PROVEN -> Passwords.missing("password");
      case TOO_MANY -> MANY_WAIT;
      default -> sent.error();
    };
  }

  private static ApiError taken(NamedUser user) {
    return CallError.ofUser(ErrorReason.NAME_TAKEN, "the name '{name}' is already taken", user);
  }

  private ApiError notInvited(CreateUserRequest request) {
    if (!request.getInvitation().isEmpty()) {
      return CallError.linkRefused(request.getInvitation());
    }
    boolean couldAsk =
        services.settings().joiners() == Joiners.APPROVED && request.getPassword().isEmpty();
    String text = "Only people with a link can join. Ask an administrator for one.";
    return couldAsk
        ? Passwords.missing("password")
        : new ApiError(ErrorReason.INVITATION_REQUIRED, text).at("invitation");
  }
}
