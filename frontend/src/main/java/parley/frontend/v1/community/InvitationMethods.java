package parley.frontend.v1.community;

import io.grpc.Status;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.common.InvitationCode;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Refusals;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.CommunityView;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Submissions;
import parley.log.Command;
import parley.proto.v1.AddInvitationsRequest;
import parley.proto.v1.AddInvitationsResponse;
import parley.proto.v1.Invitation;
import parley.proto.v1.ListInvitationsRequest;
import parley.proto.v1.ListInvitationsResponse;
import parley.proto.v1.RemoveInvitationRequest;
import parley.proto.v1.RemoveInvitationResponse;

/**
 * Answers AddInvitations, ListInvitations and RemoveInvitation. Only the answer to AddInvitations
 * has the codes of links. No error and no log file may repeat one. Owned by the loop.
 */
public final class InvitationMethods {
  private static final int MEMBER_DAYS = 7;
  private static final int PASSWORD_DAYS = 1;

  /** A hundred years. */
  private static final int DAYS_MAX = 36_500;

  private static final Status MANY_LINKS =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "too many links would work at once: withdraw some first");
  private static final Status FOR_ADMINISTRATOR =
      Status.PERMISSION_DENIED.withDescription(
          "only an operator can make a link for an administrator's password; on a host: parley"
              + " invite --for NAME");

  private final SecureRandom random = new SecureRandom();
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final CommunityReader community;
  private final Pages pages;

  /** What a request wants; see {@link Command.AddLinks}. 0 days stand for no end. */
  private record Wish(int links, String forUser, int people, int days) {}

  public InvitationMethods(
      FrontendServices services, ReadBarrier readings, CommunityReader community, Pages pages) {
    this.services = services;
    this.readings = readings;
    this.community = community;
    this.pages = pages;
  }

  /** Answers AddInvitations. */
  public void add(UnaryCall<?, AddInvitationsResponse> call, AddInvitationsRequest request)
      throws InvalidInput {
    Wish wish = wish(request);
    if (services.full().getAsBoolean()) {
      CallError.noRoom().end(call);
    } else {
      // A frontend that has just started learns the cluster's time with the newest index.
      readings.whenCurrent(call, () -> submit(call, wish));
    }
  }

  private Wish wish(AddInvitationsRequest request) throws InvalidInput {
    checkNumber("links", request.getLinks(), Command.AddLinks.LINKS_MAX);
    checkNumber("people", request.getPeople(), Integer.MAX_VALUE);
    checkNumber("days", request.getDays(), DAYS_MAX);
    String forUser = request.getForUser();
    int usualDays = forUser.isEmpty() ? MEMBER_DAYS : PASSWORD_DAYS;
    Wish wish =
        new Wish(
            Math.max(1, request.getLinks()),
            forUser,
            request.hasPeople() ? request.getPeople() : 1,
            request.hasDays() ? request.getDays() : usualDays);
    if (!forUser.isEmpty()) {
      services.rules().checkAsked("for_user", forUser);
      if (wish.links() != 1 || wish.people() != 1) {
        throw new InvalidInput(
            "for_user", "a new password takes one link for one person: leave out links and people");
      }
    }
    return wish;
  }

  private static void checkNumber(String field, int number, int max) throws InvalidInput {
    if (number < 0 || number > max) {
      throw new InvalidInput(field, "the %s are %d; use 0 to %d".formatted(field, number, max));
    }
  }

  private void submit(UnaryCall<?, AddInvitationsResponse> call, Wish wish) {
    List<String> codes =
        Stream.generate(() -> InvitationCode.generate(random)).limit(wish.links()).toList();
    long untilMs =
        wish.days() == 0 ? 0 : services.time().nowMs() + TimeUnit.DAYS.toMillis(wish.days());
    Command command =
        new Command.AddLinks(
            codes.stream().map(community::digest).toList(),
            wish.forUser(),
            wish.people(),
            untilMs,
            services.timeline().cluster());
    Submissions.submitIfFits(
        services,
        call,
        "links",
        command,
        (done, outcome, index) -> {
          switch (outcome) {
            // The outcome lacks the index if the first answer was lost. A replica has it.
            case DONE ->
                readings.whenCurrent(
                    call,
                    () -> community.read(call, codes.get(0), view -> reply(call, view, codes)));
            case INVALID_USER ->
                CallError.noUser(new NamedUser("for_user", wish.forUser())).end(call);
            case TOO_MANY -> call.fail(MANY_LINKS);
            case NOT_PROVEN ->
                call.fail(
                    wish.forUser().isEmpty()
                        ? Refusals.notAdministrator(call.caller())
                        : FOR_ADMINISTRATOR);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  private void reply(
      UnaryCall<?, AddInvitationsResponse> call, CommunityView view, List<String> codes) {
    if (view.ofLink().isEmpty()) {
      call.fail(Status.ABORTED.withDescription("the links were withdrawn at once: make new ones"));
      return;
    }
    AddInvitationsResponse.Builder response =
        AddInvitationsResponse.newBuilder()
            .setInvitation(encode(view.ofLink().get()))
            .addAllCodes(codes);
    String page = services.thisHost().page();
    if (!page.isEmpty()) {
      codes.forEach(code -> response.addAddresses(page + "/invite/" + code));
    }
    call.reply(response.build());
  }

  /** Answers ListInvitations. */
  public void list(UnaryCall<?, ListInvitationsResponse> call, ListInvitationsRequest request)
      throws InvalidInput {
    int size = PageSize.of(request.getPageSize());
    pages.whenHere(
        call,
        ResumeToken.INVITATIONS,
        request.getPageToken(),
        stretch -> community.read(call, "", view -> call.reply(page(view, stretch, size))));
  }

  private ListInvitationsResponse page(CommunityView view, Stretch stretch, int size) {
    List<CommunityView.Invitation> rest =
        view.invitations().stream()
            .filter(one -> one.cluster() == services.timeline().cluster())
            .filter(one -> one.index() <= stretch.upTo())
            .toList();
    return ListInvitationsResponse.newBuilder()
        .addAllInvitations(rest.stream().limit(size).map(InvitationMethods::encode).toList())
        .setNextPageToken(stretch.token(rest.size() > size ? rest.get(size - 1).index() : 0))
        .build();
  }

  /** Answers RemoveInvitation. */
  public void remove(UnaryCall<?, RemoveInvitationResponse> call, RemoveInvitationRequest request)
      throws InvalidInput {
    InputRules.checkIndex("index", request.getIndex());
    services.submit(
        call,
        List.of(new Command.RemoveLinks(request.getIndex())),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(RemoveInvitationResponse.getDefaultInstance());
            case NO_SUCH_POST -> CallError.nothingAt("invitation", request.getIndex()).end(call);
            case NOT_PROVEN -> CallError.notAdministrator(call.caller()).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  private static Invitation encode(CommunityView.Invitation invitation) {
    Invitation.Builder encoded =
        encodeForInvited(invitation).toBuilder()
            .setIndex(invitation.index())
            .setLinks(invitation.links())
            .setPeople(invitation.people())
            .setUsed(invitation.used());
    if (invitation.timeMs() != 0) {
      encoded.setCreateTime(PostMapping.time(invitation.timeMs()));
    }
    return encoded.build();
  }

  /** Encodes what anybody may learn who has one of the links. */
  static Invitation encodeForInvited(CommunityView.Invitation invitation) {
    Invitation.Builder encoded =
        Invitation.newBuilder().setBy(invitation.by()).setForUser(invitation.forUser());
    if (invitation.untilMs() != 0) {
      encoded.setEndTime(PostMapping.time(invitation.untilMs()));
    }
    return encoded.build();
  }
}
