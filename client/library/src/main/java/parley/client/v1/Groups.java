package parley.client.v1;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import parley.client.v1.ParleyException.Kind;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreateGroupRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.GetGroupRequest;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListGroupsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveGroupMemberRequest;
import parley.proto.v1.SetGroupMemberRequest;

/**
 * Lists and creates groups, changes their members, and reads and writes their posts, as one user.
 * The client needs that user's token and {@link ClientOptions#withGroups}. For other operations,
 * use {@link ParleyClient#call}. Thread-safe.
 */
public final class Groups {
  private final ParleyClient client;
  private final String user;

  /** The role of a user in a group. */
  public enum Role {
    /** Has asked to join, and reads nothing yet. */
    REQUESTED,
    MEMBER,
    MANAGER
  }

  /**
   * A group in a list.
   *
   * @param displayName empty if the group has none
   * @param members the number of members, including the managers
   * @param role the role of the user whose token the client has
   */
  public record Group(
      String name, long id, String displayName, boolean closed, int members, Optional<Role> role) {}

  Groups(ParleyClient client, String user) {
    this.client = client;
    this.user = user;
  }

  /**
   * Creates a group with the user as its manager, and returns its id. The call is not retried, so
   * the group may exist after {@link ParleyException.Kind#UNREACHABLE}.
   *
   * @param closed whether joining needs a manager's approval or an invitation
   */
  public CompletableFuture<Long> create(String group, boolean closed) {
    var request = CreateGroupRequest.newBuilder().setUser(user).setGroup(group).setClosed(closed);
    return client
        .call(ParleyGrpc.getCreateGroupMethod(), request.build())
        .thenApply(created -> created.getId());
  }

  /** Returns whether a group exists; false also on hosts that do not support groups. */
  public CompletableFuture<Boolean> exists(String group) {
    return client
        .call(ParleyGrpc.getGetGroupMethod(), GetGroupRequest.newBuilder().setGroup(group).build())
        .handle((found, failure) -> {
          if (failure != null
              && Stream.of(Kind.NOT_FOUND, Kind.INVALID, Kind.REFUSED)
                  .noneMatch(kind -> kind.isOf(failure))) {
            throw new CompletionException(failure);
          }
          return failure == null;
        });
  }

  /** Lists all groups, the oldest first. Everybody who may read the community can do this. */
  public CompletableFuture<Page<Group>> all(PageRequest page) {
    return list(ListGroupsRequest.newBuilder(), page);
  }

  /** Lists the groups in which the user has a role, the oldest first. */
  public CompletableFuture<Page<Group>> own(PageRequest page) {
    return list(ListGroupsRequest.newBuilder().setMine(true), page);
  }

  private CompletableFuture<Page<Group>> list(ListGroupsRequest.Builder request, PageRequest page) {
    return client
        .call(ParleyGrpc.getListGroupsMethod(), page.applyTo(request).build())
        .thenApply(
            found -> Messages.page(found.getGroupsList(), Groups::group, found.getNextPageToken()));
  }

  private static Group group(parley.proto.v1.Group group) {
    Optional<Role> role =
        switch (group.getRole()) {
          case REQUESTED -> Optional.of(Role.REQUESTED);
          case GROUP_MEMBER -> Optional.of(Role.MEMBER);
          case MANAGER -> Optional.of(Role.MANAGER);
          case GROUP_ROLE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    return new Group(
        group.getName(),
        group.getId(),
        group.getDisplayName(),
        group.getClosed(),
        group.getMemberCount(),
        role);
  }

  /** Lists the posts of a group, the newest first, as one of its members. */
  public CompletableFuture<Page<PostDetails>> posts(String group, PageRequest page) {
    var request = ListGroupPostsRequest.newBuilder().setGroup(group).setViewer(user);
    return client
        .call(ParleyGrpc.getListGroupPostsMethod(), page.applyTo(request).build())
        .thenApply(found -> Messages.details(found.getPostsList(), found.getNextPageToken()));
  }

  /** Adds a member or approves a request, as a manager. Returns false for an existing member. */
  public CompletableFuture<Boolean> add(String group, String member) {
    var request =
        SetGroupMemberRequest.newBuilder().setUser(user).setGroup(group).setMember(member);
    return client
        .call(ParleyGrpc.getSetGroupMemberMethod(), request.build())
        .thenApply(response -> response.getChanged());
  }

  /**
   * Removes a member or a request, as a manager or as that member. Returns false if there is
   * neither.
   */
  public CompletableFuture<Boolean> remove(String group, String member) {
    var request =
        RemoveGroupMemberRequest.newBuilder().setUser(user).setGroup(group).setMember(member);
    return client
        .call(ParleyGrpc.getRemoveGroupMemberMethod(), request.build())
        .thenApply(response -> response.getChanged());
  }

  /** Posts or replies in a group exactly once, and returns the post's index. */
  public CompletableFuture<Long> post(String group, NewPost post, List<Picture> pictures) {
    return send(group, post.single(pictures));
  }

  /** Posts as a manager, and notifies all members. Returns the post's index. */
  public CompletableFuture<Long> announce(String group, NewPost post, List<Picture> pictures) {
    return send(group, post.single(pictures).setAnnounce(true));
  }

  private CompletableFuture<Long> send(String group, CreatePostRequest.Builder post) {
    var request = CreateGroupPostRequest.newBuilder().setGroup(group).setPost(post.setAuthor(user));
    return client
        .call(ParleyGrpc.getCreateGroupPostMethod(), request.build())
        .thenApply(parley.proto.v1.Post::getIndex);
  }
}
