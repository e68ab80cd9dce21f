package parley.frontend.v1.groups;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Destination;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.community.EarlierLinks;
import parley.frontend.v1.community.InvitationJobs;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.Expected;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.Profile;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Group;
import parley.proto.v1.JoinGroupRequest;
import parley.proto.v1.ListGroupMembersRequest;
import parley.proto.v1.ListGroupMembersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveGroupMemberRequest;
import parley.proto.v1.RemoveGroupMemberResponse;
import parley.proto.v1.SetGroupMemberRequest;
import parley.proto.v1.SetGroupMemberResponse;

/** Lets users join and leave groups, and managers add, promote and remove them. */
public record MemberMethods(Pages pages) {
  public static final List<Rpc<MemberMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getJoinGroupMethod(),
                  "POST /v1/groups/{group}/members",
                  MemberMethods::join)
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getSetGroupMemberMethod(),
                  "PUT /v1/groups/{group}/members/{member}",
                  MemberMethods::set)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getRemoveGroupMemberMethod(),
                  "DELETE /v1/groups/{group}/members/{member}",
                  MemberMethods::remove)
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getListGroupMembersMethod(),
                  "GET /v1/groups/{group}/members",
                  MemberMethods::list)
              .needs(TokenScope.READ_ACCOUNTS));

  private Group join(Call call, JoinGroupRequest request) {
    String code = request.getInvitation();
    CommunityReader.checkCode(code);
    GroupView group = GroupAccess.find(call, request.getUser(), request.getGroup());
    String user = GroupAccess.requireUser(call, request.getUser());
    if (!group.isMember()) {
      call.requireRoom("members to groups");
      // First, because this group may use the link up. It may also be a group of an earlier link.
      EarlierLinks.of(call, InvitationJobs.ofLink(call, code)).use(call, call.caller(), user);
      // An open group does not use the link up.
      ByteString link = CommunityReader.digest(call, group.reply().getClosed() ? code : "");
      GroupRole role =
          group.reply().getClosed() && code.isEmpty() ? GroupRole.REQUESTED : GroupRole.MEMBER;
      List<String> told = group.reply().getClosed() ? group.reply().getManagersList() : List.of();
      CommandResult sent =
          call.submit(
              Write.of(new Command.SetMembership(user, user, role, true, link, told, 0))
                  .in(group.ref())
                  .sizedBy("group"));
      if (sent.is(Outcome.NOT_INVITED) && !group.reply().getClosed()) {
        // The group was closed meanwhile, which happens only once.
        return join(call, request);
      }
      check(
          sent.failWith(CallError.linkRefused(code), Outcome.NOT_INVITED),
          group,
          new NamedUser("user", user));
    }
    return GroupMethods.current(call, request.getGroup());
  }

  private SetGroupMemberResponse set(Call call, SetGroupMemberRequest request) {
    NamedUser member = call.user("member", request.getMember());
    GroupRole ifRole = readIfRole(request.getIfRole());
    GroupRole role =
        switch (request.getRole()) {
          case GROUP_ROLE_UNSPECIFIED, GROUP_MEMBER -> GroupRole.MEMBER;
          case MANAGER -> GroupRole.MANAGER;
          case REQUESTED, UNRECOGNIZED ->
              throw new InvalidInput("role", "the role must be GROUP_MEMBER or MANAGER");
        };
    GroupView group = GroupAccess.find(call, request.getUser(), request.getGroup());
    Destination to = GroupAccess.manage(call, request.getUser(), group);
    GroupRole before = roleOf(call, group, member);
    boolean keepsHigher = request.getRoleValue() == 0;
    if (isSettled(ifRole, member, before, keepsHigher ? before.isMember() : before == role)) {
      return SetGroupMemberResponse.getDefaultInstance();
    }
    boolean isNew = !before.isMember();
    if (isNew) {
      checkNewMember(call, member);
    }
    List<String> told = isNew ? toTell(call, to, group, member, before) : List.of();
    Command command =
        new Command.SetMembership(
            sender(call, to, member), member.name(), role, keepsHigher, ByteString.EMPTY, told, 0);
    return SetGroupMemberResponse.newBuilder()
        .setChanged(check(submit(call, command, to, ifRole), group, member))
        .build();
  }

  /** Returns NONE for a request without this condition. */
  private static GroupRole readIfRole(parley.proto.v1.GroupRole role) {
    if (role == parley.proto.v1.GroupRole.UNRECOGNIZED) {
      throw new InvalidInput("if_role", "if_role can be REQUESTED, GROUP_MEMBER or MANAGER");
    }
    return GroupRole.of(role.getNumber());
  }

  /**
   * Compares a member's role with a request's {@code if_role}. If they differ, returns true if the
   * member has the wanted role already, and fails otherwise.
   */
  private static boolean isSettled(
      GroupRole ifRole, NamedUser member, GroupRole role, boolean isWanted) {
    boolean differs = ifRole != GroupRole.NONE && ifRole != role;
    if (differs && !isWanted) {
      throw CallError.stateChanged(
          "if_role", "'%s' no longer has the role %s".formatted(member.name(), ifRole));
    }
    return differs;
  }

  private static CommandResult submit(
      Call call, Command command, Destination to, GroupRole ifRole) {
    Write write = Write.of(command).to(to).sizedBy("member");
    return ifRole == GroupRole.NONE
        ? call.submit(write)
        : call.submit(write.expecting(Expected.newBuilder().setRoleValue(ifRole.ordinal()).build()))
            .failWith(
                CallError.stateChanged("if_role", "the member's role has just changed"),
                CommandResult.Kind.CONFLICT);
  }

  /**
   * An addition notifies a user who has not asked for it, and the managers unless one of them has
   * made it.
   */
  private static List<String> toTell(
      Call call, Destination to, GroupView group, NamedUser member, GroupRole before) {
    boolean tellsMember = before == GroupRole.NONE && !call.caller().proves(member.name());

    return Stream.concat(
            tellsMember ? Stream.of(member.name()) : Stream.empty(),
            to.isDeed() ? group.reply().getManagersList().stream() : Stream.empty())
        .limit(Command.Report.TOLD_MAX)
        .toList();
  }

  private static GroupRole roleOf(Call call, GroupView group, NamedUser user) {
    return find(call, call.reader(), group, user)
        .map(each -> GroupRole.of(each.getRoleValue()))
        .orElse(GroupRole.NONE);
  }

  private static Optional<GroupMembersReply.Member> find(
      Call call, Reader reader, GroupView group, NamedUser user) {
    return call.ask(reader, Queries.members(group.ref(), List.of(user.name()))).stream()
        .findFirst();
  }

  private static void checkNewMember(Call call, NamedUser member) {
    Profile profile = requireVisible(call, member);
    if (profile.getBlockedByViewer()) {
      throw CallError.blocked(member);
    }
    if (!profile.getHasPassword()) {
      throw CallError.unmet(
          ErrorReason.USER_HAS_NO_PASSWORD,
          "'{name}' has no password, so anybody could read the group in this name: ask an operator"
              + " to set one",
          member);
    }
    call.requireRoom("members to groups");
  }

  private static Profile requireVisible(Call call, NamedUser member) {
    String viewer = call.caller() instanceof Principal.SignedIn user ? user.name() : "";
    return call.profile(call.reader(), member.name(), viewer)
        .orElseThrow(() -> CallError.noUser(member));
  }

  private RemoveGroupMemberResponse remove(Call call, RemoveGroupMemberRequest request) {
    NamedUser member = call.user("member", request.getMember());
    GroupRole ifRole = readIfRole(request.getIfRole());
    GroupView group = GroupAccess.find(call, request.getUser(), request.getGroup());
    boolean leaves =
        call.caller().proves(member.name())
            && GroupAccess.requireUser(call, request.getUser()).equals(member.name());
    Destination to =
        leaves ? Destination.of(group.ref()) : GroupAccess.manage(call, request.getUser(), group);
    GroupRole before = leaves ? group.role() : roleOf(call, group, member);
    if (!leaves && before == GroupRole.NONE) {
      requireVisible(call, member);
    }
    if (isSettled(ifRole, member, before, before == GroupRole.NONE)) {
      return RemoveGroupMemberResponse.getDefaultInstance();
    }
    if (wouldBeAddedAgain(call, group, member)) {
      throw CallError.unmet(
          "GROUP",
          member.field(),
          new ApiError(
              ErrorReason.GROUP_USES_SIGN_ON,
              "single sign-on decides who is in '{group}': change the membership at the provider",
              group.ref().name()));
    }
    Command command =
        new Command.SetMembership(sender(call, to, member), member.name(), GroupRole.NONE);
    return RemoveGroupMemberResponse.newBuilder()
        .setChanged(check(submit(call, command, to, ifRole), group, member))
        .build();
  }

  /**
   * Returns whether the next check would undo a removal. Leavers have no tokens, so they can be
   * removed.
   */
  private static boolean wouldBeAddedAgain(Call call, GroupView group, NamedUser member) {
    return call.services()
            .thisHost()
            .signOnGroups()
            .contains(group.ref().name().toLowerCase(Locale.ROOT))
        && find(call, Reader.HOST, group, member)
            .filter(found -> found.getAddedBy().equals(Deed.SIGN_ON))
            .isPresent()
        && call.account(member.name())
            .filter(account -> account.isLinked() && !account.tokens().isEmpty())
            .isPresent();
  }

  private static String sender(Call call, Destination to, NamedUser member) {
    return to.isDeed() ? member.name() : call.reader().caller();
  }

  /** Throws if the log has refused a change of role. Returns whether the role has changed. */
  private static boolean check(CommandResult sent, GroupView group, NamedUser member) {
    String name = group.ref().name();
    ApiError last =
        new ApiError(
            ErrorReason.LAST_GROUP_MANAGER,
            "'{group}' would have no manager: make another member a manager first, or delete"
                + " the group",
            name);
    ApiError full =
        new ApiError(
            ErrorReason.GROUP_LIMIT_REACHED,
            "'{group}' has too many members or requests, or '{name}' is in too many groups",
            name,
            member.name());
    return sent.failWith(CallError.unmet("GROUP", member.field(), last), Outcome.LAST_MANAGER)
        .failWith(full, Outcome.TOO_MANY)
        .failWith(CallError.noUser(member), Outcome.INVALID_USER)
        .check();
  }

  private ListGroupMembersResponse list(Call call, ListGroupMembersRequest request) {
    int size = PageSize.of(request.getPageSize());
    long from = pages.resume(call, ResumeToken.GROUP_MEMBERS, request.getPageToken());
    GroupView group = GroupAccess.find(call, request.getGroup());
    if (request.getRequests()) {
      GroupAccess.manage(call, "", group);
    } else if (!group.isMember() && !call.caller().administers()) {
      throw AudienceErrors.notMember(group.ref());
    }
    GroupMembersReply found =
        call.ask(
            Queries.members(
                GroupMembersRequest.newBuilder()
                    .setGroup(group.ref().id())
                    .setRequests(request.getRequests())
                    .setFrom(Ints.saturatedCast(from))
                    .setLimit(size)));
    ListGroupMembersResponse.Builder page = ListGroupMembersResponse.newBuilder();
    for (GroupMembersReply.Member member : found.getMembersList()) {
      page.addMembersBuilder()
          .setUser(Profiles.encode(member.getProfile()))
          .setRoleValue(member.getRoleValue());
    }
    return page.setNextPageToken(
            GroupMethods.nextToken(
                call, ResumeToken.GROUP_MEMBERS, found.getMore(), found.getNext()))
        .build();
  }
}
