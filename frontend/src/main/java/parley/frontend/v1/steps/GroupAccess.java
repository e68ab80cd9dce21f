package parley.frontend.v1.steps;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.Destination;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
import parley.proto.v1.ErrorReason;

/**
 * Finds the group of a request, and checks the caller's rights in it. The state machine checks each
 * command again.
 */
public final class GroupAccess {
  private static final int GROUPS_PER_USER = 1_000;

  private GroupAccess() {}

  /** Reads the current state of the group in a request's field {@code group}, as the caller. */
  public static GroupView find(Call call, String name) {
    call.rules().checkAsked("group", name);
    call.sync();
    GroupsReply reply = call.ask(Queries.groups(GroupsRequest.newBuilder().addNames(name)));
    Optional<GroupView> found = GroupView.all(reply).stream().findFirst();
    TokenRights rights = call.caller().rights();
    if (rights.isForOneGroup() && found.filter(it -> it.ref().id() == rights.group()).isEmpty()) {
      throw ApiError.of(Refusals.missingScope(TokenScope.WRITE_STATUSES));
    }
    return found.orElseThrow(() ->
        reply.getOwnDeletionPending()
            ? AudienceErrors.deletedGroup(name)
            : AudienceErrors.noGroup("group", name));
  }

  /** Does the same for a request that also has a field {@code user}, which may be empty. */
  public static GroupView find(Call call, String user, String name) {
    call.rules().checkAskedIfAny("user", user);
    return find(call, name);
  }

  /** Returns the ids of the groups in which the reader has a role. */
  public static Set<Long> ownIds(Call call, Reader reader) {
    GroupsRequest.Builder own = GroupsRequest.newBuilder().setMine(true).setLimit(GROUPS_PER_USER);
    return call.ask(reader.withoutGroups(), Queries.groups(own)).getGroupsList().stream()
        .map(group -> (long) group.getId())
        .collect(Collectors.toSet());
  }

  /**
   * Returns the caller's name. Fails without a token of this user, or of any user for an empty
   * name.
   */
  public static String requireUser(Call call, String user) {
    call.rules().checkAskedIfAny("user", user);
    if (call.caller() instanceof Principal.SignedIn caller
        && (user.isEmpty() || caller.proves(user))) {
      return caller.name();
    }
    if (call.caller() == Principal.OPERATOR) {
      throw new ApiError(
          ErrorReason.WRONG_USER, "an operator's key does not act as a user in groups: sign in");
    }
    throw user.isEmpty()
        ? new ApiError(ErrorReason.SIGN_IN_REQUIRED, "sign in to use groups")
        : CallError.mayNotActAs(call.caller(), user);
  }

  /** Does the same for a call that reads or writes posts, and so also needs the header. */
  public static void requireReader(Call call, String user) {
    requireUser(call, user);
    if (!call.caller().readsGroups()) {
      throw new ApiError(
          ErrorReason.GROUPS_HEADER_REQUIRED,
          "send the header 'parley-features: groups' to read or write the posts of groups");
    }
  }

  /**
   * Returns the destination for a change of members or settings. It is a deed unless the caller is
   * a manager. Fails unless the caller is a manager, an administrator or an operator.
   */
  public static Destination manage(Call call, String user, GroupView group) {
    call.requireScope(TokenScope.ACCOUNT);
    if (call.caller() != Principal.OPERATOR || !user.isEmpty()) {
      requireUser(call, user);
    }
    if (!group.isManager() && !call.caller().administers()) {
      throw AudienceErrors.notManager(group.ref());
    }
    return new Destination(group.ref(), !group.isManager());
  }
}
