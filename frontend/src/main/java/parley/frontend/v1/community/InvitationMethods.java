package parley.frontend.v1.community;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.common.InvitationCode;
import parley.frontend.call.Audience;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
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
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.records.MailJob;
import parley.proto.store.CommunityReply;
import parley.proto.v1.AddInvitationsRequest;
import parley.proto.v1.AddInvitationsResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Invitation;
import parley.proto.v1.InvitationLink;
import parley.proto.v1.ListInvitationLinksRequest;
import parley.proto.v1.ListInvitationLinksResponse;
import parley.proto.v1.ListInvitationsRequest;
import parley.proto.v1.ListInvitationsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveInvitationRequest;
import parley.proto.v1.RemoveInvitationResponse;
import parley.proto.v1.WithdrawInvitationLinkRequest;

/**
 * Answers the calls about invitations and their links. Only the answer to AddInvitations has the
 * codes of links. No error and no log file may repeat one.
 *
 * <p>The log stores only a digest of each code. That digest includes the cluster's identity, so a
 * restore invalidates all links. A mailed code is also stored until it is sent.
 *
 * <p>The state machine counts a link's uses, so concurrent sign-ups cannot exceed its limit. The
 * limit on the staff's links is weaker: this class creates the invitation, and withdraws it if
 * there are then too many. An interrupted call can leave it in place.
 *
 * <p>A group's manager can invite only if she is staff, because by default anybody can create a
 * group. An invitation names up to 20 groups, and an existing user spends one use for each closed
 * group.
 */
