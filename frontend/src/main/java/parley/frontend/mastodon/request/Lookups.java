package parley.frontend.mastodon.request;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.proto.v1.BatchGetPostsRequest;
import parley.proto.v1.BatchGetPostsResponse;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.Cluster;
import parley.proto.v1.Community;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/** Reads the community, users and posts for an app. Only the {@code Async} methods do not block. */
public record Lookups(AppRequest request) {
  /** The limit of {@code parley.v1} for users in one call. */
  private static final int USERS_MAX = 1_000;

  /**
   * Returns the first user. Throws {@link AppErrors#notFound} with this reason if there is none.
   */
  public static User first(List<User> found, String why) {
    return found.stream().findFirst().orElseThrow(() -> AppErrors.notFound(why));
  }

  /** Reads what the caller may know of the hosts, and of the numbers of users and posts. */
  public Cluster cluster() {
    return request.call(ParleyGrpc.getGetClusterMethod(), GetClusterRequest.getDefaultInstance());
  }

  /** Reads what the caller may know of the community. */
  public Community community() {
    return community("");
  }

  /**
   * Does the same, and looks at a link.
   *
   * @param invitation the code of the link; empty for none
   */
  public Community community(String invitation) {
    return request.call(
        ParleyGrpc.getGetCommunityMethod(),
        GetCommunityRequest.newBuilder().setInvitation(invitation).build());
  }

  public static boolean isClosed(Community community) {
    return community.getReaders() == Community.Who.MEMBERS;
  }

  /** Reads users as the viewer sees them, with all that apps show. Leaves out removed ones. */
  public List<User> users(List<Long> ids, String viewer) {
    return request.await(
        () -> usersAsync(BatchGetUsersRequest.newBuilder().addAllIds(ids).setViewer(viewer)));
  }

  /** Does the same by name. */
  public List<User> named(List<String> names, String viewer) {
    var which = BatchGetUsersRequest.newBuilder().addAllNames(names).setViewer(viewer);
    return names.isEmpty() ? List.of() : request.await(() -> usersAsync(which));
  }

  public CompletionStage<List<User>> usersAsync(BatchGetUsersRequest.Builder which) {
    return request
        .callAsync(ParleyGrpc.getBatchGetUsersMethod(), which.setWithLastPosts(true).build())
        .thenApply(reply -> reply.getUsersList());
  }

  /** Reads the user with a name; the list is empty if there is none. */
  public List<User> findUser(String name) {
    return request.mayBeName(name) ? named(List.of(name), "") : List.of();
  }

  /** Does the same, but also finds a group: see {@link AccountEntities#asUser}. */
  public List<User> findAccount(String name) {
    List<User> user = findUser(name);
    return user.isEmpty()
        ? request.groups().named(name).map(AccountEntities::asUser).stream().toList()
        : user;
  }

  /** Reads the user whose id is in the path. */
  public User accountInPath() {
    return accountInPath("");
  }

  /** Reads the same user as another one sees it. */
  public User accountInPath(String viewer) {
    return first(users(List.of(request.id()), viewer), "no user has the id " + request.id());
  }

  /** Reads a user as another one sees it. A user whom a block hides has only the id. */
  public User accountOrPlaceholder(long id, String viewer) {
    return Iterables.getFirst(users(List.of(id), viewer), User.newBuilder().setId(id).build());
  }

  /** Reads a post as the app's user sees it. The index may be that of a boost. */
  public Post post(long index) {
    return request.call(
        ParleyGrpc.getGetPostMethod(),
        GetPostRequest.newBuilder().setIndex(index).setViewer(request.viewer()).build());
  }

  /** Reads up to 100 posts with their users, and leaves out those that do not exist. */
  public CompletionStage<BatchGetPostsResponse> findPostsAsync(List<Long> indexes) {
    return request.callAsync(
        ParleyGrpc.getBatchGetPostsMethod(),
        BatchGetPostsRequest.newBuilder()
            .addAllIndexes(indexes)
            .setViewer(request.viewer())
            .setWithUsers(true)
            .build());
  }

  public Optional<Post> findPost(long index) {
    return request.await(() -> findPostsAsync(List.of(index))).getPostsList().stream().findFirst();
  }

  /** Reads posts in the same way, and converts them for apps. */
  public List<JsonText> findStatuses(List<Long> indexes) {
    BatchGetPostsResponse found = request.await(() -> findPostsAsync(indexes));
    return statuses(found.getPostsList(), found.getUsersList());
  }

  /**
   * Converts posts for apps. Leaves out posts whose authors were removed meanwhile.
   *
   * @param known the users who came with the posts
   */
  public List<JsonText> statuses(List<Post> posts, List<User> known) {
    Entities entities = request.entities(known);
    if (!missing(Entities.names(posts), entities).isEmpty()) {
      entities = request.await(() -> namingAsync(Entities.names(posts), known));
    }
    return entities.statuses(posts);
  }

  /** Reads users by name, to show posts and notifications that mention them. */
  public Entities naming(Stream<String> names) {
    return request.await(() -> namingAsync(names));
  }

  public CompletionStage<Entities> namingAsync(Stream<String> names) {
    return namingAsync(names, List.of());
  }

  /** Does the same, but reads only those who are not known yet. */
  public CompletionStage<Entities> namingAsync(Stream<String> names, List<User> known) {
    CompletionStage<List<User>> all = CompletableFuture.completedStage(known);
    for (List<String> some : Lists.partition(missing(names, request.entities(known)), USERS_MAX)) {
      all =
          all.thenCombine(
              usersAsync(BatchGetUsersRequest.newBuilder().addAllNames(some)),
              (earlier, read) -> Stream.concat(earlier.stream(), read.stream()).toList());
    }
    return all.thenApply(request::entities);
  }

  private static List<String> missing(Stream<String> names, Entities entities) {
    return names.filter(name -> !entities.users().containsKey(name)).distinct().toList();
  }
}
