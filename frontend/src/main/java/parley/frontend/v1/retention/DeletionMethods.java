package parley.frontend.v1.retention;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.MemberCondition;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.PendingDeletion;
import parley.log.RetentionCommands.SetDeletion;
import parley.log.RetentionCommands.SetDeletion.Step;
import parley.log.RetentionPolicy.Clock;
import parley.log.TokenScope;
import parley.proto.store.Expected;
import parley.proto.store.RetentionReply;
import parley.proto.store.RetentionRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListPendingDeletionsRequest;
import parley.proto.v1.ListPendingDeletionsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UndoDeletionRequest;
import parley.proto.v1.UndoDeletionResponse;

/**
 * Begins, lists and undoes {@linkplain PendingDeletion pending deletions}. The state machine checks
 * the rights.
 */
public record DeletionMethods(Pages pages) {
  public static final List<Rpc<DeletionMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListPendingDeletionsMethod(),
                  "GET /v1/pending-deletions",
                  DeletionMethods::list)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getUndoDeletionMethod(),
                  "DELETE /v1/pending-deletions/{name}",
                  DeletionMethods::undo)
              .needs(TokenScope.ACCOUNT));

  /** Begins the deletion of another user's account. */
  public static void schedule(Call call, NamedUser user, int rule, MemberCondition condition) {
    if (call.caller().proves(user.name())) {
      throw new InvalidInput(
          "wait",
          ErrorReason.SELF_NOT_ALLOWED,
          "the deletion of your own account can't wait, because you could not undo it");
    }
    begin(
            call,
            user.name(),
            GroupRef.NONE,
            write ->
                condition.submitOnce(
                    call, user, write.underRule(rule), Expected.State.DELETION_PENDING))
        .ifPresent(result -> checkScheduled(call, user, result));
  }

  private static void checkScheduled(Call call, NamedUser user, CommandResult result) {
    if (result.is(Outcome.INVALID_USER)) {
      call.requireExisting(user);
      throw new ApiError(
          ErrorReason.USER_INACTIVE,
          "'{name}' waits for approval, or is being erased: delete the account without waiting",
          user.name());
    }
    result.asAdministrator().check();
  }

  /** Begins the deletion of a group. */
  public static void schedule(Call call, GroupRef group) {
    begin(call, "", group, write -> Optional.of(call.submit(write)))
        .orElseThrow()
        .failWith(AudienceErrors.notManager(group), Outcome.NOT_PROVEN)
        .check();
  }

  /** Returns the last result of {@code submit}, which is empty if it has sent nothing. */
  private static Optional<CommandResult> begin(
      Call call, String user, GroupRef group, Function<Write, Optional<CommandResult>> submit) {
    while (true) {
      Clock clock = RetentionMethods.policy(call, GroupRef.NONE).clock();
      SetDeletion wait =
          new SetDeletion(user, Step.WAIT, clock.last().tick(), call.caller().administers());
      Optional<CommandResult> result = submit.apply(Write.of(wait).moderating(group));
      if (result.filter(CommandResult::isDone).isPresent() && clock.index() == 0) {
        RetentionMethods.startClock(call);
      }
      if (result.filter(CommandResult::isConflict).isEmpty()) {
        return result;
      }
    }
  }

  /** Makes a group's pending deletion final before its time. Returns false if none is pending. */
  public static boolean endWait(Call call, GroupRef group) {
    CommandResult result = call.submit(Write.of(new SetDeletion("", Step.ERASE)).moderating(group));
    result.asAdministrator().check();
    return Erasure.isFinal(result);
  }

  /** Does the same for an account, and fails if none is pending. */
  public static void endWait(Call call, NamedUser user) {
    if (!call.caller().administers()) {
      throw CallError.notAdministrator(call.caller());
    }
    CommandResult result =
        call.submit(Write.of(new SetDeletion(user.name(), Step.ERASE)).moderating(GroupRef.NONE));
    result.asAdministrator().failWith(CallError.noUser(user), Outcome.INVALID_USER).check();
    if (!Erasure.isFinal(result)) {
      throw undone(user.name());
    }
  }

  /** Returns the error for an erasure that relies on a deletion which is not pending. */
  public static ApiError undone(String name) {
    return new ApiError(
        ErrorReason.DELETION_UNDONE,
        "no deletion of '{name}' is pending, so nothing was erased: somebody may have undone it",
        name);
  }

  private UndoDeletionResponse undo(Call call, UndoDeletionRequest request) {
    NamedUser user = call.user("name", request.getName());
    call.sync();
    GroupRef group =
        call.ask(Queries.groupsEver(List.of(user.name()))).stream()
            .map(GroupView::ref)
            .findFirst()
            .orElse(GroupRef.NONE);
    SetDeletion undo = new SetDeletion(group.isNone() ? user.name() : "", Step.UNDO);
    boolean changed =
        call.submit(Write.of(undo).moderating(group))
            .asAdministrator()
            .failWith(CallError.noUser(user), Outcome.INVALID_USER)
            .failWith(AudienceErrors.noGroup("name", user.name()), Outcome.NO_SUCH_GROUP)
            .check();
    return UndoDeletionResponse.newBuilder().setChanged(changed).build();
  }

  private ListPendingDeletionsResponse list(Call call, ListPendingDeletionsRequest request) {
    int size = PageSize.of(request.getPageSize());
    long after = pages.resume(call, ResumeToken.PENDING_DELETIONS, request.getPageToken());
    RetentionReply found =
        call.ask(
            Queries.deletions(
                RetentionRequest.Deletions.newBuilder().setAfterIndex(after).setLimit(size + 1)));
    Clock clock = Queries.policy(found).clock();
    ListPendingDeletionsResponse.Builder page =
        ListPendingDeletionsResponse.newBuilder().setSuspension(RetentionMethods.suspension(clock));
    found.getDeletionsList().stream()
        .limit(size)
        .forEach(one -> page.addDeletions(encode(call, one, clock)));
    if (found.getDeletionsCount() > size) {
      page.setNextPageToken(
          ResumeToken.PENDING_DELETIONS.of(
              call.cluster(), found.getDeletions(size - 1).getIndex()));
    }
    return page.build();
  }

  private static parley.proto.v1.PendingDeletion.Builder encode(
      Call call, RetentionReply.Deletion found, Clock clock) {
    Entry entry = EntryCodec.entry(found.getEntry());
    PendingDeletion deletion = new PendingDeletion(found.getIndex(), entry);
    return parley.proto.v1.PendingDeletion.newBuilder()
        .setName(deletion.name())
        .setDisplayName(found.getDisplayName())
        .setGroup(!entry.group().isNone())
        .setBy(call.caller().administers() || !deletion.isByAdministrator() ? entry.sender() : "")
        .setByAdministrator(deletion.isByAdministrator())
        .setCreateTime(PostMapping.time(entry.deed().timeMs()))
        .setPendingMinutes(found.getErasing() ? 0 : deletion.minutesToWait(clock))
        .setErasing(found.getErasing());
  }
}
