package parley.frontend.v1.community;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.common.InvitationCode;
import parley.frontend.call.Audience;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.proto.v1.AddInvitationsRequest;
import parley.proto.v1.AddInvitationsResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Invitation;
import parley.proto.v1.ListInvitationsRequest;
import parley.proto.v1.ListInvitationsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveInvitationRequest;
import parley.proto.v1.RemoveInvitationResponse;

/**
 * Answers AddInvitations, ListInvitations and RemoveInvitation. Only the answer to AddInvitations
 * has the codes of links. No error and no log file may repeat one.
 */
public record InvitationMethods(FrontendServices services, Pages pages) {
  public static final List<Rpc<InvitationMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getAddInvitationsMethod(),
                  "POST /v1/invitations",
                  InvitationMethods::add)
              .allow(Audience.ADMINISTRATORS),
          Rpc.of(
                  ParleyGrpc.getListInvitationsMethod(),
                  "GET /v1/invitations",
                  InvitationMethods::list)
              .allowIf(
                  Audience.ADMINISTRATORS,
                  ListInvitationsRequest.class,
                  request -> request.getGroup().isEmpty())
              .since(EntryCodec.COMMUNITY_FORMAT),
          Rpc.of(
                  ParleyGrpc.getRemoveInvitationMethod(),
                  "DELETE /v1/invitations/{index}",
                  InvitationMethods::remove)
              .since(EntryCodec.COMMUNITY_FORMAT));

  private static final int MEMBER_DAYS = 7;
  private static final int PASSWORD_DAYS = 1;

  /** A hundred years. */
  private static final int DAYS_MAX = 36_500;

  private static final ApiError MANY_LINKS =
      new ApiError(
          ErrorReason.TOO_MANY_INVITATIONS,
          "too many links would work at once: withdraw some first");
  private static final ApiError FOR_ADMINISTRATOR =
      new ApiError(
          ErrorReason.OPERATORS_ONLY,
          "only an operator can make a link for an administrator's password; on a host: parley"
              + " invite --for NAME");

  private static final SecureRandom RANDOM = new SecureRandom();

  /** What a request wants; see {@link Command.AddLinks}. 0 days stand for no end. */
  private record Wish(int links, String forUser, int people, int days) {}

  private AddInvitationsResponse add(Call call, AddInvitationsRequest request) {
    Wish wish = wish(request);
    call.requireRoom("blocks, reports or links");
    // A frontend that has just started learns the cluster's time with the newest index.
    call.sync();
    List<String> codes =
        Stream.generate(() -> InvitationCode.generate(RANDOM)).limit(wish.links()).toList();
    long untilMs =
        wish.days() == 0 ? 0 : services.time().nowMs() + TimeUnit.DAYS.toMillis(wish.days());
    Command command =
        new Command.AddLinks(
            codes.stream().map(code -> CommunityReader.digest(call, code)).toList(),
            wish.forUser(),
            wish.people(),
            untilMs,
            services.timeline().cluster(),
            exactNames(call, request.getGroupsList()));
    call.submitIfFits("links", command)
        .failWith(CallError.noUser(new NamedUser("for_user", wish.forUser())), Outcome.INVALID_USER)
        .failWith(MANY_LINKS, Outcome.TOO_MANY)
        .failWith(
            new ApiError(ErrorReason.GROUP_NOT_FOUND, "one of the groups was just deleted")
                .at("groups"),
            Outcome.NO_SUCH_GROUP)
        .failWith(
            wish.forUser().isEmpty()
                ? CallError.notAdministrator(call.caller())
                : FOR_ADMINISTRATOR,
            Outcome.NOT_PROVEN)
        .check();
    // The outcome lacks the index if the first answer was lost. A replica has it.
    call.sync();
    CommunityView view = CommunityReader.read(call, call.reader(), codes.get(0));
    if (view.ofLink().isEmpty()) {
      throw new ApiError(
          ErrorReason.INVITATION_WITHDRAWN, "the links were withdrawn at once: make new ones");
    }
    AddInvitationsResponse.Builder response =
        AddInvitationsResponse.newBuilder()
            .setInvitation(encode(view.ofLink().get()))
            .addAllCodes(codes);
    String page = services.thisHost().page();
    if (!page.isEmpty()) {
      codes.forEach(code -> response.addAddresses(page + "/invite/" + code));
    }
    return response.build();
  }

  private static List<String> exactNames(Call call, List<String> groups) {
    if (!groups.isEmpty()) {
      call.requireFormat(EntryCodec.GROUP_FORMAT);
    }
    List<String> found =
        call.groups(call.reader(), groups, List.of()).stream()
            .map(group -> group.ref().name())
            .distinct()
            .toList();
    for (String name : groups) {
      if (found.stream().noneMatch(name::equalsIgnoreCase)) {
        throw GroupAccess.noGroup("groups", name);
      }
    }
    return found;
  }

  private Wish wish(AddInvitationsRequest request) {
    InputRules.checkCount(
        "groups",
        request.getGroupsCount(),
        Command.AddLinks.GROUPS_MAX,
        "groups",
        "for an invitation");
    request.getGroupsList().forEach(name -> services.rules().checkAsked("groups", name));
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
      if (request.getGroupsCount() > 0) {
        throw new InvalidInput(
            "groups", "a link for a new password can't name groups: leave them out");
      }
      if (wish.links() != 1 || wish.people() != 1) {
        throw new InvalidInput(
            "for_user", "a new password takes one link for one person: leave out links and people");
      }
    }
    return wish;
  }

  private static void checkNumber(String field, int number, int max) {
    if (number < 0 || number > max) {
      throw new InvalidInput(field, "the %s are %d; use 0 to %d".formatted(field, number, max));
    }
  }

  private ListInvitationsResponse list(Call call, ListInvitationsRequest request) {
    String group =
        request.getGroup().isEmpty()
            ? ""
            : GroupAccess.manage(call, "", GroupAccess.find(call, request.getGroup()))
                .group()
                .name();

    int size = PageSize.of(request.getPageSize());
    Stretch stretch = pages.range(call, ResumeToken.INVITATIONS, request.getPageToken());
    List<CommunityView.Invitation> rest =
        call.community().invitations().stream()
            .filter(one -> one.cluster() == services.timeline().cluster())
            .filter(one -> one.index() <= stretch.upTo())
            .filter(one -> group.isEmpty() || one.groups().contains(group))
            .toList();
    return ListInvitationsResponse.newBuilder()
        .addAllInvitations(rest.stream().limit(size).map(InvitationMethods::encode).toList())
        .setNextPageToken(stretch.token(rest.size() > size ? rest.get(size - 1).index() : 0))
        .build();
  }

  private RemoveInvitationResponse remove(Call call, RemoveInvitationRequest request) {
    long index = request.getIndex();
    Destination to = administers(call) ? Destination.COMMUNITY : asManager(call, index);
    InputRules.checkIndex("index", index);
    ApiError gone = CallError.nothingAt(ErrorReason.INVITATION_NOT_FOUND, "invitation", index);
    call.submitTo(to, "index", new Command.RemoveLinks(index))
        .in(to.group())
        .asAdministrator()
        .failWith(gone, Outcome.NO_SUCH_POST)
        .check();
    return RemoveInvitationResponse.getDefaultInstance();
  }

  /** Also knows of a promotion that was committed a moment ago. */
  private static boolean administers(Call call) {
    if (!call.caller().administers()) {
      call.sync();
    }
    return call.caller().administers();
  }

  /** Fails unless the invitation names a group that the caller manages. */
  private static Destination asManager(Call call, long index) {
    List<String> named =
        call.community().invitations().stream()
            .filter(one -> one.index() == index)
            .flatMap(one -> one.groups().stream())
            .toList();
    return call.groups(call.reader(), named, List.of()).stream()
        .filter(GroupView::isManager)
        .map(group -> new Destination(group.ref(), true))
        .findFirst()
        .orElseThrow(() -> CallError.notAdministrator(call.caller()));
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
        Invitation.newBuilder()
            .setBy(invitation.by())
            .setForUser(invitation.forUser())
            .addAllGroups(invitation.groups());
    if (invitation.untilMs() != 0) {
      encoded.setEndTime(PostMapping.time(invitation.untilMs()));
    }
    return encoded.build();
  }
}
