package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import parley.proto.v1.GetGroupRequest;
import parley.proto.v1.Group;
import parley.proto.v1.GroupRole;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListGroupsRequest;
import parley.proto.v1.ListGroupsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Reads groups for an app. It finds none if the hosts do not support groups yet, or if the caller
 * cannot have any, so that such callers can still do everything else.
 */
record GroupLookup(AppRequest request) {
  private static final String LIST_PREFIX = "group:";
  private static final Set<Status.Code> NO_GROUP =
      Set.of(
          Status.Code.NOT_FOUND,
          Status.Code.UNAUTHENTICATED,
          Status.Code.PERMISSION_DENIED,
          Status.Code.FAILED_PRECONDITION);

  static boolean isMember(Group group) {
    return group.getRole() == GroupRole.GROUP_MEMBER || group.getRole() == GroupRole.MANAGER;
  }

  /** Returns the id of the list that stands for a group. */
  static String listId(long group) {
    return LIST_PREFIX + group;
  }

  static boolean isListId(String id) {
    return id.startsWith(LIST_PREFIX);
  }

  /** Returns the fields that a group shares with users, so that both fit into one list. */
  static User asUser(Group group) {
    return User.newBuilder()
        .setId(group.getId())
        .setName(group.getName())
        .setDisplayName(group.getDisplayName())
        .setAbout(group.getAbout())
        .setCreateTime(group.getCreateTime())
        .setFollowerCount(group.getMemberCount())
        .build();
  }

  Optional<Group> named(String name) {
    return request.mayBeName(name)
        ? request.await(
            () ->
                find(
                    ParleyGrpc.getGetGroupMethod(),
                    GetGroupRequest.newBuilder().setGroup(name).build()))
        : Optional.empty();
  }

  Optional<Group> withId(long id) {
    return request.await(() -> withIdAsync(id));
  }

  CompletionStage<Optional<Group>> withIdAsync(long id) {
    return find(ParleyGrpc.getGetGroupMethod(), GetGroupRequest.newBuilder().setId(id).build());
  }

  /** Reads the group behind a {@link #listId}. The list exists only for members. */
  CompletionStage<Group> ofListAsync(String id) {
    request.self();
    return CompletableFuture.completedStage(id.substring(LIST_PREFIX.length()))
        .thenCompose(number -> withIdAsync(AppRequest.id(number)))
        .thenApply(
            found ->
                found
                    .filter(GroupLookup::isMember)
                    .orElseThrow(() -> AppErrors.notFound("you have no list " + id)));
  }

  /** Reads the groups that the app's user is in, or has asked to join. All fit on one page. */
  List<Group> joinedOrRequested() {
    return list(ListGroupsRequest.newBuilder().setMine(true));
  }

  List<Group> joined() {
    return joinedOrRequested().stream().filter(GroupLookup::isMember).toList();
  }

  /** Finds a post of the app's user in a group, even in one that the user has left. */
  Optional<Post> ownPost(long index) {
    if (index < 1 || index == Long.MAX_VALUE) {
      return Optional.empty();
    }
    var question = ListGroupPostsRequest.newBuilder().setOwn(true).setViewer(request.self());
    question.getRangeBuilder().setAfter(index - 1).setBefore(index + 1);
    return request
        .await(() -> find(ParleyGrpc.getListGroupPostsMethod(), question.build()))
        .flatMap(page -> page.getPostsList().stream().findFirst());
  }

  List<Group> matching(String query) {
    return list(ListGroupsRequest.newBuilder().setQuery(query));
  }

  /**
   * Returns an entity for each account id, in order. Ids of neither a user nor a group are left
   * out.
   *
   * @param ofUsers the entities for the ids that belong to users
   */
  JsonArray fillIn(List<Long> ids, List<JsonObject> ofUsers, Function<Group, JsonObject> entity) {
    Map<Long, JsonObject> byId = new HashMap<>();
    ofUsers.forEach(each -> byId.put(each.get("id").getAsLong(), each));
    List<Long> missing = ids.stream().filter(id -> !byId.containsKey(id)).toList();
    if (missing.isEmpty()) {
      return Json.array(ofUsers);
    }
    list(ListGroupsRequest.newBuilder().addAllIds(missing))
        .forEach(group -> byId.put(group.getId(), entity.apply(group)));
    return Json.array(ids.stream().distinct().map(byId::get).filter(Objects::nonNull).toList());
  }

  private List<Group> list(ListGroupsRequest.Builder which) {
    return request
        .await(
            () ->
                find(
                    ParleyGrpc.getListGroupsMethod(),
                    which.setPageSize(ForwardPage.WIDEST).build()))
        .map(ListGroupsResponse::getGroupsList)
        .orElse(List.of());
  }

  private <Q, R> CompletionStage<Optional<R>> find(MethodDescriptor<Q, R> method, Q question) {
    return request
        .callAsync(method, question)
        .thenApply(Optional::of)
        .exceptionallyCompose(
            why ->
                NO_GROUP.contains(Status.fromThrowable(why).getCode())
                    ? CompletableFuture.completedStage(Optional.empty())
                    : CompletableFuture.failedStage(why));
  }
}
