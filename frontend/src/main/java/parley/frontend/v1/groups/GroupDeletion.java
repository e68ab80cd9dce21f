package parley.frontend.v1.groups;

import java.util.List;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.retention.DeletionMethods;
import parley.frontend.v1.retention.Erasure;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.v1.DeleteGroupRequest;
import parley.proto.v1.DeleteGroupResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateGroupRequest;

/**
 * Answers DeleteGroup. Unless it waits, each call stops all posting, and deletes some posts. The
 * call that finds no further post deletes the group with its memberships. So any host can continue
 * after a failure.
 */
public record GroupDeletion() {
  public static final List<Rpc<GroupDeletion>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getDeleteGroupMethod(),
                  "DELETE /v1/groups/{group}",
                  GroupDeletion::delete)
              .needs(TokenScope.ACCOUNT));

  private DeleteGroupResponse delete(Call call, DeleteGroupRequest request) {
    call.rules().checkAskedIfAny("user", request.getUser());
    call.rules().checkAsked("group", request.getGroup());
    call.sync();
    GroupView group =
        call.ask(Queries.groupsEver(List.of(request.getGroup()))).stream()
            .findFirst()
            .orElseThrow(() -> AudienceErrors.noGroup("group", request.getGroup()));
    boolean isPending = group.reply().getDeletionPending();
    if ((request.getWait() || isPending)
        && (call.caller() != Principal.OPERATOR || !request.getUser().isEmpty())) {
      GroupAccess.requireUser(call, request.getUser());
    }
    boolean isDone = true;
    if (request.getWait()) {
      DeletionMethods.schedule(call, group.ref());
    } else if (isPending && DeletionMethods.endWait(call, group.ref())) {
      isDone = Erasure.ofGroup(call, group.ref());
    } else if (request.getIfPending()) {
      throw DeletionMethods.undone(GroupAccess.find(call, request.getGroup()).ref().name());
    } else {
      isDone = deleteSome(call, request);
    }
    return DeleteGroupResponse.newBuilder().setDone(isDone).build();
  }

  /** Returns whether the group is gone. */
  private static boolean deleteSome(Call call, DeleteGroupRequest request) {
    UpdateGroupRequest frozen =
        UpdateGroupRequest.newBuilder()
            .setUser(request.getUser())
            .setGroup(request.getGroup())
            .setManagersOnly(true)
            .build();
    GroupRef group = GroupMethods.change(call, frozen, true);
    List<Command> removals = Erasure.nextRemovals(call, group);
    for (CommandResult removal : call.submitAll(Write.of(removals).moderating(group))) {
      removal
          .failWith(AudienceErrors.notManager(group), Outcome.NOT_PROVEN)
          .check(Outcome.NO_SUCH_POST, Outcome.INVALID_USER);
    }
    // A change of the settings allows posts again, so they must stay the same from here on.
    GroupView current = GroupAccess.find(call, request.getGroup());
    return current.reply().getDeleting()
        && Erasure.nextRemovals(call, group).isEmpty()
        && GroupMethods.delete(call, request.getUser(), current);
  }
}