public record InvitationMethods(FrontendServices services, Pages pages) {
  public static final List<Rpc<InvitationMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getAddInvitationsMethod(),
                  "POST /v1/invitations",
                  InvitationMethods::add)
              .needs(TokenScope.ACCOUNT)
              .allowIf(
                  Audience.ADMINISTRATORS,
                  AddInvitationsRequest.class,
                  request -> request.getGroupsCount() == 0 || !request.getForUser().isEmpty()),
          Rpc.of(
                  ParleyGrpc.getListInvitationsMethod(),
                  "GET /v1/invitations",
                  InvitationMethods::list)
              .needs(TokenScope.ACCOUNT)
              .allowIf(
                  Audience.ADMINISTRATORS,
                  ListInvitationsRequest.class,
                  request -> request.getGroup().isEmpty()),
          Rpc.of(
                  ParleyGrpc.getRemoveInvitationMethod(),
                  "DELETE /v1/invitations/{index}",
                  InvitationMethods::remove)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getListInvitationLinksMethod(),
                  "GET /v1/invitations/{index}/links",
                  InvitationMethods::listLinks)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getWithdrawInvitationLinkMethod(),
                  "DELETE /v1/invitations/{index}/links/{number}",
                  InvitationMethods::withdrawLink)
              .needs(TokenScope.ACCOUNT));

  private static final int MEMBER_DAYS = 7;
  private static final int PASSWORD_DAYS = 1;

  /** A hundred years. */
  private static final int DAYS_MAX = 36_500;

  /** The log allows 10,000 working links. The rest is for administrators and password resets. */
  private static final int STAFF_LINKS_MAX = 9_000;

  private static final ApiError RESERVED_LINKS =
      new ApiError(
          ErrorReason.TOO_MANY_INVITATIONS,
          "more than "
              + STAFF_LINKS_MAX
              + " links would work at once: withdraw some first, or ask an administrator");

  public static final ApiError MANY_LINKS =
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

  AddInvitationsResponse add(Call call, AddInvitationsRequest request) {
    CommunityReader.requireInviter(call);
    Wish wish = wish(request);
    if (request.getLabelsCount() > 0) {
      checkLabels(request.getLabelsList(), wish);
    }
    call.requireRoom("blocks, reports or links");
    // A frontend that has just started learns the cluster's time with the newest index.
    call.sync();
    if (usesReserve(call, call.asOf(), wish.links())) {
      throw RESERVED_LINKS;
    }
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
            exactNames(call, request.getGroupsList()),
            request.getLabelsList());
    call.submit(Write.of(command).moderating(GroupRef.NONE).sizedBy("links"))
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
    // Concurrent calls can all pass the first check. The order of the log decides between them.
    long index = view.ofLink().get().getIndex();
    if (usesReserve(call, index, 0)) {
      submit(call, asManager(call, index), new Command.RemoveLinks(index, 0, true));
      throw RESERVED_LINKS;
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

  /** Returns whether the working links up to an index, plus new ones, are too many for staff. */
  private static boolean usesReserve(Call call, long upToIndex, int newLinks) {
    if (call.caller().administers()) {
      return false;
    }
    int working =
        CommunityReader.withInvitationsAsHost(call, "").reply().getInvitationsList().stream()
            .filter(one -> one.getIndex() <= upToIndex && CommunityView.works(one, call.cluster()))
            .mapToInt(CommunityReply.Invitation::getLinksLeft)
            .sum();
    return working + newLinks > STAFF_LINKS_MAX;
  }

  /** Fails unless each group exists, and the caller may manage it. */
  private static List<String> exactNames(Call call, List<String> groups) {
    List<String> found =
        call.ask(Queries.groups(groups, List.of())).stream()
            .map(group -> GroupAccess.manage(call, "", group).group().name())
            .distinct()
            .toList();
    for (String name : groups) {
      if (found.stream().noneMatch(name::equalsIgnoreCase)) {
        throw AudienceErrors.noGroup("groups", name);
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
    checkDays(request.getDays());
    String forUser = request.getForUser();
    int usualDays = forUser.isEmpty() ? MEMBER_DAYS : PASSWORD_DAYS;
    Wish wish =
        new Wish(
            request.getLinks() == 0 ? Math.max(1, request.getLabelsCount()) : request.getLinks(),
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

  private static void checkLabels(List<String> labels, Wish wish) {
    InputRules.checkCount(
        "labels", labels.size(), Command.AddLinks.LINKS_MAX, "labels", "for an invitation");
    if (!wish.forUser().isEmpty()) {
      throw new InvalidInput(
          "labels", "a link for a new password can't have a label: leave it out");
    }
    if (labels.size() != wish.links()) {
      throw new InvalidInput(
          "labels", "%d links need as many labels, not %d".formatted(wish.links(), labels.size()));
    }
    for (String label : labels) {
      InputRules.checkChars("labels", label, Command.AddLinks.LABEL_CHARS_MAX);
      InputRules.checkOneLine("labels", label);
    }
  }

  static void checkDays(int days) {
    checkNumber("days", days, DAYS_MAX);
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
    boolean withFinished = request.getWithFinished();
    List<CommunityReply.Invitation> rest =
        (withFinished
                ? stored(call, 0)
                : call.ask(Queries.workingInvitations(group)).reply().getInvitationsList())
            .stream()
                .filter(one -> withFinished || !isFinished(one))
                .filter(one -> one.getIndex() <= stretch.upTo())
                .filter(one -> group.isEmpty() || one.getGroupsList().contains(group))
                .toList();
    return ListInvitationsResponse.newBuilder()
        .addAllInvitations(rest.stream().limit(size).map(this::encode).toList())
        .setNextPageToken(stretch.token(rest.size() > size ? rest.get(size - 1).getIndex() : 0))
        .build();
  }

  private RemoveInvitationResponse remove(Call call, RemoveInvitationRequest request) {
    long index = request.getIndex();
    Destination to = authorize(call, index);

    submit(call, to, new Command.RemoveLinks(index, 0, request.getEvenIfFinished()));
    return RemoveInvitationResponse.getDefaultInstance();
  }

  private ListInvitationLinksResponse listLinks(Call call, ListInvitationLinksRequest request) {
    authorize(call, request.getIndex());
    return ListInvitationLinksResponse.newBuilder()
        .addAllLinks(links(call, request.getIndex()))
        .build();
  }

  private InvitationLink withdrawLink(Call call, WithdrawInvitationLinkRequest request) {
    long index = request.getIndex();
    int number = request.getNumber();
    Destination to = authorize(call, index);
    if (number < 1) {
      throw new InvalidInput("number", "the number is %d; links start at 1".formatted(number));
    }
    int count = links(call, index).size();
    if (number > count) {
      throw new InvalidInput("number", "the number is %d; use 1 to %d".formatted(number, count));
    }
    submit(call, to, new Command.RemoveLinks(index, number, false));
    return links(call, index).get(number - 1);
  }

  private static void submit(Call call, Destination to, Command.RemoveLinks remove) {
    call.submit(Write.of(remove).to(to).sizedBy("index"))
        .asAdministrator()
        .failWith(notFound(remove.index()), Outcome.NO_SUCH_POST)
        .check();
  }

  private static ApiError notFound(long index) {
    return CallError.nothingAt(ErrorReason.INVITATION_NOT_FOUND, "invitation", index);
  }

  /** Includes finished invitations. */
  static List<CommunityReply.Invitation> stored(Call call, long only) {
    return stored(call, call.reader(), only);
  }

  static List<CommunityReply.Invitation> stored(Call call, Reader reader, long only) {
    return call.ask(reader, Queries.invitations(only));
  }

  private List<InvitationLink> links(Call call, long index) {
    call.sync();
    CommunityReply.Invitation invitation =
        stored(call, index).stream().findFirst().orElseThrow(() -> notFound(index));
    List<InvitationLink.Builder> links = new ArrayList<>();
    for (CommunityReply.Link link : invitation.getSingleLinksList()) {
      links.add(
          InvitationLink.newBuilder()
              .setNumber(links.size() + 1)
              .setLabel(link.getLabel())
              .setUsed(link.getUsed())
              .addAllUsedBy(link.getUsedByList())
              .setState(state(link, invitation)));
    }
    boolean isInviter =
        call.caller() instanceof Principal.SignedIn user && user.proves(invitation.getBy());
    for (Job job : InvitationJobs.of(call, invitation.getBy())) {
      MailJob mail = job.value();
      if (mail.getInvitation() == index) {
        links
            .get(mail.getLink() - 1)
            .setMailState(InvitationLink.MailState.valueOf(mail.getState().name()))
            .setEmailAddress(isInviter ? mail.getAddress() : "");
      }
    }
    return links.stream().map(InvitationLink.Builder::build).toList();
  }

  private InvitationLink.State state(
      CommunityReply.Link link, CommunityReply.Invitation invitation) {
    if (link.getUsedUp()) {
      return InvitationLink.State.USED;
    } else if (link.getWithdrawn()) {
      return InvitationLink.State.WITHDRAWN;
    }
    return isFinished(invitation) ? InvitationLink.State.EXPIRED : InvitationLink.State.VALID;
  }

  private boolean isFinished(CommunityReply.Invitation invitation) {
    return !CommunityView.works(invitation, services.timeline().cluster());
  }

  /** Fails unless the caller may manage the invitation. Returns where the caller's commands act. */
  private static Destination authorize(Call call, long index) {
    Destination to = administers(call) ? Destination.COMMUNITY : asManager(call, index);
    InputRules.checkIndex("index", index);
    return to;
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
        stored(call, index).stream()
            .filter(one -> one.getIndex() == index)
            .flatMap(one -> one.getGroupsList().stream())
            .toList();
    return call.ask(Queries.groups(named, List.of())).stream()
        .filter(GroupView::isManager)
        .map(group -> new Destination(group.ref(), true))
        .findFirst()
        .orElseThrow(() -> CallError.notAdministrator(call.caller()));
  }

  private Invitation encode(CommunityReply.Invitation invitation) {
    Invitation.Builder encoded =
        encodeForInvited(invitation).toBuilder()
            .setIndex(invitation.getIndex())
            .setLinks(invitation.getLinks())
            .setPeople(invitation.getPeople())
            .setUsed(invitation.getUsed())
            .setFinished(isFinished(invitation))
            .setFirstLabel(invitation.getFirstLabel());
    PostMapping.timeIfAny(invitation.getTimeMs()).ifPresent(encoded::setCreateTime);
    return encoded.build();
  }

  /** Encodes what anybody may learn who has one of the links. */
  static Invitation encodeForInvited(CommunityReply.Invitation invitation) {
    Invitation.Builder encoded =
        Invitation.newBuilder()
            .setBy(invitation.getBy())
            .setForUser(invitation.getFor())
            .addAllGroups(invitation.getGroupsList());
    PostMapping.timeIfAny(invitation.getUntilMs()).ifPresent(encoded::setEndTime);
    return encoded.build();
  }
}
