package parley.frontend.v1.relations;

import com.google.protobuf.BoolValue;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.InvalidInput;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.store.Profile;
import parley.proto.store.UsersRequest;
import parley.proto.v1.ListMutedRequest;
import parley.proto.v1.ListMutedResponse;
import parley.proto.v1.MuteUserRequest;
import parley.proto.v1.MuteUserResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UnmuteUserRequest;
import parley.proto.v1.UnmuteUserResponse;

/** Answers MuteUser, UnmuteUser and ListMuted. Only the user may read the list. */
public record MuteMethods(Pages pages) {
  public static final List<Rpc<MuteMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getMuteUserMethod(),
                  "PUT /v1/users/{user}/muted/{muted}",
                  MuteMethods::mute)
              .fromAnywhere()
              .needs(TokenScope.WRITE_MUTES),
          Rpc.of(
                  ParleyGrpc.getUnmuteUserMethod(),
                  "DELETE /v1/users/{user}/muted/{muted}",
                  MuteMethods::unmute)
              .fromAnywhere()
              .needs(TokenScope.WRITE_MUTES),
          Rpc.of(
                  ParleyGrpc.getListMutedMethod(),
                  "GET /v1/users/{user}/muted",
                  MuteMethods::listMuted)
              .needs(TokenScope.READ_MUTES));

  private static final OwnRecords.Type<BoolValue> KEPT_NOTIFICATIONS =
      new OwnRecords.Type<>(
          RecordKind.KEPT_NOTIFICATIONS, BoolValue.parser(), "mutes that keep notifications");

  /** A hundred years. */
  private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(36_500);

  private MuteUserResponse mute(Call call, MuteUserRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("muted", request.getMuted());
    Relation relation = Relation.of(call, user, "mute", other);
    long seconds = request.getSeconds();
    if (seconds < 0 || seconds > SECONDS_MAX) {
      throw new InvalidInput(
          "seconds",
          "the seconds are %d; use 0 for a mute without an end, or up to %d"
              .formatted(seconds, SECONDS_MAX));
    }

    boolean keeps = request.getKeepNotifications();
    long untilMs = 0;
    if (seconds != 0) {
      // A frontend that has just started learns the cluster's time with the newest index.
      call.sync();
      untilMs = call.services().time().nowMs() + TimeUnit.SECONDS.toMillis(seconds);
    }
    call.requireRoom("users or follows");
    // The record comes first, because it has no effect without the mute.
    Profile muted = relation.requireOther();
    boolean isOutdated = muted.getNotificationsKept() != keeps;
    if (isOutdated) {
      keepNotifications(call, user, muted.getId(), keeps);
    }
    boolean changed = relation.begin(new Command.Mute(user.name(), other.name(), false, untilMs));
    return MuteUserResponse.newBuilder().setChanged(changed || isOutdated).build();
  }

  private static void keepNotifications(Call call, NamedUser user, long other, boolean keeps) {
    OwnRecords<BoolValue> kept = KEPT_NOTIFICATIONS.open(call, user);
    if (keeps) {
      kept.makeRoomAmongUsers(other, Profile::getMutedByViewer);
      kept.update(other, "keep_notifications", old -> BoolValue.of(true));
    } else {
      kept.drop(other);
    }
  }

  private UnmuteUserResponse unmute(Call call, UnmuteUserRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("muted", request.getMuted());
    Relation relation = Relation.of(call, user, "mute", other);
    boolean changed = relation.end(new Command.Mute(user.name(), other.name(), true));
    return UnmuteUserResponse.newBuilder().setChanged(changed).build();
  }

  private ListMutedResponse listMuted(Call call, ListMutedRequest request) {
    NamedUser user = call.user("user", request.getUser());

    UsersRequest.Builder which =
        UsersRequest.newBuilder()
            .setMutedBy(user.name())
            .setLimit(PageSize.of(request.getPageSize()))
            .setWithLastPosts(request.getWithLastPosts());
    Pages.Users page = pages.ownUsers(call, ResumeToken.MUTED, user, request.getPageToken(), which);
    return ListMutedResponse.newBuilder()
        .addAllUsers(page.users())
        .setNextPageToken(page.nextPageToken())
        .build();
  }
}
