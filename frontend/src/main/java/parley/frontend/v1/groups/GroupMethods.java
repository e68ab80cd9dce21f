package parley.frontend.v1.groups;

import com.google.common.primitives.Ints;
import java.util.List;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.MediaPage;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.TimelinePage;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.v1.CreateGroupRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetGroupRequest;
import parley.proto.v1.Group;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListGroupsRequest;
import parley.proto.v1.ListGroupsResponse;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateGroupRequest;

/** Creates, finds and changes groups, and lists their posts. */
public record GroupMethods(Pages pages) {
  public static final List<Rpc<GroupMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getCreateGroupMethod(), "POST /v1/groups", GroupMethods::create)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(ParleyGrpc.getGetGroupMethod(), "GET /v1/groups/{group}", GroupMethods::get)
              .seesGroups()
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(ParleyGrpc.getListGroupsMethod(), "GET /v1/groups", GroupMethods::list)
              .seesGroups()
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(
                  ParleyGrpc.getUpdateGroupMethod(),
                  "PATCH /v1/groups/{group}",
                  GroupMethods::update)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getListGroupPostsMethod(),
                  "GET /v1/groups/{group}/posts",
                  GroupMethods::listPosts)
              .needs(TokenScope.READ_STATUSES));

  private static final UpdateGroupRequest UNCHANGED = UpdateGroupRequest.getDefaultInstance();

  private static final ApiError RESERVED =
      new ApiError(
          ErrorReason.GROUPS_RESERVED_FOR_STAFF,
          "only staff can create groups: ask an administrator");

  private Group create(Call call, CreateGroupRequest request) {
    String name = request.getGroup();
    call.rules().checkName("group", name);
    call.rules().checkProfile(request.getDisplayName(), request.getAbout());
    String user = GroupAccess.requireUser(call, request.getUser());
    call.requireRoom("groups");
    refuseNameOfDeletedGroup(call, name);
    ApiError taken =
        new ApiError(
                ErrorReason.NAME_TAKEN,
                "the name '{name}' is already taken by a user or a group",
                name)
            .at("group");
    ApiError tooMany =
        new ApiError(
            ErrorReason.GROUP_LIMIT_REACHED,
            "you are in too many groups to create '{group}': leave one first",
            name);
    call.submit(
            Write.of(
                    new Command.CreateGroup(
                        user,
                        name,
                        request.getDisplayName(),
                        request.getAbout(),
                        request.getClosed(),
                        0))
                .sizedBy("about"))
        .failWith(taken, Outcome.USER_EXISTS, Outcome.USER_REMOVED, Outcome.NAME_TOO_SIMILAR)
        .failWith(tooMany, Outcome.TOO_MANY)
        .failWith(RESERVED, Outcome.NOT_STAFF)
        .failWith(CallError.noUser(new NamedUser("user", user)), Outcome.INVALID_USER)
        .check();
    return current(call, name);
  }

  private static void refuseNameOfDeletedGroup(Call call, String name) {
    call.sync();
    List<GroupView> ever = call.ask(Queries.groupsEver(List.of(name)));
    if (!ever.isEmpty() && call.ask(Queries.groups(List.of(name), List.of())).isEmpty()) {
      throw new ApiError(
              ErrorReason.NAME_TAKEN,
              "the name '{name}' is already taken by a deleted group, and can't be used again",
              name)
          .with("deleted_group", true)
          .at("group");
    }
  }

  private Group get(Call call, GetGroupRequest request) {
    if (!request.getGroup().isEmpty() || request.getId() == 0) {
      return current(call, request.getGroup());
    }
    return byIds(call, "id", List.of(request.getId())).stream()
        .findFirst()
        .orElseThrow(() ->
            new ApiError(ErrorReason.GROUP_NOT_FOUND, "no group has the id {id}", request.getId())
                .at("id"));
  }

  private ListGroupsResponse list(Call call, ListGroupsRequest request) {
    int size = PageSize.of(request.getPageSize());
    call.rules().checkText("query", request.getQuery());
    InputRules.checkCount("ids", request.getIdsCount(), PageSize.MAX, "groups", "for one call");
    ListGroupsResponse.Builder page = ListGroupsResponse.newBuilder();
    if (request.getIdsCount() > 0) {
      return page.addAllGroups(byIds(call, "ids", request.getIdsList())).build();
    }
    long from = pages.resume(call, ResumeToken.GROUPS, request.getPageToken());
    GroupsReply found =
        call.ask(
            Queries.groups(
                GroupsRequest.newBuilder()
                    .setMine(request.getMine())
                    .setContaining(request.getQuery())
                    .setFrom(Ints.saturatedCast(from))
                    .setLimit(size)));
    GroupView.all(found).forEach(group -> page.addGroups(encode(group)));
    return page.setNextPageToken(
            nextToken(call, ResumeToken.GROUPS, found.getMore(), found.getNext()))
        .build();
  }

  static String nextToken(Call call, ResumeToken kind, boolean more, int next) {
    return more ? kind.of(call.cluster(), next, call.asOf()) : "";
  }

  private static List<Group> byIds(Call call, String field, List<Long> ids) {
    for (long id : ids) {
      if (id < 1) {
        throw new InvalidInput(field, "the id is %d; ids start at 1".formatted(id));
      }
    }
    call.sync();
    // Ids begin with 1 in this interface, and with 0 inside.
    List<Integer> inside = ids.stream().map(id -> Ints.saturatedCast(id - 1)).toList();
    return call.ask(Queries.groups(List.of(), inside)).stream().map(GroupMethods::encode).toList();
  }

  private Group update(Call call, UpdateGroupRequest request) {
    call.rules().checkProfile(request.getDisplayName(), request.getAbout());
    change(call, request, false);
    return current(call, request.getGroup());
  }

  /**
   * Applies a request to the current settings, again if another call has changed them meanwhile.
   *
   * @param deleting whether nobody may post any longer
   */
  static GroupRef change(Call call, UpdateGroupRequest request, boolean deleting) {
    while (true) {
      GroupView group = GroupAccess.find(call, request.getUser(), request.getGroup());
      Destination to = GroupAccess.manage(call, request.getUser(), group);
      if (group.reply().getClosed() && request.hasClosed() && !request.getClosed()) {
        String text =
            "'{group}' can't be opened, because its posts were written for a closed group: create"
                + " another one";
        throw CallError.unmet(
            "GROUP",
            "closed",
            new ApiError(ErrorReason.GROUP_STAYS_CLOSED, text, group.ref().name()));
      }
      Command wanted = settings(call, to, group, request, deleting, false);
      if (wanted.equals(settings(call, to, group, UNCHANGED, group.reply().getDeleting(), false))
          || submit(call, to, wanted)) {
        return group.ref();
      }
    }
  }

  /** Deletes an empty group. Returns false if its settings have changed since they were read. */
  static boolean delete(Call call, String user, GroupView group) {
    GroupAccess.manage(call, user, group);
    Destination to = new Destination(group.ref(), true);
    return submit(call, to, settings(call, to, group, UNCHANGED, false, true));
  }

  private static boolean submit(Call call, Destination to, Command settings) {
    return call.submit(Write.of(settings).to(to).sizedBy("about"))
        .failWith(AudienceErrors.notManager(to.group()), Outcome.NOT_PROVEN)
        .checkOrConflict();
  }

  private static Command settings(
      Call call,
      Destination to,
      GroupView group,
      UpdateGroupRequest change,
      boolean deleting,
      boolean deleted) {
    return new Command.SetGroup(
        to.isDeed() ? "" : call.reader().caller(),
        change.hasDisplayName() ? change.getDisplayName() : group.reply().getDisplayName(),
        change.hasAbout() ? change.getAbout() : group.reply().getAbout(),
        change.getClosed() || group.reply().getClosed(),
        change.hasManagersOnly() ? change.getManagersOnly() : group.reply().getManagersOnly(),
        deleted,
        group.reply().getSettingsIndex(),
        deleting);
  }

  private ListPostsResponse listPosts(Call call, ListGroupPostsRequest request) {
    int size = PageSize.of(request.getPageSize());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    call.rules().checkText("query", request.getQuery());
    String tag = request.getTag().isEmpty() ? "" : InputRules.tag("tag", request.getTag());
    Stretch stretch =
        pages.range(call, ResumeToken.GROUP_POSTS, request.getPageToken(), request.getRange());
    if (request.getOnlyMedia()) {
      if (request.getOwn() || !tag.isEmpty() || !request.getQuery().isEmpty()) {
        throw new InvalidInput(
            "only_media", "'only_media' can't be combined with query, tag or own");
      }
    }
    if (request.getOwn()) {
      return new OwnGroupPosts(pages).list(call, request, stretch, size);
    }
    GroupView group = GroupAccess.find(call, request.getGroup());
    GroupAccess.requireReader(call, "");
    if (!group.isMember()) {
      throw AudienceErrors.notMember(group.ref());
    }
    Viewer viewer = Viewer.find(call, request.getViewer());
    HistoryRequest.Builder which =
        HistoryRequest.newBuilder().setGroup(group.ref().id()).setTag(tag);
    if (!request.getQuery().isBlank()) {
      which.setWords(request.getQuery()).setOperators(true).setListed(true);
    }
    PostDetails details =
        pages
            .details(call, viewer)
            .withUsers(request.getWithUsers())
            .withParents(request.getWithParents());
    if (request.getOnlyMedia()) {
      return call.ask(
          viewer.reader(call), new MediaPage(stretch, size, details).ofGroup(group.ref().id()));
    }
    TimelinePage page =
        call.await(then ->
            pages.timeline(
                call,
                viewer.reader(call),
                which,
                stretch,
                size,
                details,
                () -> AudienceErrors.notMember(group.ref()),
                then));
    return ListPostsResponse.newBuilder()
        .addAllParents(page.parents())
        .addAllPosts(page.posts())
        .addAllUsers(page.users())
        .setNextPageToken(page.nextPageToken())
        .setIncomplete(page.stoppedAt().isPresent())
        .setResumeAfter(page.stoppedAt().orElse(0))
        .setIndexBehind(page.isIndexBehind())
        .build();
  }

  static Group current(Call call, String name) {
    return encode(GroupAccess.find(call, name));
  }

  private static Group encode(GroupView group) {
    Group.Builder encoded =
        Group.newBuilder()
            .setName(group.ref().name())
            .setId(group.ref().id() + 1L)
            .setDisplayName(group.reply().getDisplayName())
            .setAbout(group.reply().getAbout())
            .setClosed(group.reply().getClosed())
            .setManagersOnly(group.reply().getManagersOnly())
            .setNeedsManager(group.reply().getNeedsManager())
            .setOnlyManager(group.reply().getOnlyManager())
            .setMemberCount(group.reply().getMembers())
            .setRequestCount(group.reply().getRequests())
            .addAllManagers(group.reply().getVisibleManagersList())
            .setRoleValue(group.role().ordinal())
            .setNotify(group.reply().getNotify())
            .setHideFromHome(group.reply().getHideFromHome())
            .setReadIndex(group.reply().getReadIndex())
            .setUnreadCount(group.reply().getUnread());
    PostMapping.timeIfAny(group.reply().getCreatedMs()).ifPresent(encoded::setCreateTime);
    return encoded.build();
  }
}
