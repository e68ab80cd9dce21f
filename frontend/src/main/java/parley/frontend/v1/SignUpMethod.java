package parley.frontend.v1;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Submissions;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.EntryCodec;
import parley.log.Standing;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.User;

/**
 * Answers CreateUser. The log decides who gets in. This class refuses hopeless requests before
 * their password is hashed, which is slow. Owned by the loop.
 */
final class SignUpMethod {
  private static final Status MANY_WAIT =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "Many people are waiting already. Try again tomorrow.");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Profiles profiles;
  private final Passwords passwords;
  private final CommunityReader community;
  private final SignInMethods signIn;

  SignUpMethod(
      FrontendServices services,
      ReadBarrier readings,
      Profiles profiles,
      Passwords passwords,
      CommunityReader community,
      SignInMethods signIn) {
    this.services = services;
    this.readings = readings;
    this.profiles = profiles;
    this.passwords = passwords;
    this.community = community;
    this.signIn = signIn;
  }

  void create(UnaryCall<?, User> call, CreateUserRequest request) throws InvalidInput {
    services.rules().checkName("name", request.getName());
    services.rules().checkProfile(request.getDisplayName(), request.getAbout());
    CommunityReader.checkCode(request.getInvitation());
    InputRules.checkChars(
        "join_reason", request.getJoinReason(), Command.SetJoinReason.TEXT_CHARS_MAX);
    services.checkFits("join_reason", call.caller(), joinReason(request));
    if (!request.getInvitation().isEmpty()
        && call.caller() instanceof Principal.SignedIn caller
        && caller.standing() == Standing.WAITING
        && caller.mayActAs(request.getName())) {
      useLink(call, request);
      return;
    }
    Passwords.check("password", request.getPassword(), services.access().ownNamesOnly());
    // Each host must let in a person whom a link or a switch has admitted a moment ago.
    int format = request.getInvitation().isEmpty() ? 0 : EntryCodec.COMMUNITY_FORMAT;
    readings.whenCurrent(call, format, () -> findDoor(call, request));
  }

  private void findDoor(UnaryCall<?, User> call, CreateUserRequest request) {
    if (services.settings().joiners() == Joiners.ANYBODY && request.getInvitation().isEmpty()
        || call.caller() == Principal.OPERATOR) {
      hash(call, request, List.of());
      return;
    }
    community.readAsHost(
        call,
        request.getInvitation(),
        view -> {
          Joiners joiners = view.settings().joiners();
          if (joiners == Joiners.INVITED && !CommunityReader.isLinkFor("", view)) {
            refuse(call, request.getName(), notInvited(request));
          } else if (hasReasonToStore(request)
              && !CommunityReader.isLinkFor("", view)
              && !services.knows(EntryCodec.SAFEGUARD_FORMAT)) {
            call.fail(FrontendServices.notYet(EntryCodec.SAFEGUARD_FORMAT));
          } else {
            // A link may end before the commit. Administrators see only those users who do wait.
            hash(
                call,
                request,
                joiners == Joiners.APPROVED ? CommunityReader.toTell(view, "") : List.of());
          }
        });
  }

  /** Ends the call. A caller who may know all names learns first that this one is taken. */
  private void refuse(PendingCall call, String name, CallError why) {
    if (services.access().mayRead(call.caller())) {
      CallError taken = CallError.userExists(new NamedUser("name", name));
      services
          .access()
          .read(name, call::isPending, account -> taken.end(call), () -> why.end(call));
    } else {
      why.end(call);
    }
  }

  private void hash(UnaryCall<?, User> call, CreateUserRequest request, List<String> told) {
    if (services.full().getAsBoolean()) {
      refuse(call, request.getName(), new CallError(FrontendServices.NO_ROOM, new Metadata()));
      return;
    }
    Command.Profile profile = new Command.Profile(request.getDisplayName(), request.getAbout());
    ByteString link = community.digest(request.getInvitation());
    passwords.hash(
        call,
        request.getPassword(),
        services.logFormat().getAsInt(),
        hash ->
            submit(
                call,
                request,
                new Command.CreateUser(request.getName(), profile, hash, link, told, 0)));
  }

  private void submit(
      UnaryCall<?, User> call, CreateUserRequest request, Command.CreateUser command) {
    NamedUser user = new NamedUser("name", command.name());
    Submissions.submitIfFits(
        services,
        call,
        "about",
        command,
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> storeReason(call, request, () -> profiles.replyWithNew(call, user));
            case USER_EXISTS -> onNameTaken(call, request, user);
            case USER_REMOVED -> CallError.nameOfRemovedUser(user).end(call);
            case NAME_TOO_SIMILAR -> CallError.nameTooSimilar(user).end(call);
            case NOT_INVITED -> notInvited(request).end(call);
            case NOT_PROVEN -> passwordNeeded().end(call);
            case TOO_MANY -> call.fail(MANY_WAIT);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  private boolean hasReasonToStore(CreateUserRequest request) {
    return !request.getJoinReason().isBlank() && services.settings().joiners() == Joiners.APPROVED;
  }

  private static Command joinReason(CreateUserRequest request) {
    return new Command.SetJoinReason(request.getName(), request.getJoinReason());
  }

  /** Every outcome is fine: the log keeps the reason only if the user waits. */
  private void storeReason(UnaryCall<?, User> call, CreateUserRequest request, Runnable then) {
    if (hasReasonToStore(request) && services.knows(EntryCodec.SAFEGUARD_FORMAT)) {
      services.submit(
          call,
          SignInMethods.userNamed(request.getName()),
          List.of(joinReason(request)),
          (done, outcome, index) -> then.run());
    } else {
      then.run();
    }
  }

  /**
   * A person who has asked to join, and then gets a link, signs up again with the same name and
   * password.
   */
  private void onNameTaken(UnaryCall<?, User> call, CreateUserRequest request, NamedUser user) {
    Runnable refuse = () -> CallError.userExists(user).end(call);
    if (request.getInvitation().isEmpty() || request.getPassword().isEmpty()) {
      refuse.run();
      return;
    }
    Consumer<PrivateAccount> found =
        account -> {
          if (account.standing() == Standing.WAITING) {
            signIn.whenRight(
                call, user.name(), request.getPassword(), right -> useLink(call, request), refuse);
          } else {
            refuse.run();
          }
        };
    services.access().find(user.name(), call::isPending, found, refuse);
  }

  /** Lets a waiting user in. The caller has proved to be this user. */
  private void useLink(UnaryCall<?, User> call, CreateUserRequest request) {
    NamedUser user = new NamedUser("name", request.getName());
    OutcomeListener answer =
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE, ALREADY_FOLLOWING -> profiles.replyWithNew(call, user);
            case NOT_INVITED -> notInvited(request).end(call);
            case INVALID_USER -> CallError.noUser(user).end(call);
            case NOT_PROVEN -> CallError.userExists(user).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        };
    readings.whenCurrent(
        call,
        EntryCodec.SAFEGUARD_FORMAT,
        () ->
            services.submit(
                call,
                SignInMethods.userNamed(user.name()),
                List.of(
                    new Command.UseLink(user.name(), community.digest(request.getInvitation()), 0)),
                answer));
  }

  private CallError notInvited(CreateUserRequest request) {
    if (!request.getInvitation().isEmpty()) {
      return CallError.linkRefused(request.getInvitation());
    }
    boolean couldAsk =
        services.settings().joiners() == Joiners.APPROVED && request.getPassword().isEmpty();
    return couldAsk ? passwordNeeded() : CallError.linkNeeded();
  }

  private static CallError passwordNeeded() {
    return CallError.invalid(Passwords.missing("password"));
  }
}
