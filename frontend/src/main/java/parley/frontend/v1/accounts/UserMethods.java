package parley.frontend.v1.accounts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Standings;
import parley.frontend.v1.retention.DeletionMethods;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.MemberCondition;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.UsersRequest;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.BatchGetUsersResponse;
import parley.proto.v1.DeleteUserRequest;
import parley.proto.v1.DeleteUserResponse;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateUserRequest;
import parley.proto.v1.User;

/** Answers calls that show, change and delete users. */
public record UserMethods(Pages pages) {
  public static final List<Rpc<UserMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getListUsersMethod(), "GET /v1/users", UserMethods::list)
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(
                  ParleyGrpc.getBatchGetUsersMethod(),
                  "GET /v1/users:batchGet",
                  UserMethods::batchGet)
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(ParleyGrpc.getGetUserMethod(), "GET /v1/users/{name}", UserMethods::get)
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(ParleyGrpc.getUpdateUserMethod(), "PATCH /v1/users/{name}", UserMethods::update)
              .needs(TokenScope.WRITE_ACCOUNTS)
              .allowIf(
                  Audience.ANYBODY,
                  UpdateUserRequest.class,
                  it -> it.getName().equals(InputRules.CHECK_NAME)),
          Rpc.of(ParleyGrpc.getDeleteUserMethod(), "DELETE /v1/users/{name}", UserMethods::delete)
              .needs(TokenScope.ACCOUNT)
              .allow(Audience.SIGNED_IN));

  private User update(Call call, UpdateUserRequest request) {
    NamedUser user = call.user("name", request.getName());
    ProfileChange change = new ProfileChange(call, user, request);
    change.validate();
    call.requireRule(request.getRule());
    do {
      call.sync();
    } while (!check(user, call.submit(Write.of(change.command()).underRule(request.getRule()))));
    return Profiles.current(call, user, "");
  }

  private DeleteUserResponse delete(Call call, DeleteUserRequest request) {
    NamedUser user = call.user("name", request.getName());
    call.requireRule(request.getRule());
    MemberCondition condition = new MemberCondition(request.getIfState());
    Write erasure = Write.of(new Command.RemoveUser(user.name())).underRule(request.getRule());
    if (request.getWait()) {
      DeletionMethods.schedule(call, user, request.getRule(), condition);
    } else if (request.getIfPending()) {
      if (!condition.isNone() && condition.state() != User.State.DELETION_PENDING) {
        throw new InvalidInput(
            "if_state",
            "if_state is %s, which contradicts if_pending: leave one out"
                .formatted(condition.state()));
      }
      DeletionMethods.endWait(call, user);
      check(user, call.submit(erasure));
    } else {
      check(
          user, condition.isNone() ? call.submit(erasure) : condition.submit(call, user, erasure));
    }
    return DeleteUserResponse.getDefaultInstance();
  }

  /** Returns false if the profile has changed since it was read. */
  private static boolean check(NamedUser user, CommandResult sent) {
    return sent.failWith(CallError.noUser(user), Outcome.INVALID_USER, Outcome.USER_REMOVED)
        .checkOrConflict();
  }

  private User get(Call call, GetUserRequest request) {
    NamedUser user = call.user("name", request.getName());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    return Profiles.current(call, user, request.getViewer());
  }

  private BatchGetUsersResponse batchGet(Call call, BatchGetUsersRequest request) {
    int count = request.getNamesCount() + request.getIdsCount();
    InputRules.checkCount("names", count, PageSize.MAX, "users", "per call");
    for (String name : request.getNamesList()) {
      call.rules().checkAsked("names", name);
    }
    List<Integer> ids = new ArrayList<>(request.getIdsCount());
    for (long id : request.getIdsList()) {
      if (id < 1) {
        throw new InvalidInput("ids", "there is no user with the id %d".formatted(id));
      }
      // Ids begin with 1 in this interface, and with 0 inside.
      if (id <= Integer.MAX_VALUE) {
        ids.add((int) (id - 1));
      }
    }
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    call.sync();
    List<User> users =
        Profiles.read(
            call,
            ProfilesRequest.newBuilder()
                .addAllNames(request.getNamesList())
                .setAnyCase(true)
                .addAllIds(ids)
                .setWithLastPosts(request.getWithLastPosts()),
            request.getViewer());
    return BatchGetUsersResponse.newBuilder().addAllUsers(users).build();
  }

  private ListUsersResponse list(Call call, ListUsersRequest request) {
    int size = PageSize.of(request.getPageSize());
    call.rules().checkLabel("query", request.getQuery());
    call.rules().checkAskedIfAny("group", request.getGroup());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    if (request.getOrderValue() != 0 || request.getSkip() != 0) {
      return directory(call, request, size);
    }
    Optional<Standing> standing = Standings.read(request.getStanding());
    long from = pages.resume(call, ResumeToken.USERS, request.getPageToken());
    boolean byGroups = isByGroups(request);
    if ((byGroups || !standing.map(Standing::isMember).orElse(true))
        && !call.caller().administers()) {
      throw CallError.notAdministrator(call.caller());
    }
    if (request.getStaff() && standing.isPresent()) {
      throw new InvalidInput("staff", "staff can't be combined with a standing: leave one out");
    }
    UsersRequest.Builder which =
        UsersRequest.newBuilder().setContaining(request.getQuery()).setStaff(request.getStaff());
    standing.map(Standing::message).ifPresent(which::setStanding);
    if (byGroups) {
      String group =
          request.getGroup().isEmpty()
              ? ""
              : GroupAccess.find(call, request.getGroup()).ref().name();
      which.getByGroupsBuilder().setGroup(group).setNoOtherGroup(request.getNoOtherGroup());
    }
    return response(call, request, from, which.setLimit(size));
  }

  private ListUsersResponse directory(Call call, ListUsersRequest request, int size) {
    boolean suggested = request.getOrder() == ListUsersRequest.Order.SUGGESTED;
    boolean byActivity = suggested || request.getOrder() == ListUsersRequest.Order.ACTIVE;
    if (!byActivity && request.getOrder() != ListUsersRequest.Order.NEWEST) {
      throw new InvalidInput(
          "order",
          "the order is %d and skip is %d: use NEWEST, ACTIVE or SUGGESTED, or leave both out"
              .formatted(request.getOrderValue(), request.getSkip()));
    }
    if (request.getSkip() < 0) {
      throw new InvalidInput("skip", "skip is %d: use 0 or more".formatted(request.getSkip()));
    }
    if (!request.getQuery().isEmpty()
        || request.getStandingValue() != 0
        || request.getStaff()
        || isByGroups(request)) {
      throw new InvalidInput("order", "an order can't be combined with a filter: leave one out");
    }
    long offset =
        Math.min(Integer.MAX_VALUE, pages.resume(call, ResumeToken.USERS, request.getPageToken()))
            + request.getSkip();
    UsersRequest.Builder which = UsersRequest.newBuilder().setLimit(size);
    which.getDirectoryBuilder().setByActivity(byActivity).setSuggested(suggested);
    return response(call, request, offset, which);
  }

  private ListUsersResponse response(
      Call call, ListUsersRequest request, long from, UsersRequest.Builder which) {
    which.setViewer(request.getViewer()).setWithLastPosts(request.getWithLastPosts());
    Pages.Users page = pages.users(call, ResumeToken.USERS, NamedUser.NOBODY, from, which);
    return ListUsersResponse.newBuilder()
        .addAllUsers(page.users())
        .setNextPageToken(page.nextPageToken())
        .build();
  }

  private static boolean isByGroups(ListUsersRequest request) {
    return request.getWithGroups() || request.getNoOtherGroup() || !request.getGroup().isEmpty();
  }
}
