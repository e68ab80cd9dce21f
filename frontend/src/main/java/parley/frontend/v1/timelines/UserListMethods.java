package parley.frontend.v1.timelines;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.delivery.Followees;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.FolloweesQuery;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.log.ListRule;
import parley.log.RecordKind;
import parley.log.TextFolding;
import parley.log.TokenScope;
import parley.proto.records.StoredList;
import parley.proto.v1.CreateUserListRequest;
import parley.proto.v1.DeleteUserListResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListUserListsRequest;
import parley.proto.v1.ListUserListsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateUserListRequest;
import parley.proto.v1.UserList;
import parley.proto.v1.UserListRequest;

/** Answers the calls about lists of people. A list is one record, so each change is atomic. */
public record UserListMethods() {
  public static final List<Rpc<UserListMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListUserListsMethod(),
                  "GET /v1/users/{user}/lists",
                  UserListMethods::list)
              .needs(TokenScope.READ_LISTS),
          Rpc.of(
                  ParleyGrpc.getGetUserListMethod(),
                  "GET /v1/users/{user}/lists/{id}",
                  UserListMethods::get)
              .needs(TokenScope.READ_LISTS),
          Rpc.of(
                  ParleyGrpc.getCreateUserListMethod(),
                  "POST /v1/users/{user}/lists",
                  UserListMethods::create)
              .fromAnywhere()
              .needs(TokenScope.WRITE_LISTS),
          Rpc.of(
                  ParleyGrpc.getUpdateUserListMethod(),
                  "PATCH /v1/users/{user}/lists/{id}",
                  UserListMethods::update)
              .fromAnywhereIf(UpdateUserListRequest.class, it -> !it.hasTitle())
              .needs(TokenScope.WRITE_LISTS),
          Rpc.of(
                  ParleyGrpc.getDeleteUserListMethod(),
                  "DELETE /v1/users/{user}/lists/{id}",
                  UserListMethods::delete)
              .needs(TokenScope.WRITE_LISTS));

  private static final OwnRecords.Type<StoredList> LISTS =
      new OwnRecords.Type<>(RecordKind.LIST, StoredList.parser(), "lists");
  private static final Pattern ID = Pattern.compile("[1-9]\\d{0,17}");
  private static final int ID_CHARS_MAX = 64;
  private static final int TITLE_CHARS_MAX = 100;
  private static final int MEMBERS_MAX = 500;

  /** Some apps parse ids as floating-point numbers, which are exact up to 2^53. */
  private static final long KEYS = 1L << 48;

  private ListUserListsResponse list(Call call, ListUserListsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    Map<Long, StoredList> stored = LISTS.open(call, user).all();
    if (stored.isEmpty()) {
      return ListUserListsResponse.getDefaultInstance();
    }
    Followees followees = followees(call, user, 0);
    List<UserList> lists = new ArrayList<>();
    stored.forEach((key, list) -> lists.add(encode(key, list, followees)));
    lists.sort(
        Comparator.comparing((UserList list) -> TextFolding.fold(list.getTitle()))
            .thenComparing(UserList::getId));
    return ListUserListsResponse.newBuilder().addAllLists(lists).build();
  }

  private UserList get(Call call, UserListRequest request) {
    NamedUser user = call.user("user", request.getUser());
    long key = key("id", request.getId());
    StoredList list =
        LISTS.open(call, user).get(key).orElseThrow(() -> noList("id", request.getId()));
    return encode(key, list, followees(call, user, list.getCheckedIndex()));
  }

  private UserList create(Call call, CreateUserListRequest request) {
    NamedUser user = call.user("user", request.getUser());
    RequestIds.check(request.getRequestId());
    long key = 1 + Math.floorMod(RequestIds.writer(request.getRequestId()), KEYS);
    UpdateUserListRequest change =
        UpdateUserListRequest.newBuilder()
            .setTitle(request.getTitle())
            .setRepliesPolicyValue(request.getRepliesPolicyValue())
            .setExclusive(request.getExclusive())
            .addAllAddMemberIds(request.getAddMemberIdsList())
            .build();
    check(change);
    StoredList list =
        LISTS
            .open(call, user)
            .update(
                key,
                "title",
                old ->
                    old.orElseGet(
                        () -> changed(call, user, StoredList.getDefaultInstance(), change)));
    return encode(key, list, followees(call, user, list.getCheckedIndex()));
  }

  private UserList update(Call call, UpdateUserListRequest request) {
    NamedUser user = call.user("user", request.getUser());
    long key = key("id", request.getId());
    check(request);
    StoredList list =
        LISTS
            .open(call, user)
            .update(
                key,
                "add_member_ids",
                old ->
                    changed(
                        call, user, old.orElseThrow(() -> noList("id", request.getId())), request));
    return encode(key, list, followees(call, user, list.getCheckedIndex()));
  }

  private DeleteUserListResponse delete(Call call, UserListRequest request) {
    if (!LISTS.open(call, call.user("user", request.getUser())).drop(key("id", request.getId()))) {
      throw noList("id", request.getId());
    }
    return DeleteUserListResponse.getDefaultInstance();
  }

  private static void check(UpdateUserListRequest change) {
    if (change.hasTitle() && change.getTitle().isBlank()) {
      throw new InvalidInput("title", ErrorReason.FIELD_EMPTY, "the title is empty");
    }
    InputRules.checkChars("title", change.getTitle(), TITLE_CHARS_MAX);
    InputRules.checkOneLine("title", change.getTitle());
    InputRules.checkCount(
        "add_member_ids", change.getAddMemberIdsCount(), MEMBERS_MAX, "members", "for a list");
    InputRules.checkCount(
        "remove_member_ids",
        change.getRemoveMemberIdsCount(),
        MEMBERS_MAX,
        "members",
        "for a list");
    if (change.getRepliesPolicy() == UserList.RepliesPolicy.UNRECOGNIZED) {
      throw new InvalidInput(
          "replies_policy",
          "the replies_policy %d is unknown: use LIST, FOLLOWED or NONE"
              .formatted(change.getRepliesPolicyValue()));
    }
  }

  private static StoredList changed(
      Call call, NamedUser user, StoredList old, UpdateUserListRequest change) {
    StoredList.Builder list = old.toBuilder();
    if (change.hasTitle()) {
      list.setTitle(change.getTitle().strip());
    }
    if (change.hasExclusive()) {
      list.setExclusive(change.getExclusive());
    }
    if (change.getRepliesPolicy() != UserList.RepliesPolicy.REPLIES_POLICY_UNSPECIFIED) {
      list.setReplies(StoredList.Replies.valueOf(change.getRepliesPolicy().name()));
    }
    Followees followees = followees(call, user, old.getCheckedIndex());
    IntPredicate mayJoin =
        followees.followedSince(followees.index()).or(id -> id == followees.user());
    Set<Long> members = new TreeSet<>(memberIds(old, followees));
    change.getRemoveMemberIdsList().forEach(members::remove);
    for (long id : change.getAddMemberIdsList()) {
      if (id != (int) id || !mayJoin.test((int) id - 1)) {
        throw CallError.unmet("FOLLOW", "add_member_ids", notFollowed(call, id));
      }
      members.add(id);
    }
    InputRules.checkCount("add_member_ids", members.size(), MEMBERS_MAX, "members", "for a list");
    list.clearMembers().setCheckedIndex(followees.index());
    members.forEach(id -> list.addMembers(id.intValue() - 1));
    return list.build();
  }

  /**
   * Reads the follows as of an index or later. Older ones could lack a member who was just added.
   */
  private static Followees followees(Call call, NamedUser user, long index) {
    return call.ask(call.readerAs(user.name()), FolloweesQuery.of(user.name(), index))
        .orElseThrow(() -> CallError.noUser(user));
  }

  /** Ids begin with 1 in this interface, and with 0 inside. */
  private static List<Long> memberIds(StoredList list, Followees followees) {
    return ListRule.of(followees.user(), list, followees::followedSince)
        .members()
        .mapToObj(id -> id + 1L)
        .toList();
  }

  private static UserList encode(long key, StoredList list, Followees followees) {
    return UserList.newBuilder()
        .setId(Long.toString(key))
        .setTitle(list.getTitle())
        .setRepliesPolicy(UserList.RepliesPolicy.valueOf(list.getReplies().name()))
        .setExclusive(list.getExclusive())
        .addAllMemberIds(memberIds(list, followees))
        .build();
  }

  /** Returns the key of a list's record; 0, which no list has, for any other text. */
  static long key(String field, String id) {
    InputRules.checkChars(field, id, ID_CHARS_MAX);
    return !id.isEmpty() && ID.matcher(id).matches() ? Long.parseLong(id) : 0;
  }

  static ApiError noList(String field, String id) {
    return new ApiError(ErrorReason.LIST_NOT_FOUND, "you have no list with the id '{id}'", id)
        .at(field);
  }

  private static ApiError notFollowed(Call call, long id) {
    List<GroupView> groups =
        call.ask(Queries.groups(List.of(), List.of(Ints.saturatedCast(id - 1))));
    return groups.isEmpty()
        ? new ApiError(
            ErrorReason.MEMBER_NOT_FOLLOWED,
            "follow this person (id {id}) before you add them to a list",
            id)
        : new ApiError(
            ErrorReason.MEMBER_NOT_FOLLOWED,
            "@{group} (id {id}) is a group, and has its own list: add only people",
            groups.get(0).ref().name(),
            id);
  }
}
