package parley.frontend.v1.groups;

import java.util.List;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Write;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.HistoryReply;
import parley.proto.v1.DeleteGroupRequest;
import parley.proto.v1.DeleteGroupResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateGroupRequest;

/**
 * Answers DeleteGroup. Each call stops all posting, and deletes some posts. The call that finds no
 * further post deletes the group with its memberships. So any host can continue after a failure.
 */
public record GroupDeletion() {
  public static final List<Rpc<GroupDeletion>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getDeleteGroupMethod(),
                  "DELETE /v1/groups/{group}",
                  GroupDeletion::delete)
              .needs(TokenScope.ACCOUNT)
              .since(EntryCodec.GROUP_FORMAT));

  static final int POSTS_PER_CALL = 500;

  private DeleteGroupResponse delete(Call call, DeleteGroupRequest request) {
    UpdateGroupRequest frozen =
        UpdateGroupRequest.newBuilder()
            .setUser(request.getUser())
            .setGroup(request.getGroup())
            .setManagersOnly(true)
            .build();
    GroupRef group = GroupMethods.change(call, frozen, true);
    int format = call.services().logFormat().getAsInt();
    List<Command> removals =
        newestPosts(call, group).stream()
            .<Command>map(it -> Command.RemovePost.of(it.post(), it.index(), false, format))
            .toList();
    for (CommandResult removal : call.submitAll(Write.of(removals).moderating(group))) {
      removal
          .failWith(AudienceErrors.notManager(group), Outcome.NOT_PROVEN)
          .check(Outcome.NO_SUCH_POST, Outcome.INVALID_USER);
    }
    // A change of the settings allows posts again, so they must stay the same from here on.
    GroupView current = GroupAccess.find(call, request.getGroup());
    boolean isDone =
        (current.reply().getDeleting() || format < EntryCodec.STRICT_FORMAT)
            && newestPosts(call, group).isEmpty()
            && GroupMethods.delete(call, request.getUser(), current);
    return DeleteGroupResponse.newBuilder().setDone(isDone).build();
  }

  /** Reads as the host, because no block may keep a post from being erased. */
  private static List<LoggedPost> newestPosts(Call call, GroupRef group) {
    call.sync();
    for (long upTo = call.asOf(); upTo > 0; ) {
      HistoryReply found =
          call.ask(Reader.HOST.withGroups(), Queries.newestPosts("", group, upTo, POSTS_PER_CALL));
      if (found.getUnknownUser()) {
        throw AudienceErrors.noGroup("group", group.name());
      }
      if (found.getPostsCount() > 0) {
        return LoggedPost.all(found);
      }
      upTo = found.getGoOnAt();
    }
    return List.of();
  }
}
