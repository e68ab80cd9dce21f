package parley.frontend.v1;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Submissions;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.EntryCodec;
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

  SignUpMethod(
      FrontendServices services,
      ReadBarrier readings,
      Profiles profiles,
      Passwords passwords,
      CommunityReader community) {
    this.services = services;
    this.readings = readings;
    this.profiles = profiles;
    this.passwords = passwords;
    this.community = community;
  }

  void create(UnaryCall<?, User> call, CreateUserRequest request) throws InvalidInput {
    services.rules().checkName("name", request.getName());
    services.rules().checkProfile(request.getDisplayName(), request.getAbout());
    CommunityReader.checkCode(request.getInvitation());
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
            case DONE -> profiles.replyWithNew(call, user);
            case USER_EXISTS -> CallError.userExists(user).end(call);
            case USER_REMOVED -> CallError.nameOfRemovedUser(user).end(call);
            case NAME_TOO_SIMILAR -> CallError.nameTooSimilar(user).end(call);
            case NOT_INVITED -> notInvited(request).end(call);
            case NOT_PROVEN -> passwordNeeded().end(call);
            case TOO_MANY -> call.fail(MANY_WAIT);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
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
