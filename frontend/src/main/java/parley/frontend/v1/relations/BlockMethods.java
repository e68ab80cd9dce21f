package parley.frontend.v1.relations;

import java.util.List;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.TokenScope;
import parley.proto.store.UsersRequest;
import parley.proto.v1.BlockUserRequest;
import parley.proto.v1.BlockUserResponse;
import parley.proto.v1.ListBlockedRequest;
import parley.proto.v1.ListBlockedResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UnblockUserRequest;
import parley.proto.v1.UnblockUserResponse;

/** Answers BlockUser, UnblockUser and ListBlocked. Only the user may read the list. */
public record BlockMethods(Pages pages) {
  public static final List<Rpc<BlockMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getBlockUserMethod(),
                  "PUT /v1/users/{user}/blocked/{blocked}",
                  BlockMethods::block)
              // Needs proof, because unblocking does not bring a follower back.
              .needs(TokenScope.WRITE_BLOCKS),
          Rpc.of(
                  ParleyGrpc.getUnblockUserMethod(),
                  "DELETE /v1/users/{user}/blocked/{blocked}",
                  BlockMethods::unblock)
              .fromAnywhere()
              .needs(TokenScope.WRITE_BLOCKS),
          Rpc.of(
                  ParleyGrpc.getListBlockedMethod(),
                  "GET /v1/users/{user}/blocked",
                  BlockMethods::listBlocked)
              .needs(TokenScope.READ_BLOCKS));

  private BlockUserResponse block(Call call, BlockUserRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("blocked", request.getBlocked());
    Relation relation = Relation.of(call, user, "block", other);
    call.requireRoom("blocks, reports or links");
    boolean changed = relation.begin(new Command.Block(user.name(), other.name(), false));
    return BlockUserResponse.newBuilder().setChanged(changed).build();
  }

  private UnblockUserResponse unblock(Call call, UnblockUserRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("blocked", request.getBlocked());
    Relation relation = Relation.of(call, user, "block", other);
    boolean changed = relation.end(new Command.Block(user.name(), other.name(), true));
    return UnblockUserResponse.newBuilder().setChanged(changed).build();
  }

  private ListBlockedResponse listBlocked(Call call, ListBlockedRequest request) {
    NamedUser user = call.user("user", request.getUser());

    UsersRequest.Builder which =
        UsersRequest.newBuilder()
            .setBlockedBy(user.name())
            .setLimit(PageSize.of(request.getPageSize()))
            .setWithLastPosts(request.getWithLastPosts());
    Pages.Users page =
        pages.ownUsers(call, ResumeToken.BLOCKED, user, request.getPageToken(), which);
    return ListBlockedResponse.newBuilder()
        .addAllUsers(page.users())
        .setNextPageToken(page.nextPageToken())
        .build();
  }
}
