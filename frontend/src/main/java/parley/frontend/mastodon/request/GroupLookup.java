package parley.frontend.mastodon.request;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.proto.v1.GetGroupRequest;
import parley.proto.v1.Group;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListGroupsRequest;
import parley.proto.v1.ListGroupsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/**
 * Reads groups for an app. It finds none if the hosts do not support groups yet, or if the caller
 * cannot have any, so that such callers can still do everything else.
 */
public record GroupLookup(AppRequest request) {
  private static final String LIST_PREFIX = "group:";

  /** Returns the id of the list that stands for a group. */
  public static String listId(long group) {
    return LIST_PREFIX + group;
  }

  public static boolean isListId(String id) {
    return id.startsWith(LIST_PREFIX);
  }

  public Optional<Group> named(String name) {
    return request.mayBeName(name)
        ? request.await(() ->
            find(
                ParleyGrpc.getGetGroupMethod(),
                GetGroupRequest.newBuilder().setGroup(name).build()))
        : Optional.empty();
  }

  public Optional<Group> withId(long id) {
    return request.await(() -> withIdAsync(id));
  }

  public CompletionStage<Optional<Group>> withIdAsync(long id) {
    return find(ParleyGrpc.getGetGroupMethod(), GetGroupRequest.newBuilder().setId(id).build());
  }

  /** Reads the group behind a {@link #listId}. The list exists only for members. */
  public CompletionStage<Group> ofListAsync(String id) {
    request.self();
    return CompletableFuture.completedStage(id.substring(LIST_PREFIX.length()))
        .thenCompose(number -> withIdAsync(Form.id(number)))
        .thenApply(found ->
            found
                .filter(AccountEntities::isMember)
                .orElseThrow(() -> AppErrors.notFound("you have no list " + id)));
  }

  /** Reads the groups that the app's user is in, or has asked to join. All fit on one page. */
  public List<Group> joinedOrRequested() {
    return list(ListGroupsRequest.newBuilder().setMine(true));
  }

  /** Finds a post of the app's user in a group, even in one that the user has left. */
  public Optional<Post> ownPost(long index) {
    if (index < 1 || index == Long.MAX_VALUE) {
      return Optional.empty();
    }
    var question = ListGroupPostsRequest.newBuilder().setOwn(true).setViewer(request.self());
    question.getRangeBuilder().setAfter(index - 1).setBefore(index + 1);
    return request
        .await(() -> find(ParleyGrpc.getListGroupPostsMethod(), question.build()))
        .flatMap(page -> page.getPostsList().stream().findFirst());
  }

  /** Reads the groups that the user is in. An empty query matches all. */
  public List<Group> joined(String query) {
    return list(ListGroupsRequest.newBuilder().setMine(true).setQuery(query)).stream()
        .filter(AccountEntities::isMember)
        .toList();
  }

  /** Returns the first matches. */
  public List<Group> matching(String query, int count) {
    return list(ListGroupsRequest.newBuilder().setQuery(query), count);
  }

  /** Reads the first page of the same. */
  public CompletionStage<ListGroupsResponse> matchingAsync(String query, int count) {
    return pageAsync(
        ListGroupsRequest.newBuilder().setQuery(query), Math.min(count, ForwardPage.WIDEST), "");
  }

  /**
   * Returns an entity for each account id, in order. Ids of neither a user nor a group are left
   * out.
   *
   * @param ofUsers the entities for the ids that belong to users
   */
  public <T> List<T> fillIn(List<Long> ids, Map<Long, T> ofUsers, Function<Group, T> entity) {
    Map<Long, T> byId = new HashMap<>(ofUsers);
    List<Long> missing = ids.stream().filter(id -> !byId.containsKey(id)).toList();
    if (!missing.isEmpty()) {
      list(ListGroupsRequest.newBuilder().addAllIds(missing))
          .forEach(group -> byId.put(group.getId(), entity.apply(group)));
    }
    return (missing.isEmpty() ? ids.stream() : ids.stream().distinct())
        .map(byId::get)
        .filter(Objects::nonNull)
        .toList();
  }

  private List<Group> list(ListGroupsRequest.Builder which) {
    return list(which, ForwardPage.WIDEST);
  }

  private List<Group> list(ListGroupsRequest.Builder which, int size) {
    return ForwardPage.first(
        (pageSize, token) -> {
          ListGroupsResponse page = request.await(() -> pageAsync(which, pageSize, token));
          return new ForwardPage<>(page.getGroupsList(), page.getNextPageToken());
        },
        size);
  }

  private CompletionStage<ListGroupsResponse> pageAsync(
      ListGroupsRequest.Builder which, int size, String token) {
    return find(ParleyGrpc.getListGroupsMethod(), ForwardPage.forPage(which.build(), size, token))
        .thenApply(found -> found.orElse(ListGroupsResponse.getDefaultInstance()));
  }

  private <Q, R> CompletionStage<Optional<R>> find(MethodDescriptor<Q, R> method, Q question) {
    return request
        .callAsync(method, question)
        .thenApply(Optional::of)
        .exceptionallyCompose(why ->
            AppErrors.NOT_READABLE.contains(Status.fromThrowable(why).getCode())
                ? CompletableFuture.completedStage(Optional.empty())
                : CompletableFuture.failedStage(why));
  }
}
