package parley.frontend.v1;

import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Relations;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.proto.v1.ListMutedRequest;
import parley.proto.v1.ListMutedResponse;
import parley.proto.v1.MuteUserRequest;
import parley.proto.v1.MuteUserResponse;
import parley.proto.v1.UnmuteUserRequest;
import parley.proto.v1.UnmuteUserResponse;

/**
 * Answers MuteUser, UnmuteUser and ListMuted. Only the user may read the list. Owned by the loop.
 */
final class MuteMethods {
  /** A hundred years. */
  private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(36_500);

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final Relations relations;

  MuteMethods(FrontendServices services, ReadBarrier readings, Pages pages, Relations relations) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.relations = relations;
  }

  void mute(UnaryCall<?, MuteUserResponse> call, MuteUserRequest request) throws InvalidInput {
    long seconds = request.getSeconds();
    if (seconds < 0 || seconds > SECONDS_MAX) {
      throw new InvalidInput(
          "seconds",
          "the seconds are %d; use 0 for a mute without an end, or up to %d"
              .formatted(seconds, SECONDS_MAX));
    }
    change(
        call,
        new Command.Mute(request.getUser(), request.getMuted(), false),
        seconds,
        changed -> MuteUserResponse.newBuilder().setChanged(changed).build());
  }

  void unmute(UnaryCall<?, UnmuteUserResponse> call, UnmuteUserRequest request)
      throws InvalidInput {
    change(
        call,
        new Command.Mute(request.getUser(), request.getMuted(), true),
        0,
        changed -> UnmuteUserResponse.newBuilder().setChanged(changed).build());
  }

  /**
   * @param seconds after which the mute ends; 0 for never
   */
  private <R> void change(
      UnaryCall<?, R> call, Command.Mute mute, long seconds, Function<Boolean, R> response)
      throws InvalidInput {
    NamedUser user = new NamedUser("user", mute.name());
    NamedUser muted = new NamedUser("muted", mute.muted());
    relations.check(user, muted, "mute");
    if (seconds == 0) {
      readings.whenConversing(call, () -> relations.change(call, mute, user, muted, response));
      return;
    }
    // A frontend that has just started learns the cluster's time with the newest index.
    readings.whenCurrent(
        call,
        EntryCodec.AUDIENCE_FORMAT,
        () -> {
          long untilMs = services.time().nowMs() + TimeUnit.SECONDS.toMillis(seconds);
          Command.Mute ending = new Command.Mute(user.name(), muted.name(), false, untilMs);
          relations.change(call, ending, user, muted, response);
        });
  }

  void list(UnaryCall<?, ListMutedResponse> call, ListMutedRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    pages.whenResumed(
        call, ResumeToken.MUTED, request.getPageToken(), from -> admit(call, user, from, size));
  }

  private void admit(UnaryCall<?, ListMutedResponse> call, NamedUser user, long from, int size) {
    readings.whenAdmitted(call, user, account -> readPage(call, user, from, size));
  }

  private void readPage(UnaryCall<?, ListMutedResponse> call, NamedUser user, long from, int size) {
    if (!services.hasConversations()) {
      // Hosts of an older release would return all users.
      call.reply(ListMutedResponse.getDefaultInstance());
      return;
    }
    long asOf = services.timeline().appliedIndex();
    ReplicaCallback<UserPage> then = user.callback(call, found -> call.reply(muted(found, asOf)));
    services.replicas().as(call.reader()).muted(user.name(), asOf, from, size, then);
  }

  private ListMutedResponse muted(UserPage found, long asOf) {
    return ListMutedResponse.newBuilder()
        .addAllUsers(Profiles.encode(found.profiles()))
        .setNextPageToken(pages.next(ResumeToken.MUTED, found, asOf))
        .build();
  }
}
